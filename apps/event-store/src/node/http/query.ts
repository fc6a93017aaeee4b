/**
 * Query parameters. A route declares them as the zod shape `schema.querystring`. Parsing is strict: each parameter must
 * be known and have an allowed value, and only lists may be given more than once. Each parameter's error message must
 * describe the allowed values, because it is inserted after "but must be".
 */
import { z } from 'zod'
import { hintOf } from '../../config/nearest-name.ts'
import { invalidArgument, type HttpError } from './http-error.ts'
import { parseShape } from './json/json-shapes.ts'

/** Parses `a=1&b=2`. @throws HttpError 400 */
export function parseQuery<T>(text: string, shape: z.ZodObject & z.ZodType<T>): T {
  const known = Object.keys(shape.shape)
  const given: Record<string, string> = {}
  for (const part of text.split('&')) {
    if (part === '') continue
    const equals = part.indexOf('=')
    const name = decode(equals === -1 ? part : part.slice(0, equals))
    if (!known.includes(name)) throw unknownParameter(name, known)
    const value = equals === -1 ? '' : part.slice(equals + 1)
    const before = given[name]
    if (before !== undefined && !isList(shape.shape[name]))
      throw invalidArgument(`query parameter ${name} appears twice`, { parameter: name })
    given[name] = before === undefined ? value : `${before},${value}`
  }
  const parsed = parseShape<T>(shape, given)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  const parameter = String(issue?.path[0])
  throw invalidArgument(`${parameter} is ${quote(decode(given[parameter] ?? ''))}, but must be ${issue?.message}`, { parameter })
}

function unknownParameter(name: string, known: readonly string[]): HttpError {
  const allowed = known.length === 0 ? 'this request takes none' : hintOf(name, known, 'the known parameters are')
  return invalidArgument(`query parameter ${quote(name)} is unknown; ${allowed}`, { parameter: name.slice(0, 64) })
}

/** A parameter whose text is percent-decoded, converted with `convert`, and then checked against `shape`. */
export const decoded = <S extends z.ZodType>(shape: S, convert = (text: string): unknown => text) =>
  z.preprocess((text) => (typeof text === 'string' ? convert(decode(text)) : text), shape)

/** Returns a decimal integer as a number, and any other text unchanged. */
export const toNumber = (text: string): unknown => (/^(?:0|[1-9]\d{0,15})$/.test(text) ? Number(text) : text)

export function integerParameter(min: number, max = Number.MAX_SAFE_INTEGER) {
  const allowed = `an integer from ${min} to ${max}`
  return decoded(z.int(allowed).min(min, allowed).max(max, allowed), toNumber)
}

export function wordParameter<const W extends readonly [string, ...string[]]>(...words: W) {
  return decoded(z.enum(words, words.join(' or ')))
}

/** A list of values that are separated by commas. A comma inside a value must be percent-encoded. */
export const listParameter = z.preprocess(
  (text) => (typeof text === 'string' ? text.split(',').map(decode) : text),
  z.array(z.string().min(1, 'one or more values, separated by commas')),
)

function isList(parameter: unknown): boolean {
  return parameter instanceof z.ZodExactOptional && parameter.unwrap() === listParameter
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    throw invalidArgument(`the query is not percent-encoded UTF-8 at ${quote(text)}`)
  }
}

function quote(text: string): string {
  return JSON.stringify(text.length > 64 ? `${text.slice(0, 64)}…` : text)
}
