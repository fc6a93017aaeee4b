import { describe, expect, test } from 'vitest'
import { protocol } from '@synod/consensus-paxos'
import { among, Lab, name, value } from './lab.ts'
import { ballot } from './requests.ts'
import { PaxosWorld } from './paxos-world.ts'

test('several offers are in flight at once, and are decided in the order of the leader', () => {
  const lab = new Lab({})
  lab.elect('n1')
  const ids = ['a', 'b', 'c', 'd'].map((entry) => lab.node('n1').offer(value(entry)))
  expect(
    lab
      .packets('accept')
      .filter(({ to }) => to === 'n2')
      .flatMap(({ message }) => message.slots.map(({ index }) => index)),
  ).toEqual([1, 2, 3, 4])
  lab.flow()
  expect(ids.map((id) => lab.node('n1').offers.get(id))).toEqual(['offered', 'offered', 'offered', 'offered'])
  for (const node of lab.nodes.values())
    expect([1, 2, 3, 4].map((index) => name(node.slots.get(index)!.entry))).toEqual(['a', 'b', 'c', 'd'])
  expect([...lab.nodes.values()].map((node) => node.delivered)).toEqual([4, 4, 4])
})

describe('a follower', () => {
  test('forwards offers and reads to the leader', () => {
    const lab = new Lab({})
    lab.elect('n1')
    const id = lab.node('n2').offer(value('x'))
    const read = lab.node('n3').barrier()
    lab.flow()
    expect(lab.node('n2').offers.get(id)).toBe('offered')
    expect(lab.node('n2').delivered).toBe(1)
    expect(lab.node('n3').reads.get(read)?.index).toBeGreaterThanOrEqual(0)
  })

  test('abandons an offer that was not answered within a second', () => {
    const lab = new Lab({})
    lab.elect('n1')
    const id = lab.node('n2').offer(value('x'))
    const read = lab.node('n2').barrier()
    lab.pool = []
    for (let turn = 0; turn < 21; turn++) lab.tick(50, ['n2'])
    expect(lab.node('n2').offers.get(id)).toBe('abandoned')
    for (let turn = 0; turn < 21; turn++) lab.tick(50, ['n2'])
    expect(lab.node('n2').reads.has(read)).toBe(false)
  })

  test('ignores an answer to an offer of an earlier boot', () => {
    const lab = new Lab({})
    lab.elect('n1')
    lab.node('n2').offer(value('x'))
    lab.flow(({ message }) => message.kind !== 'offerReply')
    const reply = lab.packets('offerReply')[0]!
    lab.node('n2').crash()
    lab.node('n2').open()
    lab.pool = []
    lab.tick(100)
    lab.flow()
    const id = lab.node('n2').offer(value('y'))
    // Offer ids start over with each boot.
    lab.inject('n1', 'n2', { ...reply.message, id })
    expect(lab.node('n2').offers.get(id)).toBe('open')
  })

  test('refuses offers while there is no leader', () => {
    const lab = new Lab({})
    expect(lab.node('n1').offers.get(lab.node('n1').offer(value('x')))).toBe('refused')
    const read = lab.node('n1').barrier()
    expect(lab.node('n1').reads.has(read)).toBe(false)
  })
})

describe('a new entry', () => {
  /** The nodes to which the leader n1 sends the entry at `index`. */
  const askedFor = (lab: Lab, index: number): readonly string[] =>
    lab.packets('accept').flatMap(({ to, message }) => (message.slots.some((slot) => slot.index === index) ? [to] : []))
  const afterOne = (): Lab => {
    const lab = new Lab({})
    lab.elect('n1')
    lab.node('n1').offer(value('a'))
    expect(askedFor(lab, 1)).toEqual(['n2', 'n3'])
    // The vote of n2 arrives first.
    lab.flow()
    return lab
  }

  test('goes to the quorum that was the quickest, and to the other node after the decision', () => {
    const lab = afterOne()
    const id = lab.node('n1').offer(value('b'))
    expect(askedFor(lab, 2)).toEqual(['n2'])
    lab.flow(({ to }) => to !== 'n3')
    expect(lab.node('n1').offers.get(id)).toBe('offered')
    expect(askedFor(lab, 2)).toEqual(['n3'])
    lab.flow(({ message }) => message.kind !== 'accepted')
    expect(lab.node('n3').delivered).toBe(2)
    expect(lab.packets('accepted')).toEqual([])
  })

  test('goes to all nodes if the quorum is silent, and the nodes that answer are asked first from then on', () => {
    const lab = afterOne()
    const id = lab.node('n1').offer(value('b'))
    lab.pool = []
    lab.tick(20, ['n1'])
    expect(askedFor(lab, 2)).toEqual(['n3'])
    lab.flow()
    expect(lab.node('n1').offers.get(id)).toBe('offered')
    lab.node('n1').offer(value('c'))
    expect(askedFor(lab, 3)).toEqual(['n3'])
  })

  test('goes to all nodes if the node that forwarded it is not in the quickest quorum', () => {
    const lab = afterOne()
    lab.node('n3').offer(value('b'))
    lab.flow(({ message }) => message.kind === 'offer')
    expect(askedFor(lab, 2)).toEqual(['n2', 'n3'])
  })
})

