/**
 * A reader's connection to one process of a node. The connection ends when the process ends, when the reader leaves, or
 * when there is nothing more to read.
 */
import type { SimProcess } from '../world/sim-process.ts'
import type { World } from '../world/world.ts'
import { codeOf } from './request.ts'

export interface ReaderConnection {
  /** Aborted when the reader has left. */
  readonly signal: AbortSignal
  readonly isOpen: () => boolean
  readonly leave: () => void
}

export interface ConnectReaderOptions {
  readonly world: World
  readonly simProcess: SimProcess
  /** The error codes with which a node may end the connection. */
  readonly expected: readonly string[]
  readonly onOther: (error: unknown) => void
}

/** Connects to the process, and runs the reader that `begin` returns. Resolves when the connection has ended. */
export function connectReader(
  { world, simProcess, expected, onOther }: ConnectReaderOptions,
  begin: (connectReader: ReaderConnection) => () => Promise<void>,
): Promise<void> {
  return new Promise<void>((resolve) => {
    const aborting = world.request()
    let isOpen = true
    const leave = (): void => {
      if (!isOpen) return
      isOpen = false
      forget()
      world.defer(() => aborting.abort(), simProcess)
      resolve()
    }
    const forget = simProcess.onDeath(leave)
    const read = begin({ signal: aborting.signal, isOpen: () => isOpen, leave })
    world.defer(() => {
      const end = (): void => {
        world.forget(aborting)
        leave()
      }
      read().then(end, (error: unknown) => {
        if (simProcess.isAlive && !expected.includes(codeOf(error))) onOther(error)
        end()
      })
    }, simProcess)
  })
}
