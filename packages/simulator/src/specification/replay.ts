/**
 * Replays a recorded run through the specification. Part (A) of the specification is the Paxos model, with one state
 * for each slot. It is an error if the model does not allow a step. It is also an error if a claim (what a node reports
 * about its own state) is not true in the model at that moment. docs/specification.md lists the steps and the claims. A
 * leader's 1a covers all slots from the 1a's index onwards, and so do the promises that answer it. `log-replay.ts`
 * checks part (B), the log that is built on top of the slots.
 */
import type { Quorums } from '@synod/consensus'
import type { Ballot } from '@synod/consensus-paxos'
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { eventText } from './event-text.ts'
import { LogReplay } from './log-replay.ts'
import { modelOf, type PaxosModel } from './paxos-model.ts'
import { SlotReplay } from './slot-replay.ts'
import { ballotText, compareBallots, sameBallot } from './ballot.ts'
import type { SpecificationEvent } from './specification-event.ts'

type Event<K extends SpecificationEvent['kind']> = Extract<SpecificationEvent, { kind: K }>

export interface Replayed {
  readonly events: number
  readonly slots: number
  readonly ballots: number
  /** Steps of the model. One event can be a step for several slots. */
  readonly steps: number
  /**
   * The number of events that changed no slot: repeated steps, `learned` and `applied` events, and claims (what a node
   * reports about its own state).
   */
  readonly stutters: number
  /** Slots with a chosen value. */
  readonly chosen: number
  /** The number of applied slots, summed over all nodes. */
  readonly applied: number
  /** The number of times that nodes started. */
  readonly restarts: number
}

export class SpecificationError extends Error {
  readonly code = 'step_not_allowed'
  /** The index of the event in the trace, counted from 0. */
  readonly at: number
  constructor(message: string, at: number) {
    super(message)
    this.name = 'SpecificationError'
    this.at = at
  }
}

/**
 * Replays the trace through the specification. If an event is not allowed, throws a SpecificationError that quotes the
 * first such event.
 */
export function replay(trace: readonly SpecificationEvent[], quorums: Quorums): Replayed {
  const replaying = new Replay(trace, quorums)
  for (const [at, event] of trace.entries()) {
    const refusal = replaying.on(event)
    if (refusal !== undefined) throw new SpecificationError(`event ${at + 1} of ${trace.length}, ${eventText(event)}: ${refusal}`, at)
  }
  return replaying.result()
}

class Replay {
  readonly #members: readonly NodeId[]
  readonly #slots = new Map<Index, SlotReplay>()
  /** For each ballot, the range of slots that its 1a (prepare) message covers. */
  readonly #covered = new Map<string, { readonly from: Index; readonly through: Index }>()
  /** The durable promise of each node. Used only in runs where a single promise covers every slot. */
  readonly #floors = new Map<NodeId, Ballot>()
  readonly #isSuffix: boolean
  readonly #ballots: number
  readonly #log: LogReplay
  #events = 0
  #steps = 0
  #stutters = 0
  #restarts = 0

  constructor(trace: readonly SpecificationEvent[], quorums: Quorums) {
    this.#members = quorums.members
    const starts = [
      ...new Map(trace.flatMap((event) => (event.kind === '1a' ? [[ballotText(event.ballot), event] as const] : []))).values(),
    ]
    starts.sort((left, right) => compareBallots(left.ballot, right.ballot))
    this.#ballots = starts.length
    this.#isSuffix = starts.some(({ scope }) => scope === 'suffix')
    const values = new Map<Index, Set<string>>()
    for (const event of trace) {
      if (!('index' in event) || event.index === undefined) continue
      const known = values.get(event.index) ?? new Set()
      values.set(event.index, event.kind === '2a' ? known.add(event.value) : known)
    }
    const suffixes = starts.filter(({ scope }) => scope === 'suffix')
    const singles = Map.groupBy(
      starts.filter(({ scope }) => scope === 'slot'),
      ({ index }) => index,
    )
    const models = new Map<string, PaxosModel>()
    for (const index of [...values.keys()].toSorted((left, right) => left - right)) {
      const ballots = [...suffixes.filter((start) => start.index <= index), ...(singles.get(index) ?? [])].map(({ ballot }) => ballot)
      const size = `${ballots.length} ${values.get(index)!.size}`
      const model = models.getOrInsertComputed(size, () => modelOf(quorums, ballots.length, values.get(index)!.size))
      this.#slots.set(index, new SlotReplay(index, model, ballots.toSorted(compareBallots), values.get(index)!))
    }
    this.#log = new LogReplay((index) => this.#slots.get(index))
  }

