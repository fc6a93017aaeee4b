/** Saves the progress of a run of many seeds, so that the next run can continue if this one is interrupted. */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Violation } from '../checkers/violation.ts'
import type { Mode } from '../cores/index.ts'
import type { Figures } from './figures.ts'

export interface SimulateState {
  readonly version: 2
  /** All seeds below this one are done, in every mode. */
  next: number
  /** The seeds from `next` upwards that have already finished, as `mode/seed`. */
  done: string[]
  /** The seeds that failed. They are reported again when a run finishes. */
  failed: SeedFailure[]
  figures: Figures
}

export interface SeedFailure {
  readonly mode: Mode
  readonly seed: number
  readonly violations: readonly Violation[]
}

/** Thrown if the file was written by another version, or is damaged. The message says what to do. */
export class StateFileError extends Error {
  readonly code = 'state_file'
  override readonly name = 'StateFileError'
}

/**
 * Reads the saved state. Returns undefined if the file does not exist. Throws a StateFileError if the file is damaged
 * or was written by another version.
 */
export function readState(file: string): SimulateState | undefined {
  let text: string
  try {
    text = readFileSync(file, 'utf8')
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined
    throw error
  }
  let state: SimulateState
  try {
    state = JSON.parse(text) as SimulateState
  } catch (error) {
    throw new StateFileError(`${file} is damaged: remove it to start again`, { cause: error })
  }
  if (state.version !== 2) throw new StateFileError(`${file} was written by another version: remove it to start again`)
  return state
}

export function writeState(file: string, state: SimulateState): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.new`, JSON.stringify(state))
  renameSync(`${file}.new`, file)
}
