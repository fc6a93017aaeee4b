import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { MalformedError } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import type { FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { FastLab } from './fast-lab.ts'

const members = ['n1', 'n2', 'n3']
const { codec } = new FastLab(members).node('n1').running

const number = fc.oneof(fc.nat(), fc.maxSafeNat())
const index = number.map((at) => Math.max(1, at))
const ballot = fc.record({ round: index, node: fc.constantFrom(...members), boot: number })
const maybeBallot = fc.oneof(ballot, fc.constant({ round: 0, node: '', boot: 0 }))
const entry = fc.uint8Array({ maxLength: 40 })
const kind = <K extends FastPaxosMessage['kind']>(name: K): fc.Arbitrary<K> => fc.constant(name)

const message: fc.Arbitrary<FastPaxosMessage> = fc.oneof(
  fc.record({ kind: kind('prepare'), ballot, index }),
  fc.record({ kind: kind('promise'), ballot, index, accepted: maybeBallot, entry }),
  fc.record({ kind: kind('accept'), ballot, index, entry }),
  fc.record({ kind: kind('accepted'), ballot, index }),
  fc.record({ kind: kind('nack'), ballot, index, promised: ballot }),
  fc.record({ kind: kind('chosen'), ballot, index }),
  fc.record({ kind: kind('decision'), index, entry }),
  fc.record({ kind: kind('ahead'), decidedThrough: number }),
  fc.record({ kind: kind('status'), boot: number, sequence: number, decidedThrough: number }),
  fc.record({ kind: kind('statusAck'), boot: number, sequence: number, decidedThrough: number, high: number }),
  fc.record({ kind: kind('ask'), boot: number, sequence: number, count: index }),
  fc.record({ kind: kind('grant'), boot: number, sequence: number, count: index, index }),
)

test('every message is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(message, (sent) => {
      expect(codec.decode(codec.encode(sent))).toEqual(sent)
    }),
    { numRuns: 2_000 },
  )
})

test('hostile bytes are refused as malformed, or decode to a valid message', async () => {
  const samples = (await fc.sample(message, { numRuns: 60, seed: 1 })).map((sent) => codec.encode(sent))
  const report = fuzzDecoder({
    samples,
    count: 60_000,
    seed: 1,
    decode: (bytes) => expect(codec.encode(codec.decode(bytes))).toEqual(new Uint8Array(bytes)),
    memory: () => process.memoryUsage(),
  })
  expect(report.refused).toBeGreaterThan(10_000)
  expect(report.accepted).toBeGreaterThan(1_000)
})

test('a missing ballot, a non-member’s ballot, and index 0 are malformed', () => {
  const at = { round: 1, node: 'n3', boot: 1 }
  const bytes = codec.encode({ kind: 'accepted', ballot: at, index: 2 }).slice()
  expect(codec.decode(bytes)).toBeDefined()
  bytes[10] = 3
  expect(() => codec.decode(bytes)).toThrow(MalformedError)
  expect(() => codec.decode(codec.encode({ kind: 'accepted', ballot: at, index: 0 }))).toThrow(MalformedError)
  expect(() => codec.decode(codec.encode({ kind: 'accepted', ballot: { round: 0, node: '', boot: 0 }, index: 1 }))).toThrow(MalformedError)
})
