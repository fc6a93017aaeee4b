/** Collects the events, idempotency keys and cells of one slot while its commands are applied. */
import type { Bytes } from '@synod/codec'
import type { CommandAt, Slot } from '@synod/log'
import type { Cell, KeyRow } from '../read-side/read-side.ts'
import type { ConditionWindow } from '../append/condition-window.ts'
import { SlotIndexWriter } from '../read-side/slot-index.ts'
import { doubled } from './doubled.ts'
import type { StreamState } from './stream-state.ts'
import type { Tail } from './tail.ts'

const nothing = new Uint8Array(0)
const noCells: Map<string, Cell> = new Map()

/**
 * The events of one applied slot, in memory. They are stored in parallel arrays, with one element per event, to avoid
 * allocating an object for each event.
 */
export interface SlotEvents {
  readonly slot: Slot
  readonly firstPosition: number
  readonly entry: Bytes
  readonly streams: readonly StreamState[]
  readonly revisions: Float64Array
  readonly offsets: Uint32Array
  readonly lengths: Uint32Array
}

export interface EndedSlot {
  readonly events: SlotEvents
  /**
   * The content of the slot's row in the read side (slot-index.ts). Empty if the slot has no events, because such a
   * slot gets no row.
   */
  readonly index: Bytes
  readonly keys: readonly KeyRow[]
  /** The cells that the slot changed, by key, with their values at the end of the slot. */
  readonly cells: ReadonlyMap<string, Cell>
}

export class SlotBuilder {
  #slot: Slot = 0
  #entry: Bytes = nothing
  #streams: StreamState[] = []
  #revisions = new Float64Array(256)
  #offsets = new Uint32Array(256)
  #lengths = new Uint32Array(256)
  readonly #index = new SlotIndexWriter()
  readonly #tail: Tail
  readonly #window: ConditionWindow
  #keys: KeyRow[] = []
  #cells = noCells

  constructor(tail: Tail, window: ConditionWindow) {
    this.#tail = tail
    this.#window = window
  }

  /** The position of the last event so far. It includes the events of this slot, which are not in the tail yet. */
  get head(): number {
    return this.#tail.head + this.#streams.length
  }

  /** Must be called before each command. */
  begin(at: CommandAt): void {
    if (this.#slot === at.slot) return
    if (this.#entry !== nothing) throw new Error(`slot ${at.slot} began before slot ${this.#slot} was ended`)
    this.#slot = at.slot
    this.#entry = at.entry
  }

  /**
   * Adds an event to the slot. The event must already be in the condition window (condition-window.ts), as its newest
   * event.
   */
  event(stream: StreamState, revision: number, blob: Bytes): void {
    const at = this.#streams.length
    if (at === this.#offsets.length) this.#grow()
    const offset = blob.byteOffset - this.#entry.byteOffset
    if (blob.buffer !== this.#entry.buffer || offset < 0 || offset + blob.length > this.#entry.length)
      throw new Error(`an event of slot ${this.#slot} is not a view of its entry`)
    this.#streams.push(stream)
    this.#revisions[at] = revision
    this.#offsets[at] = offset
    this.#lengths[at] = blob.length
    this.#index.shortHashesOfNewest(this.#window)
  }

  key(row: KeyRow): void {
    this.#keys.push(row)
  }

  /**
   * Sets the value of a cell (read-side.ts), or removes the cell if `value` is null. The value is stored without
   * copying. It must not be a view of a larger buffer, because that buffer would stay in memory.
   */
  cell(key: string, value: Bytes | null): void {
    if (this.#cells === noCells) this.#cells = new Map()
    this.#cells.set(key, { key, value })
  }

  /** Returns undefined if the slot changed nothing that has to be flushed. */
  end(slot: Slot): EndedSlot | undefined {
    const count = this.#streams.length
    if (count === 0 && this.#keys.length === 0 && this.#cells === noCells) {
      this.#entry = nothing
      return undefined
    }
    const events: SlotEvents = {
      slot,
      firstPosition: this.#tail.head + 1,
      entry: compact(this.#entry),
      streams: this.#streams,
      revisions: this.#revisions.slice(0, count),
      offsets: this.#offsets.slice(0, count),
      lengths: this.#lengths.slice(0, count),
    }
    const ended = { events, index: count === 0 ? nothing : this.#index.finish(events), keys: this.#keys, cells: this.#cells }
    this.#streams = []
    this.#keys = []
    this.#cells = noCells
    this.#entry = nothing
    return ended
  }

  #grow(): void {
    this.#revisions = doubled(this.#revisions)
    this.#offsets = doubled(this.#offsets)
    this.#lengths = doubled(this.#lengths)
  }
}

/**
 * Copies the entry if it is a small view of a large buffer. Otherwise the in-memory tail (tail.ts) would keep the whole
 * buffer alive.
 */
function compact(entry: Bytes): Bytes {
  return entry.buffer.byteLength > entry.length * 2 + 4096 ? new Uint8Array(entry) : entry
}
