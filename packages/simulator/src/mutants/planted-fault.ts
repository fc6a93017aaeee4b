/**
 * A planted fault consists of source code patches, and a list of killers: the ways in which the harness has to notice
 * the fault. The product's source contains no trace of the fault. The code is replaced as each module loads, and only
 * in a thread or process that asked for the fault by name (`plant.ts`).
 */
import type { Bounds } from '../explorer/bounds.ts'
import type { Mode } from '../cores/index.ts'

export interface Patch {
  /** The path from the root of the repository. */
  readonly file: string
  /**
   * The code to replace. It must occur in the file exactly once, ignoring formatting. Otherwise planting the fault
   * fails, so an outdated patch cannot go unnoticed.
   */
  readonly find: string
  readonly replace: string
}

export type Killer =
  /** One of the seeds from 1 to `seedsMax` ends with a violation. */
  | { readonly by: 'seeds'; readonly mode: Mode; readonly seedsMax: number }
  /** The explorer finds a state within the bounds that violates an invariant. */
  | { readonly by: 'explorer'; readonly bounds: Bounds }
  /**
   * A test fails. `test` is the beginning of its title, and may match several tests. `file` is in the `test` folder of
   * the package.
   */
  | { readonly by: 'test'; readonly folder: string; readonly file: string; readonly test: string }

export interface PlantedFault {
  readonly name: string
  /** The rule that the fault breaks, in plain words. */
  readonly breaks: string
  readonly patches: readonly Patch[]
  /** The checks (seeds, explorations or tests) that must detect the fault. Every one of them has to detect it. */
  readonly killers: readonly Killer[]
}

/** A fault that cannot be planted yet. It is listed, but not counted. */
export interface FaultNotYet {
  readonly name: string
  readonly breaks: string
  /** The part of the product that has to be built before this fault can be planted. */
  readonly needs: string
}
