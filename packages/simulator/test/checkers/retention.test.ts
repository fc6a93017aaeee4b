/** Tests which events a reader may omit if some are hidden. Also plants one violation of each rule about retention. */
import {
  checkStaysHidden,
  checkGroup,
  checkHistory,
  checkRetention,
  checkSubscription,
  type AllRead,
  type BoundaryAppend,
  type GroupEnd,
  type HistoryOperation,
  type QueryOperation,
  type Refusal,
  type RetentionOperation,
  type SeenEvent,
  type StreamChange,
  type StreamRead,
  type SeenMessage,
  Witness,
  type WitnessEvent,
} from '@synod/simulator/checkers'
import { describe, expect, test } from 'vitest'

/**
 * The events alternate between the streams `kept` and `gone`. Readers that have seen a position above 6 must not see
 * the first two events of `gone`.
 */
const events: readonly (WitnessEvent & SeenEvent)[] = Array.from({ length: 10 }, (_, at) => {
  const stream = at % 2 === 0 ? 'kept' : 'gone'
  const revision = Math.floor(at / 2)
  const event = { position: at + 1, stream, revision, identity: `a${at + 1}`, ordinal: 0, type: 't', tags: [] }
  return stream === 'gone' && revision < 2 ? { ...event, hiddenAfter: 6 } : event
})
const witness = new Witness(events)
const appends = events.map(({ stream, revision, identity, position }): HistoryOperation => {
  const outcome = { kind: 'appended', revision, position } as const
  return {
    kind: 'append',
    client: 'a',
    call: position * 10,
    returned: position * 10 + 1,
    identity,
    stream,
    expected: 'any',
    count: 1,
    outcome,
  }
})
const at = (...positions: number[]): SeenEvent[] => positions.map((position) => events[position - 1]!)

function all(call: number, positions: number[], more: Partial<AllRead> & Partial<AllRead['page']> = {}): AllRead {
  const { direction = 'forward', from, limit = 100, consistency = 'linearizable', session = 'n1/1' } = more
  const page = { consistency, direction, limit, ...(from !== undefined && { from }) }
  const common = { client: 'r', session, call, returned: call + 1, consistency }
  return { kind: 'readAll', ...common, head: { atLeast: 0 }, events: at(...positions), page }
}

function ofGone(call: number, positions: number[], from = 0): StreamRead {
  const page = { consistency: 'linearizable', direction: 'forward', limit: 100, from } as const
  const common = { client: 'r', session: 'n1/1', call, returned: call + 1, consistency: 'linearizable' } as const
  return { kind: 'readStream', stream: 'gone', ...common, revision: { atLeast: -1 }, events: at(...positions), page }
}

function query(call: number, positions: number[]): QueryOperation {
  const page = { consistency: 'linearizable', direction: 'forward', filter: {}, limit: 100, considered: 10, isEnd: true } as const
  return { client: 'r', call, ...page, events: at(...positions) }
}

function kinds(...reads: readonly HistoryOperation[]): string[] {
  return checkHistory({ operations: [...appends, ...reads], subscriptions: [] }, events).map(({ kind }) => kind)
}