test('a leader refuses offers when its window is full, and accepts more when there is room again', () => {
  const lab = new Lab({ windowMax: 3 })
  lab.elect('n1')
  const ids = Array.from({ length: 5 }, (_, at) => lab.node('n1').offer(value(`v${at}`)))
  expect(ids.map((id) => lab.node('n1').offers.get(id))).toEqual(['open', 'open', 'open', 'refused', 'refused'])
  lab.flow()
  expect(lab.node('n1').offers.get(lab.node('n1').offer(value('more')))).toBe('open')
})

test('an acceptor keeps a limited number of slots above its prefix, and always accepts the next one', () => {
  const lab = new Lab({ windowMax: 4, heldMax: 4 })
  for (let index = 2; index <= 9; index++)
    lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(1, 'n1'), commit: 0, slots: [{ index, entry: value('x') }] })
  lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(1, 'n1'), commit: 0, slots: [{ index: 1, entry: value('x') }] })
  lab.sync()
  expect(lab.packets('accepted').flatMap(({ message }) => message.indexes)).toEqual([2, 3, 4, 5, 1])
})

test('a leader does not back off while an acceptor with a full window takes one slot after another', () => {
  const lab = new Lab({ windowMax: 8, heldMax: 8 })
  lab.elect('n1')
  // Later slots fill the window of n2, and n3 is down.
  for (let index = 21; index <= 28; index++)
    lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(1, 'n1'), commit: 0, slots: [{ index, entry: value('x') }] })
  for (let index = 1; index <= 8; index++) lab.node('n1').offer(value(`v${index}`))
  for (let ms = 0; ms < 2_000; ms += 20) {
    lab.flow(({ to }) => to !== 'n3')
    lab.tick(20, ['n1', 'n2'])
  }
  expect(lab.decided(8)).toBe('v8')
})

test('decisions of later slots do not delay the resending of a slot, even if heartbeats are rarer than resends', () => {
  const lab = new Lab({ heartbeatMs: 250, retransmitMs: 100 })
  lab.elect('n1')
  for (let ms = 0; ms < 400; ms += 20) {
    lab.node('n1').offer(value(`v${ms}`))
    // Slot 1 is lost when it is first sent, and when it is first resent.
    lab.flow(({ message }) => ms > 200 || message.kind !== 'accept' || message.slots.every(({ index }) => index > 1))
    lab.pool = []
    lab.tick(20)
  }
  expect(lab.decided(1)).toBe('v0')
})

test('a decision does not make the leader resend the next slot more often than every retransmitMs', () => {
  const lab = new Lab({})
  lab.elect('n1')
  for (const entry of ['a', 'b']) lab.node('n1').offer(value(entry))
  const [first] = lab.packets('accept').filter(({ to }) => to === 'n2')
  // The followers are far away, so both slots are resent before the first one is decided.
  lab.tick(400, ['n1'])
  lab.pool = [first!]
  lab.flow()
  expect([lab.decided(1), lab.decided(2)]).toEqual(['a', undefined])
  lab.tick(380, ['n1'])
  expect(lab.packets('accept').filter(({ message }) => message.slots.some(({ index }) => index === 2))).toEqual([])
})

