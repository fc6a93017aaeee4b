/**
 * Explores every run of a single slot. The slot has one fast round, in which two values compete, and two classic
 * rounds. Messages may be lost, duplicated or delayed. The acceptors run the real core, and each is reopened from its
 * disk before every message. The coordinator calls the real `forcedVote` for every sufficient set of promises. If it is
 * free to propose any value, it tries each one. Members are interchangeable, so states that differ only in the order of
 * the members are counted once.
 */
import { majorityAndFast, type FastQuorums } from '@synod/consensus/quorums'
import { decodeSlotHeader, forcedVote, protocol, type FastPaxosMessage, type Vote } from '@synod/consensus-fast-paxos'
import type { StoredSlot } from '@synod/log'

const values = [new Uint8Array([1]), new Uint8Array([2])] as const
type Value = 0 | 1
type ClassicRound = 2 | 3

/** The state of an acceptor: the slot as stored on its disk, and all the answers that it has given. */
interface Acceptor {
  readonly row: StoredSlot | undefined
  readonly fastVotes: readonly Value[]
  /** The promises for each classic round. */
  readonly promises: Readonly<Partial<Record<ClassicRound, Vote>>>
  readonly votes: Readonly<Partial<Record<ClassicRound, true>>>
}

interface State {
  /** The states of the acceptors, sorted in ascending order. Each state is represented by its index in `known`. */
  readonly acceptors: readonly number[]
  /** The value that was proposed in each classic round. */
  readonly proposed: Readonly<Partial<Record<ClassicRound, Value>>>
}

const members = ['a', 'n1', 'n2', 'n3']
const proposers = ['n1', 'n2'] as const
const fast = protocol({})

export interface Search {
  readonly states: number
  /** Two values that were chosen, and their rounds. Undefined if no run chooses two values. */
  readonly violation: string | undefined
}

export interface SearchOptions {
  /** The classic rounds to try. Defaults to both. */
  readonly classicRounds?: readonly ClassicRound[]
  readonly quorums?: FastQuorums
  readonly recover?: typeof forcedVote
}

export function searchRecovery(count: number, options: SearchOptions = {}): Search {
  const names = Array.from({ length: count }, (_, at) => `m${at}`)
  const { quorums = majorityAndFast(names), recover = forcedVote, classicRounds = [2, 3] } = options
  const known: Acceptor[] = []
  const numbers = new Map<string, number>()
  const numberOf = (acceptor: Acceptor): number => {
    const key = textOf(acceptor)
    const number = numbers.get(key) ?? known.length
    if (number === known.length) known.push(acceptor)
    numbers.set(key, number)
    return number
  }
  const steps = new Map<string, number>()
  const stepped = (acceptor: number, message: string, deliver: () => Acceptor): number => {
    const key = `${acceptor} ${message}`
    const next = steps.get(key) ?? numberOf(deliver())
    steps.set(key, next)
    return next
  }

  const seen = new Set<string>()
  const open: State[] = []
  const add = (acceptors: readonly number[], proposed: State['proposed']): void => {
    const state = { acceptors: acceptors.toSorted((left, right) => left - right), proposed }
    const key = `${state.acceptors.join()}/${proposed[2]}/${proposed[3]}`
    if (seen.has(key)) return
    seen.add(key)
    open.push(state)
  }
  add(Array<number>(count).fill(numberOf({ row: undefined, fastVotes: [], promises: {}, votes: {} })), {})

  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    const { acceptors, proposed } = state
    const violation = twoChosen(
      acceptors.map((number) => known[number]!),
      names,
      proposed,
      quorums,
    )
    if (violation !== undefined) return { states: seen.size, violation }
    for (const [at, number] of acceptors.entries()) {
      if (acceptors[at - 1] === number) continue
      const acceptor = known[number]!
      const move = (next: number): void => {
        if (next !== number) add(acceptors.with(at, next), proposed)
      }
      for (const value of [0, 1] as const) move(stepped(number, `fast ${value}`, () => vote(acceptor, 1, value)))
      for (const round of classicRounds) {
        move(stepped(number, `prepare ${round}`, () => promise(acceptor, round)))
        const value = proposed[round]
        if (value !== undefined) move(stepped(number, `accept ${round} ${value}`, () => vote(acceptor, round, value)))
      }
    }
    for (const round of classicRounds) {
      if (proposed[round] !== undefined) continue
      for (let mask = 1; mask < 2 ** count; mask++) {
        const reports = new Map<string, Vote>()
        for (const [at, number] of acceptors.entries()) {
          const report = known[number]!.promises[round]
          if ((mask & (1 << at)) !== 0 && report !== undefined) reports.set(names[at]!, report)
        }
        if (reports.size !== bitsOf(mask) || !quorums.phase1(new Set(reports.keys()))) continue
        const forced = recover(quorums, reports)
        for (const value of [0, 1] as const)
          if (forced === undefined || forced.entry[0] === values[value][0]) add(acceptors, { ...proposed, [round]: value })
      }
    }
  }
  return { states: seen.size, violation: undefined }
}

