import { InvalidArgumentError } from './client-error.ts'

/**
 * Returns a value as JSON text. As with JSON.stringify, `toJSON` is called, and a key whose value is undefined is
 * left out. `what` names the value in error messages.
 * @throws InvalidArgumentError for everything else that JSON would leave out or change: functions, symbols, bigints,
 * NaN, infinities, cycles, invalid dates, and objects such as a Map, whose content is not in their properties.
 */
export function toJson(value: unknown, what: string): string {
  try {
    const text = JSON.stringify(value)
    requireSerializable(value)
    return text
  } catch (cause) {
    throw new InvalidArgumentError(`${what} cannot be represented as JSON (${(cause as Error).message.split('\n')[0]})`, { cause })
  }
}

/**
 * Throws if the value contains something that JSON cannot represent, such as a function, NaN or a Map. Undefined
 * properties and objects with `toJSON` are allowed.
 *
 * `key` is the value's index or key in its parent, and is undefined for the top-level value. `isConverted` is true if
 * the value is the result of a `toJSON` call. JSON.stringify does not call `toJSON` again on that result.
 */
function requireSerializable(value: unknown, key?: string | number, isConverted = false): void {
  if (typeof value === 'function' || typeof value === 'symbol' || (value === undefined && typeof key !== 'string'))
    throw notJson(typeof value, key)
  if (typeof value === 'number' && !Number.isFinite(value)) throw notJson(String(value), key)
  if (typeof value !== 'object' || value === null) return
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) requireSerializable(value[index], index)
    return
  }
  if (value instanceof Date && Number.isNaN(value.getTime())) throw notJson('an invalid Date', key)
  if (!isConverted && 'toJSON' in value && typeof value.toJSON === 'function')
    return requireSerializable(value.toJSON(String(key ?? '')), key, true)
  const tag = Object.prototype.toString.call(value)
  if (tag !== '[object Object]') throw notJson(tag.slice('[object '.length, -1), key)
  for (const name of Object.keys(value)) requireSerializable((value as Readonly<Record<string, unknown>>)[name], name)
}

/**
 * Whether a value consists only of primitives, lists and plain objects, and is therefore the same after a round trip
 * through JSON. Returns false for a Date, an instance of a class, or an object with a key whose value is undefined.
 * Call this only with values that `toJson` has accepted.
 */
export function isPlainJson(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return value !== undefined
  if (Array.isArray(value)) return value.every(isPlainJson)
  return value.constructor === Object && !('toJSON' in value) && Object.values(value).every(isPlainJson)
}

/** Whether a value is a Uint8Array of any realm. In tests with jsdom, `instanceof` is false for Node's Buffers. */
export function isBytes(value: unknown): value is Uint8Array {
  return Object.prototype.toString.call(value) === '[object Uint8Array]'
}

function notJson(what: string, key: string | number | undefined): TypeError {
  const location = key === undefined ? '' : typeof key === 'number' ? ` at index ${key} of a list` : ` at ${JSON.stringify(key)}`
  return new TypeError(`${what}${location} is not a JSON value`)
}