describe('reads', () => {
  test('may omit events that are hidden at the end, in both directions, and may be empty if all are hidden', () => {
    expect(kinds(all(1_000, [1, 3, 5, 6, 7, 8, 9, 10]))).toEqual([])
    expect(kinds(all(1_000, [10, 9, 8, 7, 6, 5, 3, 1], { direction: 'backward' }))).toEqual([])
    expect(kinds(all(1_000, [5], { from: 4, limit: 1 }))).toEqual([])
    expect(kinds(ofGone(1_000, [6, 8, 10]))).toEqual([])
    // The read ended before the third event of `gone` was appended.
    expect(kinds(ofGone(51, []))).toEqual([])
  })

  test('must not omit events that are not hidden', () => {
    expect(kinds(all(1_000, [1, 3, 5, 7]))).toContain('query')
    expect(kinds(all(1_000, [10, 8, 7], { direction: 'backward' }))).toContain('query')
    expect(kinds(ofGone(1_000, [8, 10]))).toContain('query')
    expect(kinds(ofGone(1_000, []))).toContain('linearizability')
    expect(kinds(all(1_000, [9, 8, 7], { direction: 'backward' }))).toContain('linearizability')
    expect(kinds(all(1_000, [1, 5, 3, 6], {}))).toContain('query')
  })

  test('may show hidden events at first, but not to a reader that has seen later ones', () => {
    expect(kinds(all(61, [1, 2, 3, 4, 5, 6]))).toEqual([])
    expect(kinds(all(1_000, [1, 2, 3, 4, 5, 6], { limit: 6 }))).toContain('linearizability')
    expect(kinds(ofGone(1_000, [4, 6, 8, 10], 1))).toContain('linearizability')
    expect(kinds(all(61, [1, 2, 3, 4, 5, 6, 7, 8], { consistency: 'local' }))).toContain('linearizability')
  })

  test('must not show an event that the same process has already omitted, although another process may', () => {
    const [without, again] = [all(61, [1, 3, 5, 6], { consistency: 'local' }), all(63, [1, 2, 3, 4, 5, 6], { consistency: 'local' })]
    expect(checkStaysHidden([without, again], witness).map(({ kind }) => kind)).toEqual(['comeback'])
    expect(
      checkStaysHidden(
        [again, without].map((read, index) => ({ ...read, call: index * 2, returned: index * 2 + 1 })),
        witness,
      ),
    ).toEqual([])
    expect(checkStaysHidden([without, { ...again, session: 'n1/2' }], witness)).toEqual([])
    expect(checkStaysHidden([{ ...without, returned: 64 }, again], witness)).toEqual([])
    expect(checkStaysHidden([ofGone(61, [6]), again], witness)).toHaveLength(1)
  })
})

describe('an append that is in the log', () => {
  /** Checks a history in which the last event was appended by a request with the fields in `asked`. */
  function check(asked: Partial<BoundaryAppend>): string[] {
    const writes = [{ stream: 'gone', expected: 'any', count: 1 }] as const
    const outcome = { kind: 'unknown' } as const
    const last = { client: 'b', call: 100, returned: Infinity, identity: 'b', writes, outcome, mayFollowRefusal: false, ...asked }
    const log = events.map((event) => ({ ...event, tags: [`at:${event.position}`] })).with(9, { ...events[9]!, identity: 'b/0', tags: [] })
    return checkHistory({ operations: appends.slice(0, 9), boundary: [last], subscriptions: [] }, log).map(({ kind }) => kind)
  }
  const without = (position: number, after: number): Partial<BoundaryAppend> => ({
    condition: { failIfEventsMatch: { items: [{ tags: [`at:${position}`] }] }, after },
  })

  test.each<[string, Partial<BoundaryAppend>, Partial<BoundaryAppend>]>([
    ['follows no event that matches its condition', without(9, 9), without(9, 8)],
    ['may follow a matching event that is hidden', without(4, 0), without(6, 0)],
    ['has a condition whose position is in the log', without(1, 9), without(1, 10)],
    ['has passed its checks', { checks: [{ stream: 'kept', expected: 4 }] }, { checks: [{ stream: 'kept', expected: 3 }] }],
    ['depends only on visible events', { visible: at(6) }, { visible: at(4) }],
  ])('%s', (_, right, wrong) => {
    expect(check(right)).toEqual([])
    expect(check(wrong)).toEqual(['verdict'])
  })
})