test.each(['n2', 'n3'])(
  'a leader that is asked to step down finishes its work, refuses more, and the most complete node, %s, takes over at once',
  (complete) => {
    const lab = new Lab({})
    lab.elect('n1')
    // The other follower misses an entry, but it still answers heartbeats.
    lab.node('n1').offer(value('missed'))
    lab.flow(among('n1', complete))
    lab.pool = []
    lab.tick(100)
    lab.flow()
    const id = lab.node('n1').offer(value('x'))
    lab.node('n1').step({ kind: 'stepDown' })
    expect(lab.node('n1').offers.get(lab.node('n1').offer(value('y')))).toBe('refused')
    lab.flow()
    expect(lab.node('n1').offers.get(id)).toBe('offered')
    expect(lab.node('n1').role?.role).toBe('follower')
    expect([...lab.nodes.values()].filter((node) => node.role?.role === 'leader').map((node) => node.id)).toEqual([complete])
  },
)

test('a leader that learns a decision other than its own proposal sends nothing more under its ballot', () => {
  const lab = new Lab({})
  lab.elect('n1')
  const id = lab.node('n1').offer(value('mine'))
  lab.pool = []
  // The other nodes have chosen "theirs" under a higher ballot, which n1 does not know.
  lab.oracle.choose(1, value('theirs'))
  lab.node('n1').step({ kind: 'learn', index: 1, header: new Uint8Array(0), entry: value('theirs') })
  expect(lab.node('n1').offers.get(id)).toBe('abandoned')
  lab.tick(150, ['n1'])
  expect(lab.node('n1').role?.role).toBe('follower')
  expect(lab.pool.filter(({ from, message }) => from === 'n1' && ['commit', 'accept', 'heartbeat'].includes(message.kind))).toEqual([])
})

test('a candidate that is too far behind gets no pre-vote, and learns how far behind it is', () => {
  const lab = new Lab({ farBehindMax: 5 }, ['n1', 'n2', 'n3'], 20)
  for (const decidedThrough of [14, 15]) lab.inject('n1', 'n2', { kind: 'preVote', boot: 1, attempt: decidedThrough, decidedThrough })
  expect(lab.packets('preVoteReply').map(({ message }) => [message.attempt, message.granted, message.decidedThrough])).toEqual([
    [14, false, 20],
    [15, true, 20],
  ])
})

test('a node that is far behind gets no pre-votes until it has caught up', () => {
  const world = new PaxosWorld(3, { farBehindMax: 5, windowMax: 2_000 })
  world.run(5_000, () => world.leader !== undefined)
  world.run(300)
  const leader = world.leader!
  const [away, other] = [...world.nodes.keys()].filter((id) => id !== leader.id)
  world.crash(away!)
  for (let at = 0; at < 200; at++) leader.offer(value(`v${at}`))
  world.run(500)
  expect(leader.delivered).toBe(200)
  world.crash(leader.id)
  // Only the node that is behind can stand for election. It returns when the other node no longer waits for the leader.
  let askedThrough = 0
  const replies: { isBehind: boolean; granted: boolean }[] = []
  world.drop = ({ from, message }) => {
    if (message.kind === 'preVote' && from === away) askedThrough = message.decidedThrough
    if (message.kind === 'preVoteReply') replies.push({ isBehind: askedThrough < 195, granted: message.granted })
    return message.kind === 'preVote' && from === other
  }
  world.run(2_000)
  world.start(away!)
  expect(world.run(8_000, () => world.leader !== undefined)).toBe(true)
  expect(replies[0]).toEqual({ isBehind: true, granted: false })
  expect(replies.find(({ granted }) => granted)).toEqual({ isBehind: false, granted: true })
  expect(world.run(3_000, () => world.node(away!).delivered >= 200)).toBe(true)
  expect(world.node(other!).delivered).toBeGreaterThanOrEqual(200)
})

test('a single node is a cluster', () => {
  const lab = new Lab({}, ['n1'])
  lab.elect('n1')
  const id = lab.node('n1').offer(value('x'))
  lab.flow()
  const read = lab.node('n1').barrier()
  expect(lab.node('n1').offers.get(id)).toBe('offered')
  expect(lab.node('n1').reads.get(read)?.index).toBe(1)
})

test('the decided prefix is written together with other writes, and separately if there are none', () => {
  const lab = new Lab({})
  lab.elect('n1')
  lab.node('n1').offer(value('x'))
  lab.flow()
  expect(lab.node('n2').delivered).toBe(1)
  expect(lab.node('n2').decidedThrough).toBe(0)
  lab.run({ turns: 12, ms: 100 })
  expect(lab.node('n2').decidedThrough).toBe(1)
})

