import { seededRandom } from '@synod/codec'

/**
 * A random generator with a string as its seed. Each part of a run has its own generator, so an additional draw in one
 * part does not change the others.
 */
export class Random {
  readonly #seed: string
  readonly #next: () => number

  constructor(seed: string) {
    this.#seed = seed
    this.#next = seededRandom(seed)
  }

  /** Returns a generator for a part of the run. The same name always gives the same numbers. */
  named(name: string): Random {
    return new Random(`${this.#seed} ${name}`)
  }

  /** Returns a number in [0, 1). */
  unit(): number {
    return this.#next()
  }

  chance(probability: number): boolean {
    return probability > 0 && this.#next() < probability
  }

  /** Returns a number in [low, high). */
  between(low: number, high: number): number {
    return low + this.#next() * (high - low)
  }

  /**
   * Returns a random number on a logarithmic scale, so a result between 1 and 10 is as likely as one between 10
   * and 100. Both limits must be above 0.
   */
  logUniform(low: number, high: number): number {
    return low * (high / low) ** this.#next()
  }

  /** Returns an integer. Both limits are included. */
  integer(low: number, high: number): number {
    return low + Math.floor(this.#next() * (high - low + 1))
  }

  /** Returns an exponentially distributed waiting time. */
  exponential(mean: number): number {
    return -Math.log(1 - this.#next()) * mean
  }

  pick<T>(items: readonly T[]): T {
    const item = items[Math.floor(this.#next() * items.length)]
    if (item === undefined) throw new RangeError('cannot pick from an empty list')
    return item
  }

  shuffled<T>(items: readonly T[]): T[] {
    const left = [...items]
    return items.map(() => left.splice(Math.floor(this.#next() * left.length), 1)).flat()
  }
}
