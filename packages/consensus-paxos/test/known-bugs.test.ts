/** Tests for bugs that real systems had. Each bug has a number, which is the same in the tests of all protocols. */
import { describe, expect, test } from 'vitest'
import type { Ballot } from '@synod/consensus-paxos'
import { Lab, name, noop, type Packet, value } from './lab.ts'
import { ballot } from './requests.ts'
import { PaxosWorld } from './paxos-world.ts'

const electionMsMax = 1_600

const leads = (world: PaxosWorld, among: readonly string[]): boolean =>
  among.some((id) => world.node(id).role?.role === 'leader' && world.node(id).role?.available === true)

function offered(world: PaxosWorld, id: string, entry: string, ms = 8_000): void {
  const node = world.node(id)
  let offer = 0
  const isOffered = (): boolean => {
    const outcome = node.offers.get(offer)
    if (outcome === undefined || outcome === 'refused' || outcome === 'abandoned') offer = node.offer(value(entry))
    return node.offers.get(offer) === 'offered'
  }
  expect(world.run(ms, isOffered), `${entry} at ${id}`).toBe(true)
}

test('bug 1: the next leader fills a gap that a leader left behind, and then the slot after it is applied', () => {
  const world = new PaxosWorld(1, {})
  expect(world.run(5_000, () => world.leader !== undefined)).toBe(true)
  world.run(300)
  const old = world.leader!
  world.drop = ({ message }) => (message.kind === 'accept' && message.slots.some(({ index }) => index === 2)) || message.kind === 'commit'
  for (const entry of ['a', 'b', 'c']) old.offer(value(entry))
  world.run(20)
  world.crash(old.id)
  world.drop = () => false
  const [other] = world.up
  offered(world, other!.id, 'd')
  expect(world.run(3_000, () => world.up.every((node) => node.delivered >= 4))).toBe(true)
  const log = [1, 2, 3, 4].map((index) => name(other!.slots.get(index)!.entry))
  expect(log).toEqual(['a', name(noop), 'c', 'd'])
})

describe('bug 2: a promise', () => {
  test('reports the decided prefix and the accepted entries, so that no decided slot appears free', () => {
    const lab = new Lab({}, ['n1', 'n2', 'n3'], 3)
    lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(5, 'n1'), commit: 3, slots: [{ index: 5, entry: value('five') }] })
    lab.sync()
    lab.pool = []
    lab.inject('n3', 'n2', { kind: 'prepare', ballot: ballot(6, 'n3'), scope: 'suffix', index: 1 })
    lab.sync()
    expect(lab.packets('promise').map(({ message }) => message)).toEqual([
      {
        kind: 'promise',
        ballot: ballot(6, 'n3'),
        index: 1,
        decidedThrough: 3,
        slots: [{ index: 5, ballot: ballot(5, 'n1'), decided: false, entry: value('five') }],
      },
    ])
  })

  test('makes a leader that is behind fetch the decided slots, and propose only above them', () => {
    const lab = new Lab({})
    lab.elect('n1', ({ from, to }) => from !== 'n3' && to !== 'n3')
    lab.node('n1').offer(value('one'))
    lab.node('n1').offer(value('two'))
    lab.flow(({ from, to }) => from !== 'n3' && to !== 'n3')
    lab.tick(100, ['n1'])
    lab.flow(({ from, to }) => from !== 'n3' && to !== 'n3')
    expect(lab.node('n2').delivered).toBe(2)
    lab.node('n1').crash()
    lab.pool = []
    lab.tick(2_000, ['n2'])
    lab.pool = []
    lab.elect('n3', ({ message }) => message.kind !== 'accept')
    expect(lab.fetches.at(-1)).toEqual({ by: 'n3', from: 1, to: 2, peer: 'n2' })
    expect(lab.packets('accept')).toEqual([])
    lab.node('n3').offer(value('three'))
    expect(new Set(lab.packets('accept').flatMap(({ message }) => message.slots.map(({ index }) => index)))).toEqual(new Set([3]))
  })
})

