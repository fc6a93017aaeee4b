import type { CoreSettings } from './core-settings.ts'
import type { Clock } from './outbox.ts'

/**
 * Call this after a decision, with the request for the next slot to be decided. An acceptor with a full window may have
 * ignored that request, but accepts it now. So the request should be resent soon, even if it has backed off.
 *
 * The resend is due one heartbeat from now, which gives the acceptor time to hear of the decision. But resends stay at
 * least `retransmitMs` apart, and the wait never becomes longer. `extraMs` is the extra time for a large entry.
 */
export function endBackOff(
  { clock, settings }: { readonly clock: Clock; readonly settings: CoreSettings },
  request: { readonly sentAt: number; waitMs: number } | undefined,
  extraMs = 0,
): void {
  if (request === undefined) return
  const waitMs = Math.max(clock.now - request.sentAt + settings.heartbeatMs, settings.retransmitMs)
  request.waitMs = Math.min(request.waitMs, waitMs + extraMs)
}
