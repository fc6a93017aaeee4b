import { ReadSideError } from '@synod/events'
import { ServerError } from '@synod/local-servers'
import { LogError, StoreError } from '@synod/log'
import { TransportError } from '@synod/transport'
import { ConfigError } from '../config/config-error.ts'
import { exitCodes } from '../exit-codes.ts'

const refusals = new Set([
  'unsafe_settings',
  'invalid_configuration',
  'invalid_options',
  'already_founded',
  'other_settings',
  'other_node',
  'unknown_version',
])

/** These system errors may be transient. If reading a config file fails with one of them, the file may be fine. */
const transientCodes = new Set<unknown>(['EIO', 'ESTALE', 'EMFILE', 'ENFILE', 'ENOMEM'])

/** Returns the exit code of a node that has failed. The code says whether it makes sense to start the node again. */
export function nodeExitCode(error: Error): number {
  if (error instanceof ConfigError) return isTransient(error) ? exitCodes.failure : exitCodes.nodeRefused
  if (
    (error instanceof StoreError || error instanceof LogError || error instanceof TransportError || error instanceof ReadSideError) &&
    refusals.has(error.code)
  ) {
    return exitCodes.nodeRefused
  }
  const { code } = error as NodeJS.ErrnoException
  // Check the cause too, because a transport wraps the system error in an error of its own.
  const cannotListen = [error, error.cause].some((one) => (one as NodeJS.ErrnoException | undefined)?.syscall === 'listen')
  return error instanceof ServerError || cannotListen || code === 'EACCES' ? exitCodes.failure : exitCodes.nodeFailed
}

/** Whether the error or any of its causes is a system error that may be transient. */
function isTransient(error: unknown): boolean {
  return error instanceof Error && (transientCodes.has((error as NodeJS.ErrnoException).code) || isTransient(error.cause))
}
