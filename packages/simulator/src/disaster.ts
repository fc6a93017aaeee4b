/**
 * Simulates the permanent loss of at least half of the voters while clients are appending. Then an operator asks a
 * survivor to end the epoch by force, as `synod members force` does. A forced end loses every entry that only the lost
 * machines had accepted. If such an entry had been acknowledged, the final checks would report its loss. To avoid that,
 * the simulation destroys the machines only at a moment when the survivors have accepted every entry that any node has
 * applied.
 */
import { bytesEqual, type Bytes } from '@synod/codec'
import { decodeEntry } from '@synod/log'
import { convergeMsMax, requireServing } from './liveness.ts'
import { admit, requireChange } from './operator.ts'
import type { Run } from './run.ts'
import type { SimNode } from './world/sim-node.ts'

/**
 * How long to wait for the worst case before destroying the machines. In the worst case, the survivors have accepted an
 * entry that only the doomed machines have applied. If that does not happen in time, any moment will do, provided that
 * the survivors have accepted every entry that any node has applied.
 */
const undecidedMsMax = 2_000
const anyMsMax = 10_000
const probeMs = 2_000
/** How long a node waits for an unresponsive peer while it fetches a snapshot. */
const silentMs = 5_000

export async function loseMajority(run: Run): Promise<void> {
  const { plan, world, asked, reconfigurer, tally, trace, violations } = run
  if (!plan.losesMajority || violations.length > 0) return
  reconfigurer.giveUp()
  const random = run.random.named('disaster')
  const voters = random.shuffled(run.nodes.filter((node) => node.hasVote))
  const count = Math.floor(voters.length / 2)
  const [survivors, lost] = [voters.slice(0, count), voters.slice(count)]
  if (count === 0) return
  const load = startLoad(run, voters)
  const isGood = (isUndecided: boolean) => (): boolean => survivorsHoldAll(run, survivors, lost, isUndecided)
  const isFound = (await world.runUntil(isGood(true), undecidedMsMax)) || (await world.runUntil(isGood(false), anyMsMax))
  load.end()
  if (!isFound) {
    tally.add('majorities that could not be lost')
    return
  }
  // `without` lists all voters except the survivors, including voters that had already lost their disks.
  const without = run.latest.configuration.voters.map(({ node }) => node).filter((node) => survivors.every(({ id }) => id !== node))
  trace.add('world', 'lose', without.join(' '))
  tally.add('majorities lost')
  for (const node of lost) {
    node.isKeptUp = false
    node.wipe()
  }
  asked.nodes = survivors
  await requireChange(run, random, { kind: 'force', without })
  if (violations.length > 0 || !(await requireServing(run, survivors, 'after a forced end'))) return
  await world.runUntil(() => load.isOver, probeMs * 2)
  // One of the lost machines comes back with an empty disk.
  await requireChange(run, random, admit(run, random, lost[0]!))
  if (violations.length > 0) return
  asked.nodes = run.nodes.filter((node) => node.hasVote)
  const growMsMax = convergeMsMax + (lost.length - 1) * silentMs
  await requireServing(run, asked.nodes, `after ${lost[0]!.id} came back with an empty disk`, growMsMax)
  for (const reader of run.readers) reader.speedUp()
}

/** Makes each client append at randomly chosen nodes until `end()` is called. */
function startLoad({ clients, random }: Run, nodes: readonly SimNode[]): { readonly isOver: boolean; end(): void } {
  const own = random.named('load')
  let isEnding = false
  const load = { isOver: false, end: () => void (isEnding = true) }
  const keepAppending = async (client: Run['clients'][number]): Promise<void> => {
    while (!isEnding) await client.probe(own.pick(nodes), probeMs)
  }
  void Promise.all(clients.map(keepAppending)).then(() => (load.isOver = true))
  return load
}

/**
 * True if the survivors, taken together, have accepted every entry that any node has applied. With `isUndecided`, the
 * survivors must also be behind: a node in `lost` has applied an entry that no survivor has applied yet.
 */
function survivorsHoldAll(run: Run, survivors: readonly SimNode[], lost: readonly SimNode[], isUndecided: boolean): boolean {
  const { agreement, latest } = run
  const epoch = latest.configuration.epoch
  const known = [...survivors, ...lost].map(({ serving }) => serving?.log.status())
  if (known.some((status) => status?.epoch !== epoch)) return false
  const applied = Math.max(...survivors.map(({ serving }) => serving?.log.status().applied ?? 0))
  if (isUndecided && applied === agreement.slots) return false
  for (let slot = applied + 1; slot <= agreement.slots; slot++) {
    const decided = lost.filter(({ serving }) => (serving?.log.status().applied ?? 0) >= slot).map((node) => entryAt(node, slot))[0]
    const held = survivors.flatMap((node) => entryAt(node, slot) ?? [])
    if (decided === undefined || held.length === 0 || held.some((entry) => !bytesEqual(entry, decided))) return false
    // No survivor has applied this entry. If it is a seal, a forced end would replace it with a no-op
    // (surviving-log.ts), and so it would be lost.
    if (decodeEntry(decided).kind === 'seal') return false
  }
  return true
}

/** Returns the entry that the node's disk has for the slot, even if the node does not know that it is decided. */
function entryAt({ disk }: SimNode, slot: number): Bytes | undefined {
  const location = disk.chain?.locate(slot)
  return location && disk.content.slots(location.epoch, location.index, location.index, Number.MAX_SAFE_INTEGER)[0]?.entry
}
