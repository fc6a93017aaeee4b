/**
 * Checks that the nodes agree. At each slot, they must have the same chain hash, which covers the log up to that slot.
 * Their state machines must also give the same answers. Both are checked during the run, so the first difference is
 * found immediately.
 */
import type { Violation } from './violation.ts'

export class Agreement {
  readonly #hashes: { readonly node: string; readonly hash: string; readonly at: number; readonly ms: number }[] = []
  readonly #answers = new Map<string, { readonly node: string; readonly answer: string }>()
  readonly violations: Violation[] = []

  /** The highest slot that any node has applied. */
  get slots(): number {
    return Math.max(0, this.#hashes.length - 1)
  }

  /** The answers of the state machines, by `slot/command`. */
  get answers(): ReadonlyMap<string, { readonly node: string; readonly answer: string }> {
    return this.#answers
  }

  /** Returns the value that the history counter (`world.stamped`) had when the first node applied the slot. */
  appliedAt(slot: number): number | undefined {
    return this.#hashes[slot]?.at
  }

  /** Returns the true time at which the first node applied the slot, in milliseconds. */
  appliedAtMs(slot: number): number | undefined {
    return this.#hashes[slot]?.ms
  }

  onApplied(node: string, slot: number, hash: string, at = -Infinity, ms = 0): void {
    const known = this.#hashes[slot]
    if (known === undefined) this.#hashes[slot] = { node, hash, at, ms }
    else if (known.hash !== hash)
      this.violations.push({
        kind: 'agreement',
        message: `slot ${slot}: ${known.node} has chain hash ${known.hash}, but ${node} has ${hash}`,
      })
  }

  /**
   * Compares a node's answer to a command with those of the other nodes. Equal answers must be passed as the same
   * string.
   */
  onAnswer(node: string, slot: number, command: number, answer: string): void {
    const key = `${slot}/${command}`
    const known = this.#answers.get(key)
    if (known === undefined) this.#answers.set(key, { node, answer })
    else if (known.answer !== answer)
      this.violations.push({
        kind: 'agreement',
        message: `command ${command} of slot ${slot}: ${known.node} answered ${known.answer}, but ${node} answered ${answer}`,
      })
  }
}
