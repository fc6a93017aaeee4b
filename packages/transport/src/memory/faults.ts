/**
 * The faults of each link. Tests change them while frames flow, and `faultyTransport` applies them.
 *
 * A link has a direction, so a fault affects one direction unless it is set for both. A fault can also be limited to
 * one kind of frame (see `kindOf`). Each link has its own random numbers, which depend on the seed and the two nodes.
 * The traffic on one link therefore never changes the faults on another. If the same frames are sent over a link in the
 * same order, the faults affect the same frames.
 */
import { type Bytes, type NodeId, seededRandom } from '@synod/codec'

export interface LinkFaults {
  /** The share of frames that are lost, 0 to 1. */
  readonly lossRate: number
  /** The share of frames that arrive twice, 0 to 1. Each copy has its own delay. */
  readonly duplicateRate: number
  /** The minimum delay of each copy of a frame, in milliseconds. Frames with different delays may also be reordered. */
  readonly delayMsMin: number
  /** The maximum delay of each copy of a frame. A value below `delayMsMin` is treated as `delayMsMin`. */
  readonly delayMsMax: number
  /**
   * The share of copies that get an extra delay of up to `stragglerMsMax`, 0 to 1. If `stragglerMsMax` is set to hours,
   * these copies act like replays of old frames.
   */
  readonly stragglerRate: number
  readonly stragglerMsMax: number
  /** The speed of the link, which carries one frame after another. 0 means no limit. */
  readonly bytesPerSecond: number
  /** If true, all frames are dropped, including those that were sent earlier and are still being delayed. */
  readonly cut: boolean
}

/** Selects frames. An absent field matches everything. */
export interface LinkSelector {
  readonly from?: NodeId
  readonly to?: NodeId
  readonly kind?: string
}

export interface FaultsOptions {
  /** The seed of the random numbers. Default 1. */
  readonly seed?: number | string
  /** Returns the kind of a frame. Only called while a fault is set for a `kind`. */
  readonly kindOf?: (frame: Bytes) => string
}

const none: LinkFaults = {
  lossRate: 0,
  duplicateRate: 0,
  delayMsMin: 0,
  delayMsMax: 0,
  stragglerRate: 0,
  stragglerMsMax: 0,
  bytesPerSecond: 0,
  cut: false,
}

const onTime: readonly number[] = [0]
const never: readonly number[] = []

export class Faults {
  readonly #seed: string
  readonly #kindOf: ((frame: Bytes) => string) | undefined
  /**
   * The fault rules, one per selector, in the order in which they were set. A later rule overrides earlier ones, but
   * only in the fields that it sets.
   */
  readonly #rules = new Map<string, { readonly on: LinkSelector; readonly faults: Partial<LinkFaults> }>()
  readonly #merged = new Map<string, LinkFaults>()
  readonly #random = new Map<string, () => number>()
  #hasKindRules = false

  constructor(options: FaultsOptions = {}) {
    this.#seed = String(options.seed ?? 1)
    this.#kindOf = options.kindOf
  }

  /**
   * Sets the given faults, and keeps any others that were set for the same selector. Throws a RangeError for a rate
   * outside 0..1 or a negative time.
   */
  set(on: LinkSelector, faults: Partial<LinkFaults>): this {
    check(faults)
    const key = keyOf(on.from, on.to, on.kind)
    const before = this.#rules.get(key)?.faults
    this.#rules.delete(key)
    this.#rules.set(key, { on, faults: { ...before, ...faults } })
    return this.#changed()
  }

  /** Cuts one direction of a link. If `from` or `to` is omitted, it matches every node. */
  cut(from?: NodeId, to?: NodeId): this {
    return this.set(selector(from, to), { cut: true })
  }

  /** Undoes `cut` in one direction. The new rule also overrides an earlier, broader cut. */
  reconnect(from?: NodeId, to?: NodeId): this {
    return this.set(selector(from, to), { cut: false })
  }

  /** Cuts all links to and from a node. */
  isolate(node: NodeId): this {
    return this.cut(node).cut(undefined, node)
  }

