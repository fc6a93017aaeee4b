import { ByteWriter } from '@synod/codec'
import { bySize, type Effect, type Protocol } from '@synod/consensus'
import { Lab as AnyLab } from '@synod/consensus/lab'
import { protocol, type RaftMessage } from '@synod/consensus-raft'
import { describe, expect, test } from 'vitest'
import { among, Lab, name, noop, value, type Packet } from './lab.ts'
import { Oracle } from './oracle.ts'

test('invalid options are refused, and the error names them', () => {
  expect(() => protocol({ windowMax: 0 })).toThrow(RangeError)
  expect(() => protocol({ windowMax: 0 })).toThrow('raft option windowMax must be a whole number of at least 1, not 0')
  expect(() => protocol({ mode: 'multi' })).toThrow('raft has no option "mode"')
  expect(() => protocol({ electionTimeoutMs: 200 })).toThrow('at least three times heartbeatMs')
  expect(() => protocol({ heartbeatMs: 1, electionTimeoutMs: 59 })).toThrow('electionTimeoutMs (59) must be at least 60')
  expect(() => protocol({ heartbeatMs: 1, electionTimeoutMs: 60 })).not.toThrow()
  expect(() => protocol([])).toThrow(RangeError)
  expect(protocol(undefined).capabilities.leader).toBe(true)
})

test('a timer is refused if it is so long that a dead leader would not be replaced, or too short to be measured', () => {
  expect(() => protocol({ electionTimeoutMs: 800_000_000 })).toThrow('electionTimeoutMs (800000000) must be at most 120000')
  expect(() => protocol({ retransmitMs: 120_001 })).toThrow('retransmitMs (120001) must be at most 120000')
  expect(() => protocol({ electionTimeoutMs: 120_000, windowBytesMax: 2 ** 24 })).not.toThrow()
  expect(() => protocol({ readTimeoutMs: 2 })).toThrow('readTimeoutMs (2) must be at least 60')
  expect(() => protocol({ offerTimeoutMs: 59 })).toThrow('offerTimeoutMs (59) must be at least 60')
  expect(() => protocol({ windowMax: Infinity })).toThrow('windowMax must be a whole number')
})

test('a messageBytesMax that could keep a lagging follower from ever catching up is refused', () => {
  expect(() => protocol({ windowBytesMax: 2 ** 28, messageBytesMax: 2 ** 28 })).toThrow(
    'messageBytesMax (268435456) must be at most 16 MiB',
  )
  expect(() => protocol({ windowBytesMax: 2 ** 28, messageBytesMax: 2 ** 24 })).not.toThrow()
})

describe('the designated first leader', () => {
  const members = ['n1', 'n2', 'n3']
  const open = (self: string): Protocol<RaftMessage> => {
    const definition = protocol({})
    const recovered = { epoch: 2, meta: new Map(), decidedThrough: 0, window: [] }
    const quorums = definition.quorums(members)
    return definition.open({ self, epoch: 2, boot: 1, members, quorums, recovered, seed: 1, firstLeader: 'n1', noop })
  }
  const asks = (effects: readonly Effect<RaftMessage>[]): RaftMessage[] =>
    effects.flatMap((effect) => (effect.kind === 'send' && effect.message.kind === 'requestVote' ? [effect.message] : []))

  test('stands for election at once, and soon retries the nodes that had not opened the epoch yet', () => {
    const first = open('n1')
    const [asked] = asks(first.step({ kind: 'tick', now: 1_000 }))
    expect(asked).toMatchObject({ isPreVote: true, term: 1 })
    expect(asks(first.step({ kind: 'tick', now: 1_020 }))).toEqual([])
    expect(asks(first.step({ kind: 'tick', now: 1_050 }))).toEqual([asked, asked])
    const other = open('n2')
    expect(asks(other.step({ kind: 'tick', now: 5 }))).toEqual([])
    const [answer] = other.step({ kind: 'message', from: 'n1', message: asked! }).filter(({ kind }) => kind === 'send')
    expect(answer).toMatchObject({ message: { kind: 'vote', granted: true } })
    if (answer?.kind !== 'send') throw new Error('no answer')
    expect(asks(first.step({ kind: 'message', from: 'n2', message: answer.message }))[0]).toMatchObject({ isPreVote: false, term: 1 })
  })
})

