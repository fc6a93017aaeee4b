// Tests the times at which nodes propose ticks. Three nodes share one log, in virtual time.
import { seededIntegers } from '@synod/codec'
import { expect, test } from 'vitest'
import { startTicking, type Ticking, type Verdict } from '@synod/events'
import type { Envelope, OrderedLog, Outcome } from '@synod/log'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { appendEvents, event, openNode, type TestNode } from './node.ts'

const start = 1_700_000_000_000
const minuteMs = 60_000

interface Ticked extends TestNode {
  readonly scheduler: VirtualScheduler
  readonly tickings: readonly Ticking[]
  state: string
  voters: readonly string[]
  /** If true, no proposal is answered. */
  isStuck: boolean
  /** Returns how long it takes to decide a tick. */
  readonly decideMs: () => number
  /** How many ticks are waiting for an answer now, and the highest that this number has been. */
  underWay: number
  underWayMost: number
}

async function ticked(offsetsMs: readonly number[] = [0, 0, 0], decideMs = (): number => 0): Promise<Ticked> {
  const node = await openNode()
  const scheduler = new VirtualScheduler()
  const voters = ['n3', 'n1', 'n2']
  const all: Ticked = { ...node, voters, scheduler, tickings: [], state: 'serving', isStuck: false, decideMs, underWay: 0, underWayMost: 0 }
  const log = {
    async propose(command: Envelope, { signal }: { readonly signal: AbortSignal }): Promise<Outcome<Verdict>> {
      all.underWayMost = Math.max(all.underWayMost, ++all.underWay)
      if (decideMs() > 0) await new Promise<void>((resolve) => void scheduler.at(scheduler.now() + decideMs(), resolve))
      const outcome = await (all.isStuck ? givenUp(signal) : node.log.propose(command))
      all.underWay--
      return outcome
    },
    status: () => ({ state: all.state }),
  } as unknown as OrderedLog<Verdict>
  const tickings = ['n1', 'n2', 'n3'].map((self, at) =>
    startTicking({
      log,
      machine: node.machine,
      self,
      nonce: at,
      voters: () => all.voters,
      now: () => start + scheduler.now() + offsetsMs[at]!,
      scheduler,
    }),
  )
  return Object.assign(all, { tickings })
}

function givenUp(signal: AbortSignal): Promise<Outcome<Verdict>> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve({ kind: 'unknown', why: 'timeout' }), { once: true }))
}

function told({ tickings }: Ticked): number[] {
  return tickings.map((ticking) => ticking.counters()['ticks'] ?? 0)
}

async function hiddenThrough({ machine }: Ticked): Promise<number> {
  return machine.index.visibility.hiddenIn(await machine.index.streams.find('s')).throughPosition
}

test('a store that never used retention never ticks', async () => {
  const node = await ticked()
  await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
  await node.machine.flush()
  const slots = node.log.slots.length
  await node.scheduler.run(60 * minuteMs)
  expect(node.log.slots.length).toBe(slots)
})

for (const [what, offsetMs] of [
  ['ten years ahead', 10 * 365 * 86_400_000],
  ['ten years behind', -10 * 365 * 86_400_000],
  ['well', 0],
] as const) {
  test(`events in an idle store expire on time if one clock is ${what}`, async () => {
    const node = await ticked([0, 0, offsetMs])
    await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
    await node.store.retention.setMetadata('s', { maxAgeSeconds: 100 })
    await node.scheduler.run(99_000)
    expect(await hiddenThrough(node)).toBe(0)
    // Expiry can be late by two tenths of the maximum age. It takes up to one tenth until a tick covers the event.
    // After the event has reached the maximum age, it takes up to another tenth until a tick shows that it has expired.
    await node.scheduler.run(25_000)
    expect(await hiddenThrough(node)).toBe(1)
    // Each node ticks about every ten seconds.
    for (const ticks of told(node)) {
      expect(ticks).toBeGreaterThanOrEqual(10)
      expect(ticks).toBeLessThanOrEqual(13)
    }
  })
}

