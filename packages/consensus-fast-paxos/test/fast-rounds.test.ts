/** Tests the rounds of one slot packet by packet. */
import { expect, test } from 'vitest'
import { name, noop, value } from '@synod/consensus/lab'
import { FastLab } from './fast-lab.ts'

const decided = (lab: FastLab): string[] =>
  [...lab.oracle.decided.keys()].toSorted((left, right) => left - right).map((index) => lab.decided(index)!)

test('an entry is chosen after two message delays: to all acceptors and back', () => {
  const lab = new FastLab()
  const offer = lab.node('n2').offer(value('a'))
  lab.sync()
  expect(lab.pool.map(({ to, message }) => `${message.kind} ${to}`)).toEqual(['accept n1', 'accept n3'])
  for (const packet of lab.pool.splice(0)) lab.deliver(packet)
  lab.sync()
  expect(lab.pool.map(({ from, message }) => `${message.kind} ${from}`)).toEqual(['accepted n1', 'accepted n3'])
  for (const packet of lab.pool.splice(0)) lab.deliver(packet)
  expect(lab.node('n2').offers.get(offer)).toBe('offered')
})

test('a vote is sent only when it is on disk', () => {
  const lab = new FastLab()
  lab.node('n2').offer(value('a'))
  for (const packet of lab.pool.splice(0)) lab.deliver(packet)
  expect(lab.pool).toEqual([])
  lab.node('n1').sync()
  expect(lab.packets('accepted').map(({ from }) => from)).toEqual(['n1'])
})

test('bug 8: a node that forgot its proposal uses another ballot for the next one', () => {
  const lab = new FastLab()
  const toTwo = FastLab.of('accept', 'n1', ['n2'])
  lab.node('n1').offer(value('a'))
  const late = lab.pool.filter(toTwo)
  lab.pool = []
  lab.node('n1').crash()
  lab.node('n1').open()
  lab.tick(25)
  lab.flow()
  const offer = lab.node('n1').offer(value('b'))
  for (const packet of late) lab.deliver(packet)
  lab.flow((packet) => !toTwo(packet))
  // n2 has voted for a, and n1 and n3 for b. So b is not chosen yet, because the vote for a does not count for b.
  expect(lab.oracle.chosen.size).toBe(0)
  lab.run({ turns: 40, ms: 25 })
  expect(lab.node('n1').offers.get(offer)).toBe('offered')
})

test('bug 24: recovery proposes a value that a fast quorum may have chosen, not the coordinator’s own', () => {
  const lab = new FastLab(['n1', 'n2', 'n3', 'n4'])
  lab.node('n1').offer(value('a'))
  const late = lab.node('n4').offer(value('b'))
  // n1, n2 and n3 vote for a, and n4 for its own value. n1 crashes before it can report the decision.
  lab.flow(FastLab.of('accept', 'n1', ['n2', 'n3']))
  expect(lab.oracle.chosen.size).toBe(1)
  expect(lab.oracle.decided.size).toBe(0)
  lab.node('n1').crash()
  lab.pool = lab.pool.filter(({ from }) => from !== 'n1')
  for (let turn = 0; turn < 60 && lab.node('n4').offers.get(late) !== 'offered'; turn++) {
    lab.tick(25)
    lab.flow()
  }
  expect(decided(lab)).toEqual(['a', 'b'])
})

test('bug 25: an offer that lost a fast round moves on only when its slot is known to hold something else', () => {
  const lab = new FastLab()
  const offers = [lab.node('n1').offer(value('a')), lab.node('n2').offer(value('b'))]
  // Each value has one vote, and n3 has seen neither.
  lab.flow(({ to, message }) => to !== 'n3' && (message.kind === 'accept' || message.kind === 'nack'))
  lab.pool = []
  // n3 finishes the slot, and hears only of n1's value. It is free to propose any value, and proposes n1's.
  lab.node('n3').barrier()
  lab.run({ turns: 40, ms: 25, ids: ['n3'], passes: ({ from, to }) => from !== 'n2' && to !== 'n2' })
  expect(lab.decided(1)).toBe('a')
  lab.run({ turns: 60, ms: 25 })
  expect(decided(lab).filter((entry) => entry !== name(noop))).toEqual(['a', 'b'])
  expect([lab.node('n1').offers.get(offers[0]!), lab.node('n2').offers.get(offers[1]!)]).toEqual(['offered', 'offered'])
})

