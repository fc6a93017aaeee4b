/**
 * Argument checks that are shared by many requests. They do not trust the declared TypeScript types, because values
 * from HTTP requests may not match them. A failed check throws an EventStoreError `invalid_argument` or `too_large`.
 */
import { consistencies, expectedWords, type Consistency, type Expected } from '@synod/event-record'
import { principalBytesMax } from '@synod/log'
import { invalid, tooLarge } from './event-store-error.ts'
import type { EventLimits } from './limits/event-limits.ts'

/** Validates a stream name. Accepts names that begin with `$`, because callers may read such system streams. */
export function checkStreamName(stream: string, limits: EventLimits): void {
  checkName('stream name', stream, limits.streamNameBytesMax)
}

/** The largest `limit` of a read. */
export const readEventsMax = 4096

export function checkCount(name: string, value: number, max: number): void {
  if (!Number.isSafeInteger(value) || value < 1 || value > max)
    throw invalid(`${name} must be an integer from 1 to ${max}, not ${String(value)}`)
}

export function checkInteger(name: string, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0) throw invalid(`${name} must be an integer from 0 to 2^53 - 1, not ${String(value)}`)
}

export function checkConsistency(consistency: Consistency): void {
  if (!consistencies.includes(consistency)) throw invalid(`consistency must be ${consistencies.join(' or ')}, not ${String(consistency)}`)
}

export function checkExpected(expected: Expected): void {
  if (typeof expected === 'number' ? Number.isSafeInteger(expected) && expected >= 0 : expectedWords.includes(expected)) return
  throw invalid(`expected must be ${expectedWords.join(', ')} or a revision (an integer from 0 to 2^53 - 1), not ${describe(expected)}`)
}

/** Validates a string and returns its length in bytes. Refuses lone surrogates, which cannot be encoded as UTF-8. */
export function checkText(what: string, text: string, bytesMax: number): number {
  if (typeof text !== 'string') throw invalid(`${what} must be a string, not ${describe(text)}`)
  if (!text.isWellFormed()) throw invalid(`${what} must be well-formed Unicode`)
  const bytes = Buffer.byteLength(text)
  if (bytes > bytesMax) throw tooLarge(`bytes of ${what}`, bytes, bytesMax)
  return bytes
}

/** Like `checkText`, but also refuses the empty string. */
export function checkName(what: string, name: string, bytesMax: number): number {
  if (name === '') throw invalid(`${what} must not be empty`)
  return checkText(what, name, bytesMax)
}

export function checkPrincipal(principal: string): void {
  checkText('principal', principal, principalBytesMax)
}

export function describe(value: unknown): string {
  return (JSON.stringify(value) ?? String(value)).slice(0, 64)
}

/** Throws if there is a reason for a refusal, such as the result of `whySystemName`. */
export function refuse(why: string | undefined): void {
  if (why !== undefined) throw invalid(why)
}
