import { expect, test } from 'vitest'
import { among, Lab, name, noop, value } from './lab.ts'

/** Three nodes that have decided the slots 1 to 100. */
const article = (): Lab => new Lab({ mode: 'basic' }, ['n1', 'n2', 'n3'], 100)

function repair(lab: Lab): void {
  lab.node('n1').barrier()
  lab.run({ turns: 20, ms: 25, passes: among('n1', 'n2') })
}

test('N1 repairs 101, N2 accepted v101 but learned nothing, and N3 decided v101 and is down: the round between N1 and N2 decides v101', () => {
  const lab = article()
  lab.flow()
  lab.node('n3').offer(value('v101'))
  lab.flow((packet) => among('n2', 'n3')(packet) && packet.message.kind !== 'chosen')
  expect(lab.node('n3').delivered).toBe(101)
  expect(lab.node('n2').delivered).toBe(100)
  lab.node('n3').crash()
  lab.pool = []
  repair(lab)
  expect(lab.node('n1').delivered).toBe(101)
  expect(lab.node('n2').delivered).toBe(101)
  expect(lab.decided(101)).toBe('v101')
  expect(name(lab.node('n1').slots.get(101)!.entry)).toBe('v101')
})

test('if only N3 accepted something at 101, and is down, the round decides a no-op', () => {
  const lab = article()
  lab.flow()
  lab.node('n3').offer(value('v101'))
  lab.flow(({ message }) => message.kind !== 'accept')
  lab.pool = []
  lab.node('n1').barrier()
  lab.flow(among('n1', 'n3'))
  lab.node('n3').crash()
  lab.pool = []
  repair(lab)
  expect(lab.node('n1').delivered).toBe(101)
  expect(lab.node('n2').delivered).toBe(101)
  expect(lab.decided(101)).toBe(name(noop))
})

test('a round ends if a peer knows the decision', () => {
  const lab = article()
  lab.flow()
  lab.node('n3').offer(value('v101'))
  lab.flow((packet) => among('n2', 'n3')(packet) && packet.message.kind !== 'chosen')
  lab.node('n1').barrier()
  lab.flow(among('n1', 'n2'))
  lab.flow(among('n2', 'n3'))
  expect(lab.node('n2').delivered).toBe(101)
  lab.pool = []
  // n1 needs slot 101 for its read, and has not heard of the decision, so it begins a round. Its peers answer that the
  // slot is decided, instead of reporting the value that they accepted.
  for (let turn = 0; turn < 20 && lab.packets('prepare').length === 0; turn++) lab.tick(25, ['n1'])
  lab.pool = lab.pool.filter(({ message }) => message.kind === 'prepare')
  lab.flow()
  expect(lab.fetches).toEqual([{ by: 'n1', from: 101, to: 101, peer: expect.stringMatching(/n[23]/) }])
  expect(lab.oracle.decided.get(101)).toBeDefined()
  const [slot] = lab.node('n2').serve(101, 101)
  lab.node('n1').step({ kind: 'learn', ...slot! })
  expect(lab.node('n1').traces).toContain('roundEnds')
  lab.flow()
  expect(lab.node('n1').delivered).toBe(101)
  for (let turn = 0; turn < 40; turn++) lab.tick(25, ['n1'])
  expect(lab.packets('prepare')).toEqual([])
  expect(lab.packets('accept')).toEqual([])
})

test('an offer moves to the next slot only when its slot is known to hold something else', () => {
  const lab = article()
  lab.flow()
  const first = lab.node('n1').offer(value('from n1'))
  const second = lab.node('n2').offer(value('from n2'))
  // Both nodes propose for slot 101. The node that loses has to move to slot 102.
  for (let turn = 0; turn < 400 && (lab.node('n1').offers.get(first) === 'open' || lab.node('n2').offers.get(second) === 'open'); turn++) {
    lab.tick(5)
    lab.flow()
  }
  expect([lab.node('n1').offers.get(first), lab.node('n2').offers.get(second)]).toEqual(['offered', 'offered'])
  expect(new Set([lab.decided(101), lab.decided(102)])).toEqual(new Set(['from n1', 'from n2']))
  expect(lab.decided(103)).toBeUndefined()
})