test('without a fast quorum, only the first offer waits for a timeout; fast rounds resume when the node is back', () => {
  const lab = new FastLab()
  lab.node('n3').crash()
  const offer = (): string | undefined => {
    const id = lab.node('n1').offer(value(`v${lab.now}`))
    lab.flow()
    return lab.node('n1').offers.get(id)
  }
  expect(offer()).toBe('open')
  lab.run({ turns: 5, ms: 25 })
  expect(lab.oracle.decided.size).toBe(1)
  for (let turn = 0; turn < 100; turn++) {
    expect(offer()).toBe('offered')
    lab.tick(25)
    lab.flow()
  }
  expect(lab.node('n1').traces.filter((event) => event === 'classicRound').length).toBe(101)
  lab.node('n3').open()
  for (let turn = 0; turn < 100; turn++) {
    lab.tick(25)
    lab.flow()
    lab.serve()
  }
  lab.node('n1').traces = []
  expect(offer()).toBe('offered')
  expect(lab.node('n1').traces).toEqual([])
})

test('abandoned offers that may still be decided count towards the limit, so they cannot fill the memory', () => {
  const lab = new FastLab(['n1', 'n2', 'n3'], { windowBytesMax: 100 })
  const proposed = new Map<string, number>()
  for (let turn = 0; turn < 400; turn++) {
    if (turn % 10 === 0) lab.node('n1').offer(value(`offer ${turn}`.padEnd(20)))
    lab.tick(100)
    // The disks of n2 and n3 make no progress.
    lab.node('n1').sync()
    for (const { message } of lab.packets('accept')) proposed.set(name(message.entry), turn)
    for (const packet of lab.pool.splice(0)) lab.deliver(packet)
  }
  expect(lab.node('n1').role).toMatchObject({ available: true })
  expect(proposed.size).toBe(5)
})

test('after a node dies, its decided entry is kept, and a slot in which only it voted is closed with a no-op', () => {
  const lab = new FastLab()
  lab.node('n3').offer(value('a'))
  lab.flow(({ message }) => message.kind === 'accept' || message.kind === 'accepted')
  expect(lab.decided(1)).toBe('a')
  // Only n3 votes in slot 2. n1 starts a read, and so finds out that this slot has to be decided.
  lab.node('n3').offer(value('b'))
  lab.pool = []
  lab.node('n1').barrier()
  lab.flow(({ from, to }) => from !== 'n2' && to !== 'n2')
  lab.node('n3').crash()
  lab.pool = []
  lab.run({ turns: 60, ms: 25 })
  expect(lab.node('n1').delivered).toBe(2)
  expect(decided(lab)).toEqual(['a', name(noop)])
})

test('old messages have no effect if they arrive again hours later', () => {
  const lab = new FastLab()
  const sent = new Set<(typeof lab.pool)[number]>()
  for (let turn = 0; turn < 30; turn++) {
    for (const node of lab.nodes.values()) node.offer(value(`${node.id} ${turn}`))
    lab.flow((packet) => sent.add(packet).has(packet))
    lab.tick(25)
  }
  lab.run({ turns: 40, ms: 25 })
  const before = decided(lab)
  expect(before.filter((entry) => entry !== name(noop)).length).toBe(90)
  lab.tick(7_200_000)
  lab.flow()
  for (const packet of sent) lab.deliver(packet)
  lab.run({ turns: 40, ms: 25 })
  expect(decided(lab).filter((entry) => entry !== name(noop))).toEqual(before.filter((entry) => entry !== name(noop)))
})

