import type { CoreSettings } from './core-settings.ts'
import type { Clock } from './outbox.ts'

/**
 * Shortens the wait before a request is resent. Call this after a decision, and pass the request for the first
 * undecided slot. An acceptor may have ignored that request because its window was full. But the slot is now the first
 * undecided one, and an acceptor always has room for that slot. So there is no reason to keep backing off.
 *
 * The resend is due one heartbeat from now, which gives the acceptor time to hear of the decision. But resends stay at
 * least `retransmitMs` apart, and this function never lengthens the wait. `extraMs` is the extra time for a large
 * entry.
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
