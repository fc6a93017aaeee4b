import type { StatsFs } from 'node:fs'
import { statfs } from 'node:fs/promises'

/** The space is measured again once the last measurement is this old. */
const ageMs = 10_000

interface Space {
  readonly bytes: number
  readonly freeBytes: number
}

/** Measures how much space is left on the disk of a store. */
export class DiskSpace {
  readonly #folder: () => Promise<string | undefined> | string | undefined
  #measuredAt = -Infinity
  #space: Space | undefined

  /**
   * `folder` returns the path of the folder to measure, or undefined if the folder is unknown or on another machine.
   */
  constructor(folder: () => Promise<string | undefined> | string | undefined) {
    this.#folder = folder
  }

  /**
   * Returns the last measurement, and starts a new one in the background if the last one is old. Returns undefined if
   * there is no measurement.
   */
  get space(): Space | undefined {
    if (performance.now() - this.#measuredAt > ageMs) void this.measure()
    return this.#space
  }

  /**
   * Measures the disk space. Never rejects, because the result is only shown to operators. If the folder cannot be
   * found, no value is shown.
   */
  async measure(): Promise<void> {
    this.#measuredAt = performance.now()
    try {
      const folder = await this.#folder()
      if (folder === undefined) return void (this.#space = undefined)
      this.#space = spaceOf(await statfs(folder))
    } catch {
      this.#space = undefined
    }
  }
}

/**
 * Returns the size and the free space of a file system, or undefined if it has no blocks, such as /proc. Both numbers
 * leave out the free blocks that the file system reserves. `df` computes its percentage in the same way.
 */
export function spaceOf({ blocks, bfree, bavail, bsize }: Pick<StatsFs, 'blocks' | 'bfree' | 'bavail' | 'bsize'>): Space | undefined {
  const usable = blocks - bfree + bavail
  return usable === 0 ? undefined : { bytes: usable * bsize, freeBytes: bavail * bsize }
}
