/**
 * Everything that was sent and decided, as sets that only grow. A message in a set can be delivered at any time, any
 * number of times, or never. Each distinct set is stored only once and given an id, so anything derived from a set is
 * computed only once.
 */
import type { NodeId } from '@synod/codec'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { Decision } from './node.ts'

export type Item =
  /** A message to one node. Sending the same message again adds nothing new. */
  | {
      readonly kind: 'sent'
      readonly from: NodeId
      readonly to: NodeId
      readonly message: unknown
      readonly round: string | undefined
    }
  | ({ readonly kind: 'decided' } & Decision)
  /** An event of the specification that happened at the node `from`. */
  | { readonly kind: 'event'; readonly from: NodeId; readonly event: SpecificationEvent }

export interface SentSet {
  readonly id: number
  /**
   * The items in this set, as a string with one character per item. Each character code is an item's id, and the ids
   * are in ascending order.
   */
  readonly items: string
  /** The node that began each round. */
  readonly rounds: ReadonlyMap<string, NodeId>
  /** For each node, the items that concern it: what it sent, what was sent to it, and all decisions. */
  readonly views: readonly string[]
  /**
   * Caches the permuted versions of this set. Element i is the `id` of the set that results from applying permutation i
   * of the nodes.
   */
  readonly images: (number | undefined)[]
}

/**
 * The maximum number of items. Each item's id is stored as a character code, so the ids must stay below the UTF-16
 * surrogate range.
 */
const itemsMax = 0xd7ff

export class SentMessages {
  readonly empty: SentSet
  readonly #members: readonly NodeId[]
  readonly #items: Item[] = []
  readonly #numbers = new Map<string, number>()
  readonly #sets = new Map<string, SentSet>()
  readonly #list: SentSet[] = []

  constructor(members: readonly NodeId[]) {
    this.#members = members
    this.empty = { id: 0, items: '', rounds: new Map(), views: members.map(() => ''), images: [] }
    this.#sets.set('', this.empty)
    this.#list.push(this.empty)
  }

  /** Counts the sets that the search explored further (those for which `isFollowed` returns true). */
  count(isFollowed: (set: SentSet) => boolean): number {
    return this.#list.filter(isFollowed).length
  }

  at(id: number): SentSet {
    return this.#list[id]!
  }

  item(number: number): Item {
    return this.#items[number]!
  }

  /** Returns all decisions that occur in any set. */
  get decisions(): Extract<Item, { kind: 'decided' }>[] {
    return this.#items.filter((item) => item.kind === 'decided')
  }

  /** Returns the item's numeric id, and assigns one if the item is new. Items with the same `text` have the same id. */
  number(item: Item, text: string): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    if (this.#items.length === itemsMax) throw new Error(`more than ${itemsMax} different messages: use smaller bounds`)
    this.#numbers.set(text, this.#items.length)
    return this.#items.push(item) - 1
  }

  add(set: SentSet, items: string): SentSet {
    const fresh = freshOf(items, set.items)
    if (fresh === '') return set
    const all = merged(set.items, fresh)
    const known = this.#sets.get(all)
    if (known !== undefined) return known
    const added = numbersOf(fresh)
    const concerns = (item: Item, node: NodeId): boolean =>
      item.kind === 'decided' || item.from === node || (item.kind === 'sent' && item.to === node)
    const concerning = (node: NodeId): string => String.fromCharCode(...added.filter((number) => concerns(this.item(number), node)))
    const views = this.#members.map((node, at) => merged(set.views[at]!, concerning(node)))
    const begun = added
      .map((number) => this.item(number))
      .flatMap((item) => (item.kind === 'sent' && item.round !== undefined ? [[item.round, item.from] as const] : []))
    const rounds = begun.length === 0 ? set.rounds : new Map([...set.rounds, ...begun])
    const created = { id: this.#list.length, items: all, rounds, views, images: [] }
    this.#sets.set(all, created)
    this.#list.push(created)
    return created
  }

  /** Returns the set that results from applying `change` to each item. */
  mapped(set: SentSet, change: (number: number) => number): SentSet {
    return this.add(this.empty, sorted(String.fromCharCode(...numbersOf(set.items).map(change))))
  }
}

export function numbersOf(items: string): number[] {
  return Array.from({ length: items.length }, (_, at) => items.charCodeAt(at))
}

/** Returns the items that are in `items` but not in `others`. */
export function freshOf(items: string, others: string): string {
  let fresh = ''
  for (let at = 0; at < items.length; at++) if (!others.includes(items[at]!)) fresh += items[at]
  return fresh
}

/** Sorts the items in ascending order and removes duplicates. */
export function sorted(items: string): string {
  return [...new Set(items)].toSorted().join('')
}

/** Merges two strings of items that are each in ascending order and have no item in common. */
function merged(left: string, right: string): string {
  let all = ''
  let from = 0
  for (const item of right) {
    let to = from
    while (to < left.length && left[to]! < item) to++
    all += left.slice(from, to) + item
    from = to
  }
  return all + left.slice(from)
}
