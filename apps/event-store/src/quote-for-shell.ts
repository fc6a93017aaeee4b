/** Returns the text as a single word for a POSIX shell. Adds quotes only if they are needed. */
export function quoteForShell(text: string): string {
  return /^[\w.,/:@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}
