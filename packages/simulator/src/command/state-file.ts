/** Saves the progress of a run of many seeds, so that the next run can continue if this one is interrupted. */
import { createHash } from 'node:crypto'
import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Violation } from '../checkers/violation.ts'
import type { Mode } from '../cores/index.ts'
import type { Figures } from './figures.ts'

export interface SimulateState {
  /** The hash of the code that ran the seeds. The saved results are valid only for this version of the code. */
  readonly version: string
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

/** Returns a hash of the sources of all packages. */
export function codeVersion(): string {
  const cwd = join(import.meta.dirname, '../../..')
  const hash = createHash('sha1')
  for (const file of globSync('*/src/**/*.{ts,txt}', { cwd }).toSorted()) hash.update(readFileSync(join(cwd, file)))
  return hash.digest('hex')
}

/**
 * Reads the saved state. Returns undefined if the file does not exist. Throws a StateFileError if the file is damaged
 * or was written by another version.
 */
export function readState(file: string, version: string): SimulateState | undefined {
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
  if (state.version !== version) throw new StateFileError(`the code has changed since ${file} was written: remove it to start again`)
  return state
}

export function writeState(file: string, state: SimulateState): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.new`, JSON.stringify(state))
  renameSync(`${file}.new`, file)
}
