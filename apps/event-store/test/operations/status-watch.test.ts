import { firstFormats } from '@synod/log'
import { expect, test, vi } from 'vitest'
import { SlowCommits } from '../../src/node/node-log.ts'
import { StatusWatch } from '../../src/node/status-watch.ts'

type Status = ReturnType<ConstructorParameters<typeof StatusWatch>[0]['status']>

class WatchedNode {
  readonly lines: string[] = []
  now = 0
  leaderChanges = 0
  status: Status = {
    state: 'unavailable',
    why: 'no quorum',
    role: 'follower',
    leader: null,
    protocol: '',
    mode: '',
    epoch: 1,
    formats: firstFormats,
    decidedSlot: 10,
    appliedSlot: 10,
    position: 5,
  }
  readonly log = {
    event: (event: string, fields: object) => void this.lines.push(`${event} ${JSON.stringify(fields)}`),
  }
  readonly watch = new StatusWatch({
    id: 'n1',
    status: () => this.status,
    log: this.log,
    onLeaderChange: () => {
      this.leaderChanges++
    },
    now: () => this.now,
  })

  /** Changes the status after this time, and returns the lines that are logged. */
  after(milliseconds: number, changed: Partial<Status> = {}): string[] {
    this.now += milliseconds
    this.status = { ...this.status, ...changed }
    this.watch.check()
    return this.lines.splice(0)
  }
}

const serving = { state: 'serving' } as const

function started(): WatchedNode {
  const node = new WatchedNode()
  node.watch.start()
  return node
}

test('a node that starts has time to find its peers before it is reported as unavailable', () => {
  const node = started()
  expect(node.after(2000)).toEqual([])
  expect(node.after(500, { ...serving, leader: 'n2' })).toEqual([
    'leaderChanged {"leader":"n2","was":null,"milliseconds":2500}',
    'ready {"leader":"n2","appliedSlot":10,"position":5,"milliseconds":2500}',
  ])
  const alone = started()
  expect(alone.after(2999)).toEqual([])
  expect(alone.after(1)).toEqual(['unavailable {"why":"no quorum"}'])
})

test('an orderly hand-over is logged as one line, and a lost leader is logged separately', () => {
  const node = started()
  node.after(100, { ...serving, leader: 'n2' })
  expect(node.after(1000, { leader: null })).toEqual([])
  expect(node.after(30, { leader: 'n3' })).toEqual(['leaderChanged {"leader":"n3","was":"n2","milliseconds":30}'])
  expect(node.after(1000, { leader: null })).toEqual([])
  expect(node.after(499)).toEqual([])
  expect(node.after(1)).toEqual(['leaderLost {"was":"n3"}'])
  expect(node.after(1)).toEqual([])
  // The leader is the same as before, but its loss was logged, so its return is logged too.
  expect(node.after(99, { leader: 'n3' })).toEqual(['leaderChanged {"leader":"n3","was":"n3","milliseconds":600}'])
  expect(node.leaderChanges).toBe(2)
})

test('nothing is logged if the leader is unknown only for a moment', () => {
  const node = started()
  node.after(100, { ...serving, leader: 'n2' })
  node.after(10, { leader: null })
  expect(node.after(10, { leader: 'n2' })).toEqual([])
  expect(node.leaderChanges).toBe(1)
})

test('no lost leader is logged for a leaderless protocol', () => {
  const node = started()
  expect(node.after(100, { ...serving, role: 'replica' })).toEqual([
    'ready {"leader":null,"appliedSlot":10,"position":5,"milliseconds":100}',
  ])
  expect(node.after(10_000)).toEqual([])
})

test('falling behind and catching up are logged with slots and durations', () => {
  const node = started()
  node.after(100, { ...serving, leader: 'n2' })
  expect(node.after(1000, { state: 'catchingUp', why: '990 slots', decidedSlot: 1000 })).toEqual([
    'catchingUp {"appliedSlot":10,"decidedSlot":1000}',
  ])
  expect(node.after(700, { appliedSlot: 500 })).toEqual([])
  expect(node.after(300, { ...serving, appliedSlot: 1000, position: 700 })).toEqual([
    'caughtUp {"appliedSlot":1000,"slots":990,"milliseconds":1000}',
    'ready {"leader":"n2","appliedSlot":1000,"position":700,"milliseconds":1000}',
  ])
})

