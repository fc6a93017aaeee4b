/**
 * Validates a JSON text and finds its members without building the values, so the time depends only on the length of
 * the text. In contrast, `JSON.parse` takes seconds for a few megabytes of keys that are all different.
 *
 * Check a text with `jsonProblem` first, because the other functions need valid JSON. None of them recurse, so deep
 * nesting is harmless.
 */
import { isUtf8 } from 'node:buffer'
import { decodeName, decodeText, type Bytes } from '@synod/codec'

const quote = 0x22
const backslash = 0x5c
const comma = 0x2c
const colon = 0x3a
const openBracket = 0x5b
const closeBracket = 0x5d
const openBrace = 0x7b
const closeBrace = 0x7d
const plus = 0x2b
const minus = 0x2d
const dot = 0x2e
const zero = 0x30
const nine = 0x39
const upperE = 0x45
const lowerE = 0x65
const lowerU = 0x75
const words = ['true', 'false', 'null'].map((word) => Buffer.from(word))
/** Returns a table that has 1 for each matching byte. One lookup is much faster than several comparisons. */
const tableOf = (pattern: RegExp) => Uint8Array.from({ length: 256 }, (_, byte) => Number(pattern.test(String.fromCharCode(byte))))
/** The bytes that stand for themselves in a string: all but quotes, backslashes and control characters. */
const plainBytes = tableOf(/[^"\\]/).fill(0, 0, 0x20)
const shortEscapes = tableOf(/["\\/bfnrt]/)
const hexDigits = tableOf(/[\da-fA-F]/)
const spaces = tableOf(/[ \n\r\t]/)
const quotesAndBrackets = tableOf(/["[\]{}]/)
/**
 * Returned in place of an index if the text is not valid JSON. The value lies beyond the end of any text, so it also
 * ends every loop.
 */
const invalid = 2 ** 30

/**
 * The maximum length of a JSON number, in characters. Many languages refuse longer numbers, or take minutes to parse
 * them.
 */
const numberLengthMax = 1_000
/**
 * The maximum number of objects and arrays in a request. Parsing a million of them takes half a second, even if they
 * are empty.
 */
const partsMax = 524_288

/**
 * Counts the objects and arrays in all JSON texts of a request, against one shared limit. Short texts are not counted.
 */
export class JsonParts {
  left = partsMax
}

/**
 * Returns the reason why a text is refused, if there is one: it is not JSON in UTF-8, it is nested more deeply than
 * `depthMax`, it has too many objects and arrays, or it has a number with too many digits. Works on any bytes.
 */
export function jsonProblem(bytes: Bytes, depthMax: number, parts = new JsonParts()): string | undefined {
  if (!isUtf8(bytes)) return 'is not UTF-8'
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return 'begins with a byte order mark: use UTF-8 without one'
  const isCounted = bytes.length > Math.min(depthMax, numberLengthMax)
  /** The byte that closes the innermost open object or array. `outer` has the closing bytes of the enclosing levels. */
  let closer: number | undefined
  const outer: (number | undefined)[] = []
  let at = skipSpace(bytes, 0)
  for (;;) {
    if (closer === closeBrace) {
      const end = bytes[at] === quote ? endOfString(bytes, at) : invalid
      if (end === invalid) return notJson('a valid key in double quotes', at)
      at = skipSpace(bytes, end)
      if (bytes[at] !== colon) return notJson('a colon', at)
      at = skipSpace(bytes, at + 1)
    }
    const first = bytes[at]
    if (opens(first)) {
      if (outer.push(closer) > depthMax) return `is nested more than ${depthMax} levels deep: flatten it`
      if (isCounted && --parts.left < 0) return `has more than ${partsMax} objects and arrays: split it`
      closer = first === openBrace ? closeBrace : closeBracket
      at = skipSpace(bytes, at + 1)
      if (bytes[at] !== closer) continue
    } else {
      const end = endOfValidScalar(bytes, at)
      if (end === invalid) return notJson('a valid value', at)
      if (first !== quote && end - at > numberLengthMax)
        return `has a number of more than ${numberLengthMax} characters: write it as a string`
      at = skipSpace(bytes, end)
    }
    while (closer !== undefined && bytes[at] === closer) {
      closer = outer.pop()
      at = skipSpace(bytes, at + 1)
    }
    if (closer === undefined) return at === bytes.length ? undefined : notJson('the end of the text', at)
    if (bytes[at] !== comma) return notJson(`a comma or ${String.fromCharCode(closer)}`, at)
    at = skipSpace(bytes, at + 1)
  }
}

function notJson(expected: string, at: number): string {
  return `is not JSON: expected ${expected} at byte ${at}`
}

function endOfValidScalar(bytes: Bytes, from: number): number {
  const first = bytes[from]
  if (first === quote) return endOfString(bytes, from)
  return first === minus || isDigit(first) ? endOfValidNumber(bytes, from) : endOfValidWord(bytes, from)
}

function endOfValidNumber(bytes: Bytes, from: number): number {
  let at = bytes[from] === minus ? from + 1 : from
  at = bytes[at] === zero ? at + 1 : endOfDigits(bytes, at)
  if (bytes[at] === dot) at = endOfDigits(bytes, at + 1)
  if (bytes[at] !== lowerE && bytes[at] !== upperE) return at
  return endOfDigits(bytes, bytes[at + 1] === plus || bytes[at + 1] === minus ? at + 2 : at + 1)
}

function endOfDigits(bytes: Bytes, from: number): number {
  let at = from
  while (isDigit(bytes[at])) at++
  return at === from ? invalid : at
}

function isDigit(byte: number | undefined): boolean {
  return byte !== undefined && byte >= zero && byte <= nine
}

function endOfValidWord(bytes: Bytes, from: number): number {
  for (const word of words) {
    let length = 0
    while (length < word.length && bytes[from + length] === word[length]) length++
    if (length === word.length) return from + length
  }
  return invalid
}

/**
 * Returns a valid JSON text with 0 in place of each object or array that is the value of a `skipped` key. Also counts
 * the keys and the list entries that remain. If there are more than `keysMax` keys, the result is incomplete.
 */
export function outlineOf(
  bytes: Bytes,
  skipped: readonly string[],
  keysMax: number,
): { readonly text: string; readonly keys: number; readonly entries: number } {
  let text = ''
  /** The start of the bytes that are not in `text` yet. */
  let rest = 0
  let keys = 0
  /** The number of values in objects and lists. */
  let values = 0
  for (let at = 0; at < bytes.length && keys <= keysMax;) {
    const from = at
    const byte = bytes[from]
    const end = byte === quote ? endOfString(bytes, from) : from + 1
    at = skipSpace(bytes, end)
    if (byte === comma || (opens(byte) && !endsScalar(bytes[at]))) values++
    if (byte !== quote || bytes[at] !== colon) continue
    keys++
    at = skipSpace(bytes, at + 1)
    if (opens(bytes[at]) && skipped.includes(nameOf(bytes.subarray(from, end)))) {
      text += `${decodeText(bytes.subarray(rest, at))}0`
      rest = at = endOfValue(bytes, at)
    }
  }
  return { text: text + decodeText(bytes.subarray(rest)), keys, entries: values - keys }
}

function opens(byte: number | undefined): boolean {
  return byte === openBracket || byte === openBrace
}

/** Decodes a key from its JSON text, which includes the quotes. */
export function nameOf(key: Bytes): string {
  const text = decodeName(key, 1, key.length - 1)
  return text.includes('\\') ? String(JSON.parse(`"${text}"`)) : text
}

export interface JsonMember {
  /** The key as JSON text, including its quotes. */
  readonly key: Bytes
  readonly value: Bytes
}

/** Returns the members of a valid JSON object, in order. They share the memory of `bytes`. */
export function membersOfObject(bytes: Bytes): JsonMember[] {
  return membersAt(bytes, skipSpace(bytes, 0)).members
}

/** Returns the members of each object in a valid JSON array of objects, in order. They share the memory of `bytes`. */
export function membersOfObjects(bytes: Bytes): JsonMember[][] {
  const objects: JsonMember[][] = []
  let at = skipSpace(bytes, 0) + 1
  for (;;) {
    at = skipSpace(bytes, at)
    if (bytes[at] !== openBrace) return objects
    const { members, end } = membersAt(bytes, at)
    objects.push(members)
    at = skipSpace(bytes, end)
    if (bytes[at] === comma) at++
  }
}

/** Reads the object that opens at `from`. Returns its members, and `end`, the index after its closing brace. */
function membersAt(bytes: Bytes, from: number): { readonly members: JsonMember[]; readonly end: number } {
  const members: JsonMember[] = []
  let at = skipSpace(bytes, from + 1)
  while (bytes[at] === quote) {
    const keyEnd = endOfString(bytes, at)
    const valueStart = skipSpace(bytes, skipSpace(bytes, keyEnd) + 1)
    const valueEnd = endOfValue(bytes, valueStart)
    members.push({ key: bytes.subarray(at, keyEnd), value: bytes.subarray(valueStart, valueEnd) })
    at = skipSpace(bytes, valueEnd)
    if (bytes[at] === comma) at = skipSpace(bytes, at + 1)
  }
  return { members, end: at + 1 }
}

function skipSpace(bytes: Bytes, from: number): number {
  let at = from
  while (at < bytes.length && isSpace(bytes[at])) at++
  return at
}

function isSpace(byte: number | undefined): boolean {
  return spaces[byte ?? 0] === 1
}

/** Returns the index after the string's closing quote, or `invalid`. */
function endOfString(bytes: Bytes, from: number): number {
  const { length } = bytes
  for (let at = from + 1; ; at++) {
    while (at < length && plainBytes[bytes[at]!] === 1) at++
    if (bytes[at] === quote) return at + 1
    if (bytes[at] !== backslash) return invalid
    if (shortEscapes[bytes[++at] ?? 0] === 1) continue
    if (bytes[at] !== lowerU) return invalid
    for (let digit = 0; digit < 4; digit++) if (hexDigits[bytes[++at] ?? 0] !== 1) return invalid
  }
}

function endOfValue(bytes: Bytes, from: number): number {
  const first = bytes[from]
  if (first === quote) return endOfString(bytes, from)
  let at = from
  if (opens(first)) {
    let depth = 0
    for (const { length } = bytes; at < length; at++) {
      const byte = bytes[at]!
      if (quotesAndBrackets[byte] === 0) continue
      if (byte === quote) at = endOfString(bytes, at) - 1
      else if (opens(byte)) depth++
      else if (--depth === 0) return at + 1
    }
    return at
  }
  while (at < bytes.length && !endsScalar(bytes[at])) at++
  return at
}

function endsScalar(byte: number | undefined): boolean {
  return byte === comma || byte === closeBrace || byte === closeBracket || byte === colon || isSpace(byte)
}
