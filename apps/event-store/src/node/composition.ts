/**
 * Opens a node's packages, and reopens them when the node's log asks for that. For example, the log asks for a
 * reopening when a node with an empty store has joined the cluster, when a snapshot has to be installed, or when the
 * node has left an epoch that still needs its vote. While the packages are closed and opened again, the HTTP server
 * keeps running and reports the node's state.
 */
import { LogError } from '@synod/log'
import { atMost, pause, systemScheduler } from '@synod/scheduler'
import type { OpenNode } from './open-node.ts'

export interface CompositionOptions {
  /** Opens the node. The signal aborts if the composition is closed before the node is open. */
  readonly compose: (onFailure: (error: Error) => void, signal: AbortSignal) => Promise<OpenNode>
  readonly onOpened: (node: OpenNode) => void
  /** Called before the node is closed and reopened. */
  readonly onReopening: (why: string) => void
  /** Called after a failure that should end the process. */
  readonly onFailure: (error: Error) => void
}

/**
 * The maximum number of times in a row that the node is reopened. After that, the process ends, and its supervisor
 * decides whether to start it again.
 */
const reopeningsMax = 5
/** The pause before the second reopening in a row. The pause doubles with every reopening after that. */
const pauseMilliseconds = 250
/** A node that has stayed open for this long counts as stable, which resets the count of reopenings in a row. */
const steadyMilliseconds = 60_000
const closeMillisecondsMax = 10_000

export class Composition {
  readonly #options: CompositionOptions
  readonly #closing = new AbortController()
  #node: OpenNode | undefined
  #opening: Promise<void> = Promise.resolve()
  #openedAt = 0
  #reopenings = 0

  constructor(options: CompositionOptions) {
    this.#options = options
  }

  /** Opens the node. Rejects with the errors of `composeNode`. */
  open(): Promise<void> {
    const opening = this.#open()
    // `#opening` exists only so that `close` can wait for the attempt to finish. Errors are ignored here, because the
    // caller of `open` gets them.
    this.#opening = opening.catch(() => undefined)
    return opening
  }

  async stepDown(): Promise<void> {
    await this.#node?.log.stepDown()
  }

  /** Never rejects. Closing writes to the store, and a failure of that write goes to `onFailure`. */
  async close(): Promise<void> {
    this.#closing.abort()
    await this.#opening
    await this.#node?.close().catch(this.#options.onFailure)
  }

  async #open(): Promise<void> {
    const asked = Promise.withResolvers<LogError>()
    const node = await this.#options.compose((error) => {
      if (error instanceof LogError && error.code === 'restart') asked.resolve(error)
      else this.#options.onFailure(error)
    }, this.#closing.signal)
    this.#node = node
    this.#openedAt = performance.now()
    if (!this.#closing.signal.aborted) this.#options.onOpened(node)
    void asked.promise.then((error) => {
      this.#opening = this.#reopen(node, error).catch((failure: Error) => {
        // Ignore a failure to reopen if the node is being closed anyway.
        if (!this.#closing.signal.aborted) this.#options.onFailure(failure)
      })
    })
  }

  async #reopen(node: OpenNode, asked: LogError): Promise<void> {
    const { signal } = this.#closing
    if (signal.aborted) return
    if (performance.now() - this.#openedAt > steadyMilliseconds) this.#reopenings = 0
    if (++this.#reopenings > reopeningsMax) throw asked
    this.#options.onReopening(asked.message)
    await closeInTime(node)
    this.#node = undefined
    if (this.#reopenings > 1) await pause(systemScheduler, pauseMilliseconds * 2 ** (this.#reopenings - 2), signal)
    if (!signal.aborted) await this.#open()
  }
}

async function closeInTime(node: OpenNode): Promise<void> {
  const closed = node.close().then(() => true)
  if (!(await atMost(systemScheduler, closeMillisecondsMax, closed)))
    throw new LogError('unavailable', 'the node cannot be reopened, because closing it timed out: restart the process')
}
