/** JavaScript can throw any value, not only an Error. These functions make such a value usable. */

/** Returns the message of an Error, or any other value as text. */
export function messageOf(thrown: unknown): string {
  try {
    return thrown instanceof Error ? thrown.message : String(thrown)
  } catch {
    // `String` throws for some objects, such as one without a prototype.
    return typeof thrown
  }
}

/** Returns an Error as it is, and wraps any other value in one. */
export function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(messageOf(thrown))
}
