import { bool, bytes, checked, decode, encode, list, MalformedError, messages, optional, record, shortNodeId, u53 } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

type Message =
  | { readonly kind: 'ping' }
  | { readonly kind: 'put'; readonly at: number; readonly value?: Uint8Array }
  | { readonly kind: 'all'; readonly isLast: boolean; readonly items: readonly { readonly at: number; readonly value: Uint8Array }[] }

const even = checked(u53, (at) => (at % 2 === 0 ? undefined : `${at} is odd`))
const codec = messages<Message>('test', {
  ping: {},
  put: { at: even, value: optional(bytes) },
  all: { isLast: bool, items: list(record({ at: u53, value: bytes }), 8 + 4) },
})

const at = fc.maxSafeNat().map((number) => number - (number % 2))
const value = fc.uint8Array({ maxLength: 20 })
const message: fc.Arbitrary<Message> = fc.oneof(
  fc.constant<Message>({ kind: 'ping' }),
  fc.record({ kind: fc.constant('put' as const), at }),
  fc.record({ kind: fc.constant('put' as const), at, value }),
  fc.record({ kind: fc.constant('all' as const), isLast: fc.boolean(), items: fc.array(fc.record({ at, value }), { maxLength: 5 }) }),
)

test('a value is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(message, (sent) => {
      expect(codec.decode(codec.encode(sent))).toEqual(sent)
    }),
    { numRuns: 1_000 },
  )
})

test('fields are encoded in the order in which they are described, after the number of the kind', () => {
  expect([...codec.encode({ kind: 'put', at: 258, value: new Uint8Array([7]) })]).toEqual([1, 0, 0, 0, 0, 0, 0, 1, 2, 1, 0, 0, 0, 1, 7])
})

test.each([
  ['an unknown kind', [3], /test message of an unknown kind/],
  ['a value that does not fit', [1, 0, 0, 0, 0, 0, 0, 0, 3, 0], /3 is odd/],
  ['more items than there are bytes', [2, 1, 255, 255, 255, 255], /4294967295 items/],
  ['something behind it', [0, 0], /1 bytes too many/],
])('%s is malformed', (_, encoded, why) => {
  expect(() => codec.decode(new Uint8Array(encoded))).toThrow(MalformedError)
  expect(() => codec.decode(new Uint8Array(encoded))).toThrow(why)
})

test('hostile bytes are refused, or decode to a possible message', async () => {
  const samples = (await fc.sample(message, { numRuns: 100, seed: 1 })).map((sent) => codec.encode(sent))
  const { accepted, refused } = fuzzDecoder({
    samples,
    count: 20_000,
    seed: 2,
    decode: (encoded) => {
      if (codec.encode(codec.decode(encoded)).some((byte, place) => byte !== encoded[place]))
        throw new Error('decoded otherwise than encoded')
    },
    memory: process.memoryUsage,
  })
  expect(accepted).toBeGreaterThan(100)
  expect(refused).toBeGreaterThan(1_000)
})

test('a node id is written as its length and its characters, and an invalid id is refused', () => {
  expect([...encode(shortNodeId, 'n1')]).toEqual([2, 0x6e, 0x31])
  expect(decode(shortNodeId, Uint8Array.of(2, 0x6e, 0x31))).toBe('n1')
  for (const id of ['', 'N1', 'n'.repeat(65)]) expect(() => decode(shortNodeId, encode(shortNodeId, id))).toThrow('an invalid node id')
})
