import { statfs } from 'node:fs/promises'

/** The space is measured again once the last measurement is this old. */
const ageMs = 10_000

/** Measures how much space is left on the disk of a store. */
export class DiskSpace {
  readonly #folder: () => Promise<string | undefined> | string | undefined
  #measuredAt = -Infinity
  #space: { readonly bytes: number; readonly freeBytes: number } | undefined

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
  get space(): { readonly bytes: number; readonly freeBytes: number } | undefined {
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
      const { blocks, bfree, bavail, bsize } = await statfs(folder)
      // Leave out the free blocks that the file system reserves, as `df` does when it computes its percentage.
      const usable = blocks - bfree + bavail
      // Show no value for a file system that reports zero blocks, such as /proc.
      this.#space = usable === 0 ? undefined : { bytes: usable * bsize, freeBytes: bavail * bsize }
    } catch {
      this.#space = undefined
    }
  }
}
