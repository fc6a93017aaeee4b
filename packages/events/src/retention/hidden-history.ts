/**
 * Remembers which events were hidden before each of the latest changes, so that a read can ignore the changes that are
 * made while it runs (docs/decisions/0026). The history exists only in this process, and no verdict depends on it.
 */
import { firstWhere } from '@synod/codec'
import type { Hidden } from '../machine/visibility.ts'

type Changes = Map<string, { readonly version: number; readonly before: Hidden }[]>

export class HiddenHistory {
  readonly #changesMin: number
  #young: Changes = new Map()
  #old: Changes = new Map()
  #version = 0

  /** The history keeps the latest `changesMin` changes, and at most twice as many. */
  constructor(changesMin: number) {
    this.#changesMin = changesMin
  }

  /** The number of changes so far. */
  get version(): number {
    return this.#version
  }

  add(stream: string, before: Hidden): void {
    const change = { version: this.#version++, before }
    const changes = this.#young.get(stream)
    if (changes === undefined) this.#young.set(stream, [change])
    else changes.push(change)
    if (this.#version % this.#changesMin === 0) [this.#old, this.#young] = [this.#young, new Map()]
  }

  /**
   * Returns which of the stream's events were hidden at `version`, or undefined if the stream has not changed since. If
   * the history no longer reaches back to that version, its oldest version is used instead.
   */
  at(stream: string, version: number): Hidden | undefined {
    return firstSince(this.#old, stream, version) ?? firstSince(this.#young, stream, version)
  }
}

function firstSince(all: Changes, stream: string, version: number): Hidden | undefined {
  const changes = all.get(stream)
  return changes?.[firstWhere(0, changes.length, (at) => changes[at]!.version >= version)]?.before
}
