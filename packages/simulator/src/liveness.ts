/**
 * The liveness phase. All faults of a randomly chosen quorum are repaired, and all other nodes are paused. Within a
 * time limit, each node of the quorum must accept an append and answer a linearizable read. At the end, all of them
 * must have applied the same slots, and every subscriber must have received all events.
 */
import type { NodeId } from '@synod/codec'
import type { Run } from './run.ts'
import { parkedMaxWide } from './workload/group-consumer.ts'
import type { SimNode } from './world/sim-node.ts'

/**
 * A quorum has to serve requests within 10 s of being healed. The slowest of 1,000 seeds took 4.4 s, including delays
 * from client retries and slow clocks.
 */
export const convergeMsMax = 10_000
const settleMsMax = 30_000
/**
 * The time limit for a node to get its vote back and serve again. The node asks up to four other members one after
 * another, and waits 6 s for each member that does not answer (`restore-votes.ts`).
 */
export const returnMsMax = 4 * 6_000 + convergeMsMax

/**
 * Heals a quorum. Returns how many milliseconds the quorum took to serve again, or undefined if the run cannot
 * continue.
 */
export async function heal(run: Run): Promise<number | undefined> {
  const { world, random, nodes, trace } = run
  const healthy = random.shuffled(nodes.filter(({ isWiped }) => !isWiped))
  // In a seed that reconfigures the cluster, a quorum of the founding members may no longer be enough. So heal all
  // nodes that still have their votes.
  const quorum = run.plan.changeRate > 0 ? healthy.filter(({ hasLostVote }) => !hasLostVote) : firstQuorum(run, healthy)
  const returning = healthy.filter(({ hasLostVote }) => hasLostVote)
  trace.add('world', 'heal', quorum.map(({ id }) => id).join(' '))
  for (const node of nodes) if (!quorum.includes(node)) node.pause()
  run.asked.nodes = quorum
  healNodes(run, quorum)
  for (const client of run.allClients) client.end()
  for (const reader of run.readers) reader.speedUp()
  const healedAt = world.now
  if (!(await requireServing(run, quorum, 'after the quorum was healed'))) return undefined
  const convergedMs = world.now - healedAt
  return (await requireVotesRegained(run, quorum, returning)) ? convergedMs : undefined
}

/**
 * Waits until the nodes whose disks were set back have caught up with the log and regained their votes. They must do
 * this without help.
 */
async function requireVotesRegained(run: Run, quorum: readonly SimNode[], returning: readonly SimNode[]): Promise<boolean> {
  if (returning.length === 0) return true
  run.asked.nodes = [...quorum, ...returning]
  healNodes(run, run.asked.nodes)
  run.tally.add('votes given back', returning.length)
  return requireServing(run, run.asked.nodes, `after ${returning.map(({ id }) => id).join(' and ')} began with an older disk`, returnMsMax)
}

/**
 * Waits until each node has accepted an append and answered a linearizable read. Reports a violation if a node is too
 * slow. No violation is reported if the cluster cannot continue because it has lost too many disks, or has lost the
 * keys for personal data.
 */
export async function requireServing(run: Run, nodes: readonly SimNode[], when: string, msMax = convergeMsMax): Promise<boolean> {
  const { world, clients, tally, violations, onViolation } = run
  const serve = async (node: SimNode, at: number): Promise<boolean> => {
    const client = clients[at % clients.length]
    if (client === undefined) return false
    return (await client.probe(node, msMax)) && (await client.probeRead(node, msMax))
  }
  const done: SimNode[] = []
  nodes.forEach((node, at) => void serve(node, at).then((served) => served && done.push(node)))
  const isMissing = (node: SimNode): boolean => !done.includes(node) && isMember(run, node.id)
  const served = await world.runUntil(() => violations.length > 0 || !nodes.some(isMissing), msMax)
  if (served) return violations.length === 0
  if (isBeyondRepair(run, nodes)) tally.mark('clusters without a quorum of disks')
  else if (hasLostKeys(run)) tally.mark('clusters without keys')
  else onViolation({ kind: 'liveness', message: `${msMax} ms ${when}: ${nodes.filter(isMissing).map(describe).join('; ')}` })
  return false
}

/**
 * True if the node is still a member. It may have been removed, for example by an earlier request that has succeeded in
 * the meantime.
 */
export function isMember({ latest }: Run, id: NodeId): boolean {
  return latest.configuration.voters.some(({ node }) => node === id)
}

/**
 * True if no quorum of intact disks is left. This happens if a membership change removed a node with an intact disk
 * while another node lost its disk. The latest configuration always needs a quorum. The previous configuration needs
 * one too, until one of the `serving` nodes has reached the latest epoch.
 */
function isBeyondRepair({ latest, nodes }: Run, serving: readonly SimNode[]): boolean {
  const hasFormerEnded = serving.some(({ disk }) => disk.chain?.current.configuration.epoch === latest.configuration.epoch)
  return [latest.configuration, ...(hasFormerEnded ? [] : [latest.former])].some(({ voters }) => {
    // A vote belongs to one incarnation of a disk, so a harmed disk counts only if its incarnation is unchanged. An
    // unharmed disk always counts: if its node has lost the vote, that is a bug and must be reported.
    const healthy = voters.filter(({ node, incarnation }) =>
      nodes.some(({ id, disk }) => id === node && (!disk.wasHarmed || disk.incarnation === incarnation)),
    )
    return healthy.length * 2 <= voters.length
  })
}

