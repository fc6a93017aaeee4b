/**
 * Tests for known bugs of real systems that appear only with snapshots or several epochs. The numbers are the same as
 * in known-bugs.test.ts.
 */
import type { Change } from '@synod/log'
import { afterEach, describe, expect, test } from 'vitest'
import { command, to, LogCluster, numbers } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

const modes = ['multi', 'basic'] as const
const add = (node: string): Extract<Change, { kind: 'add' }> => ({ kind: 'add', node, address: node, url: `http://${node}` })

/** Pieces are small, so that a new piece begins every few slots. */
const pieceBytes = 300

describe('bug 16: a command that is offered again is executed once, in whichever epoch it is decided', () => {
  test.each([0, 1, 2, 3, 5, 8])('bug 16: the protocol is switched %i ms after the command was proposed', async (ms) => {
    cluster = await LogCluster.open()
    await cluster.propose('n1', 'before')
    const proposed = cluster.members.map((id) => cluster.node(id).log.propose(command(id)))
    await cluster.scheduler.run(ms)
    await cluster.change('n2', to('basic'))
    await cluster.change('n3', to('multi'))
    for (const outcome of await cluster.wait(Promise.all(proposed))) expect(outcome).toMatchObject({ kind: 'answered' })
    await cluster.propose('n1', 'after')
    await cluster.converge()
    for (const id of cluster.members) {
      const { list } = cluster.node(id)
      expect([list[0], ...list.slice(1, -1).toSorted(), list.at(-1)]).toEqual(['before', 'n1', 'n2', 'n3', 'after'])
    }
  })

  test('bug 16: a node that started from a snapshot continues, and executes each command once', async () => {
    cluster = await LogCluster.open({ pieceBytes })
    for (const body of numbers(30)) await cluster.propose('n1', body)
    await cluster.converge()
    for (const id of ['n1', 'n2']) expect(await cluster.reclaim(id, Infinity)).toBeGreaterThan(10)
    await cluster.wipe('n3')
    await cluster.change('n1', { kind: 'replace', node: 'n3' })
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
    expect(cluster.snapshotsTaken()).toBeGreaterThan(0)
    for (const id of cluster.members) expect(await cluster.propose(id, id)).toMatchObject({ kind: 'answered' })
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual([...numbers(30), 'n1', 'n2', 'n3'])
  })

  test('bug 16: a node with a new store can propose again, although its boots are counted from the beginning', async () => {
    cluster = await LogCluster.open()
    for (const body of ['1', '2', '3', '4']) {
      await cluster.crash('n3')
      await cluster.start('n3')
      await cluster.propose('n3', body)
    }
    await cluster.wipe('n3')
    await cluster.change('n1', { kind: 'replace', node: 'n3' })
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
    expect(await cluster.wait(cluster.node('n3').log.propose(command('5')))).toMatchObject({ kind: 'answered', output: 5 })
  })
})

test.each(modes)('bug 18: a node catches up whether it stopped before, at or after the last reclaimed slot (%s)', async (mode) => {
  const distances = new Set<number>()
  for (let first = 8; first < 20; first++) {
    cluster = await LogCluster.open({ mode, pieceBytes })
    const bodies = numbers(first + 14)
    for (const body of bodies.slice(0, first)) await cluster.propose('n1', body)
    await cluster.converge()
    const { applied } = cluster.node('n3').log.status()
    await cluster.crash('n3')
    for (const body of bodies.slice(first)) await cluster.propose('n1', body)
    await cluster.converge()
    const gone = await cluster.reclaim('n1', applied + 1)
    expect(await cluster.reclaim('n2', applied + 1)).toBe(gone)
    distances.add(gone - applied)
    // The nodes crash, so that they also lose the entries that they have in memory.
    for (const id of ['n1', 'n2']) await cluster.crash(id)
    for (const id of cluster.members) await cluster.start(id)
    await cluster.propose('n3', 'last')
    await cluster.converge()
    const taken = ['n1', 'n2'].map((id) => cluster.node(id).log.counters()['snapshots_taken'] ?? 0)
    expect(Math.max(...taken)).toBeGreaterThanOrEqual(gone > applied ? 1 : 0)
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual([...bodies, 'last'])
    expect(cluster.node('n3').failures).toEqual([])
    await cluster.close()
  }
  expect([...distances]).toEqual(expect.arrayContaining([-1, 0, 1]))
})