describe('a refusal', () => {
  /** By default, the request is made while the log ends at position 8. */
  function check(code: string, asked: Partial<Refusal>): string[] {
    const refusal = { what: 'it', call: 82, returned: 83, code, streams: [], ...asked }
    const log = events.map((event) => ({ ...event, tags: [`at:${event.position}`] }))
    return checkHistory({ operations: appends, refusals: [refusal], subscriptions: [] }, log).map(({ kind }) => kind)
  }
  const of = (stream: string, expected: 'any' | number = 'any'): Partial<Refusal> => ({ streams: [{ stream, expected }] })
  const without = (position: number, after: number): Partial<Refusal> => ({
    condition: { failIfEventsMatch: { items: [{ tags: [`at:${position}`] }] }, after },
  })

  test.each<[string, Partial<Refusal>, Partial<Refusal>]>([
    ['wrong_expected_revision', of('kept', 2), of('kept', 3)],
    ['wrong_expected_revision', { ...of('kept', 3), returned: 92 }, { ...of('kept'), returned: 92 }],
    ['condition_failed', without(8, 7), without(8, 8)],
    ['condition_failed', without(6, 0), without(4, 0)],
    ['condition_failed', { ...without(9, 0), returned: 92 }, without(9, 0)],
    ['condition_too_broad', without(1, 0), {}],
    ['unknown_position', without(1, 9), without(1, 8)],
    ['unknown_position', { ...of('kept'), from: 5 }, { ...of('kept'), from: 4 }],
    ['event_hidden', { visible: at(4) }, { visible: at(6) }],
    ['stream_not_found', of('other'), of('kept')],
  ])('with %s is valid only if the log justifies it (%#)', (code, right, wrong) => {
    expect(check(code, right)).toEqual([])
    expect(check(code, wrong)).toEqual(['verdict'])
  })

  test('with stream_tombstoned is wrong if only some events of the stream are hidden', () => {
    expect(check('stream_tombstoned', of('gone'))).toEqual(['verdict'])
  })
})

