/**
 * Decides which member has which partition. The assignment is even: any two members' partition counts differ by at most
 * one. It is also sticky: a partition only moves if an even assignment requires it. The result depends only on the
 * previous assignment and on the members, so it is the same on every node.
 */

/**
 * Returns the new owner of each partition. `owners` lists the previous owners, indexed by partition. An owner that is
 * not in `members` has left the group. `members` is in the order in which the members joined.
 */
export function assign(owners: readonly (string | undefined)[], members: readonly string[]): readonly (string | undefined)[] {
  if (members.length === 0) return owners.map(() => undefined)
  const quotas = quotasOf(owners, members)
  const assigned = owners.map((owner) => {
    const quota = owner === undefined ? undefined : quotas.get(owner)
    if (owner === undefined || quota === undefined || quota === 0) return undefined
    quotas.set(owner, quota - 1)
    return owner
  })
  const open = members.filter((member) => quotas.get(member)! > 0)
  for (const [partition, owner] of assigned.entries()) {
    if (owner !== undefined) continue
    const member = open[0]!
    assigned[partition] = member
    const left = quotas.get(member)! - 1
    quotas.set(member, left)
    if (left === 0) open.shift()
  }
  return assigned
}

/**
 * Returns how many partitions each member gets. If they cannot be divided equally, the members that currently have the
 * most get one extra. Ties go to the members that joined first.
 */
function quotasOf(owners: readonly (string | undefined)[], members: readonly string[]): Map<string, number> {
  const counts = new Map(members.map((member) => [member, 0]))
  for (const owner of owners) {
    const count = owner === undefined ? undefined : counts.get(owner)
    if (owner !== undefined && count !== undefined) counts.set(owner, count + 1)
  }
  const share = Math.floor(owners.length / members.length)
  const larger = owners.length % members.length
  const ordered = members.toSorted((a, b) => counts.get(b)! - counts.get(a)!)
  return new Map(ordered.map((member, at) => [member, at < larger ? share + 1 : share]))
}
