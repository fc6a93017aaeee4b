export const chunkBytes = 65_536

/**
 * Splits bytes into chunks for writing to a socket. A socket reports progress only when a whole write is done. So with
 * one large write, a slow client would look the same as a client that reads nothing.
 */
export function* chunksOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes)
}
