/**
 * A reader keeps a connection to one process of a node. The connection ends when the process ends, when the reader
 * leaves, or when there is nothing more to read. After a pause, the reader connects to a random node again.
 */
import type { EventStore } from '@synod/events'
import type { Violation } from '../checkers/violation.ts'
import type { SimNode } from '../world/sim-node.ts'
import type { SimProcess } from '../world/sim-process.ts'
import { codeOf } from './request.ts'
import type { ClientOptions } from './workload-client.ts'

export interface ReaderConnection {
  readonly simProcess: SimProcess
  readonly events: EventStore
  /** Aborted when the reader has left. */
  readonly signal: AbortSignal
  readonly isOpen: () => boolean
  readonly leave: () => void
}

export abstract class Reader<Options extends ClientOptions> {
  protected readonly options: Options
  protected isSlow = true
  /** The error codes with which a node may end the connection. Any other error is a violation of `violationKind`. */
  protected abstract readonly expectedCodes: readonly string[]
  protected abstract readonly violationKind: Violation['kind']
  #leave: () => void = () => {}

  constructor(options: Options, reconnectMsMean: number) {
    this.options = options
    void this.#live(reconnectMsMean)
  }

  /**
   * Disconnects from the current node, because that node may not have been healed. From now on, the reader is fast and
   * reliable: it no longer disconnects at random, and a consumer acknowledges every event.
   */
  speedUp(): void {
    this.isSlow = false
    this.#leave()
  }

  /** Called for each new connection. Returns the function that reads, which then runs in the node's process. */
  protected abstract onConnected(connection: ReaderConnection): () => Promise<void>

  async #live(reconnectMsMean: number): Promise<void> {
    const { world, random, nodes } = this.options
    for (;;) {
      await world.sleep(random.exponential(this.isSlow ? reconnectMsMean : 50))
      await this.#connect(random.pick(nodes()))
    }
  }

  /** Resolves when the connection has ended. */
  async #connect(node: SimNode): Promise<void> {
    const { serving } = node
    if (serving?.events === undefined || !serving.simProcess.isAlive) return
    const { simProcess, events } = serving
    const { world, name, onViolation } = this.options
    const ended = Promise.withResolvers<void>()
    const aborting = world.request()
    let isOpen = true
    const leave = (): void => {
      if (!isOpen) return
      isOpen = false
      forget()
      world.defer(() => aborting.abort(), simProcess)
      ended.resolve()
    }
    const forget = simProcess.onDeath(leave)
    this.#leave = leave
    const read = this.onConnected({ simProcess, events, signal: aborting.signal, isOpen: () => isOpen, leave })
    const end = (): void => {
      world.forget(aborting)
      leave()
    }
    world.defer(() => {
      read().then(end, (error: unknown) => {
        if (simProcess.isAlive && !this.expectedCodes.includes(codeOf(error)) && !node.lacksHiddenEvent(error))
          onViolation({ kind: this.violationKind, message: `${name} at ${simProcess.name}: ${String(error)}` })
        end()
      })
    }, simProcess)
    await ended.promise
  }
}