test('bug 3: after a promise, no entry with a lower ballot is accepted at any index', () => {
  const lab = new Lab({})
  lab.inject('n1', 'n2', { kind: 'prepare', ballot: ballot(7, 'n1'), scope: 'suffix', index: 1 })
  lab.sync()
  lab.pool = []
  for (const index of [1, 2, 900])
    lab.inject('n3', 'n2', { kind: 'accept', ballot: ballot(6, 'n3'), commit: 0, slots: [{ index, entry: value('x') }] })
  lab.sync()
  expect(lab.packets('accepted')).toEqual([])
  expect(lab.packets('nack').map(({ message }) => message.promised)).toEqual([ballot(7, 'n1'), ballot(7, 'n1'), ballot(7, 'n1')])
})

test.each(['multi', 'basic'])('bug 4: %s, accepting raises the promise, even after a restart', (mode) => {
  const lab = new Lab({ mode })
  const scope = mode === 'multi' ? 'suffix' : 'slot'
  lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(3, 'n1'), commit: 0, slots: [{ index: 1, entry: value('x') }] })
  lab.sync()
  for (const restart of [false, true]) {
    if (restart) {
      lab.node('n2').crash()
      lab.node('n2').open()
    }
    lab.pool = []
    lab.inject('n3', 'n2', { kind: 'accept', ballot: ballot(2, 'n3'), commit: 0, slots: [{ index: 1, entry: value('y') }] })
    lab.inject('n3', 'n2', { kind: 'prepare', ballot: ballot(2, 'n3'), scope, index: 1 })
    lab.sync()
    expect(lab.pool.map(({ message }) => message.kind)).toEqual(['nack', 'nack'])
    expect(lab.packets('nack')[0]?.message.promised).toEqual(ballot(3, 'n1'))
  }
})

test.each(['multi', 'basic'])('bug 5: %s, a node sends nothing that a crash can undo', (mode) => {
  const lab = new Lab({ mode })
  const scope = mode === 'multi' ? 'suffix' : 'slot'
  lab.pool = []
  lab.inject('n1', 'n2', { kind: 'prepare', ballot: ballot(9, 'n1'), scope, index: 1 })
  lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(9, 'n1'), commit: 0, slots: [{ index: 1, entry: value('x') }] })
  expect(lab.pool).toEqual([])
  lab.node('n2').crash()
  lab.node('n2').open()
  lab.inject('n3', 'n2', { kind: 'prepare', ballot: ballot(8, 'n3'), scope, index: 1 })
  lab.sync()
  expect(lab.packets('promise').map(({ message }) => [message.ballot, message.slots])).toEqual([[ballot(8, 'n3'), []]])
})

test('bug 5: a node’s own promise and vote count only when they are durable', () => {
  const lab = new Lab({}, ['n1'])
  for (let turn = 0; turn < 10; turn++) lab.tick(20)
  expect(lab.node('n1').role?.role).not.toBe('leader')
  lab.sync()
  expect(lab.node('n1').role?.role).toBe('leader')
  const id = lab.node('n1').offer(value('x'))
  expect(lab.node('n1').offers.get(id)).toBe('open')
  lab.sync()
  expect(lab.node('n1').offers.get(id)).toBe('offered')
})

test('bug 8: a promise to an earlier boot does not count for the next one', () => {
  const lab = new Lab({})
  /**
   * Makes n1 a candidate. The only peer that gives n1 a pre-vote is `grants`. Afterwards, only n1's prepare messages
   * remain in the pool.
   */
  const stand = (grants: string): Ballot => {
    for (let turn = 0; turn < 200 && lab.packets('prepare').length === 0; turn++) {
      lab.tick(20, ['n1'])
      const due = lab.pool.filter(({ from, to, message }) => message.kind.startsWith('preVote') && (from === grants || to === grants))
      lab.pool = lab.pool.filter(({ message }) => message.kind === 'prepare')
      for (const packet of due) lab.deliver(packet)
    }
    return lab.packets('prepare')[0]!.message.ballot
  }
  const old = stand('n2')
  lab.deliver(lab.packets('prepare').find(({ to }) => to === 'n2')!)
  lab.node('n2').sync()
  const promise = lab.packets('promise')[0]!
  // n1 loses its unsynced writes, and then asks n3, which has not seen the ballot of the earlier boot.
  lab.node('n1').crash()
  lab.node('n1').open()
  lab.pool = []
  const fresh = stand('n3')
  lab.node('n1').sync()
  expect([fresh.round, fresh.boot]).toEqual([old.round, 2])
  for (let copies = 0; copies < 3; copies++) lab.deliver(promise)
  expect(lab.node('n1').role?.role).toBe('candidate')
})

