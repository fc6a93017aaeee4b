/** Tests for bugs that real systems had. Each bug has a number, which is the same in the tests of all protocols. */
import { ByteWriter } from '@synod/codec'
import { describe, expect, test } from 'vitest'
import { among, Lab, name, noop, RaftWorld, value, type Packet } from './lab.ts'

const electionMsMax = 1_600
const header = (term: number, previousTerm: number): Uint8Array => new ByteWriter().u8(1).u53(term).u53(previousTerm).finish()

test('bug 10: an empty log does not acknowledge an append after a gap, but says where to continue', () => {
  const lab = new Lab()
  const append = { kind: 'append', term: 1, sequence: 9, commit: 3, previous: 3, previousTerm: 1 } as const
  lab.inject('n1', 'n2', { ...append, entries: [{ term: 1, entry: value('late') }] })
  lab.sync()
  expect(lab.pool.map(({ message }) => message)).toEqual([{ kind: 'conflict', term: 1, sequence: 9, previous: 3, hint: 1, hintTerm: 0 }])
  expect(lab.node('n2').slots.size).toBe(0)
  expect(lab.node('n2').delivered).toBe(0)
})

test('bug 11: an entry of an older term is not decided by counting (figure 8)', () => {
  const lab = new Lab({ messageBytesMax: 1 }, ['n1', 'n2', 'n3', 'n4', 'n5'])
  lab.elect('n1')
  lab.flow()
  expect(lab.decided(1)).toBe(name(noop))
  // a: n1 sends index 2 to n2 only.
  lab.node('n1').offer(value('old'))
  lab.flow(among('n1', 'n2'))
  lab.node('n1').crash()
  lab.pool = []
  lab.tick(2_000, ['n2', 'n3', 'n4'])
  lab.pool = []
  // b: n5 leads with the votes of n3 and n4. n5 writes a different entry at index 2, which reaches no other node.
  lab.elect('n5', (packet) => among('n3', 'n4', 'n5')(packet) && packet.message.kind !== 'append')
  lab.sync()
  lab.node('n5').crash()
  lab.pool = []
  // c: n1 leads again and sends its old entry to n3 and n4. A majority now has that entry, but no majority has an entry
  // from n1's new term.
  lab.node('n1').open()
  lab.tick(2_000, ['n2', 'n3', 'n4'])
  lab.pool = []
  const isOld = ({ message }: Packet): boolean => message.kind !== 'append' || message.entries.every(({ term }) => term === 1)
  const reaches = (packet: Packet): boolean => among('n1', 'n2', 'n3', 'n4')(packet) && isOld(packet)
  lab.elect('n1', reaches)
  lab.run({ turns: 30, ms: 20, ids: ['n1', 'n2', 'n3', 'n4'], passes: reaches })
  for (const id of ['n1', 'n2', 'n3', 'n4']) expect(name(lab.node(id).slots.get(2)!.entry)).toBe('old')
  expect(lab.decided(2)).toBeUndefined()
  // d: n5 returns and wins the election.
  lab.node('n1').crash()
  lab.pool = []
  lab.node('n5').open()
  lab.tick(2_000, ['n2', 'n3', 'n4'])
  lab.pool = []
  lab.elect('n5', among('n2', 'n3', 'n4', 'n5'))
  lab.flow(among('n2', 'n3', 'n4', 'n5'))
  expect(lab.decided(2)).toBe(name(noop))
  expect(name(lab.node('n3').slots.get(2)!.entry)).toBe(name(noop))
})

