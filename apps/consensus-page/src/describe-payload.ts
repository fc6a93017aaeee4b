import type { Payload } from '@synod/consensus/lab'
import { describeSlots, onlyEntry } from './entries.ts'
import type { MessageDescription, ShownProtocol } from './protocols/index.ts'

/**
 * Describes a payload in words. A payload is anything that one node sends to another: a protocol message, a request for
 * decided entries, or the answer to that request.
 */
export function describePayload(payload: Payload<unknown>, protocol: ShownProtocol<unknown>): MessageDescription {
  if (payload.kind === 'message') return protocol.describe(payload.message)
  if (payload.kind === 'fetch') return { kind: 'fetch', text: `What has been decided in slots ${payload.from} to ${payload.to}?` }
  return { kind: 'entries', text: `Decided: ${describeSlots(payload.slots)}.`, entry: onlyEntry(payload.slots) }
}
