/**
 * Stores the progress of a subscription in a file: `{"stream", "filter"?, "checkpoint"}`. The file is written under a
 * temporary name and then renamed, so it is always complete. A checkpoint is saved only after the events up to it were
 * printed. So after a crash, some events may be printed again, but none is missing.
 */
import { readFile, readlink, realpath } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { EventFilter } from '@synod/client'
import { parseCheckpoint } from '@synod/client-protocol'
import { writeWhole } from '@synod/durable-files'
import { InputError } from '../command-errors.ts'
import type { Output } from '../terminal/output.ts'

const content = z.strictObject({
  stream: z.string().nullable(),
  /** The filter from the options. A checkpoint is only valid for the filter it was made with. */
  filter: z.record(z.string(), z.unknown()).optional(),
  /**
   * The checkpoint of the last message that was printed. A node refuses the checkpoint if the node has a different log,
   * or a different event at that position.
   */
  checkpoint: z.string().refine((text) => parseCheckpoint(text) !== undefined),
})

export class CheckpointFile {
  readonly #file: string
  readonly #stream: string | null
  readonly #filter: EventFilter | undefined
  #checkpoint: string | undefined

  private constructor(
    file: string,
    stream: string | undefined,
    filter: EventFilter | undefined,
    known: z.infer<typeof content> | undefined,
  ) {
    this.#file = file
    this.#stream = stream ?? null
    this.#filter = filter
    this.#checkpoint = known?.checkpoint
  }

  /** @throws InputError if the file is not a checkpoint, or belongs to another stream or filter */
  static async open(file: string, stream: string | undefined, filter: EventFilter | undefined): Promise<CheckpointFile> {
    const known = await readCheckpoint(file)
    if (known !== undefined && known.stream !== (stream ?? null)) {
      const name = (value: string | null): string => (value === null ? 'all streams' : `stream ${JSON.stringify(value)}`)
      throw new InputError(`${file} is a checkpoint of ${name(known.stream)}, not of ${name(stream ?? null)}: choose another file`)
    }
    if (known !== undefined && !isDeepStrictEqual(known.filter, filter)) {
      const name = (value: unknown): string => (value === undefined ? 'no filter' : `filter ${JSON.stringify(value)}`)
      throw new InputError(`${file} was saved with ${name(known.filter)}, but this run has ${name(filter)}: choose another file`)
    }
    // Resolve a symbolic link, because saving would replace the link instead of its target.
    return new CheckpointFile(await followLinks(file), stream, filter, known)
  }

  /** The checkpoint to resume after. Undefined if there is none yet. */
  get checkpoint(): string | undefined {
    return this.#checkpoint
  }

  /** Writes the checkpoint to the file. Resolves when the file is durable. */
  async save(checkpoint: string): Promise<void> {
    if (checkpoint === this.#checkpoint) return
    const temporary = `${this.#file}.${process.pid}.tmp`
    const text = JSON.stringify({ stream: this.#stream, ...(this.#filter && { filter: this.#filter }), checkpoint })
    try {
      await writeWhole(this.#file, `${text}\n`, { temporary })
    } catch (error) {
      throw new InputError(`the checkpoint ${this.#file} cannot be written: ${(error as Error).message}`)
    }
    this.#checkpoint = checkpoint
  }
}

/** Unlike `realpath`, this function also follows a link whose target does not exist yet. */
function followLinks(file: string): Promise<string> {
  return readlink(file).then(
    async (target) => followLinks(resolve(await realpath(dirname(file)), target)),
    () => file,
  )
}

async function readCheckpoint(file: string): Promise<z.infer<typeof content> | undefined> {
  let text: string
  try {
    text = await readFile(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw new InputError(`the checkpoint ${file} cannot be read (${(error as Error).message}): choose another file, or make it readable`)
  }
  try {
    return content.parse(JSON.parse(text))
  } catch {
    throw new InputError(
      `${file} is not a checkpoint file ({"stream", "checkpoint"}): restore it, or choose another file. If you remove it, the subscription starts over`,
    )
  }
}

const saveMilliseconds = 1000

/**
 * Saves the latest checkpoint to a file within a second of a call to `reached`, and again when the command ends. Only
 * one save runs at a time, so on a slow disk the next save waits. If a save fails, the next call to `reached` or `end`
 * throws that error.
 */
export class CheckpointKeeper {
  readonly #file: Pick<CheckpointFile, 'save'>
  readonly #output: Pick<Output, 'flush' | 'isClosed'>
  #checkpoint: string | undefined
  #timer: NodeJS.Timeout | undefined
  #isSaving = false
  #saving: Promise<void> = Promise.resolve()
  #failure: { readonly error: unknown } | undefined

  constructor(file: Pick<CheckpointFile, 'save'>, output: Pick<Output, 'flush' | 'isClosed'>) {
    this.#file = file
    this.#output = output
  }

  reached(checkpoint: string): void {
    if (this.#failure !== undefined) throw this.#failure.error
    this.#checkpoint = checkpoint
    this.#schedule()
  }

  async end(): Promise<void> {
    clearTimeout(this.#timer)
    await this.#saving
    if (this.#failure !== undefined) throw this.#failure.error
    await this.#save()
  }

  #schedule(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined
      if (this.#isSaving) return this.#schedule()
      this.#saving = this.#save().catch((error: unknown) => void (this.#failure = { error }))
    }, saveMilliseconds)
  }

  async #save(): Promise<void> {
    const checkpoint = this.#checkpoint
    if (checkpoint === undefined) return
    this.#isSaving = true
    try {
      await this.#output.flush()
      // Save only if the output is still open. If the program reading the output has gone away, it may have missed the
      // last events, so the next run must print them again.
      if (!this.#output.isClosed) await this.#file.save(checkpoint)
    } finally {
      this.#isSaving = false
    }
  }
}
