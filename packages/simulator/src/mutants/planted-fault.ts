/**
 * A planted fault consists of changes to the product, and a list of killers: the checks that have to notice the fault.
 * The changes are not in the product's source: comments there only mark where they go (`switches.ts`). The code is
 * changed as each module loads, and only in a thread or process that asked for the fault by name.
 */
import type { Bounds } from '../explorer/bounds.ts'
import type { Mode } from '../cores/index.ts'

export interface Change {
  readonly switchName: string
  /**
   * The expression that replaces the marked one. In it, `$` stands for the marked expression, and `$1`, `$2` and so on
   * stand for its operands or arguments. `$callee` is the function that the marked expression calls, and `$receiver` is
   * the object whose method or property it uses.
   */
  readonly replacement: string
  /**
   * The form that the marked expression must have, such as `$1 < $2` or `$callee($1)`. It is required if the
   * replacement uses `$1`, `$2` and so on, because the meaning of these placeholders depends on the form.
   */
  readonly form?: string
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
  readonly changes: readonly Change[]
  /** The checks (seeds, explorations or tests) that must detect the fault. Every one of them has to detect it. */
  readonly killers: readonly Killer[]
}

/** A fault that cannot be planted yet. It is listed, but not counted. */
export interface PendingFault {
  readonly name: string
  readonly breaks: string
  /** The part of the product that has to be built before this fault can be planted. */
  readonly needs: string
}
