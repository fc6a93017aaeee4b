import { fnv1a, type Bytes } from './bytes.ts'
import { MalformedError } from './malformed-error.ts'

// The option `ignoreBOM` keeps a leading U+FEFF as part of the text. By default, the decoder silently removes it.
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
/** Names longer than this many bytes are not cached. */
const nameBytesMax = 64
/** The cached names. The length is a power of two. */
const names = Array.from({ length: 16_384 }, () => '')

/** @throws MalformedError if the bytes are not UTF-8 */
export function decodeText(bytes: Bytes): string {
  try {
    return decoder.decode(bytes)
  } catch {
    throw new MalformedError('text that is not UTF-8')
  }
}

/**
 * Decodes the bytes from `from` up to `end`, exclusive, and caches short ASCII texts. Returning a cached string is
 * faster than decoding the bytes again. A cached string is also faster to look up in a map, because its hash is already
 * known. Each text has only one possible place in the cache, and replaces the text that was there. So the cache has a
 * fixed size, and does not have to track when each text was last used.
 * @throws MalformedError
 */
export function decodeName(bytes: Bytes, from: number, end: number): string {
  if (from === end) return ''
  // An attacker who chooses colliding texts only causes cache misses.
  const hash = fnv1a(bytes, from, end)
  const index = (hash ^ (hash >>> 15)) & (names.length - 1)
  const known = names[index]!
  let isKnown = known.length === end - from
  for (let at = from; isKnown && at < end; at++) isKnown = bytes[at] === known.charCodeAt(at - from)
  if (isKnown) return known
  const text = decodeText(bytes.subarray(from, end))
  // Cache only ASCII texts. A text is ASCII if and only if it has as many characters as UTF-8 bytes.
  if (text.length === end - from && text.length <= nameBytesMax) names[index] = text
  return text
}