test('bug 9: an accepted value is not learned from a commit under another ballot, but fetched', () => {
  const lab = new Lab({})
  lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(5, 'n1'), commit: 0, slots: [{ index: 1, entry: value('lost') }] })
  lab.sync()
  lab.inject('n3', 'n2', { kind: 'heartbeat', ballot: ballot(6, 'n3'), sequence: 1, commit: 1 })
  for (let turn = 0; turn < 10; turn++) lab.tick(25, ['n2'])
  expect(lab.node('n2').delivered).toBe(0)
  expect(lab.fetches).toEqual([{ by: 'n2', from: 1, to: 1, peer: 'n3' }])
  // In contrast, a node does learn an entry that it accepted under the same ballot as the commit.
  lab.inject('n1', 'n3', { kind: 'accept', ballot: ballot(9, 'n1'), commit: 0, slots: [{ index: 1, entry: value('kept') }] })
  lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(9, 'n1'), commit: 0, slots: [{ index: 1, entry: value('kept') }] })
  lab.sync()
  lab.inject('n1', 'n3', { kind: 'heartbeat', ballot: ballot(9, 'n1'), sequence: 1, commit: 1 })
  expect(lab.node('n3').delivered).toBe(1)
})

test('bug 12: old answers neither keep a leader in office nor confirm a read', () => {
  const lab = new Lab({})
  lab.elect('n1')
  const answers: Packet[] = []
  for (let turn = 0; turn < 20; turn++) {
    lab.tick(25)
    lab.flow((packet) => {
      if (packet.message.kind === 'heartbeatAck') answers.push(packet)
      return true
    })
  }
  expect(answers.length).toBeGreaterThan(4)
  const read = lab.node('n1').barrier()
  lab.pool = []
  const since = lab.now
  while (lab.node('n1').role?.role === 'leader' && lab.now - since < 10_000) {
    lab.tick(25, ['n1'])
    lab.pool = []
    for (const packet of answers) lab.deliver(packet)
  }
  expect(lab.now - since).toBeLessThanOrEqual(electionMsMax + 100)
  expect(lab.node('n1').reads.has(read)).toBe(false)
})

test.each(['heartbeat', 'accept', 'commit'] as const)('bug 12: a repeated %s of a dead leader does not prevent an election', (kind) => {
  const lab = new Lab({})
  lab.elect('n1')
  const said: Packet[] = []
  for (let turn = 0; turn < 20; turn++) {
    lab.node('n1').offer(value(`v${turn}`))
    lab.tick(25)
    lab.flow((packet) => {
      if (packet.from === 'n1' && packet.message.kind === kind) said.push(packet)
      return true
    })
  }
  expect(said.length).toBeGreaterThan(4)
  lab.node('n1').crash()
  lab.pool = []
  const since = lab.now
  const leads = (id: string): boolean => lab.node(id).role?.role === 'leader'
  while (!leads('n2') && !leads('n3') && lab.now - since < 10_000) {
    lab.tick(25, ['n2', 'n3'])
    for (const packet of said) lab.deliver(packet)
    lab.flow(({ from, to }) => from !== 'n1' && to !== 'n1')
  }
  expect(lab.now - since).toBeLessThanOrEqual(electionMsMax * 2)
})

test('bug 14: an answer to an earlier boot does not confirm a read of this one, even if their numbers are equal', () => {
  const lab = new Lab({})
  lab.elect('n1')
  lab.node('n2').crash()
  lab.node('n2').open()
  lab.run({ turns: 8, ms: 25 })
  const id = lab.node('n2').barrier()
  expect(lab.packets('read')).toMatchObject([{ from: 'n2', to: 'n1', message: { id, boot: 2 } }])
  lab.inject('n1', 'n2', { kind: 'readReply', boot: 1, id, index: 0 })
  expect(lab.node('n2').reads.get(id)).not.toHaveProperty('index')
  lab.inject('n1', 'n2', { kind: 'readReply', boot: 2, id, index: 0 })
  expect(lab.node('n2').reads.get(id)?.index).toBe(0)
})

