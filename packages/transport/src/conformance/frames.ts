import { drawRandom, type Bytes } from '@synod/codec'

/**
 * Returns a frame whose bytes are all derived from `number`, so that a test notices if parts of two frames get mixed
 * up.
 */
export function numberedFrame(number: number, length: number): Bytes {
  const frame = new Uint8Array(length)
  const random = { state: number }
  for (let at = 0; at < length; at++) frame[at] = Math.floor(drawRandom(random) * 256)
  if (length >= 4) new DataView(frame.buffer).setUint32(0, number)
  return frame
}
