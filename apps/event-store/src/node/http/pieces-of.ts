export const pieceBytes = 65_536

/**
 * Splits bytes into pieces for writing to a socket. A socket reports progress only when a whole write is done. So with
 * one large write, a slow client would look the same as a client that reads nothing.
 */
export function* piecesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes)
}
