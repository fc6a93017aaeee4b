import { createHash, randomBytes } from 'node:crypto'

/** Returns a random, unguessable token. */
export function createToken(): string {
  return randomBytes(32).toString('base64url')
}

/**
 * Returns the hash of a token, in the form in which the access file stores it. Tokens are random, so a fast hash is
 * enough.
 */
export function hashOfToken(token: string): string {
  return `sha256:${createHash('sha256').update(token).digest('hex')}`
}
