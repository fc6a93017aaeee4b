/**
 * Visits every state that a core can reach within the bounds, breadth-first. A state consists of the nodes and
 * everything that was ever sent. For every core, the search checks that no slot has two decisions, that each decided
 * entry was offered or is the no-op, and that the core writes as the Protocol port requires. If the core has a
 * specification, the search also compares the core's steps with that specification.
 */
import { bytesToHex, type NodeId } from '@synod/codec'
import type { ProtocolDefinition, Quorums } from '@synod/consensus'
import type { FastQuorums } from '@synod/consensus/quorums'
import { coreOf } from '../cores/index.ts'
import { valueText } from '../specification/event-text.ts'
import type { Bounds } from './bounds.ts'
import { entryOf, ExploredNode, noop, type NodeInput, type NodeSetting } from './node.ts'
import { NodeTable, type Permutation } from './node-table.ts'
import { observableSteps, singleSteps, type NodeStep } from './observable-steps.ts'
import { permutationsOf, Refinement, type Compared } from './refinement.ts'
import { numbersOf, SentMessages, type SentSet } from './sent-messages.ts'
import { StateTable } from './state-table.ts'

export interface Exploration {
  readonly states: number
  /** The number of steps to the furthest state. */
  readonly depth: number
  readonly transitions: number
  readonly nodeStates: number
  /** A hash of the node states that were reached. Explorations that reached the same node states have the same hash. */
  readonly nodesHash: string
  /**
   * How many node states were merged with an equivalent state and verified to behave in the same way. Always 0 unless
   * `checksMerged` is set.
   */
  readonly mergedNodes: number
  /** The number of different sets of messages and decisions that were reached. */
  readonly messageSets: number
  /** All decisions that were reached, by slot and value. */
  readonly decisions: readonly string[]
  /** The result of the comparison with the specification. Undefined if the core has no specification. */
  readonly specification: Compared | undefined
  readonly seconds: number
  readonly violation: { readonly what: string; readonly trace: readonly string[] } | undefined
  /** True if the search stopped after `statesMax` states, which left the remaining states unchecked. */
  readonly isCut: boolean
}

export interface ExploreOptions {
  readonly onProgress?: (progress: {
    readonly states: number
    readonly open: number
    readonly depth: number
    readonly seconds: number
  }) => void
  /** Replaces the real core, for example with one that has a fault. */
  readonly definition?: (options: unknown) => ProtocolDefinition<unknown>
  /**
   * True to reduce the search. A reduced search explores only one of several equivalent runs (`observable-steps.ts`).
   * If the bounds allow no crashes, it also merges states that differ only in the names of the non-proposing nodes.
   * Default: true.
   */
  readonly isReduced?: boolean
  /**
   * True to verify that merged node states really behave in the same way. The search throws if they do not. Default:
   * false.
   */
  readonly checksMerged?: boolean
  /**
   * `clockMs` is the time at which the clocks start, and `seed` is the seed of the random generators. The result must
   * not depend on either.
   */
  readonly clockMs?: number
  readonly seed?: number
}

const reportStates = 1 << 14

/**
 * Explores all states within the bounds, and stops at the first violation. The trace that leads to the violation is as
 * short as possible, counting only the steps that send or decide something new. Throws a RangeError if the core cannot
 * be explored.
 */
export async function explore(bounds: Bounds, options: ExploreOptions = {}): Promise<Exploration> {
  const core = coreOf(bounds.core)
  const { explored } = core
  if (explored === undefined) throw new RangeError(`${core.name} cannot be explored: its file in src/cores has no \`explored\``)
  const loaded = (options.definition ?? (await core.load()))(explored.options)
  if (!('quorums' in loaded)) throw new RangeError(`${core.name} cannot be explored, because it is not a pure core`)
  const definition = bounds.hasSmallQuorum ? { ...loaded, quorums: (all: readonly NodeId[]) => tooSmall(loaded.quorums(all)) } : loaded
  const { nodes, slots, rounds, splitsSyncAndSend, crashes } = bounds
  const members = Array.from({ length: nodes }, (_, at) => `n${at + 1}`)
  const { clockMs = 0, seed = 1 } = options
  const specified = await explored.specified?.()
  const isDiskRead = crashes > 0 || specified !== undefined
  const setting = { definition, explored, specified, members, slots, rounds, splitsSyncAndSend, isDiskRead, clockMs, seed }
  return new Search(bounds, setting, options).run()
}

