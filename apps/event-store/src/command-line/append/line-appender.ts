/**
 * Appends input lines as events. Many appends can be in flight, but only one per stream, so that the lines of a stream
 * stay in order. While a stream's append is in flight, its next lines wait, and are then appended together. A line with
 * an expected revision is appended alone.
 *
 * An append of several lines is all or nothing. If it is refused, its lines are appended again one by one, so that each
 * gets its own answer. This also handles input that an earlier run has partly appended. The store refuses an append
 * that mixes stored lines with new ones. When the lines are then sent one by one, each stored line gets its original
 * answer, and each new line is appended.
 */
import { BusyError, UnavailableError, type Appended, type Client } from '@synod/client'
import type { EventLine } from './event-line.ts'

export interface LineAppenderOptions {
  readonly client: Pick<Client, 'append'>
  /** The maximum number of appends in flight, each to a different stream. */
  readonly appendsMax: number
  /** The last position in the store when the command began. */
  readonly head: bigint
  /** Aborts the appends in flight. Their outcome is then unknown. */
  readonly signal: AbortSignal
  /**
   * Called with lines that are in the store. `alreadyThere` is true if they are known to have been there before they
   * were sent.
   */
  readonly onAppended: (lines: readonly EventLine[], answer: Appended, alreadyThere: boolean) => void
  /** Called with lines whose append has failed. If `isInDoubt`, they may have been appended anyway. */
  readonly onFailed: (lines: readonly EventLine[], error: unknown, isInDoubt: boolean) => void
}

/** The lines of one stream that wait to be appended. */
interface Lane {
  readonly stream: string
  waiting: EventLine[]
}

/**
 * The maximum number of lines held in memory. A line is held from when it is read until its append is answered. Reading
 * pauses at this limit.
 */
const linesHeldMax = 8192
const bytesHeldMax = 32 * 1024 * 1024
/** The maximum number of lines in one append. */
const batchLinesMax = 256
const batchBytesMax = 1024 * 1024

export class LineAppender {
  readonly #options: LineAppenderOptions
  readonly #lanes = new Map<string, Lane>()
  /** Lanes that have lines and no append in flight, in the order in which they became ready. */
  readonly #ready = new Set<Lane>()
  #running = 0
  #linesHeld = 0
  #bytesHeld = 0
  /** The highest position that the store is known to have reached. */
  #head: bigint
  #isStopped = false
  #onChange: (() => void)[] = []

  constructor(options: LineAppenderOptions) {
    this.#options = options
    this.#head = options.head
  }

  /** Adds a line, and waits for room if necessary. */
  async add(line: EventLine): Promise<void> {
    while (!this.#isStopped && this.#linesHeld > 0 && !this.#hasRoom(line.bytes)) await this.#change()
    if (this.#isStopped) return
    this.#linesHeld++
    this.#bytesHeld += line.bytes
    const lane = this.#lanes.get(line.stream)
    if (lane !== undefined) {
      lane.waiting.push(line)
      return
    }
    const opened = { stream: line.stream, waiting: [line] }
    this.#lanes.set(line.stream, opened)
    this.#ready.add(opened)
    // Start in the next turn of the event loop, so that lines that have already been read can go into the same append.
    if (this.#running < this.#options.appendsMax) setImmediate(() => this.#pump())
  }

  /** Sends nothing more and drops the waiting lines. */
  stop(): void {
    this.#isStopped = true
    this.#wake()
  }

  get isStopped(): boolean {
    return this.#isStopped
  }

  /** Resolves when nothing is in flight and, unless the appender was stopped, nothing is waiting. */
  async drain(): Promise<void> {
    while (this.#running > 0 || (!this.#isStopped && this.#linesHeld > 0)) await this.#change()
  }

  #hasRoom(bytes: number): boolean {
    return this.#linesHeld < linesHeldMax && this.#bytesHeld + bytes <= bytesHeldMax
  }

  #pump(): void {
    for (const lane of this.#ready) {
      if (this.#isStopped || this.#running >= this.#options.appendsMax) return
      this.#ready.delete(lane)
      this.#running++
      void this.#run(lane)
    }
  }

  /** Appends the next lines of a lane. Never rejects. */
  async #run(lane: Lane): Promise<void> {
    const lines = takeBatch(lane)
    if (!(await this.#append(lines))) {
      for (const line of lines) {
        if (this.#isStopped) break
        await this.#append([line])
      }
    }
    for (const line of lines) this.#bytesHeld -= line.bytes
    this.#linesHeld -= lines.length
    this.#running--
    if (lane.waiting.length > 0) this.#ready.add(lane)
    else this.#lanes.delete(lane.stream)
    this.#pump()
    this.#wake()
  }

  /**
   * Appends the lines in a single append. Returns false if an append of several lines was refused, in which case the
   * caller must retry them one by one.
   */
  async #append(lines: readonly EventLine[]): Promise<boolean> {
    const [first] = lines
    if (first === undefined) return true
    const { client, signal, onAppended, onFailed } = this.#options
    // Remember the last known position. If the answer's position is no higher, the lines were already in the store.
    const before = this.#head
    let answer: Appended
    try {
      const events = lines.map(({ event }) => event)
      answer = await client.append(first.stream, events, { expected: first.expected, signal })
    } catch (error) {
      const isInDoubt = error instanceof UnavailableError ? error.outcomeUnknown : signal.aborted && error === signal.reason
      const isClusterError = error instanceof UnavailableError || error instanceof BusyError
      if (lines.length > 1 && !isInDoubt && !isClusterError) return false
      onFailed(lines, error, isInDoubt)
      return true
    }
    if (answer.position > this.#head) this.#head = answer.position
    onAppended(lines, answer, answer.position <= before)
    return true
  }

  #change(): Promise<void> {
    return new Promise((resolve) => this.#onChange.push(resolve))
  }

  #wake(): void {
    const waiting = this.#onChange
    this.#onChange = []
    for (const resolve of waiting) resolve()
  }
}

/** Takes as many lines from the front of the lane as can go into one append. */
function takeBatch(lane: Lane): readonly EventLine[] {
  let [count, bytes] = [0, 0]
  for (const line of lane.waiting) {
    const fits = count < batchLinesMax && bytes + line.bytes <= batchBytesMax && line.expected === 'any'
    if (count > 0 && !fits) break
    count++
    bytes += line.bytes
    if (line.expected !== 'any') break
  }
  return lane.waiting.splice(0, count)
}
