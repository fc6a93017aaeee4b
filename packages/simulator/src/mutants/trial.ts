/** The result of running one killer against one planted fault. A killer is a check that has to notice the fault. */
import type { Mode } from '../cores/index.ts'

export interface Trial {
  /** True if the killer noticed the fault. */
  readonly isKilled: boolean
  /**
   * How many seeds, states or tests it took to detect the fault. If the fault was not detected, how many were tried.
   */
  readonly count: number
  readonly unit: 'seeds' | 'states' | 'tests'
  /** The killer's finding in one line. Empty if it noticed nothing. */
  readonly what: string
  /** The seed that detected the fault. The same seed must pass on the unchanged product. */
  readonly seed?: { readonly mode: Mode; readonly seed: number }
}

/**
 * Thrown if a planted fault cannot be tested. For example, the code that it inserts is broken, the module that it
 * changes is never loaded, or the named test does not exist. This does not mean that the fault survived.
 */
export class TrialError extends Error {
  readonly code = 'fault_not_tried'
  override readonly name = 'TrialError'
}

/**
 * Throws a TrialError if the killer's finding looks like a programming error in the fault: an undefined name, a
 * call of something that is not a function, and the like. Without this check, a broken replacement would count as a
 * detected fault. The product may swallow the error, so `switches.test.ts` also type-checks all replacements.
 */
export function requireSoundFault(what: string): void {
  if (/is not defined|is not a function|Cannot read properties of|has already been declared|Assignment to constant/.test(what))
    throw new TrialError(`the fault itself is broken: ${firstLine(what)}`)
}

export function firstLine(text: string): string {
  return text.split('\n')[0] ?? ''
}