/**
 * True if the simulator has destroyed keys for personal data, and they are missing on every node that has to serve. In
 * that case, the data can no longer be read, and the nodes stall while they wait for the keys.
 */
export function hasLostKeys({ nodes, asked }: Run): boolean {
  // A disk that has keys may have the wrong ones, not those that the cluster uses. So also check `missingKeys`.
  const lacksKeys = ({ disk, serving }: SimNode): boolean =>
    disk.keys.contents.size === 0 || serving?.machine?.counters()['missingKeys'] === 1
  return nodes.some(({ disk }) => disk.keys.wasEmptied) && asked.nodes.every(lacksKeys)
}

/** Returns the shortest prefix of `nodes` that is a quorum in both phases of Paxos, or all nodes if there is none. */
function firstQuorum({ quorums }: Run, nodes: readonly SimNode[]): readonly SimNode[] {
  const first = nodes.map((_, at) => nodes.slice(0, at + 1))
  const suffices = (some: ReadonlySet<NodeId>): boolean => quorums.phase1(some) && quorums.phase2(some)
  return first.find((some) => suffices(new Set(some.map(({ id }) => id)))) ?? nodes
}

/**
 * Waits until the clients have ended, all nodes that they use have applied the same slots, and every subscriber and the
 * consumer group have processed all events.
 */
export async function settle(run: Run): Promise<void> {
  const { world, subscribers, onViolation } = run
  if (hasLostKeys(run)) return
  const quorum = run.asked.nodes.filter((node) => isMember(run, node.id))
  let clientsLeft = run.allClients.length
  for (const client of run.allClients) void client.done.then(() => clientsLeft--)
  // `applied` is undefined while a node is starting, which can happen even this late. A node may have begun a clean
  // stop before it was healed, served a few more requests, and only then exited and restarted.
  const isEqual = (): boolean => {
    const applied = quorum.map(({ serving }) => serving?.log.status().applied)
    return applied[0] !== undefined && new Set(applied).size === 1
  }
  const head = (): number => quorum[0]?.serving?.events?.position() ?? 0
  const haveCaughtUp = (): boolean => subscribers.every((subscriber) => subscriber.considered >= head())
  const group = watchGroup(run, quorum)
  const isDone = (): boolean => clientsLeft === 0 && group.settled >= head() && haveCaughtUp() && isEqual()
  const settled = await world.runUntil(() => run.violations.length > 0 || isDone(), settleMsMax)
  group.end()
  if (settled) return
  const late = subscribers
    .filter((subscriber) => subscriber.considered < head())
    .map(({ considered, stream }) => `${stream ?? 'all'} at ${considered}`)
  onViolation({
    kind: 'liveness',
    message: `${settleMsMax} ms later: ${clientsLeft} clients still running; ${quorum.map(describe).join('; ')}; subscribers behind ${head()}: ${late.join(', ')}; the group settled ${group.settled}${group.why}`,
  })
}

/** Watches the progress of the consumer group. If the seed has no group, `settled` is Infinity. */
function watchGroup({ world, group: watchedGroup }: Run, quorum: readonly SimNode[]): { settled: number; why: string; end(): void } {
  const watched = { settled: Infinity, why: '', isOver: false, end: () => void (watched.isOver = true) }
  if (watchedGroup === undefined) return watched
  const { group, definition } = watchedGroup
  watched.settled = 0
  const watch = async (): Promise<void> => {
    while (!watched.isOver) {
      // If the node cannot answer, it is asked again. If it never answers, `settle` reports that.
      const groups = quorum[0]?.serving?.events?.groups
      const status = await groups?.get(group).catch(() => undefined)
      watched.settled = status?.settled ?? 0
      watched.why = status === undefined ? ', and its status is unknown' : `: ${status.why ?? 'it makes progress'}`
      // The group stops when it has too many parked events. So raise the limit here, as an operator would after reading
      // why the group stopped. This has to be repeated, because each consumer that connects restores the old
      // definition.
      if (status !== undefined && status.definition.parkedMax < parkedMaxWide)
        await groups?.put(group, { ...definition, parkedMax: parkedMaxWide }).catch(() => undefined)
      await world.sleep(200)
    }
  }
  void watch()
  return watched
}

/** Repairs all faults of these nodes and of the links between them, and starts the nodes. */
export function healNodes(run: Run, quorum: readonly SimNode[]): void {
  run.streams.heal()
  for (const node of quorum) {
    node.disk.heal()
    node.readDisk.heal()
    for (const other of quorum) if (other !== node) run.network.calm(node.id, other.id)
    node.simProcess?.cancelDeath()
    node.resume()
    node.isKeptUp = true
    node.start()
  }
}

function describe(node: SimNode): string {
  const status = node.serving?.log.status()
  if (status === undefined) return `${node.id} is ${node.isUp ? 'starting' : 'down'}`
  return `${node.id} ${status.role} ${status.state} epoch ${status.epoch} applied ${status.applied} of ${status.decided}${status.why === undefined ? '' : ` (${status.why})`}`
}
