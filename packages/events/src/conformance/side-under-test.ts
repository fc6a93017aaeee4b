import { afterEach, beforeEach, expect } from 'vitest'
import type {
  Cell,
  Flush,
  KeyRow,
  Postings,
  PostingsQuestion,
  ReadSide,
  ReadSideMark,
  SlotToFlush,
  StreamName,
} from '../read-side/read-side.ts'
import { termOf, type Term } from '../read-side/terms.ts'

/** Empty storage for one test. */
export interface ReadSideUnderTest {
  /**
   * Creates another read side on the same storage. Once opened, the new read side owns the storage. The previous owner
   * need not have been closed. Pass `node` on to your `ReadSideFactory`.
   */
  create(node: string): ReadSide
  dispose(): Promise<void>
}

export const sampleSettings = 'idWindow=10 keysMax=10'

/**
 * A test fixture: a read side that is opened before each test case and closed after it. `samples` models what was
 * flushed to it.
 */
export class SideUnderTest {
  side!: ReadSide
  samples!: SampleFlushes
  #under!: ReadSideUnderTest
  readonly #opened: ReadSide[] = []

  /** Must be called inside a `describe`. */
  constructor(make: () => Promise<ReadSideUnderTest>) {
    beforeEach(async () => {
      this.#under = await make()
      this.samples = new SampleFlushes()
      this.side = await this.reopen()
    })
    afterEach(async () => {
      for (const open of this.#opened.splice(0)) await open.close()
      await this.#under.dispose()
    })
  }

  /**
   * Opens another read side on the same storage, and checks that the `ReadSideMark` it returns matches what was
   * flushed.
   */
  async reopen(): Promise<ReadSide> {
    const next = this.another()
    expect(await next.open(sampleSettings)).toEqual(this.samples.mark)
    return next
  }

  /** Creates another read side on the same storage without opening it. */
  another(node = 'n1'): ReadSide {
    const next = this.#under.create(node)
    this.#opened.push(next)
    return next
  }

  flush(slots: readonly SampleSlot[], keys = 0, drop = 0, cells: Flush['cells'] = []): Promise<void> {
    return this.side.flush(this.samples.next(slots, keys, drop, cells))
  }
}

/** Sends a single postings query to the read side, and returns the positions found. */
export async function positionsOf(side: ReadSide, term: Term, range: Omit<PostingsQuestion, 'term'>): Promise<readonly number[]> {
  const answers = await side.postingsOf([{ term, ...range }])
  expect(answers).toHaveLength(1)
  return answers[0]!
}

/**
 * The events of one slot. Each event is represented by the number of its stream. A new stream takes the next unused
 * number. A slot without events has no row.
 */
type SampleSlot = readonly number[]

/**
 * Builds flushes from a short notation (`SampleSlot`). It remembers their contents, so it also serves as a simple model
 * of a read side. To make every row different, it derives an event's offset and length from its position, and a slot's
 * index from the slot number. All events share a category, and some have a type or a tag, depending on their position.
 */
export class SampleFlushes {
  mark: ReadSideMark = { slot: 0, position: 0, streams: 0 }
  readonly revisions: number[] = []
  readonly slots: SlotToFlush[] = []
  readonly keys: KeyRow[] = []
  dropped = 0
  readonly postings = new Map<Term, number[]>()
  readonly cells = new Map<string, Cell>()

  /**
   * Builds the next flush, with consecutively numbered slots. `keys` is how many new idempotency keys to add, and
   * `drop` is how many of the oldest ones to drop.
   */
  next(slots: readonly SampleSlot[], keys = 0, drop = 0, cells: readonly Cell[] = []): Flush {
    const from = this.mark
    let { slot, position } = from
    const made = slots.flatMap((events) => {
      slot++
      if (events.length === 0) return []
      const row = this.#slot(slot, position + 1, events)
      position += events.length
      return [row]
    })
    const streams: StreamName[] = []
    for (let number = from.streams + 1; number < this.revisions.length; number++) streams.push({ number, name: sampleName(number) })
    const rows = Array.from({ length: keys }, () => this.#key())
    this.dropped += drop
    this.slots.push(...made)
    this.mark = { slot, position, streams: from.streams + streams.length }
    for (const cell of cells) {
      if (cell.value === null) this.cells.delete(cell.key)
      else this.cells.set(cell.key, cell)
    }
    const postings = this.#postings(from.position + 1, position)
    return { from, to: this.mark, streams, slots: made, keys: rows, keysDropped: this.dropped, postings, cells }
  }

  #slot(slot: number, firstPosition: number, events: SampleSlot): SlotToFlush {
    const revisions = events.map((stream) => {
      const revision = this.revisions[stream] ?? 0
      this.revisions[stream] = revision + 1
      return revision
    })
    const positions = events.map((_, event) => firstPosition + event)
    return {
      slot,
      firstPosition,
      count: events.length,
      index: Uint8Array.from({ length: 1 + (slot % 700) }, (_, at) => (slot + at) % 256),
      streamNumbers: Uint32Array.from(events),
      revisions: Float64Array.from(revisions),
      offsets: Uint32Array.from(positions, (position) => position * 11),
      lengths: Uint32Array.from(positions, (position) => 1 + (position % 997)),
    }
  }

  #postings(from: number, to: number): readonly Postings[] {
    const flushed = new Map<Term, number[]>()
    const add = (to: Map<Term, number[]>, term: Term, position: number) => {
      const known = to.get(term)
      if (known === undefined) to.set(term, [position])
      else known.push(position)
    }
    for (let position = from; position <= to; position++) {
      for (const term of sampleTerms(position)) {
        add(flushed, term, position)
        add(this.postings, term, position)
      }
    }
    return Array.from(flushed, ([term, positions]) => ({ term, positions }))
  }

  #key(): KeyRow {
    const sequence = (this.keys.at(-1)?.sequence ?? 0) + 1
    const row = {
      sequence,
      principal: `p${sequence % 3}`,
      key: `key ${sequence} \u0000é`,
      digest: new Uint8Array(16).fill(sequence % 256),
      answer: Uint8Array.of(1, sequence % 256),
    }
    this.keys.push(row)
    return row
  }
}

/**
 * Returns the name of a sample stream. The name contains characters that are easily mishandled: a NUL character,
 * quotes, and a four-byte character.
 */
export function sampleName(number: number): string {
  return `stream ${number} \u0000'"\\ 𝄞`
}

/**
 * Returns the terms of the sample event at this position. All events have the same category. Every third event has one
 * of five types, and every 97th has the tag `rare`.
 */
function sampleTerms(position: number): Term[] {
  const terms = [termOf('category', 'all')]
  if (position % 3 === 0) terms.push(termOf('type', `type ${position % 5}`))
  if (position % 97 === 5) terms.push(termOf('tag', 'rare'))
  return terms
}