  /** Cuts all links between nodes of different groups. Links within a group do not change. */
  partition(...groups: readonly (readonly NodeId[])[]): this {
    for (const [index, group] of groups.entries())
      for (const other of groups.slice(index + 1))
        for (const left of group) for (const right of other) this.cut(left, right).cut(right, left)
    return this
  }

  /** Removes all faults. The random number generators are not reset. */
  heal(): this {
    this.#rules.clear()
    return this.#changed()
  }

  /** Whether any fault is set. If none is, a transport does not need to call the other methods. */
  get active(): boolean {
    return this.#rules.size > 0
  }

  isCut(from: NodeId, to: NodeId, frame: Bytes): boolean {
    return this.active && this.#of(from, to, frame).cut
  }

  /** How long one copy of the frame keeps the link busy, in milliseconds. */
  transmissionMs(from: NodeId, to: NodeId, frame: Bytes): number {
    const { bytesPerSecond } = this.active ? this.#of(from, to, frame) : none
    return bytesPerSecond === 0 ? 0 : (frame.length * 1000) / bytesPerSecond
  }

  /** Returns the delay of each copy in milliseconds. A lost frame has no copies, and a duplicated one has two. */
  deliveryDelays(from: NodeId, to: NodeId, frame: Bytes): readonly number[] {
    if (!this.active) return onTime
    const faults = this.#of(from, to, frame)
    if (faults === none) return onTime
    if (faults.cut) return never
    const roll = this.#randomOf(from, to)
    if (faults.lossRate > 0 && roll() < faults.lossRate) return never
    const first = delayOf(faults, roll)
    if (faults.duplicateRate > 0 && roll() < faults.duplicateRate) return [first, delayOf(faults, roll)]
    return first === 0 ? onTime : [first]
  }

  #of(from: NodeId, to: NodeId, frame: Bytes): LinkFaults {
    const kind = this.#hasKindRules ? this.#kindOf?.(frame) : undefined
    const key = keyOf(from, to, kind)
    const known = this.#merged.get(key)
    if (known !== undefined) return known
    let merged = none
    for (const { on, faults } of this.#rules.values()) {
      const matches = (on.from ?? from) === from && (on.to ?? to) === to && (on.kind === undefined || on.kind === kind)
      if (matches) merged = { ...merged, ...faults }
    }
    this.#merged.set(key, merged)
    return merged
  }

  #randomOf(from: NodeId, to: NodeId): () => number {
    const key = keyOf(from, to, undefined)
    let random = this.#random.get(key)
    if (random === undefined) this.#random.set(key, (random = seededRandom(`${this.#seed} ${key}`)))
    return random
  }

  #changed(): this {
    this.#merged.clear()
    this.#hasKindRules = [...this.#rules.values()].some(({ on }) => on.kind !== undefined)
    return this
  }
}

function delayOf(faults: LinkFaults, roll: () => number): number {
  const { delayMsMin, delayMsMax, stragglerRate, stragglerMsMax } = faults
  let delay = delayMsMax > delayMsMin ? delayMsMin + roll() * (delayMsMax - delayMsMin) : delayMsMin
  if (stragglerRate > 0 && roll() < stragglerRate) delay += roll() * stragglerMsMax
  return delay
}

function selector(from: NodeId | undefined, to: NodeId | undefined): LinkSelector {
  return { ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) }
}

/**
 * Returns the map key for a selector. `*` stands for an omitted part. Node ids contain neither `*` nor spaces, so every
 * selector has its own key.
 */
function keyOf(from: NodeId | undefined, to: NodeId | undefined, kind: string | undefined): string {
  return `${from ?? '*'} ${to ?? '*'} ${kind ?? '*'}`
}

function check(faults: Partial<LinkFaults>): void {
  for (const [name, value] of Object.entries(faults)) {
    if (!(name in none)) throw new RangeError(`there is no fault ${name}, only ${Object.keys(none).join(', ')}`)
    if (typeof value !== 'number') continue
    const max = name.endsWith('Rate') ? 1 : Number.MAX_SAFE_INTEGER
    if (!(value >= 0 && value <= max)) throw new RangeError(`${name} must be a number from 0 to ${max}, not ${value}`)
  }
}