describe('queries, subscriptions, groups', () => {
  const checkQuery = (asked: QueryOperation): number =>
    checkHistory({ operations: appends, queries: [asked], subscriptions: [] }, events).length
  const follow = (positions: number[], ...more: SeenMessage[]): number => {
    const messages: SeenMessage[] = [...at(...positions).map((event) => ({ kind: 'event', event }) as const), ...more]
    return checkHistory({ operations: appends, subscriptions: [{ subscriber: 'u', from: 0, messages }] }, events).length
  }

  test('a query omits only hidden events, and shows none that its node knew to be hidden', () => {
    expect(checkQuery(query(1_000, [1, 3, 5, 6, 7, 8, 9, 10]))).toBe(0)
    expect(checkQuery(query(1_000, [1, 3, 5, 7, 8, 9, 10]))).toBe(1)
    expect(checkQuery(query(1_000, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]))).toBe(1)
  })

  test('a local query does not show an event together with one that was appended after it was hidden', () => {
    const local = { consistency: 'local', isEnd: false } as const
    expect(checkQuery({ ...query(1_000, [1, 2, 3, 4, 5, 6]), ...local, considered: 6 })).toBe(0)
    expect(checkQuery({ ...query(1_000, [1, 2, 3, 4, 5, 6, 7]), ...local, considered: 7 })).toBe(1)
    expect(checkQuery({ ...query(1_000, [7, 6, 5, 4]), ...local, direction: 'backward', considered: 4 })).toBe(1)
  })

  test('an event that a query has omitted stays hidden, and a query shows none that a read has omitted', () => {
    const asked = (call: number, positions: number[], more: Partial<QueryOperation> = {}): QueryOperation => ({
      ...query(call, positions),
      returned: call + 1,
      session: 'n1/1',
      considered: 6,
      ...more,
    })
    const count = (...reads: (AllRead | QueryOperation)[]): number => checkStaysHidden(reads, witness).length
    const whole = [1, 2, 3, 4, 5, 6]
    expect(count(asked(61, [1, 3, 5, 6]), all(63, whole))).toBe(1)
    expect(count(all(61, [1, 3, 5, 6]), asked(63, whole))).toBe(1)
    expect(count(asked(61, [], { from: 2, considered: 2 }), all(63, whole))).toBe(1)
    expect(count(asked(61, [5, 3], { direction: 'backward', considered: 3 }), all(63, whole))).toBe(1)
    // These queries have not omitted anything: they have stopped early, or asked only for other events.
    expect(count(asked(61, [1], { considered: 1 }), all(63, whole))).toBe(0)
    expect(count(asked(61, [1, 3, 5], { filter: { prefixes: ['kept'] } }), all(63, whole))).toBe(0)
  })

  test('a query reports correctly how far it has searched, and which stream each event is in', () => {
    const backward = { ...query(1_000, [10, 9]), direction: 'backward', considered: 9, isEnd: false } as const
    expect(checkQuery(backward)).toBe(0)
    expect(checkQuery({ ...backward, isEnd: true })).toBe(1)
    expect(checkQuery({ ...backward, events: [events[9]!, { ...events[8]!, stream: 'gone' }] })).toBe(1)
    expect(checkQuery({ ...query(1_000, [1, 3, 5, 6, 7, 8, 9, 10]), considered: 11 })).toBe(1)
  })

  test('a subscription omits only hidden events', () => {
    expect(follow([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], { kind: 'caughtUp', position: 10 })).toBe(0)
    expect(follow([1, 2, 3, 5, 6, 7, 8, 9, 10], { kind: 'caughtUp', position: 10 })).toBe(0)
    expect(follow([1], { kind: 'checkpoint', position: 2 })).toBe(0)
    expect(follow([1], { kind: 'checkpoint', position: 3 })).toBe(1)
    expect(follow([1, 2, 3, 4, 5, 7, 8])).toBe(1)
  })

  test('a subscription delivers no event that its node had hidden before the subscription began', () => {
    const messages = at(1, 2, 3).map((event) => ({ kind: 'event', event }) as const)
    const subscription = { subscriber: 'u', from: 0, messages }
    expect(checkSubscription({ ...subscription, reached: 6 }, witness)).toEqual([])
    expect(checkSubscription({ ...subscription, reached: 7 }, witness)).toHaveLength(1)
  })

  test('a group omits only hidden events', () => {
    const history = {
      deliveries: [],
      begun: new Set<number>(),
      acknowledgements: [],
      unanswered: new Set<number>(),
      rejections: [],
      settled: [],
    }
    const wanted = [{ position: 2, key: 'gone', hiddenAfter: 6 }]
    const end: GroupEnd = { wanted, settled: 10, parked: [], parkedCounts: [0, 0] }
    expect(checkGroup('g', history, end)).toEqual([])
    expect(checkGroup('g', history, { ...end, wanted: [...wanted, { position: 6, key: 'gone' }] })).toHaveLength(1)
    expect(checkGroup('g', history, { ...end, parkedCounts: [1, 1] })).toHaveLength(1)
  })

  test('a group delivers no event that its node had hidden before the consumer connected', () => {
    const delivery = { consumer: 'c', event: events[1]!, generation: 1, partition: 0, attempt: 1, at: 1 }
    const history = { begun: new Set<number>(), acknowledgements: [], unanswered: new Set([2]), rejections: [], settled: [] }
    const end: GroupEnd = { wanted: [{ position: 2, key: 'gone', hiddenAfter: 6 }], settled: 10, parked: [], parkedCounts: [0, 0] }
    expect(checkGroup('g', { ...history, deliveries: [{ ...delivery, reached: 6 }] }, end)).toEqual([])
    expect(checkGroup('g', { ...history, deliveries: [{ ...delivery, reached: 7 }] }, end)).toHaveLength(1)
  })

  test('a group settles an event only if a consumer has acknowledged or skipped it', () => {
    const deliveries = [{ consumer: 'c', event: events[0]!, generation: 1, partition: 0, attempt: 1, at: 1 }]
    const history = { deliveries, begun: new Set([1]), acknowledgements: [], unanswered: new Set([1]), rejections: [], settled: [] }
    const end: GroupEnd = { wanted: [{ position: 1, key: 'kept' }], settled: 10, parked: [], parkedCounts: [0, 0] }
    const answer = { position: 1, generation: 1 }
    expect(checkGroup('g', { ...history, acknowledgements: [answer] }, end)).toEqual([])
    expect(checkGroup('g', { ...history, rejections: [{ ...answer, rejection: 'skip' }] }, end)).toEqual([])
    expect(checkGroup('g', { ...history, rejections: [{ ...answer, rejection: 'retry' }] }, end)).toHaveLength(1)
    expect(checkGroup('g', history, end)).toHaveLength(1)
  })

  test('a group parks events whose handlers have begun, and those that follow them', () => {
    const history = {
      deliveries: [],
      begun: new Set([1]),
      acknowledgements: [],
      unanswered: new Set<number>(),
      rejections: [],
      settled: [],
    }
    const wanted = [1, 3, 5].map((position) => ({ position, key: 'kept' }))
    const parked = wanted.map(({ position }) => ({ position, reason: position === 1 ? 'late' : 'follows' }))
    const end: GroupEnd = { wanted, settled: 10, parked, parkedCounts: [3, 3] }
    expect(checkGroup('g', history, end)).toEqual([])
    expect(checkGroup('g', { ...history, begun: new Set<number>() }, end)).toHaveLength(1)
    const withFirst = (change: object): GroupEnd['wanted'] => wanted.with(0, { ...wanted[0]!, ...change })
    expect(checkGroup('g', history, { ...end, wanted: withFirst({ key: 'other' }) })).toHaveLength(1)
    const followers: GroupEnd = { ...end, wanted: withFirst({ hiddenAfter: 6 }), parked: parked.slice(1), parkedCounts: [2, 2] }
    expect(checkGroup('g', history, followers)).toEqual([])
  })
})

