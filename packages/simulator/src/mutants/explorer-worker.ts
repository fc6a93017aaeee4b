/** A thread that explores a core once, with the given planted faults. */
import { parentPort, workerData } from 'node:worker_threads'
import type { Bounds } from '../explorer/bounds.ts'
import { plant } from './plant.ts'

export interface ExplorerTask {
  readonly bounds: Bounds
  readonly faultsPlanted: readonly string[]
}

export interface ExplorerReport {
  readonly states: number
  readonly violation: string | undefined
}

const { bounds, faultsPlanted } = workerData as ExplorerTask
const checkPlanted = plant(faultsPlanted)
// These modules must be loaded after the faults are planted.
const { explore } = await import('../explorer/explore.ts')
const { coreOf } = await import('../cores/index.ts')
await coreOf(bounds.core).load()
checkPlanted()
let seen = 0
const explored = async (): Promise<ExplorerReport> => {
  try {
    const { states, violation } = await explore(bounds, { onProgress: ({ states: now }) => (seen = now) })
    return { states, violation: violation?.what }
  } catch (error) {
    // If the core itself found a broken invariant, report it as a violation. In that case, the number of states comes
    // from the last progress report, so it is approximate.
    if (!(error instanceof Error) || !error.message.startsWith('an invariant of consensus is broken')) throw error
    return { states: seen, violation: error.message }
  }
}
parentPort?.postMessage(await explored())
