import { BenchError } from './bench-error.ts'
import { processTree } from './processor-time.ts'
import type { NodeProcess } from './target.ts'

/**
 * Sends a signal to a node. `roots` are the processes that this run has started. The node must be among these processes
 * or their descendants. On Linux, this is checked, and a BenchError is thrown otherwise.
 */
export function signalNode({ id, pid }: Pick<NodeProcess, 'id' | 'pid'>, roots: readonly number[], signal: NodeJS.Signals): void {
  if (process.platform === 'linux' && !processTree(roots).includes(pid))
    throw new BenchError(`${id} reports the process id ${pid}, which does not belong to this run, so it was not sent ${signal}`)
  process.kill(pid, signal)
}
