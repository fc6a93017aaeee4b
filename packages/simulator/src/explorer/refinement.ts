/**
 * Compares an exploration with the model of the specification. Each set of messages and events maps to one model state
 * per slot. Each step of a core maps to zero or more steps of the model. The model numbers the real ballots in
 * ascending order. So when a new ballot appears, any higher ballots are renumbered.
 */
import { bytesToHex } from '@synod/codec'
import type { Quorums } from '@synod/consensus'
import { eventText } from '../specification/event-text.ts'
import { modelStates, type ModelStates } from '../specification/model-states.ts'
import { modelOf, type ModelAction, type ModelState, type PaxosModel } from '../specification/paxos-model.ts'
import { ballotText, compareBallots, sameBallot } from '../specification/ballot.ts'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { Bounds } from './bounds.ts'
import { entryOf, noop } from './node.ts'
import type { SentSet } from './sent-messages.ts'

export interface Compared {
  /** A histogram: element n counts the core steps that correspond to exactly n steps of the specification. */
  readonly stepCounts: readonly number[]
  /**
   * How many of the model's reachable states the exploration covered. Undefined if the model has too many states to
   * enumerate.
   */
  readonly coverage: { readonly covered: number; readonly states: number } | undefined
}

type Start = Extract<SpecificationEvent, { kind: '1a' }>

interface Projected {
  /** The states of the model for slots 1, 2, … */
  readonly states: readonly ModelState[]
  /** The 1a message of each round. The one for ballot b is at index b - 1. */
  readonly starts: readonly Start[]
}

/**
 * The model's states are enumerated only if there are at most this many ballots. With more, there are too many states.
 */
const enumeratedBallotsMax = 3

export class Refinement {
  readonly #model: PaxosModel
  readonly #reachable: ModelStates | undefined
  readonly #bounds: Bounds
  readonly #members: readonly string[]
  readonly #values = new Map<string, number>()
  /**
   * The model states for each set of messages, indexed by the id of the set. Many sets have the same states, and those
   * states are stored only once.
   */
  readonly #projected: Projected[] = []
  readonly #distinct = new Map<string, Projected>()
  /**
   * How many model steps correspond to each step of the core. Indexed first by the id of the message set before the
   * step, and then by the id of the set after it.
   */
  readonly #steps: Map<number, number>[] = []
  readonly #stepCounts: number[] = []

  constructor(bounds: Bounds, quorums: Quorums, empty: SentSet, hasNoops: boolean) {
    this.#bounds = bounds
    this.#members = quorums.members
    const entries = Array.from({ length: bounds.values }, (_, at) => entryOf(at + 1))
    for (const entry of hasNoops ? [...entries, noop] : entries) this.#values.set(bytesToHex(entry), this.#values.size + 1)
    this.#model = modelOf(quorums, bounds.ballots, this.#values.size)
    const isSmall = bounds.slots === 1 && bounds.nodes <= 3 && bounds.ballots <= enumeratedBallotsMax && this.#values.size <= 2
    if (isSmall && !bounds.hasSmallQuorum) this.#reachable = modelStates(this.#model)
    this.#project(empty, { states: Array.from({ length: bounds.slots }, () => this.#model.initial()), starts: [] })
  }

