/**
 * A table of node states. Each state of the search contains one node state for each node. The table stores each
 * distinct node state once, under a number, together with its reaction to each input. So the core runs only once for
 * each node state and input, no matter how often the search encounters them. In this file, "node" is short for "node
 * state".
 */
import { hash } from 'node:crypto'
import { bytesToHex, messageOf, type NodeId } from '@synod/codec'
import { eventText } from '../specification/event-text.ts'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { ExploredNode, NodeInput, NodeOutcome, NodeSetting } from './node.ts'
import { sorted, type Item, type SentMessages } from './sent-messages.ts'

export interface Transition {
  readonly to: number
  /** The messages, decisions and events that the step produced. As in `SentSet`, each character encodes one item. */
  readonly items: string
  readonly events: readonly SpecificationEvent[]
  /** True if the node exceeded the bounds, so the search does not continue from this step. */
  readonly isOutOfBounds: boolean
  readonly broken: string | undefined
}

/** A permutation of the members' names. If the element at index i is j, member i gets the name of member j. */
export type Permutation = readonly number[]

/**
 * Equivalent node states share one number in the table. `checkMerged` compares at most this many of the states that
 * share a number. The limit is needed because a great many states may differ only in their clocks.
 */
const mergedMax = 4

export class NodeTable {
  readonly #setting: NodeSetting
  readonly #sent: SentMessages
  readonly #permutations: readonly Permutation[]
  readonly #numbers = new Map<string, number>()
  /**
   * The node states, indexed by number. An element is undefined if the search has not reached that state itself, but
   * only a permutation of it.
   */
  readonly #nodes: (ExploredNode | undefined)[] = []
  readonly #transitions: (Transition | undefined)[][] = []
  readonly #images: (number | undefined)[][] = []
  readonly #inputs: NodeInput[] = []
  readonly #inputNumbers = new Map<string, number>()
  readonly #itemImages: (number | undefined)[][] = []
  /**
   * For each number in the table, the distinct node states that share it. `checkMerged` compares them. Undefined if
   * that check is off.
   */
  readonly #merged: Map<string, ExploredNode>[] | undefined

  constructor(setting: NodeSetting, sent: SentMessages, permutations: readonly Permutation[], checksMerged: boolean) {
    this.#setting = setting
    this.#sent = sent
    this.#permutations = permutations
    this.#merged = checksMerged ? [] : undefined
  }

  get count(): number {
    return this.#nodes.filter((node) => node !== undefined).length
  }

  /**
   * A hash of all node states in the table. Two explorations that found the same set of node states have the same hash.
   */
  get textHash(): string {
    const texts = [...this.#numbers].flatMap(([text, number]) => (this.#nodes[number] === undefined ? [] : [text]))
    return hash('sha256', texts.toSorted().join('\n'))
  }

  at(number: number): ExploredNode {
    return this.#nodes[number]!
  }

  inputAt(input: number): NodeInput {
    return this.#inputs[input]!
  }

  input(input: NodeInput, text: string): number {
    const known = this.#inputNumbers.get(text)
    if (known !== undefined) return known
    this.#inputNumbers.set(text, this.#inputs.length)
    return this.#inputs.push(input) - 1
  }

  number(node: ExploredNode): number {
    const number = this.#numberOf(
      node.text(
        (id) => id,
        (message) => message,
      ),
    )
    this.#nodes[number] ??= node
    const merged = this.#merged && (this.#merged[number] ??= new Map())
    if (merged !== undefined && merged.size < mergedMax) merged.set(node.exactText(), node)
    return number
  }