/** Returns a version of `quorums` whose phase-2 quorums, including those of fast rounds, are one node too small. */
function tooSmall(quorums: Quorums | FastQuorums): Quorums | FastQuorums {
  const withOneMore = (nodes: ReadonlySet<NodeId>): Set<NodeId>[] => quorums.members.map((missing) => new Set([...nodes, missing]))
  return {
    ...quorums,
    phase2: (nodes) => withOneMore(nodes).some((more) => quorums.phase2(more)),
    ...('fast' in quorums && { fast: (nodes: ReadonlySet<NodeId>) => withOneMore(nodes).some((more) => quorums.fast(more)) }),
  }
}

class Search {
  readonly #bounds: Bounds
  readonly #onProgress: NonNullable<ExploreOptions['onProgress']>
  readonly #members: readonly NodeId[]
  readonly #sent: SentMessages
  readonly #nodes: NodeTable
  readonly #permutations: readonly Permutation[]
  readonly #isReduced: boolean
  readonly #table: StateTable
  readonly #valid: ReadonlySet<string>
  readonly #refinement: Refinement | undefined
  /** Whether each set of sent messages has been checked, indexed by the set's id. */
  readonly #checked: boolean[] = []
  /**
   * A cache of the possible steps. The array index is the number that identifies a node state. The map key is the
   * node's view: the messages that concern it.
   */
  readonly #steps: Map<string, readonly NodeStep[]>[] = []
  readonly #actions: { readonly node: number; readonly inputs: readonly number[] }[] = []
  readonly #actionNumbers = new Map<string, number>()
  #transitions = 0
  #violation: { what: string; state: number; action: number } | undefined

