import { bytesToHex, decode, encode, hexToBytes, MalformedError } from '@synod/codec'
import { expectedShape } from '@synod/event-record'
import { expect, test } from 'vitest'

// Commands in the log contain these bytes, so a new kind of expected revision must not change them.
test.each([
  ['any', '00'],
  ['noStream', '01'],
  ['streamExists', '02'],
  [0, '030000000000000000'],
  [Number.MAX_SAFE_INTEGER, '03001fffffffffffff'],
] as const)('the expected revision %s is encoded as %s', (expected, hex) => {
  expect(bytesToHex(encode(expectedShape, expected))).toBe(hex)
  expect(decode(expectedShape, hexToBytes(hex))).toBe(expected)
})

test('an unknown kind can be neither read nor written', () => {
  expect(() => decode(expectedShape, Uint8Array.of(4))).toThrow(MalformedError)
  expect(() => encode(expectedShape, 'nothing' as never)).toThrow(RangeError)
})
