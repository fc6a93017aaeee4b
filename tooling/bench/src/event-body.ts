import { randomBytes } from 'node:crypto'

export const eventBytes = 256

export type EventBody = {
  readonly number: number
  readonly payload: string
}

const text = randomBytes(eventBytes).toString('base64url')

/**
 * Returns a value that has exactly `eventBytes` bytes as JSON. A single value cannot be compressed much, but all values
 * share the same payload.
 */
export function eventBody(number = 0): EventBody {
  const frameBytes = JSON.stringify({ number, payload: '' }).length
  return { number, payload: text.slice(0, eventBytes - frameBytes) }
}