test('a suffix that does not continue the snapshot below it is not part of the log, and is removed', () => {
  const members = ['n1', 'n2', 'n3']
  const definition = protocol({})
  const quorums = definition.quorums(members)
  const header = (term: number, previousTerm: number): Uint8Array => new ByteWriter().u8(1).u53(term).u53(previousTerm).finish()
  const termOne = new ByteWriter().u53(1).u16(0).finish()
  const open = (previousTerm: number): Protocol<RaftMessage> => {
    const window = [5, 6].map((index) => ({ index, header: header(3, index === 5 ? previousTerm : 3), entry: value(`v${index}`) }))
    const recovered = { epoch: 1, meta: new Map([['term', termOne]]), decidedThrough: 4, decidedHeader: header(2, 1), window }
    return definition.open({ self: 'n1', epoch: 1, boot: 2, members, quorums, recovered, seed: 1, noop })
  }
  const append = { kind: 'append', term: 4, sequence: 1, commit: 4, previous: 4, previousTerm: 2 } as const
  const persisted = (core: Protocol<RaftMessage>): unknown[] =>
    core
      .step({ kind: 'message', from: 'n2', message: { ...append, entries: [{ term: 3, entry: value('v5') }] } })
      .flatMap((effect) => (effect.kind === 'persist' ? effect.operations.map(({ op }) => op) : []))
  // With `open(2)`, the stored entries continue the snapshot, so the node already has the leader's entry at index 5.
  // With `open(1)`, they continue another log, so the equal term at index 5 proves nothing.
  expect(persisted(open(2))).toEqual(['meta'])
  expect(persisted(open(1))).toEqual(['truncateFrom', 'meta', 'slot'])
  // The snapshot's last entry is from term 2. So messages from earlier terms are outdated, although this node has never
  // entered term 2.
  const [answer] = open(2).step({ kind: 'message', from: 'n2', message: { ...append, term: 1, entries: [] } })
  expect(answer).toMatchObject({ message: { kind: 'outdated', term: 2 } })
  expect(() => {
    const window = [5, 7].map((index) => ({ index, header: header(2, 2), entry: value('x') }))
    const recovered = { epoch: 1, meta: new Map(), decidedThrough: 4, decidedHeader: header(2, 1), window }
    definition.open({ self: 'n1', epoch: 1, boot: 2, members, quorums, recovered, seed: 1, noop })
  }).toThrow('the stored log is inconsistent at index 7')
})

describe('a follower', () => {
  test('with a different suffix gets the leader’s log in a few messages, and no decided entry is sent again', () => {
    const lab = new Lab()
    lab.elect('n1')
    lab.flow()
    for (let at = 0; at < 50; at++) lab.node('n1').offer(value(`common ${at}`))
    lab.flow()
    for (let at = 0; at < 50; at++) lab.node('n1').offer(value(`lost ${at}`))
    lab.sync()
    lab.pool = []
    lab.tick(2_000, ['n2', 'n3'])
    lab.pool = []
    lab.elect('n2', among('n2', 'n3'))
    for (let at = 0; at < 20; at++) lab.node('n2').offer(value(`kept ${at}`))
    lab.flow(among('n2', 'n3'))
    lab.pool = []
    const sent: Packet[] = []
    for (let turn = 0; turn < 40; turn++) {
      lab.tick(25)
      lab.flow((packet) => {
        if (packet.to === 'n1' && packet.message.kind === 'append') sent.push(packet)
        return true
      })
    }
    expect(lab.node('n1').delivered).toBe(lab.node('n2').delivered)
    expect(name(lab.node('n1').slots.get(53)!.entry)).toBe('kept 0')
    expect(lab.node('n1').slots.size).toBe(72)
    expect(sent.length).toBeLessThan(6)
    expect(sent.flatMap(({ message }) => (message.kind === 'append' ? message.entries : []))).toHaveLength(21)
  })

  test('that is too far behind the leader fetches decided entries, and then follows again', () => {
    const lab = new Lab({ windowMax: 8 })
    lab.elect('n1')
    lab.flow()
    lab.node('n3').crash()
    for (let at = 0; at < 40; at++) {
      lab.node('n1').offer(value(`v${at}`))
      lab.flow(among('n1', 'n2'))
    }
    lab.pool = []
    lab.node('n3').open()
    for (let turn = 0; turn < 40; turn++) {
      lab.tick(25)
      lab.flow()
      lab.serve()
    }
    expect(lab.node('n3').delivered).toBe(41)
    lab.node('n2').crash()
    const offer = lab.node('n1').offer(value('with n3 alone'))
    lab.flow()
    expect(lab.node('n1').offers.get(offer)).toBe('offered')
  })
})

