// Tests retention by age with wrong clocks, restarts and outages.
import { expect, onTestFinished, test } from 'vitest'
import { openNode } from './node.ts'
import { begin, day, hour, minute, TickingCluster } from './ticking-cluster.ts'

/** Stream `hour` keeps events for one hour, and stream `days` keeps them for three days. Each stream has one event. */
async function open(...wrongMs: readonly number[]): Promise<TickingCluster> {
  const cluster = new TickingCluster(await openNode(), wrongMs)
  await cluster.keep('hour', hour)
  await cluster.keep('days', 3 * day)
  await cluster.append('hour')
  await cluster.append('days')
  cluster.start()
  onTestFinished(() => cluster.stop())
  return cluster
}

for (const jump of [day, -day, 3650 * day]) {
  test(`wall clocks that all jump by ${jump / day} days and come back have no effect`, async () => {
    const cluster = await open(0, 0, 0)
    await cluster.run(hour / 2)
    cluster.setWrong(jump)
    expect(await cluster.shows('hour', 5 * minute)).toEqual([0])
    cluster.setWrong(0)
    expect(await cluster.shows('hour', 20 * minute)).toEqual([0])
    expect(await cluster.shows('hour', 20 * minute)).toEqual([])
    expect(await cluster.shows('days', 2.9 * day)).toEqual([0])
    expect(await cluster.shows('days', 0.2 * day)).toEqual([])
  })
}

test('wall clocks that stay wrong have no effect', async () => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour / 2)
  cluster.setWrong(10 * day)
  expect(await cluster.shows('days', 2.9 * day)).toEqual([0])
  expect(await cluster.shows('days', 0.2 * day)).toEqual([])
})

test('wall clocks that were wrong from the beginning and are corrected have no effect', async () => {
  const cluster = await open(-300 * day, -300 * day, 0)
  expect(await cluster.shows('days', day)).toEqual([0])
  cluster.setWrong(0)
  expect(await cluster.shows('days', 1.9 * day)).toEqual([0])
  expect(await cluster.shows('days', 0.2 * day)).toEqual([])
})

test('wall clocks that are corrected during a rolling restart do not change the age of events', async () => {
  const cluster = await open(-30 * day, -30 * day, -30 * day)
  await cluster.run(hour)
  for (const node of [0, 1, 2]) {
    cluster.stop(node)
    await cluster.run(5 * minute)
    cluster.setWrong(0, node)
    cluster.start(node)
    await cluster.run(5 * minute)
  }
  expect(await cluster.shows('days', 2.9 * day)).toEqual([0])
  expect(await cluster.shows('days', 0.2 * day)).toEqual([])
})

for (const [who, down] of [
  ['no node', [0, 1, 2]],
  ['no majority', [0, 1]],
] as const) {
  test(`after a week in which ${who} ran, old events expire within a day, and new ones do not`, async () => {
    const cluster = await open(0, 0, 0)
    await cluster.run(hour)
    cluster.stop(...down)
    cluster.setQuorum(false)
    await cluster.run(7 * day)
    cluster.setQuorum(true)
    await cluster.append('days')
    cluster.start(...down)
    expect(await cluster.shows('days', hour)).toEqual([0, 1])
    expect(await cluster.shows('days', day)).toEqual([1])
    expect(await cluster.shows('days', 1.9 * day)).toEqual([1])
    expect(await cluster.shows('days', 0.2 * day)).toEqual([])
  })
}

test('a week without a majority counts at once if a majority of the processes kept running, but not for newer events', async () => {
  const cluster = await open(0, 0, 0, 0, 0)
  await cluster.run(hour)
  cluster.stop(2, 3, 4)
  cluster.setQuorum(false)
  await cluster.run(7 * day)
  cluster.setQuorum(true)
  cluster.start(2)
  await cluster.append('days')
  expect(await cluster.shows('days', hour)).toEqual([0, 1])
  cluster.voters = [0, 1, 2]
  expect(await cluster.shows('days', hour)).toEqual([1])
  expect(await cluster.shows('days', 2.8 * day)).toEqual([1])
})

test('two outages of two days each both count, even if the second follows within a day', async () => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour)
  for (let outage = 0; outage < 2; outage++) {
    cluster.stop()
    await cluster.run(2 * day)
    cluster.start()
    await cluster.run(hour)
  }
  expect(await cluster.shows('days', day)).toEqual([])
})

test('an outage counts for its true length, even if most clocks are a week ahead for some hours after it', async () => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour)
  cluster.stop()
  cluster.setWrong(7 * day, 0, 1)
  await cluster.run(hour)
  cluster.start()
  await cluster.run(5 * hour)
  cluster.setWrong(0)
  expect(await cluster.shows('days', 2.6 * day)).toEqual([0])
  expect(await cluster.shows('days', 0.2 * day)).toEqual([])
})