  /**
   * Checks that nodes with the same number react in the same way to every input that was tried. For each number, the
   * later nodes are compared with the first one. Returns the number of comparisons. Throws an error if two nodes
   * differ.
   */
  checkMerged(): number {
    let count = 0
    this.#merged?.forEach((nodes, number) => {
      for (const node of [...nodes.values()].slice(1)) {
        count++
        this.#transitions[number]?.forEach((expected, input) => {
          if (JSON.stringify(this.#compute(node, this.inputAt(input))) === JSON.stringify(expected)) return
          const kind = this.inputAt(input).kind
          throw new Error(`two nodes count as the same one but differ after ${kind}:\n${this.at(number).exactText()}\n${node.exactText()}`)
        })
      }
    })
    return count
  }

  transition(number: number, input: number): Transition {
    const transitions = (this.#transitions[number] ??= [])
    return (transitions[input] ??= this.#compute(this.at(number), this.inputAt(input)))
  }

  /** Applies a permutation, given by its index, to a node state. Returns the number of the resulting state. */
  image(number: number, permutation: number): number {
    const images = (this.#images[number] ??= [])
    return (images[permutation] ??= this.#numberOf(
      this.at(number).text(this.#renaming(permutation), (message) => this.#renamed(message, permutation)),
    ))
  }

  itemImage(number: number, permutation: number): number {
    const images = (this.#itemImages[number] ??= [])
    return (images[permutation] ??= this.#itemOf(this.#permuted(this.#sent.item(number), permutation)))
  }

  /** Returns the item numbers of everything that a node sent and decided when it started or took a step. */
  itemsOf({ after, sent, decided, events }: NodeOutcome): string {
    const { explored } = this.#setting
    const messages = sent.flatMap(({ to: all, message }) =>
      all.map((to) => this.#itemOf({ kind: 'sent', from: after.id, to, message, round: explored.roundOf(message, after.id) })),
    )
    const decisions = decided.map((decision) => this.#itemOf({ kind: 'decided', ...decision }))
    // `learned` events are omitted, because each decision is already an item of its own.
    const others = events.filter(({ kind }) => kind !== 'learned')
    const seen = others.map((event) => this.#itemOf({ kind: 'event', from: after.id, event }))
    return sorted(String.fromCharCode(...messages, ...decisions, ...seen))
  }

  #compute(node: ExploredNode, input: NodeInput): Transition {
    try {
      const outcome = node.take(input)
      const { events, isOutOfBounds, broken } = outcome
      return { to: this.number(outcome.after), items: this.itemsOf(outcome), events, isOutOfBounds, broken }
    } catch (error) {
      // The core throws an error if one of its own invariants is broken.
      return {
        to: this.number(node),
        items: '',
        events: [],
        isOutOfBounds: false,
        broken: `the core of ${node.id} throws: ${messageOf(error)}`,
      }
    }
  }

  #numberOf(text: string): number {
    const key = hash('sha1', text, 'base64')
    const known = this.#numbers.get(key)
    if (known !== undefined) return known
    this.#numbers.set(key, this.#nodes.length)
    return this.#nodes.push(undefined) - 1
  }

  #itemOf(item: Item): number {
    return this.#sent.number(item, this.#itemText(item))
  }

  #itemText(item: Item): string {
    if (item.kind === 'event') return `${item.from} ${eventText(item.event)}`
    if (item.kind === 'decided') return `${item.index}=${item.value} ${this.#setting.explored.learnsHeaders ? bytesToHex(item.header) : ''}`
    return `${item.from}>${item.to} ${this.#nodes.find((node) => node !== undefined)!.encode(item.message)}`
  }

  #permuted(item: Item, permutation: number): Item {
    if (item.kind === 'decided') return item
    const rename = this.#renaming(permutation)
    const from = rename(item.from)
    if (item.kind === 'event') return { ...item, from, event: this.#renamed(item.event, permutation) as SpecificationEvent }
    const message = this.#renamed(item.message, permutation)
    return { ...item, from, to: rename(item.to), message, round: this.#setting.explored.roundOf(message, from) }
  }

  #renaming(permutation: number): (id: NodeId) => NodeId {
    const { members } = this.#setting
    const order = this.#permutations[permutation]!
    return (id) => members[order[members.indexOf(id)]!] ?? id
  }

  /**
   * Applies the permutation to the members' names in a message or an event. Messages and events are plain data, and any
   * string that equals a member's name is taken to refer to that member.
   */
  #renamed(message: unknown, permutation: number): unknown {
    const rename = this.#renaming(permutation)
    const renamed = (value: unknown): unknown => {
      if (typeof value === 'string') return rename(value)
      if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
      if (Array.isArray(value)) return value.map(renamed)
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, renamed(item)]))
    }
    return renamed(message)
  }
}