function twoChosen(
  acceptors: readonly Acceptor[],
  names: readonly string[],
  proposed: State['proposed'],
  quorums: FastQuorums,
): string | undefined {
  const who = (did: (acceptor: Acceptor) => boolean): ReadonlySet<string> => new Set(names.filter((_, at) => did(acceptors[at]!)))
  const chosen: { value: Value; round: number }[] = []
  for (const value of [0, 1] as const) if (quorums.fast(who(({ fastVotes }) => fastVotes.includes(value)))) chosen.push({ value, round: 1 })
  for (const round of [2, 3] as const) {
    const value = proposed[round]
    if (value !== undefined && quorums.phase2(who(({ votes }) => votes[round] === true))) chosen.push({ value, round })
  }
  const [first] = chosen
  const other = chosen.find(({ value }) => value !== first?.value)
  return other === undefined ? undefined : `value ${first?.value} in round ${first?.round} and ${other.value} in round ${other.round}`
}

const ballotOf = (round: number, value: Value): { round: number; node: string; boot: number } => ({
  round,
  node: round === 1 ? proposers[value] : 'n3',
  boot: 1,
})

function vote(acceptor: Acceptor, round: 1 | ClassicRound, value: Value): Acceptor {
  const ballot = ballotOf(round, value)
  const { row, answer } = tell(acceptor.row, { kind: 'accept', ballot, index: 1, entry: values[value] })
  if (answer?.kind !== 'accepted') return { ...acceptor, row }
  if (round !== 1) return { ...acceptor, row, votes: { ...acceptor.votes, [round]: true } }
  return { ...acceptor, row, fastVotes: [...new Set([...acceptor.fastVotes, value])].toSorted((left, right) => left - right) }
}

/** Passes a prepare message to an acceptor. If the acceptor has already answered one, its first answer is kept. */
function promise(acceptor: Acceptor, round: ClassicRound): Acceptor {
  const { row, answer } = tell(acceptor.row, { kind: 'prepare', ballot: ballotOf(round, 0), index: 1 })
  if (answer?.kind !== 'promise') return { ...acceptor, row }
  const { accepted, entry } = answer
  return { ...acceptor, row, promises: { [round]: { ballot: accepted, entry }, ...acceptor.promises } }
}

/**
 * Opens the real core with `row` as its stored slot, and passes it one message. The core's writes are durable before it
 * answers.
 */
function tell(
  row: StoredSlot | undefined,
  message: FastPaxosMessage,
): { row: StoredSlot | undefined; answer: FastPaxosMessage | undefined } {
  const core = fast.open({
    self: 'a',
    epoch: 1,
    boot: 1,
    members,
    quorums: fast.quorums(members),
    recovered: { epoch: 1, meta: new Map(), decidedThrough: 0, window: row === undefined ? [] : [row] },
    seed: 1,
    noop: new Uint8Array([0]),
  })
  const from = 'ballot' in message ? message.ballot.node : 'n3'
  let next = row
  let answer: FastPaxosMessage | undefined
  for (const effect of core.step({ kind: 'message', from, message })) {
    if (effect.kind === 'persist') for (const operation of effect.operations) if (operation.op === 'slot') next = operation
    if (effect.kind === 'send' && effect.to.includes(from)) answer = effect.message
  }
  return { row: next, answer }
}

function textOf({ row, fastVotes, promises, votes }: Acceptor): string {
  const header = row === undefined ? undefined : decodeSlotHeader(row.header, members)
  return JSON.stringify([header, row === undefined ? undefined : [...row.entry], fastVotes, promises, votes])
}

function bitsOf(mask: number): number {
  let bits = 0
  for (let left = mask; left !== 0; left &= left - 1) bits++
  return bits
}
