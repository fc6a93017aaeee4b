/**
 * Checks for names that callers may not use when they write. These rules apply only to callers: the format of commands
 * and records allows every name, so that the system can use the reserved ones later. Each function returns why the name
 * is refused, or undefined if it is allowed.
 */

/**
 * Streams and event types whose names begin with `$` belong to the system. Callers can read them, but not write them.
 */
export function whySystemName(what: string, name: string): string | undefined {
  return name.startsWith('$') ? `${what} ${JSON.stringify(name)}: names that begin with $ are reserved for the system` : undefined
}

/** Most URL libraries treat `.` and `..` as relative path segments, even if they are percent-encoded. */
export function whyDotSegment(what: string, name: string | undefined): string | undefined {
  if (name !== '.' && name !== '..') return undefined
  return `a ${what} cannot be named ${JSON.stringify(name)}, because no URL can refer to such a ${what}`
}