test('a silent follower is sent at most one window of entries, and then only empty appends until it answers', () => {
  const lab = new Lab({ windowMax: 8 })
  lab.elect('n1')
  lab.flow()
  lab.pool = []
  for (let at = 0; at < 40; at++) {
    expect(lab.node('n1').offers.get(lab.node('n1').offer(value(`v${at}`)))).toBe('open')
    lab.flow(among('n1', 'n2'))
  }
  const entries = (): number => lab.packets('append').reduce((sum, { to, message }) => sum + (to === 'n3' ? message.entries.length : 0), 0)
  expect(entries()).toBe(8)
  lab.pool = []
  lab.run({ turns: 100, ms: 20, ids: ['n1', 'n2'], passes: among('n1', 'n2') })
  expect(lab.packets('append').length).toBeGreaterThan(3)
  expect(lab.packets('append').length).toBeLessThan(7)
  expect(entries()).toBe(0)
})

test('an offer after a pause is sent at once, and no follower is probed right after an append', () => {
  const lab = new Lab()
  lab.elect('n1')
  lab.flow()
  lab.tick(500)
  lab.flow()
  for (const entry of ['a', 'b']) {
    lab.node('n1').offer(value(entry))
    lab.tick(20, ['n1'])
  }
  const sent = lab.packets('append').filter(({ to }) => to === 'n2')
  expect(sent.map(({ message }) => message.entries.map(({ entry }) => name(entry)))).toEqual([['a'], ['b']])
})

test('a late refusal does not make the leader wait for entries that the follower already has', () => {
  const lab = new Lab({ windowMax: 4 })
  lab.elect('n1')
  lab.flow()
  lab.node('n3').crash()
  const append = (count: number): void => {
    for (let at = 0; at < count; at++) {
      lab.node('n1').offer(value(`v${at}`))
      lab.flow()
    }
  }
  lab.node('n1').offer(value('asked about'))
  lab.tick(500, ['n1'])
  const question = lab.packets('append').find(({ to, message }) => to === 'n2' && message.entries.length === 0)!
  append(2)
  // `question` arrives a second time, and the answer to this duplicate is delayed.
  lab.deliver(question)
  const answers = lab.packets('conflict')
  expect(answers).toHaveLength(1)
  lab.pool = []
  append(6)
  lab.deliver(answers[0]!)
  const offer = lab.node('n1').offer(value('after it'))
  for (let turn = 0; turn < 200; turn++) {
    lab.tick(25)
    lab.flow()
    lab.serve()
  }
  expect(lab.node('n1').offers.get(offer)).toBe('offered')
})

