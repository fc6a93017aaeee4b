import { ConfigError } from './config-error.ts'

/** Parses the text of a file or variable. `source` is its name. Throws a ConfigError if the text is not JSON. */
export function parseJson(source: string, text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (cause) {
    throw new ConfigError('config_invalid', `${source} is not JSON (${(cause as Error).message}): correct it, or restore it from a copy`, {
      cause,
    })
  }
}
