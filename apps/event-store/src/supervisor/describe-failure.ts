import { CertificateError } from '@synod/certificates'
import { ServerError } from '@synod/local-servers'
import { StoreError } from '@synod/log'
import { ConfigError } from '../config/config-error.ts'
import { isSystemError } from '../is-system-error.ts'
import { StartError } from './start-error.ts'

const selfExplanatory = [StartError, ServerError, ConfigError, StoreError, CertificateError]

/**
 * Returns what to print for an error of the supervisor: only the message if the error explains itself, and otherwise
 * the stack.
 */
export function describeFailure(error: unknown): string {
  const { message, stack } = error as Error
  return isSystemError(error) || selfExplanatory.some((kind) => error instanceof kind) ? message : (stack ?? String(error))
}
