/** Parses bodies as JSON: they must be UTF-8, not nested too deeply, and have the shape that the route expects. */
import { decodeText, type Bytes } from '@synod/codec'
import type { z } from 'zod'
import { invalidArgument, tooLarge, type HttpError } from '../http-error.ts'
import { jsonExcess, membersOfObject, membersOfObjects, type JsonMember, type JsonParts } from './json-members.ts'

/**
 * The maximum total number of entries in all lists of a request. The largest append that a node accepts has fewer.
 * Without this limit, a huge list of invalid entries would produce an error for each entry, which would take a lot of
 * time and memory.
 */
const entriesMax = 131_072
/**
 * The keys that hold an event's payload. Lists inside a payload may be of any length, so they do not count towards
 * `entriesMax`.
 */
const payloadKeys: readonly string[] = ['data', 'metadata']

/** Like `parseJson`, but also enforces `entriesMax`. Use it for JSON that will be validated against a zod shape. */
export function parseRequest(bytes: Bytes, depthMax: number, refuse: (what: string) => HttpError): unknown {
  const value = parseJson(bytes, depthMax, refuse)
  if (entriesLeft(value, entriesMax) < 0) throw tooLarge(`the lists of the request have more than ${entriesMax} entries in all: split it`)
  return value
}

/**
 * Counts the entries of all lists in `value`, and returns `most` minus that count. Stops counting once the result is
 * negative.
 */
function entriesLeft(value: unknown, most: number): number {
  if (typeof value !== 'object' || value === null) return most
  let left = most
  if (Array.isArray(value)) {
    left -= value.length
    for (let at = 0; at < value.length && left >= 0; at++) left = entriesLeft(value[at], left)
  } else for (const [key, part] of Object.entries(value)) if (left >= 0 && !payloadKeys.includes(key)) left = entriesLeft(part, left)
  return left
}

/**
 * Parses a JSON text. `refuse` creates the error from a description of the problem, such as "is not UTF-8". If a
 * request has several JSON texts, pass the same `parts` for all of them, so that they share the limit on objects and
 * arrays.
 */
export function parseJson(bytes: Bytes, depthMax: number, refuse: (what: string) => HttpError, parts?: JsonParts): unknown {
  const excess = jsonExcess(bytes, depthMax, parts)
  if (excess !== undefined) throw refuse(excess)
  let text: string
  try {
    text = decodeText(bytes)
  } catch {
    throw refuse('is not UTF-8')
  }
  try {
    return JSON.parse(text)
  } catch (error) {
    throw refuse(`is not JSON: ${(error as Error).message.slice(0, 200)}`)
  }
}

/** Parses a body as JSON. `shape` describes the expected body, for the error message. @throws HttpError 400, 413 */
export function parseBody(body: Bytes, jsonDepthMax: number, shape: string): unknown {
  if (body.length === 0) throw invalidArgument(`the body is empty: it must be ${shape}`)
  return parseRequest(body, jsonDepthMax, (what) => invalidArgument(`the body ${what}`))
}

/**
 * Parses a body, which must be a single JSON object that matches the schema. No key may appear twice.
 * @throws HttpError 400, 413
 */
export function objectBody<T>(body: Bytes, jsonDepthMax: number, schema: z.ZodType<T>): T {
  const value = shapedAs(schema, parseBody(body, jsonDepthMax, 'an object'), '')
  // The `custom` metadata of a stream may be any JSON object, so its keys are not checked.
  refuseRepeatedKeys(membersOfObject(body), ['custom'])
  return value
}

/**
 * Refuses a key that appears twice in an object, or in a nested object. Payloads and the values of the `skipped` keys
 * are not checked. Validate the shape first, to rule out deep nesting. This function is recursive, so deep nesting
 * could overflow the stack.
 * @throws the error that `refuse` creates from a description of the problem, by default HttpError 400
 */
export function refuseRepeatedKeys(
  members: readonly JsonMember[],
  skipped: readonly string[] = [],
  refuse: (problem: string) => Error = invalidArgument,
): void {
  const check = (object: readonly JsonMember[], path: string): void => {
    for (const [key, text] of textsOf(object, (name, what) => refuse(`${path}${name} ${what}`))) {
      if (payloadKeys.includes(key) || skipped.includes(key)) continue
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
    const name = String(JSON.parse(decodeText(key)))
    if (texts.has(name)) throw refuse(name, 'appears twice')
    texts.set(name, value)
  }
  return texts
}

/**
 * Checks a value against a schema. The error message contains the path of the invalid field, prefixed with `what`.
 * @throws HttpError 400
 */
export function shapedAs<T>(schema: z.ZodType<T>, value: unknown, what: string): T {
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  throw refuseShape(parsed.error.issues[0], what)
}

export function refuseShape(issue: z.core.$ZodIssue | undefined, what: string): HttpError {
  const field = [what, ...(issue?.path ?? [])]
    .map(String)
    .filter((part) => part !== '')
    .join('.')
  const unknown = issue?.code === 'unrecognized_keys' ? `has the unknown key ${JSON.stringify(issue.keys[0]?.slice(0, 64))} and ` : ''
  return invalidArgument(`${field === '' ? 'the body' : field}: ${unknown}${issue?.message ?? 'is invalid'}`, { field })
}
