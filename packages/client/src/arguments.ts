/**
 * Checks the caller's arguments at run time, because some callers use plain JavaScript. Each function throws an
 * InvalidArgumentError that says what is allowed. Names, queries and filters that are too large for a message are
 * refused with a TooLargeError.
 */
import { entriesMax, frameBytesMax, parseCheckpoint, type Start } from '@synod/client-protocol'
import {
  expectedWords,
  type AppendCondition,
  type EventFilter,
  type EventPlace,
  type EventQuery,
  type Expected as ExpectedMessage,
  type QueryItem,
  type StreamCheck,
} from '@synod/event-record'
import { InvalidArgumentError, TooLargeError } from './client-error.ts'
import type { SignalOption } from './signal-option.ts'

/**
 * The maximum size in bytes of a message's variable-length parts. This leaves 64 KiB of the frame for the message's
 * fixed-size parts.
 */
const messageBytesMax = frameBytesMax - 64 * 1024

export function toStream(stream: unknown): string {
  return toName(stream, 'a stream')
}

export function toExpected(expected: unknown = 'any'): ExpectedMessage {
  if (isPlace(expected)) return Number(expected)
  for (const word of expectedWords) if (word === expected) return word
  throw wrongArgument('expected', `${expectedWords.join(', ')} or a revision as a bigint from 0n to 2n**53n-1n`, expected)
}

/** Converts a revision or position to a number. Neither can exceed 2^53 - 1. */
export function toPlace(value: unknown, name: string): number | undefined {
  return value === undefined ? undefined : toRequiredPlace(value, name)
}

function toRequiredPlace(value: unknown, name: string): number {
  if (isPlace(value)) return Number(value)
  throw wrongArgument(name, 'a bigint from 0n to 2n**53n-1n', value)
}

/**
 * Where a subscription starts. If the first stored event is upcast to several events, `partsTaken` says how many of
 * them the reader already has (event-subscription.ts).
 */
export interface SubscriptionStart {
  readonly start: Start
  readonly partsTaken: number
}

export function toStart(from: unknown, after: unknown): SubscriptionStart {
  const place = toPlace(from, 'from')
  if (after === undefined) return { start: place === undefined ? { kind: 'beginning' } : { kind: 'from', from: place }, partsTaken: 0 }
  if (place !== undefined) throw new InvalidArgumentError('from and after cannot be combined: give only one of them')
  if (typeof after !== 'string') return { start: { kind: 'afterPosition', position: toRequiredPlace(after, 'after') }, partsTaken: 0 }
  const [, text = after, parts = '0'] = /^(.*)\+(\d{1,9})$/.exec(after) ?? []
  const checkpoint = parseCheckpoint(text)
  if (checkpoint === undefined) throw wrongArgument('after', 'the checkpoint of a message, or a position as a bigint', after)
  return { start: { kind: 'afterPosition', ...checkpoint }, partsTaken: Number(parts) }
}

/** Checks a limit. Returns Infinity if no limit is given. */
export function toLimit(limit: unknown = Infinity): number {
  return limit === Infinity ? limit : toCount(limit, 'limit')
}

/** Checks that the value is an integer from 1 to `max`. */
export function toCount(given: unknown, name: string, max = Number.MAX_SAFE_INTEGER): number {
  if (typeof given === 'number' && Number.isInteger(given) && given > 0 && given <= max) return given
  throw wrongArgument(name, `an integer from 1 to ${max}`, given)
}

/** Checks that the value is one of `allowed`. If no value is given, returns the first of them. */
export function toChoice<W extends string | boolean>(value: unknown, name: string, allowed: readonly [W, ...W[]]): W {
  if (value === undefined) return allowed[0]
  for (const word of allowed) if (word === value) return word
  throw wrongArgument(name, allowed.join(' or '), value)
}

/** Checks a query. Its only key must be `items`, with at least one entry. */
export function toQuery(query: unknown): EventQuery {
  const { items } = toStrictObject(query, 'a query', ['items'])
  const list = toItems(items)
  if (list === undefined)
    throw new InvalidArgumentError('a query needs at least one item: { items: [{ types, tags }] }. The item {} matches every event')
  checkEntryCount('query', [], list)
  return { items: list }
}

/** Checks a filter. Returns undefined if no filter is given. */
export function toFilter(filter: unknown): EventFilter | undefined {
  if (filter === undefined) return undefined
  const { items, prefixes, categories } = toStrictObject(filter, 'filter', ['items', 'prefixes', 'categories'])
  const parts = { items: toItems(items), prefixes: toTexts(prefixes, 'prefixes'), categories: toTexts(categories, 'categories') }
  checkEntryCount('filter', [parts.prefixes, parts.categories], parts.items)
  checkByteSize('the filter', 3 * JSON.stringify(parts).length)
  return parts
}

export function toCondition(condition: unknown): AppendCondition {
  const { failIfEventsMatch, after } = toStrictObject(condition, 'condition', ['failIfEventsMatch', 'after'])
  return { after: toPlace(after, 'after'), failIfEventsMatch: toQuery(failIfEventsMatch) }
}

export function toChecks(checks: unknown): readonly StreamCheck[] {
  return toArray(checks, 'checks').map((check) => {
    const { stream, expected } = toObject(check, 'a check', '{ stream, expected }')
    if (expected === undefined) throw new InvalidArgumentError(`the check of stream ${show(stream)} needs an expected revision`)
    return { stream: toStream(stream), expected: toExpected(expected) }
  })
}

export function toVisible(visible: unknown): readonly EventPlace[] {
  return toArray(visible, 'visible').map((event) => {
    const { stream, revision, position } = toObject(event, 'an event in visible', '{ stream, revision, position }')
    return { stream: toStream(stream), revision: toRequiredPlace(revision, 'revision'), position: toRequiredPlace(position, 'position') }
  })
}

