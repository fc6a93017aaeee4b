/** Parses bodies as JSON: they must be UTF-8, not nested too deeply, and have the shape that the route expects. */
import { decodeText, type Bytes } from '@synod/codec'
import type { z } from 'zod'
import { invalidArgument, tooLarge, type HttpError } from '../http-error.ts'
import { jsonProblem, membersOfObject, membersOfObjects, nameOf, outlineOf, type JsonMember } from './json-members.ts'
import { parseShape } from './json-shapes.ts'

/**
 * The maximum total number of entries in all lists of a request. Even the largest valid append stays below it. Without
 * this limit, parsing and validating a huge list would take a lot of time and memory.
 */
const entriesMax = 131_072
/** Like `entriesMax`, but for the keys in all objects of an append. */
const appendKeysMax = 98_304
/** The maximum number of keys in any request other than an append. The largest stream metadata needs less than half. */
const jsonKeysMax = 8192
/**
 * A text up to this size is parsed directly, which is faster than removing its payloads first. It is too short to
 * exceed `entriesMax` or `jsonKeysMax`.
 */
const shortBytesMax = 4096
/** The keys that hold an event's payload. */
export const payloadKeys: readonly string[] = ['data', 'metadata']

/**
 * Parses the JSON of a request. `refuse` creates the error from a description of the problem, such as "is not UTF-8".
 * In an append, data and metadata are checked to be valid JSON, but are not always parsed: the result may have the
 * placeholder 0 instead. Their contents do not count towards `entriesMax` and `appendKeysMax`.
 */
export function parseRequest(bytes: Bytes, depthMax: number, refuse: (what: string) => HttpError, kind?: 'append'): unknown {
  const problem = jsonProblem(bytes, depthMax)
  if (problem !== undefined) throw refuse(problem)
  if (bytes.length <= shortBytesMax) return JSON.parse(decodeText(bytes))
  const [skipped, keysMax] = kind === 'append' ? [payloadKeys, appendKeysMax] : [[], jsonKeysMax]
  const { text, entries, keys } = outlineOf(bytes, skipped, keysMax)
  if (entries > entriesMax) throw tooLarge(`the request has more than ${entriesMax} array elements in total: split it`)
  if (keys > keysMax) throw tooLarge(`the request has more than ${keysMax} object keys in total: split it`)
  return JSON.parse(text)
}

/** Parses a body as JSON. `shape` describes the expected body, for the error message. @throws HttpError 400, 413 */
export function parseBody(body: Bytes, jsonDepthMax: number, shape: string, kind?: 'append'): unknown {
  if (body.length === 0) throw invalidArgument(`the body is empty: it must be ${shape}`)
  return parseRequest(body, jsonDepthMax, (what) => invalidArgument(`the body ${what}`), kind)
}

/**
 * Parses a body, which must be a single JSON object that matches the schema. No key may appear twice. If the schema is
 * optional, the body may be empty.
 * @throws HttpError 400, 413
 */
export function objectBody<T>(body: Bytes, jsonDepthMax: number, schema: z.ZodType<T>): T {
  if (body.length === 0 && schema.isOptional()) return schema.parse(undefined)
  return checkObject(schema, parseBody(body, jsonDepthMax, 'an object'), body, '')
}

/** Like `checkShape`, but also refuses a key that appears twice in `text`, the JSON text of `parsed`. */
export function checkObject<T>(schema: z.ZodType<T>, parsed: unknown, text: Bytes, path: string): T {
  const value = checkShape(schema, parsed, path)
  // The `custom` metadata of a stream may be any JSON object, so its keys are not checked.
  refuseRepeatedKeys(membersOfObject(text), ['custom'])
  return value
}

/**
 * Refuses a key that appears twice in an object, or in a nested object. The values of the `skipped` keys are not
 * checked. Validate the shape first, to rule out deep nesting. This function is recursive, so deep nesting could
 * overflow the stack.
 * @throws the error that `refuse` creates from a description of the problem, by default HttpError 400
 */
export function refuseRepeatedKeys(
  members: readonly JsonMember[],
  skipped: readonly string[],
  refuse: (problem: string) => Error = invalidArgument,
): void {
  const check = (object: readonly JsonMember[], path: string): void => {
    for (const [key, text] of textsOf(object, (name, what) => refuse(`${path}${name} ${what}`))) {
      if (skipped.includes(key)) continue
      const first = String.fromCharCode(text[0]!)
      if (first === '{') check(membersOfObject(text), `${path}${key}.`)
      if (first === '[') membersOfObjects(text).forEach((item, at) => check(item, `${path}${key}.${at}.`))
    }
  }
  check(members, '')
}

/**
 * Maps each key of a JSON object to the JSON text of its value. Duplicate keys are refused, because different parsers
 * would read different values.
 * @throws the error that `refuse` creates, by default HttpError 400
 */
export function textsOf(
  members: readonly JsonMember[],
  refuse = (key: string, what: string): Error => invalidArgument(`${key} ${what}`),
): ReadonlyMap<string, Bytes> {
  const texts = new Map<string, Bytes>()
  for (const { key, value } of members) {
    const name = nameOf(key)
    if (texts.has(name)) throw refuse(name, 'appears twice')
    texts.set(name, value)
  }
  return texts
}

/**
 * Checks a value against a schema. The error message contains the path of the invalid field, prefixed with `what`.
 * @throws HttpError 400
 */
export function checkShape<T>(schema: z.ZodType<T>, value: unknown, what: string): T {
  const parsed = parseShape(schema, value)
  if (parsed.success) return parsed.data
  throw refuseShape(parsed.error.issues[0], what)
}

export function refuseShape(issue: z.core.$ZodIssue | undefined, what: string): HttpError {
  const field = [what, ...(issue?.path ?? [])]
    .map(String)
    .filter((part) => part !== '')
    .join('.')
  return invalidArgument(`${field === '' ? 'the body' : field}: ${issue === undefined ? 'is invalid' : problemOf(issue)}`, { field })
}

function problemOf(issue: z.core.$ZodIssue): string {
  if (issue.code !== 'unrecognized_keys') return issue.message
  const unknown = `has the unknown key ${JSON.stringify(issue.keys[0]?.slice(0, 64))}`
  // If the shape has no message of its own, zod's message only repeats all the unknown keys, at their full length.
  return issue.message.startsWith('Unrecognized key') ? unknown : `${unknown} and ${issue.message}`
}
