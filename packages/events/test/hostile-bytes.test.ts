// Tests the decoders directly, with damaged commands and damaged read-side rows.
import type { Bytes } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import { ReadSideError } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { expect, test } from 'vitest'
import { encodeAppendCommand, readAppendCommand } from '../src/append/append-command.ts'
import { kindReader } from '../src/machine/command-kinds.ts'
import { decodeSlotIndex } from '../src/read-side/slot-index.ts'
import { appendVerdicts, type AppendVerdict } from '../src/machine/verdict.ts'
import { appendEvents, event, openNode } from './node.ts'

test('120,000 damaged appends are refused or decoded, and leave no memory in use', () => {
  const writes = [
    { stream: 'a', expected: 'noStream' as const, count: 1 },
    { stream: 'b', expected: 4, count: 2 },
  ]
  const key = { key: 'k', digest: new Uint8Array(16) }
  const samples = [
    encodeAppendCommand({ writes: [{ stream: 's', expected: 'any', count: 3 }] }),
    encodeAppendCommand({ writes: [{ stream: 'orders-1', expected: 7, count: 3 }], key }),
    encodeAppendCommand({ writes, checks: [{ stream: 'c', expected: 'streamExists' }], key }),
    encodeAppendCommand({
      writes,
      checks: [{ stream: 'c', expected: 9 }],
      condition: {
        after: 300,
        items: [
          { types: ['T', 'U'], tags: ['t'] },
          { types: [], tags: [] },
        ],
        through: 310,
        found: { stream: 'c', revision: 2, position: 305 },
      },
      visible: [{ stream: 'b', revision: 3, position: 17 }],
    }),
  ]
  const decode = (bytes: Bytes): void => {
    const command = readAppendCommand(kindReader({ body: bytes, blobs: [] }), 3)
    // The first byte is the kind, which `kindReader` has skipped.
    if (Buffer.compare(encodeAppendCommand(command).subarray(1), bytes.subarray(1)) !== 0) throw new Error('two encodings of one command')
  }
  const { accepted, refused, grownBytesMax } = fuzzDecoder({ samples, count: 120_000, seed: 44, decode, memory: process.memoryUsage })
  expect(accepted).toBeGreaterThan(3_000)
  expect(refused).toBeGreaterThan(60_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('a match at position 0 is refused, because the verdict would depend on which streams a node has cached', () => {
  const condition = { after: 0, items: [{ types: ['T'], tags: [] }], through: 1, found: { stream: 's', revision: 0, position: 0 } }
  const body = encodeAppendCommand({ writes: [{ stream: 'w', expected: 'any', count: 1 }], condition })
  expect(() => readAppendCommand(kindReader({ body, blobs: [] }), 1)).toThrow('position 0')
})

test('60,000 damaged verdicts are refused or decoded, and leave no memory in use', () => {
  const verdicts: AppendVerdict[] = [
    { kind: 'appended', position: 9, revisions: [1, 2] },
    { kind: 'eventIdConflict', id: new Uint8Array(16) },
    { kind: 'unknownPosition', position: 9, head: 7 },
    { kind: 'eventHidden', index: 1 },
    { kind: 'violated', revisions: [{ index: 3, actual: -1 }], position: 12 },
    { kind: 'conditionTooBroad' },
    { kind: 'streamTombstoned', write: 2 },
  ]
  const { encode, decode } = appendVerdicts
  const options = { samples: verdicts.map(encode), count: 60_000, seed: 42, decode, memory: process.memoryUsage }
  const { accepted, refused, grownBytesMax } = fuzzDecoder(options)
  expect(accepted).toBeGreaterThan(3_000)
  expect(refused).toBeGreaterThan(30_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('100,000 damaged rows of slots are refused, and leave no memory in use', async () => {
  const readSide = memoryReadSide()
  const { store, machine } = await openNode({ readSide })
  await Promise.all([
    appendEvents(store, { stream: 'a', events: [event('A'), event('B', 'x'.repeat(300))], expected: 'any' }),
    appendEvents(store, { stream: 'b', events: [event('A')], expected: 'noStream' }),
    appendEvents(store, { stream: 'b', events: [event('A')], expected: 7 }).catch(() => {}), // refused, so it is not in the row
  ])
  await machine.flush()
  const [row] = await readSide.slotsHolding(1, 1)
  if (row === undefined) throw new Error('no row was flushed')
  const { offsets } = decodeSlotIndex(row)
  const decode = (index: Bytes): void => {
    // Because of the checksum, only the original row passes.
    if (decodeSlotIndex({ ...row, index }).offsets.join() !== offsets.join()) throw new Error('a spoiled row was taken')
  }
  const isRefusal = (error: unknown): boolean => error instanceof ReadSideError && error.code === 'damaged'
  const options = { samples: [row.index], count: 100_000, seed: 43, decode, isRefusal, memory: process.memoryUsage }
  const { refused, grownBytesMax } = fuzzDecoder(options)
  expect(refused).toBeGreaterThan(90_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})