  constructor(bounds: Bounds, setting: NodeSetting, { onProgress = () => {}, isReduced = true, checksMerged = false }: ExploreOptions) {
    const { nodes, crashes, proposers, values } = bounds
    const { members, specified, definition } = setting
    this.#bounds = bounds
    this.#onProgress = onProgress
    this.#members = members
    this.#isReduced = isReduced
    this.#permutations = isReduced && crashes === 0 ? symmetriesOf(nodes, proposers) : []
    this.#sent = new SentMessages(members)
    this.#nodes = new NodeTable(setting, this.#sent, this.#permutations, checksMerged)
    this.#table = new StateTable(nodes + 1)
    const entries = Array.from({ length: values }, (_, at) => entryOf(at + 1))
    this.#valid = new Set([noop, ...entries].map(bytesToHex))
    if (specified !== undefined)
      this.#refinement = new Refinement(bounds, definition.quorums(members), this.#sent.empty, specified.hasNoops)
    const starts = members.map((id) => ExploredNode.start(setting, id))
    const numbers = starts.map(({ after }) => this.#nodes.number(after))
    const sent = starts.reduce((set, start) => this.#sent.add(set, this.#nodes.itemsOf(start)), this.#sent.empty)
    this.#table.add(Int32Array.from([...numbers, sent.id]), -1)
  }

  run(): Exploration {
    const startedAt = performance.now()
    const seconds = (): number => (performance.now() - startedAt) / 1000
    const table = this.#table
    const state = new Int32Array(this.#bounds.nodes + 1)
    let depth = 0
    let levelEnd = 1
    let at = 0
    for (; at < table.size && this.#violation === undefined && table.size <= this.#bounds.statesMax; at++) {
      if (at === levelEnd) {
        depth++
        levelEnd = table.size
      }
      table.read(at, state)
      this.#expand(at, state)
      if (at % reportStates === 0) this.#onProgress({ states: table.size, open: table.size - at, depth, seconds: seconds() })
    }
    const violation = this.#violation
    const mergedNodes = this.#nodes.checkMerged()
    return {
      states: table.size,
      depth,
      transitions: this.#transitions,
      nodeStates: this.#nodes.count,
      nodesHash: this.#nodes.textHash,
      mergedNodes,
      messageSets: this.#sent.count((set) => this.#isWithin(set)),
      decisions: [...new Set(this.#sent.decisions.map(({ index, value }) => `slot ${index} = ${valueText(value)}`))].toSorted(),
      specification: this.#refinement?.compared(),
      seconds: seconds(),
      violation: violation && { what: violation.what, trace: this.#trace(violation.state, violation.action) },
      isCut: violation === undefined && at < table.size,
    }
  }

  #expand(number: number, state: Int32Array): void {
    const { nodes, crashes } = this.#bounds
    const before = this.#sent.at(state[nodes]!)
    for (let node = 0; node < nodes; node++) {
      for (const step of this.#stepsOf(node, state[node]!, before.views[node]!)) {
        const sent = this.#sent.add(before, step.items)
        if (!this.#isWithin(sent)) continue
        const next = state.slice()
        next[node] = step.to
        next[nodes] = sent.id
        if (crashes > 0 && this.#restarts(next) > crashes) continue
        this.#transitions++
        const what = step.broken ?? this.#check(sent) ?? this.#refinement?.compare(before, sent, step.events)
        if (what !== undefined) {
          this.#violation = { what, state: number, action: this.#action(node, step) }
          return
        }
        if (this.#isKnown(next, sent)) continue
        const added = this.#table.add(next, number)
        if (added >= 0) this.#table.setAction(added, this.#action(node, step))
      }
    }
  }

  /** True if the number of rounds started is within the bounds. */
  #isWithin({ rounds }: SentSet): boolean {
    const { ballots, rounds: ofEach } = this.#bounds
    if (rounds.size > ballots) return false
    const owners = [...rounds.values()]
    return ofEach >= ballots || owners.every((owner) => owners.filter((other) => other === owner).length <= ofEach)
  }

  #stepsOf(node: number, number: number, view: string): readonly NodeStep[] {
    const known = (this.#steps[number] ??= new Map())
    const inputsOf = (nodeState: number, seen: string): number[] => this.#inputsOf(node, nodeState, seen)
    const steps = known.get(view) ?? (this.#isReduced ? observableSteps : singleSteps)(this.#nodes, number, view, inputsOf)
    known.set(view, steps)
    return steps
  }

  /**
   * Returns the inputs that a node can receive in a given state. `number` identifies that state, and `view` contains
   * the messages that concern the node.
   */
  #inputsOf(node: number, number: number, view: string): number[] {
    const { proposers, values, crashes } = this.#bounds
    const id = this.#members[node]!
    const known = this.#nodes.at(number)
    const inputs: number[] = []
    for (const itemNumber of numbersOf(view)) {
      const item = this.#sent.item(itemNumber)
      if (item.kind === 'decided') {
        if (!known.knows(item.index)) inputs.push(this.#nodes.input({ ...item, kind: 'learn' }, `learn ${itemNumber}`))
      } else if (item.kind === 'sent' && item.to === id)
        inputs.push(this.#nodes.input({ kind: 'message', from: item.from, message: item.message }, `${itemNumber}`))
    }
    const add = (kind: 'wait' | 'sync' | 'restart'): unknown => inputs.push(this.#nodes.input({ kind }, kind))
    const value = ((node + known.boot - 1 + known.offers) % Math.max(values, 1)) + 1
    if (node < proposers && values > 0 && known.isOpen) inputs.push(this.#nodes.input({ kind: 'offer', value }, `offer ${value}`))
    if (node < proposers) add('wait')
    if (known.hasWrites) add('sync')
    if (known.boot <= crashes) add('restart')
    return inputs
  }

  #restarts(state: Int32Array): number {
    return this.#members.reduce((sum, _, node) => sum + this.#nodes.at(state[node]!).boot - 1, 0)
  }

  /** True if the search has already seen this state with the nodes permuted. */
  #isKnown(state: Int32Array, sent: SentSet): boolean {
    return this.#permutations.some((order, permutation) => {
      const image = new Int32Array(state.length)
      order.forEach((to, from) => (image[to] = this.#nodes.image(state[from]!, permutation)))
      sent.images[permutation] ??= this.#sent.mapped(sent, (number) => this.#nodes.itemImage(number, permutation)).id
      image[order.length] = sent.images[permutation]
      return this.#table.has(image)
    })
  }

  #check(sent: SentSet): string | undefined {
    if (this.#checked[sent.id] === true) return undefined
    this.#checked[sent.id] = true
    const decided = new Map<number, string>()
    for (const number of numbersOf(sent.items)) {
      const item = this.#sent.item(number)
      if (item.kind !== 'decided') continue
      const before = decided.get(item.index)
      // Identical decisions share one item. So a second item for the same slot is a conflict: it has a different value
      // or a different header (see `learnsHeaders`).
      if (before !== undefined) {
        const other = before === item.value ? 'in two different terms' : `and as ${valueText(item.value)}`
        return `agreement: slot ${item.index} was decided as ${valueText(before)} ${other}`
      }
      if (!this.#valid.has(item.value)) return `validity: ${valueText(item.value)} was decided at slot ${item.index}, but never offered`
      decided.set(item.index, item.value)
    }
    return undefined
  }

  #action(node: number, { inputs }: NodeStep): number {
    const key = `${node} ${inputs.join()}`
    const known = this.#actionNumbers.get(key)
    if (known !== undefined) return known
    this.#actionNumbers.set(key, this.#actions.length)
    return this.#actions.push({ node, inputs }) - 1
  }

  #trace(last: number, action: number): string[] {
    const actions = [action]
    for (let state = last; this.#table.parent(state) !== -1; state = this.#table.parent(state)) actions.unshift(this.#table.action(state))
    return actions.flatMap((number) => {
      const { node, inputs } = this.#actions[number]!
      return inputs.map((input) => `${this.#members[node]} ${inputText(this.#nodes.inputAt(input))}`)
    })
  }
}

/**
 * Returns all permutations of the nodes from index `first` onwards. The earlier nodes stay in place. The identity
 * permutation is not included.
 */
function symmetriesOf(nodes: number, first: number): Permutation[] {
  const fixed = Array.from({ length: Math.min(first, nodes) }, (_, at) => at)
  const rest = Array.from({ length: nodes - fixed.length }, (_, at) => fixed.length + at)
  return permutationsOf(rest)
    .map((order) => [...fixed, ...order])
    .filter((order) => order.some((to, from) => to !== from))
}

function inputText(input: NodeInput): string {
  switch (input.kind) {
    case 'message':
      return `takes ${messageText(input.message)} from ${input.from}`
    case 'offer':
      return `is offered v${input.value}`
    case 'wait':
      return 'waits'
    case 'sync':
      return 'has its oldest write on disk'
    case 'restart':
      return 'crashes and restarts'
    case 'learn':
      return `fetches the decision of slot ${input.index}, ${valueText(input.value)}`
  }
}

/** Formats plain data briefly: ballots as `round.node.boot`, and entries as text. */
function messageText(message: unknown): string {
  const brief = (_: string, value: unknown): unknown => {
    if (value instanceof Uint8Array) return valueText(bytesToHex(value))
    if (typeof value !== 'object' || value === null || !('round' in value && 'node' in value && 'boot' in value)) return value
    return `${String(value.round)}.${String(value.node)}.${String(value.boot)}`
  }
  return JSON.stringify(message, brief).replaceAll('"', '')
}