test('without a maxAge, nodes only tick after a flush, and at most once a minute', async () => {
  const node = await ticked()
  await node.store.retention.setMetadata('s', { maxCount: 1 })
  await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
  await node.machine.flush()
  await node.scheduler.run(10 * minuteMs)
  expect(told(node)).toEqual([1, 1, 1])
  expect(node.machine.ticks.reclaimable()).toBeGreaterThan(0)
  for (let second = 0; second < 120; second++) {
    await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
    await node.machine.flush()
    await node.scheduler.run(1000)
  }
  for (const ticks of told(node)) expect(ticks).toBeLessThanOrEqual(4)
  await node.scheduler.run(2 * minuteMs)
  const before = told(node)
  await node.scheduler.run(60 * minuteMs)
  expect(told(node)).toEqual(before)
})

test('the last events before an idle period begin to age, even if a voter is down and no stream has a maxAge yet', async () => {
  const node = await ticked([0, 0, 0], () => 5)
  await node.store.retention.setMetadata('other', { maxCount: 1 })
  const appendAndWait = async (minutes: number): Promise<void> => {
    await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
    await node.machine.flush()
    await node.scheduler.run(minutes * minuteMs)
  }
  await appendAndWait(10)
  node.tickings[0]!.stop()
  await appendAndWait(10)
  const before = told(node)
  await node.scheduler.run(60 * minuteMs)
  expect(told(node)).toEqual(before)
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 1800 })
  await node.scheduler.run(3 * minuteMs)
  expect(await hiddenThrough(node)).toBe(2)
})

test('after a dead voter is removed, an idle cluster can reclaim what was written in its absence', async () => {
  const node = await ticked()
  node.tickings[2]!.stop()
  await node.store.retention.setMetadata('s', { maxCount: 1 })
  await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' })
  await node.machine.flush()
  await node.scheduler.run(10 * minuteMs)
  expect(node.machine.ticks.reclaimable()).toBe(0)
  node.voters = ['n2', 'n1']
  await node.scheduler.run(10 * minuteMs)
  expect(node.machine.ticks.reclaimable()).toBeGreaterThan(0)
  expect(told(node)).toEqual([2, 2, 0])
})

test('nodes that do not serve or were stopped do not tick, and no node has two ticks in flight', async () => {
  const node = await ticked()
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 10 })
  node.state = 'catchingUp'
  await node.scheduler.run(minuteMs)
  expect(told(node)).toEqual([0, 0, 0])
  node.state = 'serving'
  await node.scheduler.run(5000)
  const served = told(node)
  for (const ticks of served) expect(ticks).toBeGreaterThan(2)
  node.underWayMost = 0
  node.isStuck = true
  await node.scheduler.run(minuteMs)
  expect(node.underWayMost, 'one of each').toBe(3)
  expect(told(node)).toEqual(served)
  for (const ticking of node.tickings) expect(ticking.counters()['ticksFailed']).toBeGreaterThan(3)
  node.isStuck = false
  for (const ticking of node.tickings.slice(1)) ticking.stop()
  node.tickings[1]!.stop()
  await node.scheduler.run(minuteMs)
  expect(told(node)[0]).toBeGreaterThan(served[0]! + 30)
  expect(told(node).slice(1)).toEqual(served.slice(1))
})

test('retention time is hardly slower than the clocks, even if ticks are decided late', async () => {
  const random = seededIntegers(1)
  const node = await ticked([0, 0, 0], () => 1 + random(50))
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 10 })
  await node.scheduler.run(5000)
  const before = node.machine.ticks.time
  await node.scheduler.run(1_000_000)
  const passed = node.machine.ticks.time - before
  expect(passed).toBeGreaterThan(985_000)
  expect(passed).toBeLessThanOrEqual(1_000_000)
})
