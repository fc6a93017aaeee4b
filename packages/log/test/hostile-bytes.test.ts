// Tests how the log handles damaged bytes. The tests call the decoders directly, because it would take hours to damage
// a store in every way.
import { MalformedError, type Bytes } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import { decodeEntry, encodeEntry, LogError, noopEntry } from '@synod/log'
import { expect, test } from 'vitest'
import { LogState } from '../src/entries/log-state.ts'

test('150,000 hostile entries are either rejected or valid, and leak no memory', () => {
  const command = (blobs: number) => ({
    version: 1,
    principal: 'p',
    body: new Uint8Array(20),
    blobs: Array.from({ length: blobs }, () => new Uint8Array(30)),
  })
  const id = { node: 'n1', boot: 7, nonce: 9, number: 3 }
  const entries = [1, 3].map((count) =>
    encodeEntry({ kind: 'commands', id, commands: Array.from({ length: count }, (_, at) => command(at)) }),
  )
  const decode = (bytes: Bytes): void => {
    const entry = decodeEntry(bytes)
    // Encoding the result must give the same bytes. Otherwise, one entry would have two encodings, and thus two hashes.
    if (Buffer.compare(encodeEntry(entry), bytes) !== 0) throw new Error('two encodings of one entry')
  }
  const samples = [noopEntry, ...entries]
  const { accepted, refused, grownBytesMax } = fuzzDecoder({ samples, count: 150_000, seed: 31, decode, memory: process.memoryUsage })
  expect(accepted).toBeGreaterThan(5_000)
  expect(refused).toBeGreaterThan(75_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('100,000 hostile saved states are either rejected or valid, and leak no memory', () => {
  const state = new LogState()
  state.slot = 12
  for (const node of ['n1', 'n2']) for (const number of [1, 5, 7]) state.executed.add({ node, boot: 3, nonce: 0, number })
  const samples = [state.encode(), new LogState().encode()]
  const isRefusal = (error: unknown): boolean => error instanceof MalformedError || error instanceof LogError
  const decode = (bytes: Bytes): unknown => LogState.decode(bytes)
  const { accepted, refused, grownBytesMax } = fuzzDecoder({
    samples,
    count: 100_000,
    seed: 32,
    decode,
    isRefusal,
    memory: process.memoryUsage,
  })
  expect(accepted).toBeGreaterThan(5_000)
  expect(refused).toBeGreaterThan(50_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})
