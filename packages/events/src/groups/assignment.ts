/**
 * Decides which consumer has which partition. The assignment is even: any two consumers' partition counts differ by at
 * most one. It is also sticky: a partition only moves if an even assignment requires it. The result depends only on the
 * previous assignment and on the consumers, so it is the same on every node.
 */

/**
 * Returns the new owner of each partition. `owners` lists the previous owners, indexed by partition. An owner that is
 * not in `consumers` has left the group. `consumers` is in the order in which the consumers joined.
 */
export function assign(owners: readonly (string | undefined)[], consumers: readonly string[]): readonly (string | undefined)[] {
  if (consumers.length === 0) return owners.map(() => undefined)
  const quotas = quotasOf(owners, consumers)
  const assigned = owners.map((owner) => {
    const quota = owner === undefined ? undefined : quotas.get(owner)
    if (owner === undefined || quota === undefined || quota === 0) return undefined
    quotas.set(owner, quota - 1)
    return owner
  })
  const open = consumers.filter((consumer) => quotas.get(consumer)! > 0)
  for (const [partition, owner] of assigned.entries()) {
    if (owner !== undefined) continue
    const consumer = open[0]!
    assigned[partition] = consumer
    const left = quotas.get(consumer)! - 1
    quotas.set(consumer, left)
    if (left === 0) open.shift()
  }
  return assigned
}

/**
 * Returns how many partitions each consumer gets. If they cannot be divided equally, the consumers that currently have
 * the most get one extra. Ties go to the consumers that joined first.
 */
function quotasOf(owners: readonly (string | undefined)[], consumers: readonly string[]): Map<string, number> {
  const counts = new Map(consumers.map((consumer) => [consumer, 0]))
  for (const owner of owners) {
    const count = owner === undefined ? undefined : counts.get(owner)
    if (owner !== undefined && count !== undefined) counts.set(owner, count + 1)
  }
  const share = Math.floor(owners.length / consumers.length)
  const larger = owners.length % consumers.length
  const ordered = consumers.toSorted((a, b) => counts.get(b)! - counts.get(a)!)
  return new Map(ordered.map((consumer, at) => [consumer, at < larger ? share + 1 : share]))
}
