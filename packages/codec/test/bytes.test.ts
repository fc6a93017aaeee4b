import { bytesEqual, bytesToHex, hexToBytes, MalformedError } from '@synod/codec'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

test('bytes are the same after a conversion to hexadecimal and back', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      expect(bytesToHex(bytes)).toBe(Buffer.from(bytes).toString('hex'))
      expect(hexToBytes(bytesToHex(bytes))).toEqual(bytes)
      expect(hexToBytes(bytesToHex(bytes).toUpperCase())).toEqual(bytes)
    }),
  )
})

test.each(['0', 'zz', '0x', ' 00', '00 ', '00\n', 'é0'])('%j is not hexadecimal', (text) => {
  expect(() => hexToBytes(text)).toThrow(RangeError)
})

test('bytes are equal if their contents are', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), fc.uint8Array(), (left, right) => {
      expect(bytesEqual(left, right)).toBe(Buffer.from(left).equals(right))
      expect(bytesEqual(left, Uint8Array.from(left))).toBe(true)
      expect(bytesEqual(left, Uint8Array.of(...left, 0))).toBe(false)
    }),
  )
})

test.each([511, 512, 513, 514, 515])(
  'a difference in any one of %i bytes is found, wherever the arrays begin in their buffers',
  (length) => {
    const contents = Uint8Array.from({ length }, (_, at) => at % 251)
    const left = Uint8Array.of(1, ...contents, 1).subarray(1, -1)
    const right = Uint8Array.of(2, 2, ...contents, 2).subarray(2, -1)
    expect(bytesEqual(left, right)).toBe(true)
    const missed = [...contents.keys()].filter((at) => {
      right[at] = 255
      const isEqual = bytesEqual(left, right)
      right[at] = contents[at]!
      return isEqual
    })
    expect(missed).toEqual([])
  },
)

test('the error has a code that callers can rely on', () => {
  expect(new MalformedError('a test')).toMatchObject({ code: 'malformed', name: 'MalformedError' })
})