describe('changes', () => {
  const changes: readonly StreamChange[] = [
    { op: 'setMetadata', metadata: { maxCount: 3, custom: '{"a":1}' }, state: 'open', first: 2 },
    { op: 'delete', metadata: {}, state: 'deleted', first: 5 },
  ]
  const changesOf = (stream: string): readonly StreamChange[] => (stream === 'gone' ? changes : [])
  const set = { client: 'r', op: 'setMetadata', stream: 'gone', metadata: { maxCount: 3, custom: { a: 1 } } } as const
  const first: RetentionOperation = { ...set, call: 70, returned: 71, version: 1, state: 'open' }
  const deleted: RetentionOperation = { ...first, op: 'delete', metadata: {}, call: 80, returned: 81, version: 2, state: 'deleted' }
  const told: RetentionOperation = { ...first, op: 'metadata', consistency: 'linearizable', call: 90, returned: 91 }
  const check = (operations: readonly RetentionOperation[], reads: readonly (HistoryOperation | QueryOperation)[] = []): number =>
    checkRetention(operations, reads, changesOf).length

  test('no violation is reported before any is planted', () => {
    expect(check([first, deleted, { ...told, metadata: {}, version: 2, state: 'deleted' }], [ofGone(72, [6])])).toBe(0)
    expect(check([first], [all(70, [3, 4]), all(72, [1, 3, 5, 6]), all(72, [3, 4], { consistency: 'local' })])).toBe(0)
    expect(check([{ ...told, stream: 'other', metadata: {}, version: 0, state: 'absent' }])).toBe(0)
  })

  test.each<[string, readonly RetentionOperation[], readonly (HistoryOperation | QueryOperation)[]]>([
    ['an acknowledged change that is not in the log is a violation', [{ ...first, version: 3 }], []],
    ['a change that differs from the request is a violation', [{ ...first, metadata: { maxCount: 4 } }], []],
    ['a change of the wrong kind is a violation', [{ ...deleted, op: 'tombstone', state: 'tombstoned' }], []],
    ['metadata older than an acknowledged change is a violation', [deleted, told], []],
    ['metadata of a version that does not exist is a violation', [{ ...told, version: 0 }], []],
    ['a read that shows an already hidden event is a violation', [first], [ofGone(72, [4, 6])]],
    ['a read of all events that shows an already hidden event is a violation', [first], [all(72, [3, 4, 5])]],
    ['a query that shows an already hidden event is a violation', [first], [query(72, [3, 4, 5])]],
  ])('%s', (_, operations, reads) => {
    expect(check(operations, reads)).toBe(1)
  })
})