test.each(modes)(
  'bug 19: a node that proposes at a slot that others have reclaimed learns that the slot is decided, not that it is empty (%s)',
  async (mode) => {
    cluster = await LogCluster.open({ mode, pieceBytes })
    await cluster.propose('n1', '1')
    await cluster.converge()
    await cluster.crash('n3')
    for (const body of numbers(30).slice(1)) await cluster.propose('n1', body)
    await cluster.converge()
    for (const id of ['n1', 'n2']) expect(await cluster.reclaim(id, Infinity)).toBeGreaterThan(10)
    // The nodes crash, so that they also lose the entries that they have in memory. After that, n2 is the only node that
    // can help n3.
    await cluster.crash('n1')
    await cluster.crash('n2')
    await cluster.start('n3')
    const early = cluster.propose('n3', 'early')
    await cluster.start('n2')
    await early
    // In the meantime, n3 may have started again from a snapshot.
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
    expect(await cluster.propose('n3', '31')).toMatchObject({ kind: 'answered' })
    await cluster.start('n1')
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list.filter((body) => body !== 'early')).toEqual(numbers(31))
  },
)

describe('bug 20: changes to the members', () => {
  test.each([0, 1, 2, 3, 5, 8, 13])(
    'bug 20: two concurrent changes, %i ms apart, both take effect although the leader crashes',
    async (ms) => {
      cluster = await LogCluster.open()
      await cluster.propose('n1', '1')
      await cluster.startEmpty('n4')
      await cluster.startEmpty('n5')
      const leader = cluster.node('n1').log.status().leader!
      const [one, other] = ['n1', 'n2', 'n3'].filter((id) => id !== leader)
      // Both newcomers catch up first, so that the two changes below are proposed without delay.
      for (const id of ['n4', 'n5']) {
        const stop = new AbortController()
        const stopped = cluster
          .node(one!)
          .log.reconfigure(add(id), { signal: stop.signal })
          .catch(() => {})
        await cluster.until(() => cluster.node(id).log.status().role === 'learner')
        stop.abort()
        await cluster.wait(stopped)
      }
      expect(cluster.node('n1').log.status().epoch).toBe(1)
      const changed = cluster.change(one!, add('n4'))
      await cluster.scheduler.run(ms)
      const changedToo = cluster.change(other!, add('n5'))
      await cluster.scheduler.run(ms)
      await cluster.crash(leader)
      await Promise.all([changed, changedToo])
      await cluster.start(leader)
      expect(await cluster.propose('n5', '2')).toMatchObject({ output: 2 })
      await cluster.converge()
      for (const id of cluster.members)
        expect(
          cluster
            .node(id)
            .log.configuration()
            ?.voters.map(({ node }) => node),
        ).toEqual(['n1', 'n2', 'n3', 'n4', 'n5'])
    },
  )

  test.each(modes.flatMap((mode) => [0, 1, 2, 3, 5].map((ms) => ({ mode, ms }))))(
    'bug 20: if two changes are requested $ms ms apart, the second does not undo the first ($mode)',
    async ({ mode, ms }) => {
      cluster = await LogCluster.open({ mode })
      const changed = cluster.change('n1', { ...add('n2'), url: 'http://elsewhere/2' })
      await cluster.scheduler.run(ms)
      await Promise.all([changed, cluster.change('n2', { ...add('n3'), url: 'http://elsewhere/3' })])
      await cluster.converge()
      for (const id of cluster.members)
        expect(cluster.node(id).log.configuration()).toMatchObject({
          epoch: 3,
          voters: [{ node: 'n1' }, { url: 'http://elsewhere/2' }, { url: 'http://elsewhere/3' }],
        })
    },
  )

  test('bug 20: a removed member does not form a quorum with one that stayed', async () => {
    cluster = await LogCluster.open()
    await cluster.change('n1', { kind: 'remove', node: 'n3' })
    await cluster.crash('n2')
    const lost = cluster.node('n1').log.propose(command('alone'))
    await cluster.scheduler.run(10_000)
    expect(cluster.node('n1').list).toEqual([])
    await cluster.start('n2')
    expect(await cluster.wait(lost)).toMatchObject({ output: 1 })
  })

  test('bug 7: a wiped node that is learning has no vote before it is admitted', async () => {
    cluster = await LogCluster.open()
    await cluster.propose('n1', '1')
    await cluster.converge()
    await cluster.wipe('n3')
    await cluster.crash('n2')
    // n3 joins at once, but it can get its vote only from a quorum of the other nodes.
    const replaced = cluster.node('n1').log.reconfigure({ kind: 'replace', node: 'n3' })
    const lost = cluster.node('n1').log.propose(command('2'))
    await cluster.scheduler.run(10_000)
    expect(cluster.node('n3').log.status()).toMatchObject({ role: 'learner', state: 'unavailable' })
    expect(cluster.node('n1').log.status()).toMatchObject({ epoch: 1, state: 'unavailable' })
    expect(cluster.node('n1').list).toEqual(['1'])
    await cluster.start('n2')
    expect(await cluster.wait(replaced)).toMatchObject({ epoch: 2 })
    expect(await cluster.wait(lost)).toMatchObject({ output: 2 })
  })
})
