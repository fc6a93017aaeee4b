import { faultNamed } from './all-faults.ts'
import type { Change } from './planted-fault.ts'
import { changedText } from './switches.ts'

/** Plants faults in the source texts of modules as they are loaded. */
export class FaultPlanter {
  readonly #changes: readonly Change[]
  readonly #missing: Set<string>

  /** Throws a RangeError if one of the faults does not exist. */
  constructor(faultNames: readonly string[]) {
    this.#changes = faultNames.flatMap((name) => faultNamed(name).changes)
    this.#missing = new Set(this.#changes.map(({ switchName }) => switchName))
  }

  /** The switches that the faults use, but that have not been found in any module loaded so far. */
  get missingSwitches(): readonly string[] {
    return [...this.#missing]
  }

  /** Returns the source text with the faults in it. */
  apply(source: string): string {
    return this.#changes.reduce((text, change) => {
      const changed = changedText(text, change)
      if (changed !== undefined) this.#missing.delete(change.switchName)
      return changed ?? text
    }, source)
  }
}
