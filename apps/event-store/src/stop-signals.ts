import { constants } from 'node:os'

/** These signals ask a program to stop. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Returns the exit code that shells report for a process that this signal has ended. */
export function exitCodeOfSignal(name: NodeJS.Signals): number {
  return 128 + constants.signals[name]
}