describe('bug 12: outdated messages do not count', () => {
  test('old answers neither keep a leader in office nor confirm a read', () => {
    const lab = new Lab()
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

  test.each(['heartbeat', 'append', 'commit'] as const)('a repeated %s of a dead leader does not prevent an election', (kind) => {
    const lab = new Lab()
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
      lab.flow(among('n2', 'n3'))
    }
    expect(lab.now - since).toBeLessThanOrEqual(electionMsMax * 2)
  })

  test('an acknowledgement from an earlier term, or a vote in an earlier election, is not counted', () => {
    const lab = new Lab()
    lab.elect('n1')
    lab.flow()
    const votes: Packet[] = []
    lab.node('n1').crash()
    lab.tick(2_000, ['n2', 'n3'])
    lab.pool = []
    lab.elect('n2', (packet) => {
      if (packet.message.kind === 'vote') votes.push(packet)
      return among('n2', 'n3')(packet) && packet.message.kind !== 'append'
    })
    lab.node('n2').offer(value('mine'))
    lab.sync()
    lab.inject('n3', 'n2', { kind: 'appended', term: 1, match: 3 })
    expect(lab.node('n2').delivered).toBe(1)
    // n2 becomes a candidate again, but receives only the votes from its previous election.
    lab.node('n2').crash()
    lab.node('n2').open()
    lab.pool = []
    expect(votes.length).toBeGreaterThan(1)
    for (let turn = 0; turn < 200; turn++) {
      lab.tick(20, ['n2'])
      lab.sync()
      for (const vote of votes) lab.deliver(vote)
      lab.pool = []
    }
    expect(lab.node('n2').traces.filter((event) => event === 'leading')).toHaveLength(1)
  })

  test('a late or repeated refusal does not cause another append', () => {
    const lab = new Lab()
    lab.elect('n1')
    lab.flow()
    for (let turn = 0; turn < 5; turn++) lab.node('n1').offer(value(`v${turn}`))
    lab.pool = []
    const conflict = { kind: 'conflict', term: 1, sequence: 100, previous: 6, hint: 2, hintTerm: 0 } as const
    lab.inject('n2', 'n1', conflict)
    expect(lab.packets('append').length).toBeGreaterThan(0)
    lab.pool = []
    lab.inject('n2', 'n1', { ...conflict, sequence: 3 })
    expect(lab.packets('append')).toEqual([])
  })
})

test('bug 13: a commit index does not cover entries that may differ from those of its leader', () => {
  const lab = new Lab()
  lab.elect('n1')
  lab.flow()
  lab.node('n1').offer(value('mine'))
  lab.sync()
  lab.pool = []
  lab.tick(2_000, ['n2', 'n3'])
  lab.pool = []
  lab.elect('n2', among('n2', 'n3'))
  lab.flow(among('n2', 'n3'))
  expect(lab.decided(2)).toBe(name(noop))
  // n1 receives only the heartbeats of n2.
  for (let turn = 0; turn < 20; turn++) {
    lab.tick(25, ['n1', 'n2', 'n3'])
    lab.flow(({ from, to, message }) => (from !== 'n1' && to !== 'n1') || message.kind === 'heartbeat')
    lab.pool = []
  }
  expect(name(lab.node('n1').slots.get(2)!.entry)).toBe('mine')
  expect(lab.node('n1').delivered).toBe(1)
  lab.run({ turns: 30, ms: 25 })
  expect(name(lab.node('n1').slots.get(2)!.entry)).toBe(name(noop))
  expect(lab.node('n1').delivered).toBe(2)
})

describe('bug 14: reads', () => {
  test('are not answered by a new leader before an entry of its own term is decided', () => {
    const lab = new Lab()
    lab.elect('n1')
    lab.flow()
    // n1 and n2 decide "one". Only n1 knows the decision, and n1 crashes.
    lab.node('n1').offer(value('one'))
    lab.flow((packet) => among('n1', 'n2')(packet) && packet.message.kind !== 'commit')
    expect(lab.node('n1').delivered).toBe(2)
    lab.node('n1').crash()
    lab.pool = []
    lab.tick(2_000, ['n3'])
    lab.pool = []
    const withoutLog = (packet: Packet): boolean => among('n2', 'n3')(packet) && packet.message.kind !== 'append'
    lab.elect('n2', withoutLog)
    const read = lab.node('n2').barrier()
    lab.run({ turns: 10, ms: 25, ids: ['n2', 'n3'], passes: withoutLog })
    expect(lab.node('n2').reads.get(read)).toEqual({ deliveredBefore: 2 })
    lab.flow(among('n2', 'n3'))
    expect(lab.node('n2').reads.get(read)?.index).toBe(3)
  })

  test('are not confirmed by answers to an earlier boot', () => {
    const lab = new Lab()
    lab.elect('n1')
    lab.node('n2').crash()
    lab.node('n2').open()
    lab.run({ turns: 8, ms: 25 })
    const id = lab.node('n2').barrier()
    expect(lab.packets('request')).toMatchObject([{ from: 'n2', to: 'n1', message: { id, boot: 2 } }])
    lab.inject('n1', 'n2', { kind: 'answer', term: 1, boot: 1, id, index: 0 })
    expect(lab.node('n2').reads.get(id)).not.toHaveProperty('index')
    lab.inject('n1', 'n2', { kind: 'answer', term: 1, boot: 2, id, index: 1 })
    expect(lab.node('n2').reads.get(id)?.index).toBe(1)
  })
})

test('an entry that a peer knew to be decided is never overwritten, not even by the leader of a term in between', () => {
  const lab = new Lab()
  const decided = { term: 1, entry: value('decided') }
  lab.inject('n1', 'n3', { kind: 'append', term: 1, sequence: 1, commit: 0, previous: 0, previousTerm: 0, entries: [decided] })
  lab.sync()
  // Two nodes have the entry on disk, and a leader of term 3 has decided it. n3 does not know that term.
  lab.inject('n1', 'n2', { kind: 'append', term: 1, sequence: 1, commit: 0, previous: 0, previousTerm: 0, entries: [decided] })
  lab.sync()
  lab.node('n3').step({ kind: 'learn', index: 1, header: header(1, 0), entry: decided.entry })
  lab.sync()
  expect(lab.node('n3').delivered).toBe(1)
  lab.node('n3').crash()
  lab.node('n3').open()
  lab.pool = []
  const other = { term: 2, entry: value('other') }
  lab.inject('n2', 'n3', { kind: 'append', term: 2, sequence: 1, commit: 0, previous: 0, previousTerm: 0, entries: [other, other] })
  lab.sync()
  expect(lab.packets('appended')).toEqual([])
  expect(name(lab.node('n3').slots.get(1)!.entry)).toBe('decided')
})

describe('bug 22: partial connectivity', () => {
  const leads = (world: RaftWorld, among: readonly string[]): boolean =>
    among.some((id) => world.node(id).role?.role === 'leader' && world.node(id).role?.available === true)

  const offered = (world: RaftWorld, id: string, entry: string): void => {
    const node = world.node(id)
    let offer = 0
    const isOffered = (): boolean => {
      const outcome = node.offers.get(offer)
      if (outcome === undefined || outcome === 'refused' || outcome === 'abandoned') offer = node.offer(value(entry))
      return node.offers.get(offer) === 'offered'
    }
    expect(world.run(3_000, isOffered), `${entry} at ${id}`).toBe(true)
  }

  const led = (seed: number, count?: number): { world: RaftWorld; leader: string; others: string[] } => {
    const world = new RaftWorld(seed, count)
    expect(world.run(5_000, () => world.leader !== undefined)).toBe(true)
    world.run(500)
    const leader = world.leader!.id
    return { world, leader, others: [...world.nodes.keys()].filter((id) => id !== leader) }
  }

  test.each([1, 2, 3, 4])('the only node that reaches a quorum becomes the leader within four election timeouts (%i)', (seed) => {
    const { world, others } = led(seed, 5)
    offered(world, others[1]!, 'a')
    const [hub] = others
    for (const from of world.nodes.keys()) for (const to of world.nodes.keys()) if (from !== hub && to !== hub) world.cut(from, to)
    expect(world.run(electionMsMax * 4, () => leads(world, [hub!]))).toBe(true)
    offered(world, hub!, 'b')
  })

  test.each([1, 2, 3, 4])('in a chain of three nodes, the leader is stable, and both ends keep up (%i)', (seed) => {
    const { world } = led(seed)
    world.cut('n1', 'n3')
    world.run(electionMsMax * 4)
    const elections = (): number[] => [...world.nodes.values()].map(({ traces }) => traces.filter((event) => event === 'leading').length)
    const before = elections()
    world.run(20_000)
    expect(elections()).toEqual(before)
    offered(world, 'n2', 'b')
    const all = (): boolean => [...world.nodes.values()].every((node) => node.delivered === world.oracle.deliveredHigh)
    expect(world.run(5_000, all)).toBe(true)
  })

  test('a leader steps down if it gets answers but its heartbeats do not arrive', () => {
    const { world, leader, others } = led(5)
    for (const id of others) world.cuts.add(`${leader}>${id}`)
    expect(world.run(electionMsMax * 4, () => leads(world, others))).toBe(true)
    expect(world.node(leader).role?.role).not.toBe('leader')
  })

  test('a node that was cut off does not depose the leader when it comes back', () => {
    const { world, leader, others } = led(6)
    for (const id of world.nodes.keys()) world.cut(others[0]!, id)
    world.run(30_000)
    for (let at = 0; at < 20; at++) world.node(leader).offer(value(`v${at}`))
    world.heal()
    world.run(5_000)
    expect(world.leader?.id).toBe(leader)
    expect(world.node(leader).traces.filter((event) => event === 'leading').length).toBe(1)
    expect(world.node(others[0]!).delivered).toBe(world.oracle.deliveredHigh)
  })

  test.each([1, 2, 3, 4])(
    'bug 27: a leader with a stuck disk steps down, and does not stand for election until the disk works (%i)',
    (seed) => {
      const { world, leader, others } = led(seed)
      world.stalled.add(leader)
      world.node(leader).offer(value('x'))
      expect(world.run(electionMsMax * 4, () => leads(world, others))).toBe(true)
      offered(world, others[0]!, 'y')
      world.run(10_000)
      expect(leads(world, others)).toBe(true)
      expect(world.node(leader).role?.role).toBe('follower')
      // A node with a working disk would stand for election once it hears from no leader.
      let stands = false
      world.drop = ({ from, to, message }) => {
        stands ||= from === leader && message.kind === 'requestVote'
        return to === leader
      }
      expect(world.run(electionMsMax * 2, () => stands)).toBe(false)
      world.unstall(leader)
      expect(world.run(electionMsMax * 2, () => stands)).toBe(true)
      world.drop = () => false
      expect(world.run(5_000, () => world.node(leader).delivered === world.oracle.deliveredHigh)).toBe(true)
    },
  )
})