test('bug 14: a new leader confirms no read until everything that phase 1 reported is chosen under its ballot', () => {
  const lab = new Lab({})
  // n1 and n2 decide "one". Only n1 knows the decision, and n1 crashes.
  lab.elect('n1', ({ from, to }) => from !== 'n3' && to !== 'n3')
  lab.node('n1').offer(value('one'))
  lab.flow(({ from, to, message }) => from !== 'n3' && to !== 'n3' && message.kind !== 'commit')
  expect(lab.node('n1').delivered).toBe(1)
  lab.node('n1').crash()
  lab.pool = []
  lab.tick(2_000, ['n2'])
  lab.pool = []
  lab.elect('n3', ({ message }) => message.kind !== 'accept')
  const read = lab.node('n3').barrier()
  lab.run({ turns: 10, ms: 25, ids: ['n2', 'n3'], passes: ({ message }) => message.kind !== 'accept' })
  expect(lab.node('n3').reads.get(read)).toEqual({ deliveredBefore: 1 })
  lab.flow()
  expect(lab.node('n3').reads.get(read)?.index).toBe(1)
  expect(lab.node('n3').delivered).toBe(1)
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])('bug 21: proposers that run in lockstep do not duel forever (%i)', (seed) => {
  const lab = new Lab({ mode: 'basic' })
  for (const node of lab.nodes.values()) {
    node.crash()
    node.seed = seed * 1_000 + Number(node.id.slice(1))
    node.open()
  }
  lab.tick(25)
  lab.flow()
  const offers = [...lab.nodes.values()].flatMap((node) =>
    Array.from({ length: 10 }, (_, at) => ({ node, id: node.offer(value(`${node.id}-${at}`)) })),
  )
  // The worst possible order: all messages of a step arrive together, after every node has sent its own.
  for (let turn = 0; turn < 1_500 && offers.some(({ node, id }) => node.offers.get(id) === 'open'); turn++) {
    lab.sync()
    const due = lab.pool
    lab.pool = []
    for (const packet of due) lab.deliver(packet)
    lab.serve()
    if (turn % 3 === 2) lab.tick(5)
  }
  expect(offers.map(({ node, id }) => node.offers.get(id))).toEqual(offers.map(() => 'offered'))
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])('bug 21: proposers do not duel forever even if a prepare overtakes every accept (%i)', (seed) => {
  const lab = new Lab({ mode: 'basic' })
  for (const node of lab.nodes.values()) {
    node.crash()
    node.seed = seed * 1_000 + Number(node.id.slice(1))
    node.open()
  }
  lab.tick(25)
  lab.flow()
  const first = lab.node('n1').offer(value('n1'))
  lab.flow(({ message }) => message.kind !== 'accept')
  const second = lab.node('n2').offer(value('n2'))
  const outcomes = (): unknown[] => [lab.node('n1').offers.get(first), lab.node('n2').offers.get(second)]
  // A node whose ballot was refused may prepare again before the other node's accept message arrives. Without random
  // waits, this could go on forever.
  for (let turn = 0; turn < 300 && outcomes().includes('open'); turn++) {
    lab.flow(({ message }) => message.kind !== 'accept')
    const [oldest] = lab.packets('accept')
    lab.flow(
      ({ from, message }) => message.kind !== 'accept' || (from === oldest?.from && message.ballot.round === oldest.message.ballot.round),
    )
    lab.serve()
    lab.tick(5)
  }
  expect(outcomes()).toEqual(['offered', 'offered'])
})

