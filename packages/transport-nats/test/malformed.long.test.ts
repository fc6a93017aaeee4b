// Tests the decoder directly, because sending hundreds of thousands of hostile messages through a server would take
// minutes.
import { bytesEqual, MalformedError, seededIntegers } from '@synod/codec'
import { describe, expect, test } from 'vitest'
import {
  decodeMessage,
  encodeAnswer,
  encodeBye,
  encodeFrames,
  encodeHandshake,
  encodeHello,
  framesMax,
  overheadBytesMax,
} from '../src/message.ts'
import { encryptionOverheadBytes } from '../src/session.ts'

const head = { from: 'n1', to: 'node-2', instance: 2 ** 48 - 1, connection: 7 }
const frames = [new Uint8Array(0), Uint8Array.of(1, 2, 3), new Uint8Array(300).fill(9)]
const good = [
  encodeFrames(head, frames),
  encodeFrames(head, []),
  encodeHello(head, 'synod.orders.n1'),
  encodeAnswer(head, 'notAPeer', 'n'.repeat(64)),
  encodeBye(head),
  encodeHandshake(head, { id: '5e'.repeat(8), answerTo: 'synod.orders.n1', part: Uint8Array.of(22, 3, 1) }),
]

describe('messages', () => {
  test('are decoded as they were encoded', () => {
    expect(good.map(decodeMessage)).toEqual([
      { ...head, kind: 'frames', frames },
      { ...head, kind: 'frames', frames: [] },
      { ...head, kind: 'hello', answerTo: 'synod.orders.n1' },
      { ...head, kind: 'answer', verdict: 'notAPeer', wanted: 'n'.repeat(64) },
      { ...head, kind: 'bye' },
      { ...head, kind: 'handshake', id: '5e'.repeat(8), answerTo: 'synod.orders.n1', part: Uint8Array.of(22, 3, 1) },
    ])
  })

  test('return frames as views that are not Buffers', () => {
    const message = Buffer.from(good[0]!)
    const decoded = decodeMessage(message)
    if (decoded.kind !== 'frames') throw new Error(decoded.kind)
    for (const frame of decoded.frames) {
      expect(frame.buffer).toBe(message.buffer)
      expect(Buffer.isBuffer(frame)).toBe(false)
    }
  })

  test('have at most overheadBytesMax in addition to their frames', () => {
    const longest = { from: 'n'.repeat(64), to: 'm'.repeat(64), instance: 2 ** 53 - 1, connection: 2 ** 32 - 1 }
    expect(encodeFrames(longest, [new Uint8Array(100)]).length).toBe(overheadBytesMax - encryptionOverheadBytes + 100)
  })

  test('are refused if a byte is missing or added, and a different version is reported in any case', () => {
    for (const message of good) {
      for (let length = 0; length < message.length; length++) {
        // A message that is truncated at a frame boundary is still valid. It just has fewer frames.
        const cut = message.subarray(0, length)
        if (isWholeFrames(cut)) continue
        expect(() => decodeMessage(cut)).toThrow(MalformedError)
      }
      expect(() => decodeMessage(Uint8Array.of(...message, 0))).toThrow(MalformedError)
      const other = message.slice()
      other[4] = 2
      expect(decodeMessage(other)).toEqual({ kind: 'otherVersion' })
    }
  })

  test('with too many frames are refused before memory is allocated', () => {
    const fits = encodeFrames(head, Array(framesMax).fill(new Uint8Array(0)))
    expect(decodeMessage(fits)).toMatchObject({ kind: 'frames' })
    const prefix = encodeFrames(head, [])
    const many = new Uint8Array(prefix.length + 4 * 250_000)
    many.set(prefix)
    expect(() => decodeMessage(many)).toThrow(/more than 4096 frames/)
  })

  test('with random damage are either valid or cause a MalformedError, and leak no memory (320,000 cases)', () => {
    const random = seededIntegers(1)
    let refused = 0
    let most = 0
    const before = memory()
    for (let number = 0; number < 320_000; number++) {
      const bytes = hostile(number, random)
      try {
        decodeMessage(bytes)
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error
        refused++
      }
      if (number % 20_000 === 0) most = Math.max(most, memory() - before)
    }
    expect(refused).toBeGreaterThan(200_000)
    // This allows for memory that has not been garbage-collected yet, but not for growth with every message.
    expect(most).toBeLessThan(128 * 1024 * 1024)
  })
})

/** Returns random bytes, random bytes after a valid beginning, or valid messages that were changed or truncated. */
function hostile(number: number, random: (below: number) => number): Uint8Array {
  const message = good[random(good.length)]!.slice()
  if (number % 4 === 0) return Uint8Array.from({ length: random(200) }, () => random(256))
  if (number % 4 === 1) {
    const from = 6 + random(30)
    for (let at = from; at < Math.min(message.length, from + 20); at++) message[at] = random(256)
    return message
  }
  for (let damage = 1 + random(3); damage > 0; damage--) message[random(message.length)] = random(256)
  return number % 4 === 2 ? message : message.subarray(0, random(message.length))
}

function memory(): number {
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

/** Whether the bytes are the message with `frames`, cut off at a frame boundary. */
function isWholeFrames(bytes: Uint8Array): boolean {
  return frames.some((_, count) => bytesEqual(bytes, encodeFrames(head, frames.slice(0, count))))
}
