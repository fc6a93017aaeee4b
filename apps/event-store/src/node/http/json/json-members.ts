/**
 * Finds the members of a JSON text without building the values. Except for `jsonExcess`, these functions need valid
 * JSON, so check the text with `JSON.parse` first. They never recurse, so deep nesting is harmless.
 */
import type { Bytes } from '@synod/codec'

const quote = 0x22
const backslash = 0x5c
const comma = 0x2c
const colon = 0x3a
const openBracket = 0x5b
const closeBracket = 0x5d
const openBrace = 0x7b
const closeBrace = 0x7d

/**
 * The maximum number of characters in a number. Many languages refuse longer numbers, or take minutes to parse them.
 */
const numberLengthMax = 1_000
/**
 * The maximum number of objects and arrays in a request. Even if they are empty, a million take half a second to parse.
 */
const partsMax = 524_288

/**
 * Counts the objects and arrays in all JSON texts of a request, against one shared limit. Short texts are not counted,
 * because `jsonExcess` skips them.
 */
export class JsonParts {
  left = partsMax
}

/**
 * Returns the reason why a text is unsafe to parse, if there is one: brackets and braces that are nested more deeply
 * than `depthMax`, too many objects and arrays, or a number with too many digits. Works on any bytes, whether or not
 * they are JSON.
 */
export function jsonExcess(bytes: Bytes, depthMax: number, parts = new JsonParts()): string | undefined {
  // A text this short cannot exceed the depth or number limit, because each nesting level and each digit takes at least
  // one byte.
  if (bytes.length <= Math.min(depthMax, numberLengthMax)) return undefined
  let depth = 0
  /** Where the current number would start: just after the most recent byte that cannot be part of a number. */
  let from = 0
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]
    if (byte === quote) at = endOfString(bytes, at) - 1
    else if (byte === openBracket || byte === openBrace) {
      if (++depth > depthMax) return `is nested more than ${depthMax} levels deep: flatten it`
      if (--parts.left < 0) return `has more than ${partsMax} objects and arrays: split it`
    } else if (byte === closeBracket || byte === closeBrace) depth--
    else if (!endsScalar(byte)) {
      if (at - from >= numberLengthMax) return `has a number of more than ${numberLengthMax} characters: write it as a string`
      continue
    }
    from = at + 1
  }
  return undefined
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
  return byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09
}

/** Returns the index after the string's closing quote, or `bytes.length` if there is no closing quote. */
function endOfString(bytes: Bytes, from: number): number {
  for (let at = from + 1; at < bytes.length; at++) {
    if (bytes[at] === backslash) at++
    else if (bytes[at] === quote) return at + 1
  }
  return bytes.length
}

function endOfValue(bytes: Bytes, from: number): number {
  const first = bytes[from]
  if (first === quote) return endOfString(bytes, from)
  let at = from
  if (first === openBracket || first === openBrace) {
    let depth = 0
    for (; at < bytes.length; at++) {
      const byte = bytes[at]
      if (byte === quote) at = endOfString(bytes, at) - 1
      else if (byte === openBracket || byte === openBrace) depth++
      else if (byte === closeBracket || byte === closeBrace) {
        depth--
        if (depth === 0) return at + 1
      }
    }
    return at
  }
  while (at < bytes.length && !endsScalar(bytes[at])) at++
  return at
}

function endsScalar(byte: number | undefined): boolean {
  return byte === comma || byte === closeBrace || byte === closeBracket || byte === colon || isSpace(byte)
}
