/**
 * Reads the next page of a subscription while the one before it is being delivered, so that the database, the node and
 * the client work at the same time. The page is only used if it begins exactly at the subscription's cursor. If the
 * rest of the previous page was dropped from memory, the cursor is further back, and the dropped events have to be read
 * again first.
 */
import type { Scanned } from '../read/event-reader.ts'
import type { HeldPage, PageBudget } from '../read/page-budget.ts'

interface Reading {
  readonly held: HeldPage
  readonly from: number
  /**
   * Resolves with undefined if reading ahead failed. In that case, the page is read again when it is needed. If that
   * read fails too, the subscription gets the error.
   */
  readonly page: Promise<Delivery | undefined>
}

/**
 * A page that has been read. Nothing except `held` may refer to the page's events. Otherwise, dropping the page would
 * not free their memory.
 */
export interface Delivery {
  readonly held: HeldPage
  /** Where to continue when the whole page has been delivered. */
  readonly next: number
}

export class PageAhead {
  readonly #budget: PageBudget
  #reading: Reading | undefined

  constructor(budget: PageBudget) {
    this.#budget = budget
  }

  /** Begins to read a page, unless memory is short. `from` is its first revision or position. */
  begin(from: number, read: () => Scanned | Promise<Scanned>): void {
    this.drop()
    const held = this.#budget.takeAhead()
    if (held !== undefined) this.#reading = { held, from, page: keep(held, read) }
  }

  /**
   * Returns the page that begins at `next`, if it was read ahead. The page's events may have been dropped from memory
   * since they were read.
   */
  take(next: number): Promise<Delivery | undefined> | undefined {
    // @fault page-ahead-out-of-turn
    if (this.#reading?.from !== next) {
      this.drop()
      return undefined
    }
    const { held, page } = this.#reading
    this.#reading = undefined
    return page.then((delivery) => {
      if (delivery === undefined) held.release()
      return delivery
    })
  }

  drop(): void {
    this.#reading?.held.release()
    this.#reading = undefined
  }
}

async function keep(held: HeldPage, read: () => Scanned | Promise<Scanned>): Promise<Delivery | undefined> {
  try {
    const { events, next } = await read()
    if (!held.isReleased) held.keep(events)
    return { held, next }
  } catch {
    return undefined
  }
}
