/**
 * Finds the positions that pass a filter's types, tags and categories, in order. The work is counted in steps: a step
 * is one seek in one list of postings (postings-scan.ts). The number of steps is limited, and the scan regularly yields
 * to other work. The caller learns how far the scan got, whether or not it found anything.
 */
import type { EventFilter } from '@synod/event-record'
import { nextTurn, type Scheduler } from '@synod/scheduler'
import { missing, seekOf, TermLists, type PostingsSource, type Reached, type ScanRange, type Seek } from './postings-scan.ts'

/** A fetch counts as this many steps for each list whose postings it loads. */
const fetchSteps = 32
/** The number of steps after which the scan yields to other work. */
const turnSteps = 2048

interface FilteredPositionsOptions {
  readonly postings: PostingsSource
  readonly scheduler: Scheduler
  readonly filter: EventFilter
  readonly range: ScanRange
  readonly stepsMax: number
}

export class FilteredPositions {
  readonly #scheduler: Scheduler
  readonly #lists: TermLists
  readonly #seek: Seek | undefined
  readonly #sign: 1 | -1
  readonly #last: number
  readonly #stepsMax: number
  readonly #start: number
  /** The next key to look at. A key is a position or, in a backward scan, its negative, so that keys always ascend. */
  #key: number
  #steps = 0
  #turnAt = turnSteps

  constructor({ postings, scheduler, filter, range, stepsMax }: FilteredPositionsOptions) {
    const { from, to, backward } = range
    this.#scheduler = scheduler
    this.#lists = new TermLists(postings, range)
    this.#seek = seekOf(filter, this.#lists)
    this.#sign = backward ? -1 : 1
    this.#key = backward ? -to : from
    this.#start = this.#key
    this.#last = backward ? -from : to
    this.#stepsMax = stepsMax
  }

  /** True if the whole range was scanned. */
  get isEnd(): boolean {
    return this.#key > this.#last
  }

  /**
   * True if the whole range was scanned, or if the scan has reached `stepsMax`. That limit only applies once the scan
   * has advanced by at least one position.
   */
  get isOver(): boolean {
    return this.isEnd || (this.#steps >= this.#stepsMax && this.#key > this.#start)
  }

  /** The first position that has not been scanned yet, in the direction of the scan. */
  get next(): number {
    return this.#key * this.#sign
  }

  /** Returns the next `count` positions that pass the filter, or fewer if the scan ends first (see `isOver`). */
  async take(count: number): Promise<number[]> {
    const found: number[] = []
    while (found.length < count && !this.isOver) {
      const reached = this.#look()
      if (reached === missing) this.#steps += fetchSteps * (await this.#lists.fetch())
      else if (reached.at > this.#last) this.#key = this.#last + 1
      else {
        this.#key = reached.at
        if (reached.isHit) found.push(this.#key++ * this.#sign)
      }
      if (this.#steps >= this.#turnAt) await this.#turn()
    }
    return found
  }

  #look(): Reached | typeof missing {
    if (this.#seek === undefined) {
      this.#steps++
      return { at: this.#key, isHit: true }
    }
    this.#steps += this.#seek.lists
    return this.#seek.seek(this.#key)
  }

  #turn(): Promise<void> {
    this.#turnAt = this.#steps + turnSteps
    return nextTurn(this.#scheduler)
  }
}