describe('fork and digest', () => {
  test('a fork is independent of its original, and gives the same results for the same input', () => {
    const world = new PaxosWorld(9, {}, 3)
    world.run(5_000, () => world.leader !== undefined)
    const leader = world.leader!
    for (let at = 0; at < 5; at++) leader.offer(value(`v${at}`))
    const original = leader.running
    const before = original.digest()
    const [left, right] = [original.fork(), original.fork()]
    expect(left.digest()).toBe(before)
    for (const input of [
      { kind: 'offer' as const, id: 999, entry: value('fork') },
      { kind: 'tick' as const, now: 1e7 },
    ])
      expect(left.step(input)).toEqual(right.step(input))
    expect(left.digest()).toBe(right.digest())
    expect(left.digest()).not.toBe(before)
    expect(original.digest()).toBe(before)
  })

  test('the digest does not depend on the order of equal inputs', () => {
    const [left, right] = [
      [5, 3],
      [3, 5],
    ].map((order) => {
      const lab = new Lab({})
      for (const index of order)
        lab.inject('n1', 'n2', { kind: 'accept', ballot: ballot(1, 'n1'), commit: 0, slots: [{ index, entry: value('x') }] })
      return lab.node('n2').running.fork()
    })
    // Both cores have the same votes, but wrote them in a different order. So their states differ until both writes are
    // durable.
    for (const core of [left!, right!]) core.step({ kind: 'durable', token: 2 })
    expect(left!.digest()).toBe(right!.digest())
  })

  test('the digest distinguishes nodes only by name', () => {
    const [left, right] = [
      ['n1', 'n2', 'n3'],
      ['a-leader', 'b', 'c'],
    ].map((members) => {
      const lab = new Lab({}, members)
      lab.inject(members[0]!, members[1]!, {
        kind: 'accept',
        ballot: ballot(4, members[0]!),
        commit: 0,
        slots: [{ index: 2, entry: value('x') }],
      })
      return lab.node(members[1]!).running
    })
    const names = new Map([
      ['a-leader', 'n1'],
      ['b', 'n2'],
      ['c', 'n3'],
    ])
    expect(right!.digest((node) => names.get(node)!)).toBe(left!.digest())
    expect(right!.digest()).not.toBe(left!.digest())
  })
})

test.each([
  [{ mode: 'raft' }, /mode/],
  [{ windowMaximum: 3 }, /windowMaximum/],
  [{ windowMax: 0 }, /windowMax/],
  [{ windowMax: '3' }, /windowMax/],
  [{ electionTimeoutMs: 100 }, /heartbeatMs/],
  [{ heldMax: 10 }, /heldMax/],
  [{ heldMax: 32_769 }, /heldMax .* at most 32768/],
  [{ heldBytesMax: 48 * 2 ** 20 + 1 }, /heldBytesMax .* at most 48 MiB/],
  ['multi', /object/],
  [[], /object/],
])('options %j are refused', (options, why) => {
  expect(() => protocol(options)).toThrow(RangeError)
  expect(() => protocol(options)).toThrow(why)
})

test('capabilities are declared', () => {
  expect(protocol(undefined)).toMatchObject({
    mode: 'multi',
    capabilities: { leader: true, durability: 'quorumDisk' },
  })
  expect(protocol({ mode: 'basic' })).toMatchObject({
    mode: 'basic',
    capabilities: { leader: false, durability: 'quorumDisk' },
  })
})

test('the store of another build is refused', () => {
  const lab = new Lab({})
  lab.node('n1').slots.set(1, { index: 1, header: new Uint8Array([9]), entry: value('x') })
  lab.node('n1').crash()
  expect(() => lab.node('n1').open()).toThrow(/version 9/)
})

test('a leader that learns decisions above its own proposals was deposed, and steps down', () => {
  const lab = new Lab({})
  lab.elect('n1')
  lab.flow()
  lab.pool = []
  lab.run({ turns: 60, ms: 20, ids: ['n2', 'n3'], passes: among('n2', 'n3') })
  const next = ['n2', 'n3'].find((id) => lab.node(id).role?.role === 'leader')!
  for (const entry of ['a', 'b', 'c']) {
    lab.node(next).offer(value(entry))
    lab.flow(among('n2', 'n3'))
  }
  lab.pool = []
  expect(lab.node('n1').role?.role).toBe('leader')
  for (const slot of lab.node(next).serve(1, 3)) lab.node('n1').step({ kind: 'learn', ...slot })
  expect(lab.node('n1').role?.role).not.toBe('leader')
  expect(lab.node('n1').offers.get(lab.node('n1').offer(value('x')))).toBe('refused')
})

