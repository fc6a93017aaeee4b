import { seededRandom, type Bytes } from '@synod/codec'

/**
 * Returns a frame whose bytes are all derived from `number`, so that a test notices if parts of two frames get mixed
 * up.
 */
export function numberedFrame(number: number, length: number): Bytes {
  // The suite sends hundreds of megabytes, so each random number fills four bytes.
  const words = new Uint32Array(Math.ceil(length / 4))
  const random = seededRandom(String(number))
  for (let at = 0; at < words.length; at++) words[at] = random() * 2 ** 32
  const frame = new Uint8Array(words.buffer, 0, length)
  if (length >= 4) new DataView(frame.buffer).setUint32(0, number)
  return frame
}
