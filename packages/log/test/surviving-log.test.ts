import { ByteReader, encode, type Bytes } from '@synod/codec'
import { longestStore } from '@synod/log'
import { expect, test } from 'vitest'
import { chainStart, nextHash } from '../src/history/chain-hash.ts'
import { readSurvivingLog } from '../src/forced-end/surviving-log.ts'
import { slotsShape } from '../src/snapshot/log-page.ts'

test('a forced end can keep a very large number of slots that no survivor has applied', async () => {
  const { slots } = await readSurvivingLog({
    self: 'a',
    record: { base: 0, configuration: { voters: [{ node: 'a' }] } },
    rules: { mayBeChosen: () => Array.from({ length: 150_000 }) },
    states: new Map([['a', { applied: 0, hash: chainStart, stored: [] }]]),
  } as never)
  expect(slots.length).toBe(150_000)
})

const header = Uint8Array.of(1)
const cutOff = new Uint8Array(0)
const pageWith = (header: Bytes): Bytes => encode(slotsShape, [{ index: 1, header, entry: Uint8Array.of(0) }])
const unreadable = { code: 'refused', message: expect.stringMatching(/cannot read the slots of b.*add b to --without/) as string }
const tooFar = { code: 'unavailable', message: expect.stringContaining('a is too far behind b') as string }

test.for([
  { what: 'a malformed header in its state', state: { stored: [{ index: 1, header: cutOff }] }, error: unreadable },
  { what: 'a malformed header in a page', page: pageWith(cutOff), error: unreadable },
  { what: 'a malformed page', page: Uint8Array.of(1), error: unreadable },
  { what: 'an absurd applied slot', state: { applied: 2 ** 40 }, error: tooFar },
  { what: 'a vote at an absurd index', state: { stored: [{ index: 2 ** 40, header }] }, error: tooFar },
])('a forced end fails with a LogError if a survivor sends $what', async ({ state, page = pageWith(header), error }) => {
  const empty = { applied: 0, hash: chainStart, stored: [] }
  const reading = readSurvivingLog({
    self: 'a',
    record: { base: 0, configuration: { epoch: 1, voters: [{ node: 'a' }, { node: 'b' }] } },
    rules: { ...longestStore, vote: (bytes: Bytes) => `${new ByteReader(bytes).u8()}` },
    exchange: { ask: () => Promise.resolve(page) },
    states: new Map<string, object>([
      ['a', empty],
      ['b', { ...empty, stored: [{ index: 1, header }], ...state }],
    ]),
  } as never)
  await expect(reading).rejects.toMatchObject({ name: 'LogError', ...error })
})

test.for(['a', 'b'])('if the history of %s differs, a forced end fails and names that node and the one furthest ahead', async (odd) => {
  const entry = Uint8Array.of(0)
  const hash = nextHash(chainStart, 1, entry)
  const stored = [1, 2].map((index) => ({ index, header }))
  const behind = (node: string) => [node, { applied: 1, hash: node === odd ? chainStart : hash, stored: stored.slice(0, 1) }] as const
  const reading = readSurvivingLog({
    self: 'a',
    record: { base: 0, configuration: { epoch: 1, voters: ['a', 'b', 'c'].map((node) => ({ node })) } },
    rules: longestStore,
    exchange: { ask: async () => encode(slotsShape, [{ index: 2, header, entry }]) },
    states: new Map<string, object>([behind('a'), behind('b'), ['c', { applied: 2, hash: nextHash(hash, 2, entry), stored }]]),
  } as never)
  await expect(reading).rejects.toThrow(`${odd} and c have applied different events`)
})
