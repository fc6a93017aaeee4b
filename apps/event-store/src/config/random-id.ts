import { randomBytes } from 'node:crypto'

/** Matches the ids that `randomId` returns. */
export const idPattern = /^[0-9a-f]{32}$/

/** Generates 32 unguessable hexadecimal digits: the id of a cluster or of a store's incarnation, or a secret. */
export function randomId(): string {
  return randomBytes(16).toString('hex')
}

/**
 * Whether the id looks made up, like the ids in examples: its bytes are all the same, or rise or fall in equal steps. A
 * made-up id is unsafe, because another cluster may have the same id. The chance that a random id has such a pattern is
 * 1 in 2^112.
 */
export function isPlaceholderId(id: string): boolean {
  const bytes = Buffer.from(id, 'hex')
  const step = (at: number): number => (bytes[at]! - bytes[at - 1]!) & 0xff
  return bytes.every((_, at) => at < 2 || step(at) === step(1))
}