test('an offer whose first attempt got no answer is not tried at another slot', () => {
  const lab = article()
  lab.flow()
  const id = lab.node('n1').offer(value('v'))
  lab.flow((packet) => packet.message.kind === 'prepare' || packet.message.kind === 'promise')
  expect(lab.packets('accept').length).toBe(2)
  // No more messages are delivered. The offer is abandoned, not refused, and is not proposed for another slot.
  for (let turn = 0; turn < 140; turn++) lab.tick(25, ['n1'])
  expect(lab.node('n1').offers.get(id)).toBe('abandoned')
  expect(new Set(lab.packets('accept').flatMap(({ message }) => message.slots.map(({ index }) => index)))).toEqual(new Set([101]))
  expect(new Set(lab.packets('prepare').map(({ message }) => message.index))).toEqual(new Set())
})

test('an offer for which no accept was sent has reached no node', () => {
  const lab = article()
  lab.flow()
  const id = lab.node('n1').offer(value('v'))
  for (let turn = 0; turn < 140; turn++) lab.tick(25, ['n1'])
  expect(lab.node('n1').offers.get(id)).toBe('refused')
})

test('a node that hears from no quorum refuses offers and confirms no reads', () => {
  const lab = article()
  lab.flow()
  const read = lab.node('n1').barrier()
  for (let turn = 0; turn < 100; turn++) lab.tick(25, ['n1'])
  expect(lab.node('n1').role?.available).toBe(false)
  expect(lab.node('n1').offers.get(lab.node('n1').offer(value('v')))).toBe('refused')
  expect(lab.node('n1').reads.has(read)).toBe(false)
})

test('a read repairs up to the highest index that a quorum has seen accepted', () => {
  const lab = article()
  lab.flow()
  lab.node('n3').offer(value('v101'))
  lab.flow((packet) => among('n2', 'n3')(packet) && packet.message.kind !== 'chosen')
  lab.node('n3').crash()
  lab.pool = []
  const read = lab.node('n1').barrier()
  lab.run({ turns: 20, ms: 25, passes: among('n1', 'n2') })
  expect(lab.node('n1').reads.get(read)?.index).toBe(101)
  expect(lab.node('n1').delivered).toBe(101)
  expect(lab.decided(101)).toBe('v101')
})

test('an entry that was accepted but not decided is eventually decided, even without a read', () => {
  const lab = article()
  lab.flow()
  lab.node('n3').offer(value('v101'))
  lab.flow((packet) => among('n2', 'n3')(packet) && packet.message.kind !== 'chosen')
  lab.node('n3').crash()
  lab.pool = []
  lab.run({ turns: 80, ms: 25, passes: among('n1', 'n2') })
  expect([lab.node('n1').delivered, lab.node('n2').delivered]).toEqual([101, 101])
  expect(lab.decided(101)).toBe('v101')
})

test('a node repairs one slot after another without backing off, although the window of its peer is full', () => {
  const lab = new Lab({ mode: 'basic', windowMax: 8, heldMax: 8 })
  // Later slots fill the window of n2, and n3 is down.
  const ballot = { round: 2, node: 'n3', boot: 1 }
  for (let index = 21; index <= 28; index++)
    lab.inject('n3', 'n2', { kind: 'accept', ballot, commit: 0, slots: [{ index, entry: value(`v${index}`) }] })
  for (let ms = 0; ms < 8_000; ms += 20) {
    lab.flow(({ to }) => to !== 'n3')
    lab.tick(20, ['n1', 'n2'])
  }
  expect(lab.decided(20)).toBe(name(noop))
})

test('if the only node that knows many decisions dies, the others wait for it once, and then repair all of these slots', () => {
  const lab = new Lab({ mode: 'basic', repairsMax: 4 })
  lab.flow()
  for (let index = 1; index <= 200; index++) {
    lab.node('n3').offer(value(`v${index}`))
    lab.flow(({ message }) => message.kind !== 'chosen')
    lab.pool = []
  }
  // The others learn how many slots n3 has decided, but not the decisions.
  lab.tick(100, ['n3'])
  lab.flow()
  lab.node('n3').crash()
  for (let ms = 0; ms < 5_000; ms += 20) {
    lab.tick(20)
    lab.flow()
  }
  expect([lab.node('n1').delivered, lab.node('n2').delivered]).toEqual([200, 200])
})
