import { afterEach, beforeEach, expect } from 'vitest'
import type { Flush, PostingsQuestion, ReadSide } from '../read-side/read-side.ts'
import type { Term } from '../read-side/terms.ts'
import { SampleFlushes, type SampleSlot } from './sample-flush.ts'

/** Empty storage for one test. */
export interface ReadSideUnderTest {
  /**
   * Creates another read side on the same storage. Once opened, the new read side owns the storage. The previous owner
   * need not have been closed.
   */
  create(): ReadSide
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
  another(): ReadSide {
    const next = this.#under.create()
    this.#opened.push(next)
    return next
  }

  flush(slots: readonly SampleSlot[], keys = 0, forget = 0, cells: Flush['cells'] = []): Promise<void> {
    return this.side.flush(this.samples.next(slots, keys, forget, cells))
  }
}

/** Sends a single postings query to the read side, and returns the positions found. */
export async function positionsOf(side: ReadSide, term: Term, range: Omit<PostingsQuestion, 'term'>): Promise<readonly number[]> {
  const answers = await side.postingsOf([{ term, ...range }])
  expect(answers).toHaveLength(1)
  return answers[0]!
}