test('a node that takes no part in consensus logs the reason once', () => {
  const node = started()
  expect(node.after(10, { state: 'wiped', why: 'the store is empty' })).toEqual([
    'takesNoPart {"state":"wiped","why":"the store is empty"}',
  ])
  expect(node.after(10_000)).toEqual([])
})

test('a node that waits to found a cluster logs an error only after two minutes, with the latest reason', () => {
  const node = started()
  expect(node.after(10, { state: 'wiped', isFounding: true, epoch: 0, why: 'waiting for n2' })).toEqual([
    'founding {"why":"waiting for n2"}',
  ])
  expect(node.after(119_000, { why: 'n2 has another cluster id' })).toEqual([])
  expect(node.after(1000)).toEqual(['takesNoPart {"state":"wiped","why":"n2 has another cluster id"}'])
  expect(node.after(10_000)).toEqual([])
})

test('a node that is stopped while it opens its empty store does not log that it is founding a cluster', () => {
  expect(started().after(10, { state: 'stopping', isFounding: true, epoch: 0, why: 'ask another node' })).toEqual([])
})

test('a node that has just founded a cluster has time to find its peers', () => {
  const node = new WatchedNode()
  const founded = node.status
  node.status = { ...founded, state: 'wiped', isFounding: true, epoch: 0, why: 'waiting for n2' }
  node.watch.start()
  expect(node.after(20_000)).toEqual(['founding {"why":"waiting for n2"}'])
  node.status = founded
  expect(node.after(250)).toEqual([])
  expect(node.after(3000)).toEqual(['unavailable {"why":"no quorum"}'])
})

test('a new epoch is logged, and its election does not count as a lost leader', () => {
  const node = started()
  node.after(100, { ...serving, leader: 'n2' })
  expect(node.after(1000, { epoch: 2, protocol: 'basic', leader: null })).toEqual([
    'epochBegan {"epoch":2,"protocol":"basic","mode":"","formats":{"log":1,"commands":1}}',
  ])
  expect(node.after(250, { role: 'replica' })).toEqual([])
  expect(node.after(10_000, { epoch: 3, protocol: 'multi', role: 'follower' })).toEqual([
    'epochBegan {"epoch":3,"protocol":"multi","mode":"","formats":{"log":1,"commands":1}}',
  ])
  expect(node.after(100, { leader: 'n1' })).toEqual(['leaderChanged {"leader":"n1","was":"n2","milliseconds":100}'])
})

test('a learner that gets its vote has time to find its peers before it is reported as unavailable', () => {
  const node = started()
  expect(node.after(10, { state: 'learning', why: 'its store is new' })).toEqual(['learning {"why":"its store is new"}'])
  expect(node.after(9000, { epoch: 2, state: 'unavailable', why: 'no quorum' })).toEqual([
    'epochBegan {"epoch":2,"protocol":"","mode":"","formats":{"log":1,"commands":1}}',
  ])
  expect(node.after(100, { ...serving, leader: 'n1' })).toEqual([
    'leaderChanged {"leader":"n1","was":null,"milliseconds":100}',
    expect.stringMatching(/^ready/) as string,
  ])
})

test('slow commits are logged at most once in ten seconds, with their number', () => {
  const lines: string[] = []
  using now = vi.spyOn(performance, 'now').mockReturnValue(0)
  const slow = new SlowCommits({ event: (event, fields) => void lines.push(`${event} ${JSON.stringify(fields)}`) })
  slow.committed({ milliseconds: 999 })
  expect(lines).toEqual([])
  slow.committed({ milliseconds: 1500.4 })
  for (const milliseconds of [2000, 1200]) slow.committed({ milliseconds })
  now.mockReturnValue(10_000)
  slow.committed({ milliseconds: 1100 })
  expect(lines).toEqual(['storeSlow {"milliseconds":1500,"commits":1}', 'storeSlow {"milliseconds":2000,"commits":3}'])
})

test('a split log is reported once, even while the node is serving', () => {
  const node = started()
  node.after(100, { ...serving, leader: 'n2' })
  expect(node.after(100, { split: 'n1 goes on apart' })).toEqual(['split {"why":"n1 goes on apart"}'])
  expect(node.after(100)).toEqual([])
})
