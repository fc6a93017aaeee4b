import { ConfigError } from './config-error.ts'

/** V8 quotes this many characters before an unexpected token. */
const excerptCharacters = 10

/** Parses the text of a file or variable. `source` is its name. Throws a ConfigError if the text is not JSON. */
export function parseJson(source: string, text: string): unknown {
  try {
    return JSON.parse(withoutByteOrderMark(text))
  } catch (error) {
    // The parser's error is not kept as the cause, because it may quote a password, and the node would log it.
    const problem = withoutExcerpt((error as Error).message, text)
    throw new ConfigError('config_invalid', `${source} is not JSON (${problem}): correct it, or restore it from a copy`)
  }
}

/** Removes the byte order mark that some editors put at the beginning of a file. */
export function withoutByteOrderMark(text: string): string {
  return text.replace(/^\uFEFF/, '')
}

/**
 * An error message from `JSON.parse` may quote the text, which may contain a password. This function replaces such a
 * message with one that only says where the error is.
 */
function withoutExcerpt(message: string, text: string): string {
  const [, dots, excerpt] = /(?:^|', )(\.\.\.)?"(.*)"(?:\.\.\.)? is not valid JSON$/s.exec(message) ?? []
  if (excerpt === undefined) return message
  if (dots === undefined) return 'unexpected text near the beginning'
  const at = text.indexOf(excerpt) + excerptCharacters
  return `unexpected text near line ${text.slice(0, at).split('\n').length}`
}
