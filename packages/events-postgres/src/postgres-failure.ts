import { ReadSideError, rebuildHint } from '@synod/events'
import { describeFailure, isTransient } from '@synod/postgres-schema'

export function isRetryable(error: unknown): boolean {
  return !(error instanceof ReadSideError) && isTransient(error)
}

export function readSideErrorOf(error: unknown): ReadSideError {
  if (error instanceof ReadSideError) return error
  const { cause, isDamaged, detail, remedy } = describeFailure(error)
  if (isDamaged) return new ReadSideError('damaged', `Postgres found its own data damaged (${detail}): ${rebuildHint}`, { cause })
  return new ReadSideError('unavailable', `the read side's Postgres cannot be used: ${remedy}, then restart this node: ${detail}`, {
    cause,
  })
}
