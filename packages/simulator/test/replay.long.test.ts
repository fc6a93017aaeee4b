/**
 * Tests that the specification accepts the trace of a simulated cluster, and refuses the trace once it has been
 * tampered with. `simulation.long.test.ts` replays many more traces, with all faults.
 */
import { majority } from '@synod/consensus'
import { runSeed } from '@synod/simulator'
import { replay, SpecificationError, TraceRecorder, type SpecificationEvent } from '@synod/simulator/specification'
import { describe, expect, it } from 'vitest'

type Kind = SpecificationEvent['kind']
type Event<K extends Kind> = Extract<SpecificationEvent, { kind: K }>

// The traces of these seeds have every kind of event that the tests change.
describe.each([
  ['basic', 7],
  ['multi', 6],
] as const)('a changed trace of %s is refused', async (mode, seed) => {
  const recorder = new TraceRecorder()
  const { plan, replayed } = await runSeed({ mode, seed, recorder })
  const { trace } = recorder
  const quorums = majority(Array.from({ length: plan.nodes }, (_, at) => `n${at + 1}`))

  /** Returns the index of the first event of this `kind` that satisfies `is`. */
  function placeOf<K extends Kind>(kind: K, is: (event: Event<K>, at: number) => boolean = () => true): number {
    const at = trace.findIndex((event, place) => event.kind === kind && is(event as Event<K>, place))
    if (at < 0) throw new Error(`this trace has no such ${kind}: take another seed`)
    return at
  }
  function refused(doctored: readonly SpecificationEvent[], why: RegExp): void {
    expect(() => replay(doctored, quorums)).toThrow(SpecificationError)
    expect(() => replay(doctored, quorums)).toThrow(why)
  }
  const at = <K extends Kind>(place: number): Event<K> => trace[place] as Event<K>
  const some = at<'learned'>(placeOf('learned'))
  const proposal = at<'2a'>(placeOf('2a', ({ index, value }) => index === some.index && value === some.value))
  /** A vote for the value that was learned in the event `some`. */
  const vote = at<'2b'>(placeOf('2b', ({ index, ballot }) => index === some.index && ballot.round === proposal.ballot.round))

  it('the unchanged trace is allowed', () => {
    expect(replay(trace, quorums)).toEqual(replayed)
    expect(replayed?.restarts).toBeGreaterThan(plan.nodes)
  })

  it('another value is learned', () => {
    const place = placeOf('learned')
    refused(trace.with(place, { ...some, value: 'ff' }), /the value was learned, but is not chosen/)
  })

  it('a value is learned before a quorum has voted', () => {
    const first = placeOf('2b', ({ index }) => index === some.index)
    refused(trace.toSpliced(first + 1, 0, { ...some, node: vote.node }), /the value was learned, but is not chosen/)
  })

  it('two values are proposed under one ballot', () => {
    const place = placeOf('2a', (event) => event === proposal)
    refused(trace.toSpliced(place + 1, 0, { ...proposal, value: 'ff' }), /another value was proposed under this ballot/)
  })

  it('a ballot proposes without promises from a quorum', () => {
    refused(
      trace.filter(({ kind }) => kind !== '1b' && kind !== 'says1b' && kind !== 'restarts'),
      mode === 'basic' ? /no quorum of 1b messages allows this value/ : /no quorum of 1b messages|it has promised nothing/,
    )
  })

  it('a ballot is used for a second slot', () => {
    const place = placeOf('1a', ({ index }) => index > 1)
    const start = at<'1a'>(place)
    refused(trace.toSpliced(place + 1, 0, { ...start, index: start.index - 1 }), /the ballot was already used for slot/)
  })

  it('a vote is for a different value than the proposal', () => {
    refused(
      trace.map((event) => (event === vote ? { ...vote, value: 'ff' } : event)),
      /that is not the value of the 2a/,
    )
  })

  it('a reported vote is not on disk', () => {
    refused(
      trace.filter((event) => event.kind !== '2b' || event.index !== some.index || event.node !== vote.node),
      /says 2b .* its vote is not durable|it does not know the decision|had applied slot|but is not chosen|disk holds something else|says otherwise/,
    )
    // Remove a vote that its node reports in its very next event. That way, the report is the first event that the
    // specification refuses.
    const durable = placeOf('2b', ({ node, index }, place) => {
      const next = trace.slice(place + 1).find((event) => 'node' in event && event.node === node)
      return next?.kind === 'says2b' && next.index === index
    })
    refused(trace.toSpliced(durable, 1), /says 2b .* its vote is not durable/)
  })

  it('a reported promise is not on disk', () => {
    const said = placeOf('says1b')
    const { node } = at<'says1b'>(said)
    const durable = trace.findLastIndex((event, place) => place < said && event.kind === '1b' && event.node === node)
    refused(trace.toSpliced(durable, 1), /says 1b .*(its promise is not durable|it has promised)/)
  })

  it('a promise omits a vote', () => {
    const place = placeOf('says1b', ({ report }) => report.votes.length > 0)
    const said = at<'says1b'>(place)
    refused(trace.with(place, { ...said, report: { ...said.report, votes: [] } }), /it voted under .*, but says otherwise/)
  })

  it('a promise reports a slot without a chosen value as decided', () => {
    const place = placeOf('says1b')
    const said = at<'says1b'>(place)
    refused(
      trace.with(place, { ...said, report: { ...said.report, decidedThrough: 1_000_000 } }),
      /as decided, but no value is chosen there/,
    )
  })

  it('bug 3, as a property: an acceptor breaks its promise', () => {
    const place = placeOf('1b', ({ node, ballot }, before) =>
      trace
        .slice(0, before)
        .some(
          (event) => event.kind === '1b' && event.node === node && event.ballot.round < ballot.round && isSameSlot(event, at<'1b'>(before)),
        ),
    )
    const { node } = at<'1b'>(place)
    const old = trace
      .slice(0, place)
      .findLast((event): event is Event<'1b'> => event.kind === '1b' && event.node === node && isSameSlot(event, at<'1b'>(place)))!
    refused(trace.toSpliced(place + 1, 0, { ...old }), /it has promised|says otherwise/)
  })

  it('a disk loses a vote or a promise', () => {
    const place = placeOf('restarts', ({ slots }) => slots.some(({ accepted, isDecided }) => accepted !== undefined && !isDecided))
    const restart = at<'restarts'>(place)
    refused(trace.with(place, { ...restart, slots: [] }), /but its disk (holds something else|says nothing)/)
    const promised = { round: 1_000_000, node: 'n1', boot: 1 }
    refused(trace.with(place, { ...restart, promised, slots: restart.slots.map((slot) => ({ ...slot, promised })) }), /but its disk says/)
  })

  it('a state machine skips a slot, or applies a slot whose decision its node does not know', () => {
    const place = placeOf('applied', ({ node, index }, before) => {
      const next = trace
        .slice(before + 1)
        .find(({ kind, ...event }) => ['applied', 'restarts'].includes(kind) && 'node' in event && event.node === node)
      return index > 1 && next?.kind === 'applied' && next.index === index + 1
    })
    refused(trace.toSpliced(place, 1), /this is not the next one/)
    const { node, index } = at<'applied'>(place)
    refused(trace.toSpliced(place + 1, 0, { kind: 'applied', node, index: index + 1_000 }), /it does not know that this slot is decided/)
  })

  it('a node reports undecided slots as decided', () => {
    const place = placeOf('saysDecided')
    refused(trace.with(place, { ...at<'saysDecided'>(place), through: 1_000_000 }), /no value is chosen at one of these slots/)
  })
})

function isSameSlot(left: Event<'1b'>, right: Event<'1b'>): boolean {
  return left.index === right.index
}
