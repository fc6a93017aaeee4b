/**
 * Creates hostile input from valid samples: with flipped bits, changed bytes or wrong lengths, truncated, extended,
 * spliced together, or entirely random. The same seed gives the same bytes on every machine.
 */
import type { Bytes } from '../bytes.ts'
import { seededIntegers } from '../random.ts'

/** Wrong values that are substituted for a length or a count. Values close to the true one are tried as well. */
const wrongLengths = [0, 1, 2, 0x7f, 0xff, 0xffff, 0x01_0000, 0x00ff_ffff, 0x7fff_ffff, 0x8000_0000, 0xffff_fffe, 0xffff_ffff]

export function* hostileBytes(samples: readonly Bytes[], count: number, seed: number): Generator<Bytes> {
  const random = seededIntegers(seed)
  const pick = (): Bytes => samples[random(samples.length)] ?? new Uint8Array(0)
  for (let made = 0; made < count; made++) {
    const bytes = new Uint8Array(pick()) // `slice` would not copy a Buffer
    switch (random(8)) {
      case 0:
        yield flipped(bytes, random)
        break
      case 1:
      case 2:
        yield withWrongLength(bytes, random)
        break
      case 3:
        yield bytes.subarray(0, random(bytes.length + 1))
        break
      case 4:
        yield joined(bytes, randomBytesOf(1 + random(32), random))
        break
      case 5:
        yield joined(bytes.subarray(0, random(bytes.length + 1)), pick().subarray(random(bytes.length + 1)))
        break
      case 6:
        yield withCorruptBytes(bytes, random)
        break
      default:
        yield randomBytesOf(random(64), random)
    }
  }
}

type Random = (below: number) => number

function flipped(bytes: Bytes, random: Random): Bytes {
  for (let left = 1 + random(4); left > 0; left--) {
    const at = random(bytes.length)
    if (bytes.length > 0) bytes[at] = (bytes[at] ?? 0) ^ (1 << random(8))
  }
  return bytes
}

function withCorruptBytes(bytes: Bytes, random: Random): Bytes {
  for (let left = 1 + random(8); left > 0; left--) if (bytes.length > 0) bytes[random(bytes.length)] = random(256)
  return bytes
}

function withWrongLength(bytes: Bytes, random: Random): Bytes {
  if (bytes.length < 4) return bytes
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const at = random(bytes.length - 3)
  const near = view.getUint32(at) + random(5) - 2
  view.setUint32(at, random(3) === 0 ? near >>> 0 : (wrongLengths[random(wrongLengths.length)] ?? 0))
  return bytes
}

function randomBytesOf(length: number, random: Random): Bytes {
  return Uint8Array.from({ length }, () => random(256))
}

function joined(left: Bytes, right: Bytes): Bytes {
  const bytes = new Uint8Array(left.length + right.length)
  bytes.set(left)
  bytes.set(right, left.length)
  return bytes
}