describe('bug 22: partial connectivity', () => {
  /** Only these pairs of nodes can communicate, in both directions. */
  const link = (world: PaxosWorld, pairs: readonly string[]): void => {
    for (const from of world.nodes.keys()) {
      for (const to of world.nodes.keys()) if (!pairs.includes(`${from}-${to}`) && !pairs.includes(`${to}-${from}`)) world.cut(from, to)
    }
  }

  test.each([1, 2, 3, 4])('the only node that reaches a quorum becomes the leader within four election timeouts (%i)', (seed) => {
    const world = new PaxosWorld(seed, {}, 5)
    world.run(5_000, () => world.leader !== undefined)
    offered(world, world.leader!.id, 'a')
    const old = world.leader!.id
    const hub = [...world.nodes.keys()].find((id) => id !== old)!
    link(
      world,
      [...world.nodes.keys()].map((id) => `${hub}-${id}`),
    )
    expect(world.run(electionMsMax * 4, () => leads(world, [hub]))).toBe(true)
    offered(world, hub, 'b', 2_000)
  })

  test.each([1, 2, 3, 4])('in a chain of three nodes, the leader is stable, and the middle one serves (%i)', (seed) => {
    const world = new PaxosWorld(seed, {})
    world.run(5_000, () => world.leader !== undefined)
    world.run(500)
    world.cut('n1', 'n3')
    world.run(electionMsMax * 4)
    const term = world.leader?.id
    expect(term).toBeDefined()
    const changes = [...world.nodes.values()].map((node) => node.traces.filter((event) => event === 'leading').length)
    world.run(20_000)
    expect([...world.nodes.values()].map((node) => node.traces.filter((event) => event === 'leading').length)).toEqual(changes)
    offered(world, 'n2', 'b', 2_000)
    // The node that cannot hear from the leader still keeps up, through the node in the middle.
    expect(world.run(5_000, () => [...world.nodes.values()].every((node) => node.delivered === world.oracle.deliveredHigh))).toBe(true)
  })

  test('a leader steps down if it gets answers but its heartbeats do not arrive', () => {
    const world = new PaxosWorld(5, {})
    world.run(5_000, () => world.leader !== undefined)
    const old = world.leader!.id
    const others = [...world.nodes.keys()].filter((id) => id !== old)
    for (const id of others) world.cuts.add(`${old}>${id}`)
    expect(world.run(electionMsMax * 4, () => leads(world, others))).toBe(true)
    expect(world.node(old).role?.role).not.toBe('leader')
  })

  test('a node that was cut off does not depose the leader when it comes back', () => {
    const world = new PaxosWorld(6, {})
    world.run(5_000, () => world.leader !== undefined)
    world.run(500)
    const leader = world.leader!
    const away = [...world.nodes.keys()].find((id) => id !== leader.id)!
    for (const id of world.nodes.keys()) world.cut(away, id)
    world.run(30_000)
    for (let at = 0; at < 20; at++) leader.offer(value(`v${at}`))
    world.heal()
    world.run(5_000)
    expect(world.leader?.id).toBe(leader.id)
    expect(leader.traces.filter((event) => event === 'leading').length).toBe(1)
    expect(world.node(away).delivered).toBe(world.oracle.deliveredHigh)
  })
})

test.each([1, 2, 3, 4])(
  'bug 27: a leader with a stuck disk steps down, and does not stand for election until the disk works (%i)',
  (seed) => {
    const world = new PaxosWorld(seed, {})
    world.run(5_000, () => world.leader !== undefined)
    world.run(300)
    const old = world.leader!
    const others = [...world.nodes.keys()].filter((id) => id !== old.id)
    world.stalled.add(old.id)
    old.offer(value('x'))
    expect(world.run(electionMsMax * 4, () => leads(world, others))).toBe(true)
    offered(world, others[0]!, 'y', 3_000)
    world.run(10_000)
    expect(leads(world, others)).toBe(true)
    expect(old.role?.role).toBe('follower')
    // A node with a working disk would stand for election once it hears from no leader.
    let stands = false
    world.drop = ({ from, to, message }) => {
      stands ||= from === old.id && message.kind === 'preVote'
      return to === old.id
    }
    expect(world.run(electionMsMax * 2, () => stands)).toBe(false)
    world.unstall(old.id)
    expect(world.run(electionMsMax * 2, () => stands)).toBe(true)
    world.drop = () => false
    expect(world.run(5_000, () => old.delivered === world.oracle.deliveredHigh)).toBe(true)
  },
)

test('without a leader, a read that arrives during a round does not wait for a tick, even if a node is down', () => {
  const lab = new Lab({ mode: 'basic' })
  lab.node('n3').crash()
  lab.flow()
  const node = lab.node('n1')
  const reads = [node.barrier(), node.barrier()]
  lab.flow()
  expect(reads.map((id) => node.reads.get(id)?.index)).toEqual([0, 0])
})
