/** The result of running one killer against one fault. */
import type { Mode } from '../cores/index.ts'

export interface Trial {
  /** True if the killer noticed the fault. */
  readonly isKilled: boolean
  /** The number of seeds, states or tests that were needed, or that were tried without success. */
  readonly count: number
  readonly unit: 'seeds' | 'states' | 'tests'
  /** The killer's finding in one line. Empty if it noticed nothing. */
  readonly what: string
  /** The seed that noticed the fault. The unchanged product has to pass it. */
  readonly seed?: { readonly mode: Mode; readonly seed: number }
}

/**
 * Thrown if a fault cannot be tried, because the patched code does not run to the end. This does not mean that the
 * fault survived.
 */
export class TrialError extends Error {
  readonly code = 'fault_not_tried'
  override readonly name = 'TrialError'
}

/** Throws an error if the patched code uses an undefined name. Without this check, the fault would count as noticed. */
export function requireSoundPatch(what: string): void {
  if (/is not defined|is not a function|Cannot read properties of|has already been declared/.test(what))
    throw new TrialError(`the patch itself is broken: ${firstLine(what)}`)
}

export function firstLine(text: string): string {
  return text.split('\n')[0] ?? ''
}
