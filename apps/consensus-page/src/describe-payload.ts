import type { Payload } from '@synod/consensus/lab'
import { wordOf } from './entries.ts'
import type { MessageDescription, ShownProtocol } from './protocols/index.ts'

/**
 * Describes a payload in words. A payload is anything that one node sends to another: a protocol message, a request for
 * decided entries, or the answer to that request.
 */
export function describePayload(payload: Payload<unknown>, protocol: ShownProtocol<unknown>): MessageDescription {
  if (payload.kind === 'message') return protocol.describe(payload.message)
  if (payload.kind === 'fetch') return { kind: 'fetch', text: `What has been decided in slots ${payload.from} to ${payload.to}?` }
  const { slots } = payload
  const items = slots.map(({ index, entry }) => `${wordOf(entry)} in slot ${index}`)
  return { kind: 'entries', text: `Decided: ${items.join(', ')}.`, entry: slots.length === 1 ? slots[0]!.entry : undefined }
}
