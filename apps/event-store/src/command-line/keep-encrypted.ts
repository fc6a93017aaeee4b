import type { Ask } from './credentials.ts'
import type { CommandRun } from './run-command.ts'

/**
 * Returns an `ask` function for the members' URLs, which the nodes report. If the user has given a token and only
 * `https://` URLs, that function treats a plain URL as one at which nothing answers, and warns about it once.
 */
export function keepEncrypted({ ask, token, warn }: CommandRun, given: readonly string[]): Ask {
  if (token === undefined || !given.every(isEncrypted)) return ask
  const warned = new Set<string>()
  return async (url, options) => {
    if (isEncrypted(url)) return ask(url, options)
    const { origin } = new URL(url)
    const why = `${origin} was not asked, because your token would be sent unencrypted`
    if (!warned.has(origin)) warn(`${why}: give that member an https:// URL, in the config files or with "synod members add"`)
    warned.add(origin)
    throw new Error(why)
  }
}

function isEncrypted(url: string): boolean {
  return /^https:/i.test(url)
}
