import type { Bytes } from '@synod/codec'

const form = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i
const hyphen = 0x2d
const hexCodes = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0))
/**
 * A buffer for the character codes of the UUID that is being formatted. Converting them to a string in one call is
 * faster than joining strings.
 */
const codes = Array.from({ length: 36 }, () => hyphen)
const poolUuids = 256
const pool = new Uint8Array(16 * poolUuids)
let drawn = poolUuids

/** Returns 16 bytes, or undefined if the text is not a UUID. Accepts any version, in upper or lower case. */
export function parseUuid(text: string): Bytes | undefined {
  if (!form.test(text)) return undefined
  const bytes = new Uint8Array(16)
  let at = 0
  for (let byte = 0; byte < 16; byte++) {
    if (text.charCodeAt(at) === hyphen) at++
    bytes[byte] = (digit(text.charCodeAt(at)) << 4) | digit(text.charCodeAt(at + 1))
    at += 2
  }
  return bytes
}

/** Returns the UUID that begins at `from`, in lower case. */
export function formatUuid(bytes: Bytes, from = 0): string {
  let to = 0
  for (let at = 0; at < 16; at++) {
    if (at === 4 || at === 6 || at === 8 || at === 10) to++ // the hyphen is already there
    const byte = bytes[from + at]!
    codes[to++] = hexCodes[byte >> 4]!
    codes[to++] = hexCodes[byte & 15]!
  }
  return String.fromCharCode(...codes)
}

/** Returns a random UUID (version 4). */
export function drawUuid(): Bytes {
  if (drawn === poolUuids) {
    crypto.getRandomValues(pool)
    drawn = 0
  }
  const bytes = pool.slice(drawn * 16, ++drawn * 16)
  bytes[6] = (bytes[6]! & 0x0f) | 0x40
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes
}

function digit(code: number): number {
  if (code < 0x3a) return code - 0x30
  return (code | 0x20) - 0x57
}
