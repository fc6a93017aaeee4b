/**
 * Parsers for the values of options and arguments. Each throws commander's InvalidArgumentError, which is reported as a
 * usage error.
 */
import { InvalidArgumentError, Option, type Command } from 'commander'
import type { Expected } from '@synod/client'
import { expectedWords } from '@synod/event-record'

export function integer(min: number, max: number): (value: string) => number {
  return (value) => {
    const number = /^\d+$/.test(value) ? Number(value) : Number.NaN
    if (!(number >= min && number <= max)) throw new InvalidArgumentError(`It must be an integer from ${min} to ${max}.`)
    return number
  }
}

export function notEmpty(value: string): string {
  if (value === '') throw new InvalidArgumentError('It must not be empty.')
  return value
}

function oneOf(...words: readonly string[]): (value: string) => string {
  return (value) => {
    if (!words.includes(value)) throw new InvalidArgumentError(`It must be one of ${words.join(', ')}.`)
    return value
  }
}

/** An option that takes one of several words. Shell completion offers them. */
export function wordOption(flags: string, description: string, words: readonly string[]): Option {
  return new Option(flags, description).choices(words).argParser(oneOf(...words))
}

/** Parses a revision or a position. */
export function place(value: string): bigint {
  const number = /^\d{1,16}$/.test(value) ? BigInt(value) : -1n
  if (number < 0n || number > BigInt(Number.MAX_SAFE_INTEGER)) throw new InvalidArgumentError('It must be an integer from 0 to 2^53-1.')
  return number
}

/** Parses a position, or the word `end`. */
export function placeOrEnd(value: string): bigint | 'end' {
  if (value === 'end') return value
  if (!/^\d+$/.test(value)) throw new InvalidArgumentError('It must be a position, or end.')
  return place(value)
}

/** Collects the values of an argument that may be given several times. */
export function places(value: string, before: readonly bigint[] | undefined): readonly bigint[] {
  return [...(before ?? []), place(value)]
}

const expectedStates = `${expectedWords.join(', ')}, or the stream's last revision`

export function expectedOption(): Option {
  return new Option('--expected <state>', `expected state: ${expectedStates}`).argParser(expected)
}

function expected(value: string): Expected {
  const word = expectedWords.find((candidate) => candidate === value)
  if (word !== undefined) return word
  if (!/^\d+$/.test(value)) throw new InvalidArgumentError(`It must be ${expectedStates}.`)
  return place(value)
}

/** Parses one URL. */
export function nodeUrl(value: string): string {
  const [url = '', ...more] = nodeUrls(value)
  if (more.length > 0) throw new InvalidArgumentError('Only one URL is allowed.')
  return url
}

/** Parses a list of URLs, and removes their trailing slashes, because the commands append paths to them. */
export function nodeUrls(value: string): readonly string[] {
  // Check this before splitting the list, because a password may contain a comma.
  if (value.includes('@')) throw new InvalidArgumentError('A URL must have no user name or password: use SYNOD_TOKEN or --token-file.')
  if (/[?#]/.test(value)) throw new InvalidArgumentError('A URL must have no query or fragment.')
  const urls = value.split(/[\s,]+/).filter((url) => url !== '')
  if (urls.length === 0 || urls.length > 64) throw new InvalidArgumentError('It must be 1 to 64 URLs, separated by commas.')
  for (const text of urls) {
    const protocol = URL.parse(text)?.protocol
    if (protocol !== 'http:' && protocol !== 'https:') {
      throw new InvalidArgumentError(`${JSON.stringify(text)} is not an http or https URL such as http://127.0.0.1:2113.`)
    }
  }
  return urls.map((url) => url.replace(/\/+$/, ''))
}

/**
 * Parses the path of a file or folder. A URL is refused right away, because it may contain a password. A usage error
 * hides the password, but a later error would print the whole URL.
 */
export function localPath(value: string): string {
  if (/^[a-z][\w+.-]+:\/\//i.test(notEmpty(value))) throw new InvalidArgumentError('It must be a path on this machine, not a URL.')
  return value
}

/**
 * Parses the path of a lock file. The path must end in `.lock`, so that a wrong path cannot destroy an unrelated file.
 * A node would mistake that file for a damaged lock, and replace it.
 */
export function lockPath(value: string): string {
  if (!localPath(value).endsWith('.lock'))
    throw new InvalidArgumentError('It must end in .lock, because the node overwrites this file and deletes it when it stops.')
  return value
}

export function seconds(value: string): number {
  const number = /^\d{1,5}(\.\d{1,3})?$/.test(value) ? Number(value) : Number.NaN
  if (!(number >= 0.1 && number <= 86_400)) throw new InvalidArgumentError('It must be a number of seconds from 0.1 to 86400.')
  return number
}

/** Parses a time. The time zone is required, because the user and the nodes may be in different zones. */
export function moment(value: string): Date {
  const time = new Date(/^\d{4}-\d\d-\d\dT\d\d:\d\d.*(Z|[+-]\d\d:\d\d)$/.test(value) ? value : Number.NaN)
  if (Number.isNaN(time.getTime()))
    throw new InvalidArgumentError('It must be a time with a time zone, such as 2026-12-24T14:05:00Z or 2026-12-24T15:05:00+01:00.')
  // `Date` accepts up to 31 days in every month, and carries the excess over into the next month.
  const day = value.slice(0, 10)
  if (!new Date(day).toISOString().startsWith(day)) throw new InvalidArgumentError(`The date ${day} does not exist.`)
  return time
}

/** Collects the values of an option that may be given several times. */
export function collected(value: string, before: readonly string[] | undefined): readonly string[] {
  return [...(before ?? []), value]
}

/**
 * Makes a command and all of its subcommands refuse a second value for an option that takes only one. Commander would
 * silently keep the last value. Call this function after all options have been added.
 */
export function refuseSecondValues(command: Command): Command {
  for (const option of command.options) {
    if (option.variadic || option.parseArg === collected) continue
    const values = new Set<unknown>()
    command.on(`option:${option.name()}`, (value) => {
      if (values.add(value).size > 1) command.error(`error: option '${option.flags}' takes only one value: give it once`)
    })
  }
  for (const subcommand of command.commands) refuseSecondValues(subcommand)
  return command
}
