import type { ChildProcess } from 'node:child_process'
import { runAfterExit } from './watchdog.ts'

/**
 * Controls a child that was just started as `detached`, together with the processes that it starts. Ctrl-C does not
 * reach such a group. So if this process exits before the child's `close` event, the group is sent SIGTERM.
 */
export function processGroup(child: ChildProcess): { signal(signal: NodeJS.Signals): void } {
  const { pid } = child
  if (pid === undefined) return { signal() {} }
  const guard = runAfterExit('kill -s TERM -- "-$1"', [String(pid)])
  child.once('close', () => guard.dismiss())
  return {
    signal(signal) {
      try {
        process.kill(-pid, signal)
      } catch (error) {
        // Both codes mean that the whole group has ended. macOS uses EPERM while the group contains only zombies.
        if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
      }
    },
  }
}