/** Checks the name of a stream, a group or a consumer. */
export function toName(given: unknown, thing: string): string {
  const name = toNonEmptyText(given, `the name of ${thing}`)
  checkByteSize('the name', 3 * name.length)
  return name
}

export function toNonEmptyText(given: unknown, name: string): string {
  if (given === '') throw new InvalidArgumentError(`${name} must not be empty`)
  return toText(given, name)
}

/** Checks a string argument. The empty string is allowed. */
export function toText(given: unknown, name: string): string {
  if (typeof given === 'string' && given.isWellFormed()) return given
  throw wrongArgument(name, 'a well-formed string', given)
}

export function toArray(given: unknown, name: string): readonly unknown[] {
  if (Array.isArray(given)) return given as readonly unknown[]
  throw wrongArgument(name, 'a list', given)
}

export function toObject(given: unknown, name: string, like: string): Readonly<Record<string, unknown>> {
  if (typeof given === 'object' && given !== null && !Array.isArray(given)) return given as Readonly<Record<string, unknown>>
  throw wrongArgument(name, `an object such as ${like}`, given)
}

/**
 * Checks that the value is an object with no other keys than `allowed`. Otherwise a filter with a misspelt key would
 * let every event pass. A key whose value is undefined counts as absent.
 */
export function toStrictObject<K extends string>(given: unknown, name: string, allowed: readonly K[]): Readonly<Record<K, unknown>> {
  // Check `Symbol.toStringTag`. A promise or a signal has no keys of its own, so it would pass the key check below.
  if (Object.prototype.toString.call(given) !== '[object Object]')
    throw wrongArgument(name, `an object such as { ${allowed.join(', ')} }`, given)
  const object = given as Readonly<Record<string, unknown>>
  const unknown = Object.keys(object).find((key) => object[key] !== undefined && !allowed.includes(key as K))
  if (unknown === undefined) return object
  throw new InvalidArgumentError(`${name} has an unknown key ${show(unknown)} (allowed: ${allowed.join(', ')})`)
}

/**
 * Checks the options of a method, which may only have `signal` and the given keys. Otherwise an append with a misspelt
 * `expected` would be stored without any check. Returns the options.
 */
export function toOptions<O extends SignalOption>(options: O, ...keys: readonly (keyof O & string)[]): O {
  toStrictObject(options, 'options', [...keys, 'signal'])
  // `instanceof` would refuse a signal from another realm, for example in Jest.
  if (options.signal === undefined || typeof options.signal?.aborted === 'boolean') return options
  throw wrongArgument('signal', 'an AbortSignal', options.signal)
}

function toItems(items: unknown = []): readonly QueryItem[] | undefined {
  const list = toArray(items, 'items').map((item) => {
    const { types, tags } = toStrictObject(item, 'an item of a query', ['types', 'tags'])
    return { types: toTexts(types, 'types'), tags: toTexts(tags, 'tags') }
  })
  return list.length === 0 ? undefined : list
}

/**
 * Throws if the lists have more entries in total than a message can hold. Without this check, a node would close the
 * connection every time the message was sent.
 * @throws TooLargeError
 */
export function checkEntryCount(
  what: 'query' | 'filter' | 'append',
  lists: readonly (readonly unknown[] | undefined)[],
  items: readonly QueryItem[] = [],
): void {
  let entries = items.length
  for (const list of lists) entries += list?.length ?? 0
  for (const { types = [], tags = [] } of items) entries += types.length + tags.length
  if (entries > entriesMax)
    throw new TooLargeError(`the ${what} has ${entries} entries in its lists, but a message holds at most ${entriesMax}: split it`)
}

/**
 * Throws if a value may be too large for a message. Without this check, a node would close the connection every time
 * the message was sent. `bytes` is an upper bound on the value's size. Callers count 3 bytes for each UTF-16 code unit
 * of a string, which is the most that a unit can take in UTF-8.
 * @throws TooLargeError
 */
export function checkByteSize(what: string, bytes: number): void {
  if (bytes > messageBytesMax)
    throw new TooLargeError(`${what} has up to ${bytes} bytes, but a message holds at most ${messageBytesMax}: make it smaller`)
}

/** Checks a list of strings. Returns undefined if the list is absent or empty. */
export function toTexts(texts: unknown, name: string): readonly string[] | undefined {
  if (texts === undefined) return undefined
  const list = [...toArray(texts, name)].map((text, index) => toText(text, `${name}[${index}]`))
  return list.length === 0 ? undefined : list
}

function isPlace(value: unknown): boolean {
  return typeof value === 'bigint' && value >= 0 && value <= Number.MAX_SAFE_INTEGER
}

/** Returns an error that says what an argument must be, and what the caller gave instead. */
export function wrongArgument(name: string, wanted: string, given: unknown): InvalidArgumentError {
  return new InvalidArgumentError(`${name} must be ${wanted}, not ${show(given)}`)
}

/** Describes a wrong value in an error message. Unlike JSON.stringify, this never throws. */
function show(value: unknown): string {
  // Leave out the places where a connection string has its secret: after `password=` or `token=`, and before an `@`.
  if (typeof value === 'string')
    return JSON.stringify(
      value
        .replace(/((password|token) *=(.*@)?).*/is, '$1…')
        .replace(/^.+@/s, '…@')
        .slice(0, 64),
    )
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return 'a function'
  if (typeof value !== 'object' || value === null) return String(value).slice(0, 64)
  return Array.isArray(value) ? 'a list' : ((value as { readonly [Symbol.toStringTag]?: string })[Symbol.toStringTag] ?? 'an object')
}