test('a leader on a slow link stays in office as long as its entries are acknowledged, although its heartbeats wait', () => {
  const lab = new Lab()
  lab.elect('n1')
  lab.flow()
  for (let turn = 0; turn < 200; turn++) {
    lab.node('n1').offer(value(`v${turn}`))
    lab.tick(25)
    lab.flow(({ message }) => message.kind !== 'heartbeat')
  }
  expect(lab.node('n1').traces).not.toContain('stopsLeading')
  expect(lab.node('n1').delivered).toBe(201)
  // A repeated acknowledgement has no further effect.
  const since = lab.now
  while (lab.node('n1').role?.role === 'leader' && lab.now - since < 10_000) {
    lab.tick(25, ['n1'])
    lab.inject('n2', 'n1', { kind: 'appended', term: 1, match: 201 })
  }
  expect(lab.now - since).toBeLessThan(2_000)
})

test('a leader refuses offers that exceed its window, and a forwarded offer is settled once', () => {
  const lab = new Lab({ windowMax: 4, windowBytesMax: 100 })
  lab.elect('n1')
  lab.flow()
  const outcomes = (): (string | undefined)[] => [...lab.node('n2').offers.values()]
  for (let at = 0; at < 6; at++) lab.node('n2').offer(value(`v${at}`))
  lab.flow(({ message }) => message.kind === 'request' || message.kind === 'answer')
  expect(outcomes()).toEqual(['open', 'open', 'open', 'open', 'abandoned', 'abandoned'])
  lab.flow()
  expect(outcomes()).toEqual(['offered', 'offered', 'offered', 'offered', 'abandoned', 'abandoned'])
  const large = lab.node('n1').offer(new Uint8Array(200))
  const next = lab.node('n1').offer(value('x'))
  expect([lab.node('n1').offers.get(large), lab.node('n1').offers.get(next)]).toEqual(['open', 'refused'])
})

test('a term has one leader even if two phase-1 quorums have no member in common', () => {
  const members = ['n1', 'n2', 'n3', 'n4']
  const quorums = bySize(members, 2, 3)
  quorums.check()
  const lab = new AnyLab({ definition: { ...protocol({}), quorums: () => quorums }, oracle: new Oracle(quorums), members })
  for (let turn = 0; turn < 200; turn++) {
    lab.tick(20, ['n1', 'n3'])
    // The oracle throws if both halves elect a leader for the same term.
    lab.flow((packet) => among('n1', 'n2')(packet) || among('n3', 'n4')(packet))
  }
  lab.elect('n1')
  lab.node('n1').offer(value('x'))
  lab.flow()
  expect(lab.decided(2)).toBe('x')
})

test('a decision with an invalid header is not learned', () => {
  const lab = new Lab()
  const before = lab.node('n1').running.digest()
  const terms = new ByteWriter().u53(1).u53(0).finish()
  // A valid header is `[1, ...terms]`. These are too short, have another version, or are too long.
  for (const header of [[], [1], [1, ...terms.subarray(0, -1)], [2, ...terms], [1, ...terms, 0]])
    lab.node('n1').step({ kind: 'learn', index: 1, header: new Uint8Array(header), entry: value('x') })
  expect(lab.node('n1').running.digest()).toBe(before)
})

test('a fork is independent of its original, and equal cores have equal digests', () => {
  const lab = new Lab()
  lab.elect('n1')
  lab.flow()
  const core = lab.node('n1').running
  const fork = core.fork()
  expect(fork.digest()).toBe(core.digest())
  fork.step({ kind: 'offer', id: 99, entry: value('x') })
  expect(fork.digest()).not.toBe(core.digest())
  core.step({ kind: 'offer', id: 99, entry: value('x') })
  expect(fork.digest()).toBe(core.digest())
})

test('a leader ignores an acknowledgement of entries that it does not have', () => {
  const lab = new Lab()
  lab.elect('n1')
  lab.flow()
  lab.inject('n2', 'n1', { kind: 'appended', term: 1, match: 5_000 })
  lab.tick(500, ['n1'])
  for (const { message } of lab.packets('append')) expect(message.previous).toBeLessThanOrEqual(1)
  lab.node('n1').offer(value('x'))
  lab.sync()
  expect(lab.decided(2)).toBeUndefined()
  lab.flow(among('n1', 'n2'))
  expect(lab.decided(2)).toBe('x')
})
