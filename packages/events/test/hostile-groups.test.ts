// Tests the decoders of consumer groups directly, with damaged commands and cells.
import { ByteReader, type Bytes } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import { ReadSideError } from '@synod/events'
import { expect, test } from 'vitest'
import { kindReader } from '../src/machine/command-kinds.ts'
import { encodeGroupCommand, readGroupCommand, type GroupCommand } from '../src/groups/group-command.ts'
import { definitionParts } from '../src/groups/group-definition.ts'
import { GroupState, consumerId } from '../src/groups/group-state.ts'
import { parkedShape, PartitionState } from '../src/groups/partition-state.ts'
import { decodeCell, encodeCell } from '../src/read-side/cells.ts'

const key = '0123456789abcdef'
const failure = { position: 7, attempt: 2, key, stream: 's', revision: 3, parks: true, reason: 'no' }
const commands: GroupCommand[] = [
  { kind: 'put', group: 'g', definition: definitionParts({ filter: { items: [{ types: ['a'] }] }, partitionBy: { tagPrefix: 'c:' } }) },
  { kind: 'delete', group: 'g' },
  { kind: 'join', group: 'g', instance: 'i-1', node: 'n1', number: 3, consumer: 'c' },
  { kind: 'leave', group: 'g', instance: 'i-1', numbers: [1, 2] },
  { kind: 'heartbeat', instance: 'i-1' },
  { kind: 'expire', instance: 'i-1', seen: 9 },
  {
    kind: 'settle',
    group: 'g',
    instance: 'i-1',
    generation: 4,
    parts: [{ number: 1, partition: 2, through: 5, settled: [6, 8], failures: [failure] }],
  },
  { kind: 'replay', group: 'g' },
  { kind: 'replay', group: 'g', positions: [3] },
]

test('40,000 damaged commands of groups are refused or decoded', () => {
  for (const command of commands) expect(readGroupCommand(kindReader({ body: encodeGroupCommand(command), blobs: [] }))).toEqual(command)
  const decode = (bytes: Bytes): void => {
    const again = encodeGroupCommand(readGroupCommand(kindReader({ body: bytes, blobs: [] })))
    // The first byte is the kind, which `kindReader` has skipped.
    if (Buffer.compare(again.subarray(1), bytes.subarray(1)) !== 0) throw new Error('two encodings of one command')
  }
  const options = { samples: commands.map(encodeGroupCommand), count: 40_000, seed: 61, decode, memory: process.memoryUsage }
  const { accepted, refused, grownBytesMax } = fuzzDecoder(options)
  expect(accepted).toBeGreaterThan(1_000)
  expect(refused).toBeGreaterThan(20_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test('invalid commands are refused', () => {
  const read = (command: GroupCommand, blobs: Bytes[] = []): unknown =>
    readGroupCommand(kindReader({ body: encodeGroupCommand(command), blobs }))
  const parts = definitionParts({})
  const refused: (() => unknown)[] = [
    () => read({ kind: 'delete', group: 'a/b' }),
    () => read({ kind: 'delete', group: 'g' }, [new Uint8Array(1)]),
    () => read({ kind: 'heartbeat', instance: 'a/b' }),
    () => read({ kind: 'put', group: 'g', definition: { ...parts, attemptsMax: 0 } }),
    () => read({ kind: 'put', group: 'g', definition: { ...parts, fixed: '{' } }),
    () => read({ kind: 'put', group: 'g', definition: { ...parts, fixed: 'null' } }),
    () =>
      read({ kind: 'put', group: 'g', definition: { ...parts, fixed: '{"filter":{},"from":1,"partitionBy":"stream","partitions":2000}' } }),
    () =>
      read({ kind: 'put', group: 'g', definition: { ...parts, fixed: '{"filter":{},"from":0,"partitionBy":"stream","partitions":2}' } }),
  ]
  for (const run of refused) expect(run).toThrow(expect.objectContaining({ name: 'MalformedError' }))
})

test('15,000 damaged cells of groups are refused or decoded', () => {
  const group = new GroupState('g', definitionParts({ partitions: 3 }), 5)
  group.join({ id: consumerId('i-1', 1), instance: 'i-1', number: 1, name: 'c' })
  group.settle('i-1', [
    { number: 1, partition: 2, through: 6, settled: [8, 11], failures: [failure, { ...failure, position: 10, parks: false }] },
  ])
  group.replay([7])
  const partition = new Map(group.partitions()).get(2)!
  expect(PartitionState.decode('p', partition.encode()).encode()).toEqual(partition.encode())
  expect(GroupState.decode('g', group.encode()).encode()).toEqual(group.encode())
  const parked = { attempts: 2, key, stream: 's', revision: 3, generation: 4, reason: 'no' }
  const parkedCell = encodeCell((writer) => parkedShape.write(writer, parked))
  expect(decodeCell('parked', parkedCell, parkedShape.read)).toEqual(parked)
  for (const [seed, sample, decode] of [
    [63, group.encode(), (bytes: Bytes) => GroupState.decode('g', bytes)],
    [64, partition.encode(), (bytes: Bytes) => PartitionState.decode('p', bytes)],
    [65, parkedCell, (bytes: Bytes) => decodeCell('parked', bytes, parkedShape.read)],
  ] as const) {
    const { refused } = fuzzDecoder({ samples: [sample], count: 5_000, seed, decode, isRefusal: (error) => error instanceof ReadSideError })
    expect(refused).toBeGreaterThan(1_000)
  }
  expect(() => decodeCell('parked', new Uint8Array([2]), parkedShape.read)).toThrow('version 2')
  expect(new ByteReader(partition.encode()).u8()).toBe(1)
})
