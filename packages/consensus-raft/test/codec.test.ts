import { MalformedError } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import type { RaftMessage } from '@synod/consensus-raft'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Lab, value } from './lab.ts'

const { codec } = new Lab().node('n1').running

const number = fc.oneof(fc.nat(), fc.maxSafeNat())
const entry = fc.uint8Array({ maxLength: 40 })
const kind = <K extends RaftMessage['kind']>(name: K): fc.Arbitrary<K> => fc.constant(name)
/** Generates append messages. The terms of their entries never decrease, and never exceed the leader's term. */
const append = fc.array(fc.tuple(fc.integer({ min: 1, max: 1_000 }), entry), { maxLength: 6 }).chain((all) => {
  const terms = all.map(([term]) => term).toSorted((one, other) => one - other)
  const entries = all.map(([, bytes], at) => ({ term: terms[at]!, entry: bytes }))
  const term = number.map((more) => Math.min(Number.MAX_SAFE_INTEGER, (terms.at(-1) ?? 0) + more))
  const [sequence, commit, previous, previousTerm] = [number, number, number, number]
  return fc.record({ kind: kind('append'), term, sequence, commit, previous, previousTerm, entries: fc.constant(entries) })
})

const message: fc.Arbitrary<RaftMessage> = fc.oneof(
  fc.record({
    kind: kind('requestVote'),
    term: number,
    isPreVote: fc.boolean(),
    boot: number,
    attempt: number,
    last: number,
    lastTerm: number,
  }),
  fc.record({ kind: kind('vote'), term: number, boot: number, attempt: number, granted: fc.boolean(), decidedThrough: number }),
  append,
  fc.record({ kind: kind('appended'), term: number, match: number }),
  fc.record({ kind: kind('conflict'), term: number, sequence: number, previous: number, hint: number, hintTerm: number }),
  fc.record({ kind: kind('heartbeat'), term: number, sequence: number, commit: number }),
  fc.record({ kind: kind('heartbeatAck'), term: number, sequence: number }),
  fc.record({ kind: kind('commit'), term: number, sequence: number, commit: number }),
  fc.record({ kind: kind('outdated'), term: number }),
  fc.record({ kind: kind('takeOver'), term: number }),
  fc.record({ kind: kind('request'), boot: number, id: number }),
  fc.record({ kind: kind('request'), boot: number, id: number, entry }),
  fc.record({ kind: kind('answer'), term: number, boot: number, id: number }),
  fc.record({ kind: kind('answer'), term: number, boot: number, id: number, index: number }),
)

test('every message is decoded as it was encoded, and incomplete or longer ones are refused', async () => {
  await fc.assert(
    fc.property(message, fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true }), (sent, part) => {
      const bytes = codec.encode(sent)
      expect(codec.decode(bytes)).toEqual(sent)
      expect(() => codec.decode(bytes.subarray(0, Math.floor(bytes.length * part)))).toThrow(MalformedError)
      expect(() => codec.decode(new Uint8Array([...bytes, 0]))).toThrow(MalformedError)
    }),
    { numRuns: 2_000 },
  )
})

test('hostile bytes are refused, or decode to a valid message', async () => {
  const samples = (await fc.sample(message, { numRuns: 200, seed: 1 })).map((sent) => codec.encode(sent))
  const { accepted, refused, grownBytesMax } = fuzzDecoder({
    samples,
    count: 100_000,
    seed: 2,
    decode: (bytes) => {
      if (codec.encode(codec.decode(bytes)).some((byte, at) => byte !== bytes[at])) throw new Error('decoded otherwise than encoded')
    },
    memory: process.memoryUsage,
  })
  expect(accepted).toBeGreaterThan(1_000)
  expect(refused).toBeGreaterThan(10_000)
  expect(grownBytesMax).toBeLessThan(200_000_000)
})

test('entries are malformed if their terms decrease or exceed that of their leader', () => {
  const decodes = (...terms: readonly number[]): boolean => {
    const entries = terms.map((term) => ({ term, entry: value('x') }))
    const bytes = codec.encode({ kind: 'append', term: 5, sequence: 1, commit: 0, previous: 0, previousTerm: 0, entries })
    try {
      return codec.decode(bytes).kind === 'append'
    } catch (error) {
      if (error instanceof MalformedError) return false
      throw error
    }
  }
  expect(decodes(1, 3, 3, 5)).toBe(true)
  expect(decodes(3, 2)).toBe(false)
  expect(decodes(6)).toBe(false)
  expect(decodes(0)).toBe(false)
})