  /** Returns why the event is not allowed, or undefined. */
  on(event: SpecificationEvent): string | undefined {
    const before = this.#steps
    this.#events++
    const refusal = this.#handle(event)
    if (this.#steps === before) this.#stutters++
    return refusal
  }

  result(): Replayed {
    const chosen = [...this.#slots.values()].filter(({ isChosen }) => isChosen).length
    const counts = { events: this.#events, slots: this.#slots.size, ballots: this.#ballots, steps: this.#steps }
    return { ...counts, stutters: this.#stutters, chosen, applied: this.#log.applied, restarts: this.#restarts }
  }

  #handle(event: SpecificationEvent): string | undefined {
    if ('node' in event && !this.#members.includes(event.node)) return `${event.node} is not an acceptor`
    switch (event.kind) {
      case '1a':
        return this.#onStart(event)
      case '1b':
        return this.#onPromise(event)
      case '2a':
        return this.#counted(this.#slots.get(event.index)!, (slot) => slot.propose(event.ballot, event.value))
      case '2b':
        return this.#onAccept(event)
      case 'learned':
        if (!this.#slots.get(event.index)!.hasChosen(event.value)) return 'the value was learned, but is not chosen'
        this.#log.learn(event.node, event.index)
        return undefined
      case 'applied':
        return this.#log.apply(event.node, event.index)
      case 'says1b':
        return this.#onPromiseSent(event)
      case 'says2b':
        return this.#onVoteSent(event)
      case 'saysDecided':
        return this.#log.chosenThrough(event.through) ? undefined : 'no value is chosen at one of these slots'
      case 'saysChosen':
        return this.#slots.get(event.index)!.hasChosenAt(event.ballot) ? undefined : 'the value of that 2a is not chosen'
      case 'restarts':
        return this.#onRestart(event)
    }
  }

  #onStart({ ballot, scope, index }: Event<'1a'>): string | undefined {
    const name = ballotText(ballot)
    const before = this.#covered.get(name)
    const covers = { from: index, through: scope === 'suffix' ? Number.POSITIVE_INFINITY : index }
    if (before !== undefined && (before.from !== covers.from || before.through !== covers.through))
      return `the ballot was already used for slot ${before.from}`
    if (before !== undefined) return undefined
    this.#covered.set(name, covers)
    for (const slot of this.#slotsOf(covers)) this.#counted(slot, () => slot.start(ballot))
    return undefined
  }

  #onPromise({ node, ballot, index, report }: Event<'1b'>): string | undefined {
    const acceptor = this.#members.indexOf(node)
    const covers = this.#covered.get(ballotText(ballot))
    if (covers === undefined) return 'there was no 1a of this ballot'
    if (index !== undefined && (index < covers.from || index > covers.through)) return `its 1a was for slot ${covers.from}`
    const floor = this.#floors.get(node)
    if (this.#isSuffix && floor !== undefined && compareBallots(ballot, floor) < 0)
      return `it has promised ${ballotText(floor)} for every slot`
    if (this.#isSuffix && index === undefined) this.#floors.set(node, ballot)
    for (const slot of this.#slotsOf(covers)) {
      const refusal =
        (report === undefined ? undefined : slot.compareReport(acceptor, report)) ??
        this.#counted(slot, () => slot.promise(acceptor, ballot))
      if (refusal !== undefined) return refusal
    }
    return undefined
  }

  #onAccept({ node, ballot, index, value }: Event<'2b'>): string | undefined {
    const acceptor = this.#members.indexOf(node)
    return this.#belowFloor(node, ballot) ?? this.#counted(this.#slots.get(index)!, (slot) => slot.accept(acceptor, ballot, value))
  }

  #onPromiseSent({ node, ballot, report }: Event<'says1b'>): string | undefined {
    const acceptor = this.#members.indexOf(node)
    const covers = this.#covered.get(ballotText(ballot))
    if (covers === undefined) return 'there was no 1a of this ballot'
    const unknown = report.votes.find(({ index }) => !this.#slots.has(index))
    if (unknown !== undefined) return `at slot ${unknown.index} nobody voted`
    if (!this.#log.chosenThrough(report.decidedThrough)) return 'it reports a slot as decided, but no value is chosen there'
    const low = this.#belowFloor(node, ballot)
    if (low !== undefined) return low
    for (const slot of this.#slotsOf(covers)) {
      const refusal = slot.comparePromise(acceptor, ballot, report)
      if (refusal !== undefined) return refusal
    }
    return undefined
  }

  #onVoteSent({ node, ballot, index }: Event<'says2b'>): string | undefined {
    const acceptor = this.#members.indexOf(node)
    const isKnown = this.#log.knows(node, index)
    return this.#belowFloor(node, ballot) ?? this.#counted(this.#slots.get(index)!, (slot) => slot.compareVote(acceptor, ballot, isKnown))
  }

  /**
   * A crash changes nothing in the model. After the restart, all of the acceptor's promises and votes must still be on
   * its disk, and so must all slots that the state machine had applied.
   */
  #onRestart({ node, promised, decidedThrough, slots }: Event<'restarts'>): string | undefined {
    this.#restarts++
    const acceptor = this.#members.indexOf(node)
    const floor = this.#floors.get(node)
    const isSame = floor === undefined || promised === undefined ? floor === promised : sameBallot(floor, promised)
    if (!isSame) return `it has promised ${floor === undefined ? 'nothing' : ballotText(floor)} for every slot, but its disk says otherwise`
    if (!this.#log.chosenThrough(decidedThrough)) return 'its disk records a slot as decided, but no value is chosen there'
    const unknown = slots.find(({ index }) => !this.#slots.has(index))
    if (unknown !== undefined) return `its disk holds slot ${unknown.index}, where nothing happened`
    const held = new Map(slots.map((slot) => [slot.index, slot]))
    for (const slot of this.#slotsOf({ from: decidedThrough + 1, through: Number.POSITIVE_INFINITY })) {
      const refusal = slot.compareDisk(acceptor, held.get(slot.index), this.#isSuffix)
      if (refusal !== undefined) return refusal
    }
    return this.#log.restart(node, decidedThrough, slots)
  }

  /**
   * Checks that the node may store a vote, or send a vote or a promise, with this ballot. Returns undefined if it may,
   * and otherwise the reason. The check applies only if a single promise covers every slot. In that case, a node that
   * votes in a ballot also promises that ballot in the same write. So the ballot must be exactly the one that the node
   * last promised.
   */
  #belowFloor(node: NodeId, ballot: Ballot): string | undefined {
    if (!this.#isSuffix) return undefined
    const floor = this.#floors.get(node)
    if (floor !== undefined && sameBallot(floor, ballot)) return undefined
    return floor === undefined ? 'it has promised nothing' : `it has promised ${ballotText(floor)} for every slot`
  }

  #counted<T>(slot: SlotReplay, run: (slot: SlotReplay) => T): T {
    const before = slot.steps
    const result = run(slot)
    this.#steps += slot.steps - before
    return result
  }

  #slotsOf({ from, through }: { from: Index; through: Index }): SlotReplay[] {
    if (from !== through) return [...this.#slots.values()].filter(({ index }) => index >= from && index <= through)
    const slot = this.#slots.get(from)
    return slot === undefined ? [] : [slot]
  }
}
