// Tests the decoders of retention directly, with damaged commands, ticks and cells.
import { MalformedError, type Bytes, type ByteReader } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import { ReadSideError } from '@synod/events'
import { expect, test } from 'vitest'
import { encodeRetentionCommand, readRetentionCommand, type RetentionCommand } from '../src/retention/retention-command.ts'
import { decodeRetentionState, encodeRetentionState } from '../src/retention/retention-state.ts'
import { encodeTick, readTick } from '../src/retention/tick-command.ts'
import { kindReader } from '../src/machine/command-kinds.ts'

function behindKind(body: Bytes, blobs: readonly Bytes[] = []): ByteReader {
  return kindReader({ body, blobs })
}

function same(again: Bytes, bytes: Bytes): void {
  // The first byte is the kind, which `kindReader` has skipped.
  if (Buffer.compare(again.subarray(1), bytes.subarray(1)) !== 0) throw new Error('two encodings of one thing')
}

test('60,000 damaged changes of retention are refused or decoded', () => {
  const commands: RetentionCommand[] = [
    { op: 'setMetadata', stream: 's', metadata: {} },
    { op: 'setMetadata', stream: 'orders-1', metadata: { maxCount: 3, maxAgeSeconds: 9, truncateBefore: 4, custom: '{"a":[1]}' } },
    { op: 'delete', stream: 's', expected: 7 },
    { op: 'tombstone', stream: 's', expected: 'streamExists' },
  ]
  const decode = (bytes: Bytes): void => same(encodeRetentionCommand(readRetentionCommand(behindKind(bytes))), bytes)
  const options = { samples: commands.map(encodeRetentionCommand), count: 60_000, seed: 51, decode, memory: process.memoryUsage }
  const { accepted, refused, grownBytesMax } = fuzzDecoder(options)
  expect(accepted).toBeGreaterThan(1_000)
  expect(refused).toBeGreaterThan(30_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('60,000 damaged ticks are refused or decoded', () => {
  const ticks = [
    {
      node: 'n2',
      nonce: 2 ** 48 - 1,
      clock: 90_000,
      time: 70_000,
      position: 12,
      wall: 1_700_000_000_000,
      flushed: 9,
      voters: ['n1', 'n2', 'n3'],
    },
    { node: 'n1', nonce: 0, clock: 0, time: 0, position: 0, wall: 0, flushed: 0, voters: ['n1'] },
  ]
  const decode = (bytes: Bytes): void => same(encodeTick(readTick(behindKind(bytes))), bytes)
  const options = { samples: ticks.map(encodeTick), count: 60_000, seed: 52, decode, memory: process.memoryUsage }
  const { accepted, refused, grownBytesMax } = fuzzDecoder(options)
  expect(accepted).toBeGreaterThan(1_000)
  expect(refused).toBeGreaterThan(30_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('invalid commands are refused', () => {
  const change = (command: RetentionCommand, blobs: Bytes[] = []): unknown =>
    readRetentionCommand(behindKind(encodeRetentionCommand(command), blobs))
  const tick = (node: string, voters: readonly string[], clock = 1, time = 1): unknown =>
    readTick(behindKind(encodeTick({ node, nonce: 1, clock, time, position: 1, wall: 1, flushed: 1, voters })))
  const refused: (() => unknown)[] = [
    () => change({ op: 'delete', stream: '', expected: 'any' }),
    () => change({ op: 'delete', stream: 's', expected: 'any' }, [new Uint8Array(1)]),
    () => change({ op: 'setMetadata', stream: 's', metadata: { maxCount: 0 } }),
    () => change({ op: 'setMetadata', stream: 's', metadata: { maxAgeSeconds: 2 ** 52 } }),
    () => change({ op: 'setMetadata', stream: 's', metadata: { custom: '[]' } }),
    () => change({ op: 'setMetadata', stream: 's', metadata: { custom: '{' } }),
    () => tick('n4', ['n1', 'n2']),
    () => tick('n1', ['n2', 'n1']),
    () => tick('n1', ['n1', 'n1']),
    () => tick('n1', []),
    () => tick('n1', ['n1'], 2 ** 50),
    () => tick('n1', ['n1'], 1, 2 ** 50),
  ]
  for (const run of refused) expect(run).toThrow(MalformedError)
})

test('30,000 damaged cells are refused or decoded', () => {
  const metadata = { maxCount: 3, maxAgeSeconds: 9, truncateBefore: 4, custom: '{"a":[1]}' }
  const state = { metadata, version: 3, belowRevision: 4, throughPosition: 5, deletedRevision: 2, isTombstoned: false }
  const samples = [encodeRetentionState(state), encodeRetentionState({ ...state, metadata: {} })]
  expect(decodeRetentionState('s', samples[0]!)).toEqual(state)
  const isRefusal = (error: unknown): boolean =>
    error instanceof ReadSideError && (error.code === 'damaged' || error.code === 'unknown_version')
  const decode = (bytes: Bytes): unknown => decodeRetentionState('s', bytes)
  const { refused } = fuzzDecoder({ samples, count: 30_000, seed: 54, decode, isRefusal })
  expect(refused).toBeGreaterThan(10_000)
})