test('a large entry is not sent again, and its slot is not closed, while the entry is being sent or written', () => {
  const lab = new FastLab()
  const offer = lab.node('n1').offer(new Uint8Array(2 ** 20))
  for (let turn = 0; turn < 18; turn++) {
    lab.flow(({ message }) => message.kind !== 'accept')
    lab.tick(25)
  }
  expect(lab.packets('accept').map(({ to }) => to)).toEqual(['n2', 'n3'])
  const kinds = new Set<string>()
  for (let turn = 0; turn < 12; turn++) {
    for (const packet of lab.pool.splice(0)) {
      kinds.add(packet.message.kind)
      lab.deliver(packet)
    }
    lab.tick(25)
  }
  expect(kinds).toEqual(new Set(['accept', 'status', 'statusAck']))
  lab.flow()
  expect(lab.node('n1').offers.get(offer)).toBe('offered')
})

test('a read that arrives during a round does not wait for a tick, even if a node is down', () => {
  const lab = new FastLab()
  lab.node('n3').crash()
  lab.flow()
  const node = lab.node('n1')
  const reads = [node.barrier(), node.barrier()]
  lab.flow()
  expect(reads.map((id) => node.reads.get(id)?.index)).toEqual([0, 0])
})

test('an unused slot is closed if it holds up an entry that is too large for any slot but the next one', () => {
  const lab = new FastLab(['n1', 'n2', 'n3'], { heldBytesMax: 100 })
  // n1 assigns slot 1 to n3, which dies before it can use the slot.
  lab.inject('n3', 'n1', { kind: 'ask', boot: 1, sequence: 1, count: 1 })
  lab.node('n3').crash()
  const offer = lab.node('n1').offer(new Uint8Array(101))
  lab.run({ turns: 100, ms: 25 })
  expect(lab.node('n1').offers.get(offer)).toBe('offered')
})

test('a node proposes nothing beyond its window, even when it looks for unused slots again', () => {
  const lab = new FastLab(undefined, { windowMax: 4, heldBytesMax: 100 })
  // Entries this large are accepted only in the first undecided slot. So later slots get no votes, and look unused.
  for (let offer = 1; offer <= 5; offer++) lab.node('n1').offer(value(`v${offer}`.padEnd(101)))
  lab.sync()
  lab.tick(25)
  expect(new Set(lab.packets('accept').map(({ message }) => message.index))).toEqual(new Set([1, 2, 3, 4]))
})

test('a node assigns no slots beyond its window to another node', () => {
  const lab = new FastLab(undefined, { windowMax: 4 })
  lab.inject('n3', 'n1', { kind: 'ask', boot: 1, sequence: 1, count: 10 })
  lab.sync()
  expect(lab.packets('grant')).toMatchObject([{ message: { index: 1, count: 4 } }])
})

test('a node repairs one slot after another without backing off, although the window of its peer is full', () => {
  const lab = new FastLab(undefined, { windowMax: 8, heldMax: 8 })
  // Later slots fill the window of n2, and n3 is down.
  const ballot = { round: 2, node: 'n3', boot: 1 }
  for (let index = 21; index <= 28; index++) lab.inject('n3', 'n2', { kind: 'accept', ballot, index, entry: value(`v${index}`) })
  for (let ms = 0; ms < 8_000; ms += 20) {
    lab.flow(({ to }) => to !== 'n3')
    lab.tick(20, ['n1', 'n2'])
  }
  expect(lab.decided(20)).toBe(name(noop))
})

test('if the only node that knows many decisions dies, the others wait for it once, and then repair all of these slots', () => {
  const lab = new FastLab(undefined, { repairsMax: 4 })
  for (let index = 1; index <= 200; index++) lab.node('n3').offer(value(`v${index}`))
  lab.flow(({ message }) => message.kind !== 'chosen')
  // The others learn how many slots n3 has decided, but not the decisions.
  lab.pool = []
  lab.tick(100, ['n3'])
  lab.flow()
  lab.node('n3').crash()
  for (let ms = 0; ms < 5_000; ms += 20) {
    lab.tick(20)
    lab.flow()
  }
  expect([lab.node('n1').delivered, lab.node('n2').delivered]).toEqual([200, 200])
})