test('a delivered slot is never overwritten, even if its node forgot that it was decided', () => {
  const members = ['n1', 'n2', 'n3', 'n4', 'n5']
  const lab = new Lab({}, members)
  /** Makes `leader` the leader. No other node becomes a candidate. */
  const leads = (leader: string, ...ids: string[]): void => {
    lab.tick(3_000, ids)
    for (let turn = 0; turn < 200 && lab.node(leader).role?.role !== 'leader'; turn++) {
      lab.flow((packet) => among(...ids)(packet) && (!['preVote', 'prepare'].includes(packet.message.kind) || packet.from === leader))
      lab.pool = []
      lab.tick(20, ids)
    }
    expect(lab.node(leader).role?.role).toBe('leader')
  }
  lab.elect('n1')
  lab.flow()
  lab.pool = []
  lab.node('n1').offer(value('v'))
  lab.flow(({ message, to }) => message.kind === 'accept' && to === 'n5')
  lab.pool = []
  lab.node('n1').crash()
  leads('n2', 'n2', 'n3', 'n4')
  lab.flow(among('n2', 'n3', 'n4'))
  lab.pool = []
  lab.node('n2').offer(value('other'))
  const late = lab.pool.filter(({ message, to }) => message.kind === 'accept' && to === 'n5')
  expect(late).toHaveLength(1)
  lab.pool = []
  lab.node('n2').crash(0)
  lab.node('n1').open()
  leads('n3', 'n1', 'n3', 'n4')
  lab.flow(among('n1', 'n3', 'n4'))
  expect(name(lab.node('n3').slots.get(1)!.entry)).toBe('v')
  for (const slot of lab.node('n3').serve(1, 1)) lab.node('n5').step({ kind: 'learn', ...slot })
  lab.sync()
  expect(lab.node('n5').delivered).toBe(1)
  lab.node('n5').crash()
  lab.node('n5').open()
  lab.tick(20, ['n5'])
  for (const packet of late) lab.deliver(packet)
  lab.sync()
  expect(name(lab.node('n5').slots.get(1)!.entry)).toBe('v')
})

test('a leader on a slow link stays in office as long as its entries are accepted, although its heartbeats wait', () => {
  const lab = new Lab({ mode: 'multi' })
  lab.elect('n1')
  lab.flow()
  for (let turn = 0; turn < 200; turn++) {
    lab.node('n1').offer(value(`v${turn}`))
    lab.tick(25)
    lab.flow(({ message }) => message.kind !== 'heartbeat')
  }
  expect(lab.node('n1').role).toMatchObject({ role: 'leader', available: true })
  expect(lab.node('n1').delivered).toBe(200)
  const since = lab.now
  while (lab.node('n1').role?.role === 'leader' && lab.now - since < 10_000) lab.tick(25, ['n1'])
  expect(lab.now - since).toBeLessThan(2_000)
})

test('a node restarts with as many slots behind a gap as the largest heldMax allows', () => {
  const heldMax = 32_768
  const node = new Lab({ heldMax }).node('n1')
  const header = new Uint8Array([1, 1, ...Array<number>(16).fill(0)])
  node.crash()
  for (let index = 2; index <= heldMax; index++) node.slots.set(index, { index, header, entry: value('x') })
  expect(node.open().running.decidedHigh).toBe(heldMax)
})

test('a new leader keeps leading if a promise reports a decided slot behind a gap', () => {
  const lab = new Lab({})
  lab.elect('n1')
  lab.node('n1').offer(value('lost'))
  lab.pool = []
  lab.node('n1').offer(value('chosen'))
  lab.flow(({ to }) => to !== 'n3')
  expect([lab.decided(1), lab.decided(2)]).toEqual([undefined, 'chosen'])
  lab.node('n2').crash()
  for (let turn = 0; turn < 200; turn++) lab.tick(20, ['n1'])
  lab.pool = []
  const rounds = new Set<number>()
  lab.elect('n3', ({ message }) => {
    if (message.kind === 'prepare') rounds.add(message.ballot.round)
    return true
  })
  expect([...rounds]).toEqual([2])
  expect(lab.node('n3').delivered).toBe(2)
})
