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

/**
 * Makes `instanceof` accept every error with this name. A package that implements a port may be installed separately
 * from Synod, with its own copy of the port's error class. A normal `instanceof` check would not recognise errors from
 * that copy.
 */
export function recogniseByName(type: abstract new (...parameters: never) => Error, name: string): void {
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      // A subclass inherits this method, but keeps the usual meaning of `instanceof`.
      if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, value)
      return value instanceof Error && value.name === name
    },
  })
}
