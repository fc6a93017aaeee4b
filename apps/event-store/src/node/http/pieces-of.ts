export const pieceBytes = 65_536

/**
 * Divides bytes for writing to a socket. A socket only reports that a whole write is done. So after one large write, a
 * slow client could not be told from one that reads nothing.
 */
export function* piecesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes)
}