test('clocks that are ahead after a second outage can be corrected for a whole day, too', async () => {
  const cluster = await open(0, 0, 0)
  for (const [wrongMs, upMs] of [
    [0, hour],
    [0, 20 * hour],
    [50 * day, 20 * hour],
  ] as const) {
    cluster.stop()
    cluster.setWrong(wrongMs)
    cluster.start()
    await cluster.run(upMs)
  }
  cluster.setWrong(0)
  expect(await cluster.shows('days', day)).toEqual([0])
  expect(await cluster.shows('days', 0.4 * day)).toEqual([])
})

test.each([0, 1, 2])('an outage counts although the clock of node %i is behind after it', async (behind) => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour)
  cluster.stop()
  await cluster.run(7 * day)
  cluster.setWrong(-30 * day, behind)
  cluster.start()
  expect(await cluster.shows('days', day + hour)).toEqual([])
})

test('an outage that did not count is not added to the age of later events after the next outage', async () => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour)
  cluster.stop(1, 2)
  cluster.setQuorum(false)
  await cluster.run(7 * day)
  // Only node 0 knows of the outage, because node 2 stays down and the clock of node 1 is behind.
  cluster.setQuorum(true)
  cluster.setWrong(-7 * day, 1)
  cluster.start(1)
  await cluster.run(day + hour)
  await cluster.append('days')
  await cluster.run(hour)
  cluster.stop()
  cluster.start()
  expect(await cluster.shows('days', day + hour)).toEqual([1])
})

test('one node that keeps restarting does not keep an outage from counting', async () => {
  const cluster = await open(0, 0, 0)
  await cluster.run(hour)
  cluster.stop()
  await cluster.run(7 * day)
  cluster.start()
  for (let restart = 0; restart < 5; restart++) {
    await cluster.run(5 * hour)
    cluster.stop(2)
    cluster.start(2)
  }
  expect(await cluster.shows('days', 0)).toEqual([])
})

test('clocks that were never set before a restart of all nodes do not count as an outage', async () => {
  const cluster = await open(-begin, -begin, -begin)
  await cluster.run(hour)
  cluster.stop()
  cluster.setWrong(0)
  cluster.start()
  expect(await cluster.shows('days', 2.9 * day)).toEqual([0])
})

test('a long period without ticks is not added to the age of an event that is appended after it', async () => {
  const cluster = new TickingCluster(await openNode(), [0, 0, 0])
  onTestFinished(() => cluster.stop())
  await cluster.keep('days', 3 * day)
  await cluster.keepAll('days')
  await cluster.append('days')
  cluster.start()
  await cluster.run(7 * day)
  await cluster.append('days')
  await cluster.run(5 * minute)
  await cluster.keep('days', 3 * day)
  expect(await cluster.shows('days', 10 * minute)).toEqual([1])
})

test('time that only some voters have measured does not make later events older', async () => {
  const cluster = new TickingCluster(await openNode(), [0, 0, 0])
  onTestFinished(() => cluster.stop())
  await cluster.keep('young', 10 * minute)
  cluster.start()
  await cluster.run(hour)
  cluster.setQuorum(false)
  await cluster.run(6 * minute)
  cluster.stop(0, 2)
  cluster.start(0, 2)
  cluster.setQuorum(true)
  await cluster.append('young')
  expect(await cluster.shows('young', 4 * minute)).toEqual([0])
  cluster.voters = [1]
  expect(await cluster.shows('young', 4 * minute)).toEqual([0])
  expect(await cluster.shows('young', 8 * minute)).toEqual([])
})

test.each(['while the nodes run', 'during a rolling restart'])('an idle store may have its clocks corrected %s', async (when) => {
  const node = await openNode()
  const cluster = new TickingCluster(node, [-30 * day, -30 * day, -30 * day])
  onTestFinished(() => cluster.stop())
  await cluster.keep('days', 3 * day)
  await cluster.keepAll('days')
  await cluster.append('days')
  cluster.start()
  await cluster.run(hour)
  if (when === 'while the nodes run') cluster.setWrong(0)
  for (const restarted of when === 'while the nodes run' ? [[0, 1, 2]] : [[0], [1], [2]]) {
    await cluster.run(5 * minute)
    cluster.stop(...restarted)
    cluster.setWrong(0, ...restarted)
    cluster.start(...restarted)
  }
  await cluster.run(day + hour)
  const slots = node.log.slots.length
  await cluster.run(hour)
  expect(node.log.slots.length, 'the store is quiet again').toBe(slots)
  await cluster.keep('days', 3 * day)
  expect(await cluster.shows('days', 1.8 * day)).toEqual([0])
  expect(await cluster.shows('days', 0.2 * day)).toEqual([])
})
