/**
 * Checks the results of a run: compares the events of all nodes, and runs the simulator's checkers on what the clients
 * saw. The caller must first wait for `Load.endAppends`.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { checkGroup, checkHistory, type SeenEvent, type WitnessEvent } from '@synod/simulator/checkers'
import { claimed } from './load/claims.ts'
import { group } from './load/consume.ts'
import { seen, type ChaosEvent, type History } from './load/history.ts'
import type { Load } from './load/load.ts'
import { recovered, type Cluster } from './machines/cluster.ts'
import type { RecordedEvent } from '@synod/client'

export interface Violation {
  /** For example `lost`. Most kinds come from the simulator's checkers. The chaos run adds a few, such as `node`. */
  readonly kind: string
  readonly message: string
}

const pageEvents = 4_096
const readMilliseconds = 30_000
const catchUpMilliseconds = 120_000

export async function judge(cluster: Cluster, load: Load): Promise<readonly Violation[]> {
  const { history } = load
  const violations: Violation[] = history.unexplainedErrors.map((message) => ({ kind: 'client', message }))
  const pages: { readonly id: string; readonly events: readonly SeenEvent[] }[] = []
  for (const { id, url } of cluster.machines) {
    await caughtUp(id, url).catch(({ message }: Error) => violations.push({ kind: 'liveness', message }))
    try {
      pages.push({ id, events: await readAll(url) })
    } catch (error) {
      violations.push({ kind: 'node', message: `the events of ${id} cannot be read: ${String(error)}` })
    }
  }
  const [first, ...others] = pages
  if (first === undefined) return violations
  for (const other of others) {
    const difference = firstDifference(first.events, other.events)
    if (difference !== undefined) violations.push({ kind: 'agreement', message: `${first.id} and ${other.id} differ: ${difference}` })
  }
  const logs = pages.map(({ id, events }) => logOf(id, events, history))
  violations.push(...logs.flatMap(({ wrong }) => wrong))
  const head = Math.max(...logs.map(({ witness }) => witness.length))
  violations.push(...(await waitForReaders(load, head)))
  const logsAgree = violations.every(({ kind }) => kind !== 'agreement')
  // If the nodes' logs differ, the clients may have seen any of them, so check the history against each one.
  for (const { witness } of logsAgree ? logs.slice(0, 1) : logs) {
    const { appends, claims, reads, followed } = history
    const subscriptions = [{ subscriber: 'follower', from: 1, messages: followed }]
    violations.push(...checkHistory({ operations: [...appends, ...reads], boundary: claims, subscriptions }, witness))
    violations.push(...claimedTwice(witness), ...(await checkConsumers(load, witness)))
  }
  return violations
}

/**
 * Waits until a node has applied everything that was acknowledged. The node may be restarting even though the cluster
 * seemed healthy. This happens if its Postgres lost flushes in a crash: the node notices the loss a moment after
 * Postgres is back, and only then exits.
 */
function caughtUp(id: string, url: string): Promise<void> {
  return recovered(async () => {
    const path = `${url}/events?consistency=linearizable&limit=1`
    const response = await fetch(path, { signal: AbortSignal.timeout(readMilliseconds) }).catch(() => undefined)
    return response?.ok === true ? undefined : `${id} answers no linearizable read`
  })
}

async function readAll(url: string): Promise<SeenEvent[]> {
  const all: SeenEvent[] = []
  for (;;) {
    const from = (all.at(-1)?.position ?? 0) + 1
    const path = `${url}/events?consistency=local&direction=forward&limit=${pageEvents}&from=${from}`
    const response = await fetch(path, { signal: AbortSignal.timeout(readMilliseconds) })
    if (!response.ok) throw new Error(`GET ${path} returned ${response.status} ${await response.text()}`)
    const { events } = (await response.json()) as { events: RecordedEvent<ChaosEvent>[] }
    if (events.length === 0) return all
    for (const event of events) all.push(seen(event))
  }
}