  /**
   * Checks that each event is a step of the specification. Returns the reason if the check fails, and undefined if it
   * passes.
   */
  compare(before: SentSet, after: SentSet, events: readonly SpecificationEvent[]): string | undefined {
    const known = (this.#steps[before.id] ??= new Map())
    const counted = known.get(after.id)
    if (counted !== undefined) return this.#count(counted)
    const { states, starts } = this.#withStarts(this.#projected[before.id]!, events)
    let steps = 0
    for (const event of events) {
      for (const [at, state] of states.entries()) {
        const taken = this.#take(state, at + 1, event, starts)
        if (typeof taken === 'string') return `${eventText(event)} is not a step of the specification: ${taken}`
        steps += taken
      }
    }
    known.set(after.id, steps)
    return this.#project(after, { states, starts }) ?? this.#count(steps)
  }

  /**
   * Returns the statistics of the comparison. A state of the model also counts as covered if it differs from a visited
   * state only in the names of nodes, values and ballots.
   */
  compared(): Compared {
    return { stepCounts: this.#stepCounts, coverage: this.#coverage() }
  }

  #coverage(): Compared['coverage'] {
    const { keys } = this.#reachable ?? {}
    if (keys === undefined) return undefined
    const covered = new Set<string>()
    const swaps: ((value: number) => number)[] = [(value) => value]
    if (this.#values.size === 2) swaps.push((value) => 3 - value)
    const orders = permutationsOf(this.#members.map((_, at) => at))
    for (const { states, starts } of this.#distinct.values()) {
      for (const subset of subsets(this.#bounds.ballots, starts.length)) {
        for (const swap of swaps) {
          const named = this.#model.relabel(states[0]!, (ballot) => subset[ballot - 1]!, swap)
          for (const order of orders) covered.add(this.#model.key(this.#model.rename(named, order)))
        }
      }
    }
    return { covered: [...covered].filter((key) => keys.has(key)).length, states: keys.size }
  }

  #count(steps: number): undefined {
    this.#stepCounts[steps] = (this.#stepCounts[steps] ?? 0) + 1
  }

  /** Copies the states, adds the ballots that `events` start, and renumbers all ballots in the copy. */
  #withStarts(from: Projected, events: readonly SpecificationEvent[]): Projected {
    const starts = [...from.starts]
    for (const event of events)
      if (event.kind === '1a' && !starts.some(({ ballot }) => sameBallot(ballot, event.ballot))) starts.push(event)
    starts.sort((left, right) => compareBallots(left.ballot, right.ballot))
    const numberOf = (ballot: number): number => starts.indexOf(from.starts[ballot - 1]!) + 1
    return { states: from.states.map((state) => this.#model.relabel(state, numberOf, (value) => value)), starts }
  }

  /**
   * Performs the event in the model if it concerns this slot. Returns the number of model steps taken, or the reason
   * why the event is not possible.
   */
  #take(state: ModelState, index: number, event: SpecificationEvent, starts: readonly Start[]): number | string {
    const model = this.#model
    const perform = (action: ModelAction, isDone: boolean, otherwise: string): number | string => {
      if (isDone) return 0
      if (!model.isEnabled(state, action)) return otherwise
      model.perform(state, action)
      return 1
    }
    if (event.kind === 'learned') {
      const isChosen = event.index !== index || model.chosen(state).has(this.#values.get(event.value) ?? -1)
      return isChosen ? 0 : 'the value was learned, but is not chosen'
    }
    if (!('ballot' in event)) throw new Error(`the explorer does not record ${event.kind}`)
    const ballot = starts.findIndex((start) => sameBallot(start.ballot, event.ballot)) + 1
    const start = starts[ballot - 1]
    if (start === undefined) return 'no 1a of this ballot was sent'
    if (start.scope === 'suffix' ? index < start.index : index !== start.index) return 0
    if ('index' in event && event.index !== undefined && event.kind !== '1a' && event.index !== index) return 0
    const acceptor = 'node' in event ? this.#members.indexOf(event.node) : -1
    const isAccepted = event.kind !== '1a' && model.hasAccepted(state, acceptor, ballot)
    switch (event.kind) {
      case '1a':
        return perform({ kind: 'start', ballot }, model.isStarted(state, ballot), 'the ballot cannot begin')
      case '1b': {
        const isDone = model.report(state, acceptor, ballot) !== undefined || model.vote(state, acceptor).ballot === ballot
        return perform({ kind: 'promise', acceptor, ballot }, isDone, 'it has promised a higher ballot')
      }
      case '2a': {
        const value = this.#values.get(event.value) ?? -1
        const isDone = model.proposal(state, ballot) === value
        return perform(
          { kind: 'propose', ballot, value },
          isDone,
          'no quorum of 1b messages allows this value, or another one was proposed',
        )
      }
      case '2b':
        if (model.proposal(state, ballot) !== this.#values.get(event.value)) return 'that is not the value of the 2a'
        return perform({ kind: 'accept', acceptor, ballot }, isAccepted, 'there is no such 2a, or it has promised a higher ballot')
      case 'says2b': {
        // A node that knows the decision may send a vote without writing it. If the vote's ballot proposed the chosen
        // value, the vote changes nothing. Any other vote must be a valid step of the model.
        const isDone = isAccepted || model.chosen(state).has(model.proposal(state, ballot))
        return perform({ kind: 'accept', acceptor, ballot }, isDone, 'there is no such 2a, or it has promised a higher ballot')
      }
      case 'says1b':
      case 'saysChosen':
        throw new Error(`the explorer does not record ${event.kind}`)
    }
  }

  /** Stores the model states for a set of messages. If the states are wrong, returns the reason. */
  #project({ id }: SentSet, { states, starts }: Projected): string | undefined {
    const keys = states.map((state) => this.#model.key(state))
    const key = `${keys.join('/')} ${starts.map(({ ballot }) => ballotText(ballot)).join()}`
    const projected = this.#distinct.get(key) ?? { states, starts }
    const before = this.#projected[id]
    if (before !== undefined) return before === projected ? undefined : 'the same messages were sent, but the acceptors differ'
    this.#distinct.set(key, projected)
    this.#projected[id] = projected
    return this.#reachable === undefined || this.#reachable.keys.has(keys[0]!) ? undefined : 'the model cannot reach this state'
  }
}

/** Returns all permutations of the items. */
export function permutationsOf(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((first) => permutationsOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest]))
}

/** Returns all subsets of size `chosen` of the numbers 1 to `count`. Each subset is in ascending order. */
function subsets(count: number, chosen: number): number[][] {
  if (chosen === 0) return [[]]
  if (chosen > count) return []
  return [...subsets(count - 1, chosen), ...subsets(count - 1, chosen - 1).map((subset) => [...subset, count])]
}
