/**
 * Tests retention on real nodes with readers and subscribers, while a node is killed (kill -9). Some streams have a
 * maximum count or age. Others are truncated, deleted and reused, or tombstoned. No hidden event may reappear, the
 * pages of a read must have no gaps, all nodes must agree in the end, and all events that stayed visible must have been
 * delivered. With SYNOD_RETENTION_MIB, the test also waits until the space is reclaimed, and prints how much:
 *
 *   SYNOD_RETENTION_MIB=600 npx -y pnpm@12 test:long apps/event-store/test/e2e/retention.long.test.ts
 */
import { randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { connect, UnavailableError, type Client } from '@synod/client'
import { followPositions } from '../client/follow-positions.ts'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { readAll } from './client.ts'

const mebibytes = Number(process.env.SYNOD_RETENTION_MIB ?? 0)
const streams = 24
const kept = 10
const ids = ['n1', 'n2', 'n3']
const checkedPagesMin = 4
const padding = 'x'.repeat(2_000)

interface State {
  isOver: boolean
  appended: number
  /** The first revision that the last truncation or deletion of each stream has left visible. */
  readonly firstKept: Map<number, number>
}

test('hidden events stay hidden, pages have no gaps, and all nodes agree', { timeout: 600_000 }, async () => {
  await using cluster = await startCluster()
  await using client = connect({ nodes: cluster.urls })
  const state: State = { isOver: false, appended: 0, firstKept: new Map() }
  for (let stream = 0; stream < streams; stream++) {
    if (stream % 6 === 0) await client.setStreamMetadata(name(stream), { maxCount: kept })
    if (stream % 6 === 1) await client.setStreamMetadata(name(stream), { maxAgeSeconds: 3 })
  }
  const readers = ids.map((id) => readInCircles(cluster, id, state))
  const positions = new Set<number>()
  const followed = followPositions(client, ascending(positions))
  const writing = Promise.all(Array.from({ length: streams }, (_, stream) => write(cluster, client, stream, state)))
  await cluster.until('a good part of the events', 300_000, () =>
    state.appended * padding.length > (mebibytes * 2 ** 20) / 2 + 4e6 ? true : undefined,
  )
  await cluster.kill('n2')
  await cluster.waitReady(['n2'])
  await cluster.until('the rest of the events', 300_000, () =>
    state.appended * padding.length > mebibytes * 2 ** 20 + 8e6 ? true : undefined,
  )
  state.isOver = true
  await writing
  const checkedPages = await Promise.all(readers)
  for (const checked of checkedPages) expect(checked).toBeGreaterThan(checkedPagesMin)

  // Events keep expiring for a while. The streams were last appended to at different times, so wait for every stream
  // that has a maximum age.
  const expiring = Array.from({ length: streams }, (_, stream) => stream).filter((stream) => stream % 6 === 1)
  const agreed = await cluster.until('all nodes to show the same', 60_000, async () => {
    const [first, ...others] = (await Promise.all(ids.map((id) => readAll(cluster.url(id))))).map((events) => JSON.stringify(events))
    const haveExpired = expiring.every((stream) => first?.includes(`"${name(stream)}"`) === false)
    return others.every((other) => other === first) && haveExpired ? first : undefined
  })
  const visible = JSON.parse(agreed) as { stream: string; revision: number; position: number }[]
  const of = (stream: number): number[] => visible.filter((event) => event.stream === name(stream)).map(({ revision }) => revision)
  for (let stream = 0; stream < streams; stream++) {
    const revisions = of(stream)
    for (const [at, revision] of revisions.entries()) if (at > 0) expect(revision).toBe((revisions[at - 1] ?? 0) + 1)
    if (stream % 6 === 0) expect(revisions.length).toBe(kept)
    if (stream % 6 === 1 || stream % 6 === 4) expect({ stream, revisions }).toEqual({ stream, revisions: [] })
  }
  expect(state.firstKept.size).toBeGreaterThan(0)
  for (const [stream, first] of state.firstKept) expect({ stream, first: of(stream)[0] }).toEqual({ stream, first })
  await followed.upTo(BigInt(visible.at(-1)?.position ?? 0))
  const missing = visible.filter(({ position }) => !positions.has(position))
  expect(missing).toEqual([])
  if (mebibytes > 0)
    console.log(JSON.stringify({ ...(await spaceGivenBack(cluster)), appended: state.appended, visible: visible.length, checkedPages }))
})

function name(stream: number): string {
  return `log-${stream}`
}

/**
 * Appends to a stream. Depending on the stream's number, it also truncates or deletes the stream from time to time.
 * Some streams are tombstoned at the end.
 */
async function write(cluster: LocalCluster, client: Client, stream: number, state: State): Promise<void> {
  for (let n = 0; !state.isOver; n++) {
    await cluster.ease()
    const { revision } = await client.append(
      name(stream),
      Array.from({ length: 8 }, () => ({ type: 'Logged', data: { n, padding } })),
    )
    state.appended += 8
    if (n % 10 !== 9) continue
    if (stream % 6 === 2) await again(() => client.setStreamMetadata(name(stream), { truncateBefore: revision - 5n }))
    if (stream % 6 === 3) await again(() => client.deleteStream(name(stream)))
    if (stream % 6 === 2) state.firstKept.set(stream, Number(revision) - 5)
    if (stream % 6 === 3) state.firstKept.set(stream, Number(revision) + 1)
  }
  if (stream % 6 === 3) await client.append(name(stream), { type: 'Logged', data: { n: -1, padding } })
  if (stream % 6 === 4) await again(() => client.deleteStream(name(stream), { isHard: true }))
}

/**
 * Retries a change that hides events until the change succeeds. The client does not retry such changes automatically,
 * because someone else might be using the stream. In this test, no one else is.
 */
async function again(change: () => Promise<unknown>): Promise<void> {
  for (;;) {
    try {
      await change()
      return
    } catch (error) {
      if (!(error instanceof UnavailableError)) throw error
    }
  }
}

/**
 * Reads random streams at one node, again and again. Pages must have no gaps, and a stream's first visible revision
 * must not decrease unless the node has restarted. Returns the number of pages that were checked.
 */
async function readInCircles(cluster: LocalCluster, id: string, state: State): Promise<number> {
  const first = new Map<string, number>()
  let checked = 0
  while (!state.isOver) {
    await cluster.ease()
    const stream = name(randomInt(streams))
    let answer: { events?: { revision: number }[] }
    try {
      const response = await fetch(`${cluster.url(id)}/streams/${stream}?consistency=local&limit=500`, {
        signal: AbortSignal.timeout(10_000),
      })
      if (response.status === 503) continue
      answer = (await response.json()) as { events?: { revision: number }[] }
    } catch {
      first.clear() // the node died, and may be behind for a while after its restart
      await sleep(50)
      continue
    }
    const revisions = (answer.events ?? []).map(({ revision }) => revision)
    const hole = revisions.findIndex((revision, at) => at > 0 && revision !== (revisions[at - 1] ?? 0) + 1)
    if (hole >= 0) throw new Error(`${id}: ${stream} has ${revisions[hole]} after ${revisions[hole - 1]}`)
    const [begins] = revisions
    if (begins === undefined) continue
    const before = first.get(stream) ?? 0
    if (begins < before) throw new Error(`${id}: ${stream} began at ${before}, and now at ${begins}`)
    first.set(stream, begins)
    checked++
  }
  return checked
}

/** Checks that positions increase, and adds the position of each event to `positions`. */
function ascending(positions: Set<number>): Parameters<typeof followPositions>[1] {
  return (message, taken) => {
    if (message.kind === 'fellBehind') return taken
    if (message.kind !== 'event') return message.position > taken ? message.position : taken
    const { position } = message.event
    if (position <= taken) throw new Error(`position ${position} came after ${taken}`)
    positions.add(Number(position))
    return position
  }
}

/**
 * Waits until every node has reclaimed most of the hidden events, according to its metrics. Returns the space on disk
 * before and after, in MiB.
 */
async function spaceGivenBack(cluster: LocalCluster): Promise<Record<string, unknown>> {
  const begun = performance.now()
  const metrics = (): Promise<readonly string[]> =>
    Promise.all(ids.map(async (id) => (await fetch(`${cluster.operatingUrl(id)}/metrics`, { signal: AbortSignal.timeout(10_000) })).text()))
  const onDisk = (texts: readonly string[]): readonly number[] =>
    texts.map((node) => Math.round(numberIn(node, /^synod_store_bytes(?:\{[^}]*\})? (\S+)/m) / 2 ** 20))
  const before = onDisk(await metrics())
  const after = await cluster.until('space to be given back on every node', 400_000, async () => {
    await sleep(2_000)
    const texts = await metrics()
    const isBack = texts.every(
      (node) => numberIn(node, /^synod_package_number\{[^}]*reclaimedEventBytes[^}]*\} (\S+)/m) > (mebibytes * 2 ** 20) / 2,
    )
    return isBack ? onDisk(texts) : undefined
  })
  return { before, after, seconds: Math.round((performance.now() - begun) / 1000) }
}

function numberIn(metrics: string, pattern: RegExp): number {
  return Number(pattern.exec(metrics)?.[1] ?? 0)
}
