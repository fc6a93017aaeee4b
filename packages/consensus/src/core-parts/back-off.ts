import type { CoreSettings } from './core-settings.ts'
import type { Clock } from './outbox.ts'

/**
 * Shortens the wait of a request that has already been resent in vain. Call this after a decision, with the request for
 * the next slot to be decided. An acceptor whose window is full has ignored that slot so far, but now has room for it.
 * The remaining wait lets the acceptor hear of the decision, and lets an answer that is on its way arrive. `extraMs` is
 * the time that the request's first wait added for a large entry.
 */
export function endBackOff(
  { clock, settings }: { readonly clock: Clock; readonly settings: CoreSettings },
  request: { sentAt: number; waitMs: number } | undefined,
  extraMs = 0,
): void {
  if (request === undefined || request.waitMs <= settings.retransmitMs + extraMs) return
  request.sentAt = clock.now
  request.waitMs = settings.heartbeatMs + extraMs
}