function firstDifference(one: readonly SeenEvent[], other: readonly SeenEvent[]): string | undefined {
  const at = one.findIndex((event, index) => JSON.stringify(event) !== JSON.stringify(other[index]))
  if (at < 0) return one.length === other.length ? undefined : `one has ${one.length} events, the other one ${other.length}`
  return `${JSON.stringify(one[at])} and ${JSON.stringify(other[at])}`
}

/**
 * Returns the complete log of a node. Reads do not return hidden events, so those are reconstructed from the answers to
 * their appends. Any other acknowledged event that is missing is reported as lost. Lost events are reconstructed too,
 * so that the checkers do not report them a second time. The remaining gaps are filled with placeholders.
 */
function logOf(node: string, visible: readonly SeenEvent[], { appends, hidden }: History): { witness: WitnessEvent[]; wrong: Violation[] } {
  const witness: WitnessEvent[] = []
  const wrong: Violation[] = []
  for (const { position, ...event } of visible) witness[position - 1] = event
  for (const { identity, stream, count, outcome } of appends) {
    if (outcome.kind !== 'appended') continue
    for (let ordinal = 0; ordinal < count; ordinal++) {
      const back = count - 1 - ordinal
      const position = outcome.position - back
      const hiding = hidden.get(identity)
      const what = `event ${ordinal} of append ${identity}, acknowledged at position ${position},`
      if (witness[position - 1] !== undefined) {
        if (hiding?.isCertain === true) wrong.push({ kind: 'retention', message: `${what} is not hidden on ${node}` })
        continue
      }
      const event = { stream, identity, ordinal, revision: outcome.revision - back }
      witness[position - 1] = hiding === undefined ? event : { ...event, hiddenAfter: Infinity, hiddenSince: hiding.since }
      if (hiding === undefined) wrong.push({ kind: 'lost', message: `${what} is not on ${node}` })
    }
  }
  return { witness: Array.from(witness, (event) => event ?? { stream: '', identity: 'unknown', ordinal: 0, revision: 0 }), wrong }
}

/** Waits until the subscription and the consumer group have reached the end. */
async function waitForReaders({ client, history }: Load, head: number): Promise<Violation[]> {
  const late: string[] = []
  for (const deadline = performance.now() + catchUpMilliseconds; performance.now() < deadline; await sleep(200)) {
    late.length = 0
    const last = history.followed.at(-1)
    const followed = last === undefined ? 0 : last.kind === 'event' ? last.event.position : last.position
    if (followed < head) late.push(`the subscriber is at position ${followed} of ${head}`)
    const { settled } = await client.groups.get(group).catch(() => ({ settled: 'unknown' }) as const)
    if (settled === 'unknown' || Number(settled) < head) late.push(`the consumer group has settled position ${settled} of ${head}`)
    if (late.length === 0) return []
  }
  return late.map((message) => ({ kind: 'liveness', message: `${message}, ${catchUpMilliseconds / 1000} s after the last append` }))
}

function claimedTwice(witness: readonly WitnessEvent[]): Violation[] {
  const owners = new Map<string, number>()
  return witness.flatMap(({ type, tags: [name = ''] = [] }, at) => {
    if (type !== claimed) return []
    const before = owners.get(name)
    owners.set(name, at + 1)
    return before === undefined ? [] : [{ kind: 'verdict', message: `${name} was claimed at position ${before}, and again at ${at + 1}` }]
  })
}

async function checkConsumers({ client, history }: Load, witness: readonly WitnessEvent[]): Promise<readonly Violation[]> {
  const wanted = witness.map((event, at) => ({ ...event, position: at + 1, key: event.stream }))
  const { settled, parked: count } = await client.groups.get(group)
  const parked = await Array.fromAsync(client.groups.parked(group), ({ event, reason }) => ({ position: Number(event.position), reason }))
  return checkGroup(group, history.group, { wanted, settled: Number(settled), parked, parkedCounts: [count, count] })
}
