import { createHash } from 'node:crypto'

/**
 * Returns a deterministic UUID: version 5 of RFC 9562, with the event's id as the namespace. An event id is unique only
 * within its stream, so `names` has to include the stream.
 */
export function idempotencyKey(eventId: string, ...names: readonly string[]): string {
  const hash = createHash('sha1')
    .update(Buffer.from(eventId.replaceAll('-', ''), 'hex'))
    .update(JSON.stringify(names))
    .digest()
  hash[6] = (hash[6]! & 0x0f) | 0x50
  hash[8] = (hash[8]! & 0x3f) | 0x80
  return hash.toString('hex', 0, 16).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}
