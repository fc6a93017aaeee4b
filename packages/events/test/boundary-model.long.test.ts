/**
 * Applies random appends and retention changes to the state machine, and compares every verdict with the verdict of a
 * model that knows only the log. The appends include writes, checks, keys, ids, retries, and conditions that were
 * looked up a while ago. The batches are random too. Flushes happen before, during and after the prefetch of a batch.
 * In a crash, the read side may lose its newest flushes, or all of them.
 */
import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { encodeRecord, parseUuid, type Expected } from '@synod/event-record'
import { createEventMachine, type EventMachine, type EventMachineLimits, type ReadSide, type Verdict } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage, type MemoryReadSideStorage } from '@synod/events/memory'
import { decodeEntry, encodeEntry, type Envelope } from '@synod/log'
import { encodeAppendCommand } from '../src/append/append-command.ts'
import { encodeRetentionCommand } from '../src/retention/retention-command.ts'
import {
  BoundaryModel,
  type ModelAppend,
  type ModelCommand,
  type ModelCondition,
  type ModelLimits,
  type ModelLookup,
} from './boundary-model.ts'
import { uuid } from './node.ts'

// The machine treats names that begin with `$` like any other name.
const streams = ['a-1', 'a-2', 'b-1', 'b-2', '$c']
const types = ['T', 'U', 'V', '$W']
const tags = ['r', 's', 't', 'x:1', 'x:2']

const stream = fc.constantFrom(...streams)
const expected: fc.Arbitrary<Expected> = fc.oneof(
  { weight: 6, arbitrary: fc.constant('any' as const) },
  fc.constantFrom('noStream' as const, 'streamExists' as const),
  fc.nat(5),
)
const event = fc.record({
  id: fc.integer({ min: 1, max: 200 }),
  type: fc.constantFrom(...types),
  tags: fc.array(fc.constantFrom(...tags), { maxLength: 4 }),
})
const write = fc.record({ stream, expected, events: fc.array(event, { minLength: 1, maxLength: 3 }) })
const item = fc.record({
  types: fc.uniqueArray(fc.constantFrom(...types), { maxLength: 3 }),
  tags: fc.uniqueArray(fc.constantFrom(...tags), { maxLength: 3 }),
})
const condition = fc.record({
  after: fc.oneof({ weight: 2, arbitrary: fc.constant(0) }, fc.nat(10), fc.nat(60)),
  items: fc.array(item, { minLength: 1, maxLength: 3 }),
  /** How many slots the node was behind when it looked up the condition. */
  lag: fc.nat(3),
  isTooBroad: fc.integer({ min: 0, max: 9 }).map((drawn) => drawn === 0),
})
const key = fc.option(fc.constantFrom('k', 'l', 'm', 'n'), { nil: undefined, freq: 4 })
const plain = fc.record({ writes: fc.tuple(write), key })
const whole = fc.record({
  writes: fc.array(write, { minLength: 1, maxLength: 3 }),
  checks: fc.array(fc.record({ stream, expected }), { maxLength: 2 }),
  condition: fc.option(condition, { nil: undefined, freq: 6 }),
  visible: fc.array(fc.record({ stream, revision: fc.nat(5), position: fc.integer({ min: 1, max: 8 }) }), { maxLength: 2 }),
  key,
})
const change: fc.Arbitrary<Change> = fc.oneof(
  fc.record(
    { kind: fc.constant('keep' as const), stream, maxCount: fc.integer({ min: 1, max: 4 }), truncateBefore: fc.nat(6) },
    { requiredKeys: ['kind', 'stream'] },
  ),
  fc.record({ kind: fc.constantFrom('delete' as const, 'delete' as const, 'tombstone' as const), stream }),
)

type Change = Exclude<ModelCommand, { readonly kind: 'append' }>
type GivenAppend = Omit<ModelAppend, 'condition'> & {
  readonly condition?: ModelCondition & { readonly lag: number; readonly isTooBroad: boolean }
}
type Given = GivenAppend | Change
/** A new command, or a repetition of an earlier one. */
type Asked = { readonly command: Given } | { readonly again: number }
const append: fc.Arbitrary<GivenAppend> = fc.oneof(plain, whole).map((given) => defined({ kind: 'append' as const, ...given }))
const asked: fc.Arbitrary<Asked> = fc.oneof(
  { weight: 12, arbitrary: append.map((command) => ({ command })) },
  { weight: 2, arbitrary: fc.record({ again: fc.nat(30) }) },
  { weight: 1, arbitrary: change.map((command) => ({ command })) },
)
const log = fc.array(fc.array(asked, { minLength: 1, maxLength: 5 }), { minLength: 4, maxLength: 24 })

/** The size of each batch, and the flushes and crashes around it. */
const schedule = fc.array(
  fc.record({
    slots: fc.integer({ min: 1, max: 4 }),
    flush: fc.constantFrom('no', 'no', 'before', 'during', 'between', 'after'),
    /** If set, the node crashes after the batch and loses this many flushes. */
    crash: fc.option(fc.nat(3), { nil: undefined, freq: 5 }),
    /** If true, another node continues from a snapshot of this one. */
    moves: fc.integer({ min: 0, max: 5 }).map((drawn) => drawn === 0),
    delays: fc.nat(6),
  }),
  { minLength: 8, maxLength: 24 },
)
const limits = fc.record({
  idWindow: fc.constantFrom(3, 12, 1000),
  keysMax: fc.constantFrom(2, 100),
  conditionWindow: fc.constantFrom(1, 2, 3, 5, 9, 20, 4096),
})
const sizes = fc.record({
  streamCacheMax: fc.constantFrom(1, 3, 100),
  knownStreamsMax: fc.constantFrom(1, 3, 100),
  knownTermsMax: fc.constantFrom(1, 3, 100),
  tailBytesMax: fc.constantFrom(1, 2000, 100_000),
})

test('every verdict follows from the log alone', async () => {
  const kinds = new Map<string, number>()
  await fc.assert(
    fc.property(log, schedule, limits, sizes, async (given, steps, pinned, tight) => {
      const slots = lookUp(resolveAgain(given), pinned)
      const model = new BoundaryModel(pinned)
      const verdicts = slots.map((commands) => commands.map((command) => model.apply(command)))
      for (const text of verdicts.flat()) kinds.set(text.split(' ')[0]!, (kinds.get(text.split(' ')[0]!) ?? 0) + 1)
      await replay(slots, verdicts, steps, { ...pinned, ...tight })
    }),
    // Shrinking a failure can take minutes. It never yields to timers, so the test's timeout cannot interrupt it.
    { numRuns: 200, plugins: [fc.interruptAfterTimeLimit(110_000, { failOnInterrupt: true })] },
  )
  for (const kind of ['appended', 'violated', 'conditionTooBroad', 'eventIdConflict', 'keyReused', 'streamTombstoned'])
    expect({ kind, count: kinds.get(kind) ?? 0 }).toSatisfy(({ count }) => count > 5)
}, 120_000)

type Step = typeof schedule extends fc.Arbitrary<(infer S)[]> ? S : never

async function replay(
  slots: readonly (readonly ModelCommand[])[],
  verdicts: readonly (readonly string[])[],
  steps: readonly Step[],
  machineLimits: ModelLimits & Partial<EventMachineLimits>,
): Promise<void> {
  const entries = slots.map((commands, at) =>
    encodeEntry({ kind: 'commands', id: { node: 'n1', boot: 1, nonce: 1, number: at + 1 }, commands: commands.map(envelope) }),
  )
  const flushes: MemoryReadSideStorage[] = [memoryReadSideStorage()]
  let [machine, storage] = await open(memoryReadSideStorage(), 0, machineLimits)
  let applied = 0
  for (let step = 0; applied < entries.length; step++) {
    const { slots: count, flush, crash, moves, delays } = steps[step % steps.length]!
    const batch = entries.slice(applied, applied + count).map((bytes) => ({ bytes, commands: commandsOf(bytes) }))
    let flushing: Promise<void> | undefined
    if (flush === 'before') await machine.flush()
    if (flush === 'during') flushing = machine.flush()
    await machine.prefetch(batch.flatMap(({ commands }) => commands))
    if (flush === 'between') await machine.flush()
    for (const { bytes, commands } of batch) {
      const slot = ++applied
      const given = commands.map((command, index) => textOf(machine.apply(command, { slot, index, entry: bytes })))
      expect(given).toEqual(verdicts[slot - 1])
      machine.slotApplied(slot, new Uint8Array(32))
    }
    await flushing
    if (flush === 'after') await machine.flush()
    if (flush !== 'no') flushes.push(structuredClone(storage))
    if (moves && step <= 60) {
      ;[machine, storage] = await open(await moved(machine, machineLimits), delays, machineLimits)
      applied = storage.mark.slot
    }
    if (crash === undefined || step > 60) continue
    const back = flushes[Math.max(0, flushes.length - 1 - crash)]!
    ;[machine, storage] = await open(structuredClone(back), delays, machineLimits)
    applied = storage.mark.slot
  }
}

async function open(storage: MemoryReadSideStorage, delays: number, machineLimits: Partial<EventMachineLimits>) {
  const machine = createEventMachine({
    readSide: delayed(memoryReadSide({ storage }), delays),
    limits: { flushDelayMs: 1_000_000, ...machineLimits },
  })
  await machine.open()
  return [machine, storage] as const
}

/** Restores a snapshot of the given state machine on another node, and returns the storage of that node's read side. */
async function moved({ snapshots }: EventMachine, limits: Partial<EventMachineLimits>): Promise<MemoryReadSideStorage> {
  const storage = memoryReadSideStorage()
  const pages: Uint8Array[] = []
  const { header } = await snapshots.take(async (page) => void pages.push(page))
  const other = createEventMachine({ readSide: memoryReadSide({ storage }), limits })
  const restoration = await other.snapshots.restore('moved', header)
  for (const page of pages) await restoration.add(page)
  await restoration.finish()
  return storage
}

/**
 * Delays the answers of `streamsNamed` and `cellsNamed` by `turns` microtasks, so that a flush may complete while
 * streams are being loaded.
 */
function delayed(inner: ReadSide, turns: number): ReadSide {
  return new Proxy(inner, {
    get(target, name: keyof ReadSide) {
      const value = target[name]
      if (typeof value !== 'function') return value
      if (name !== 'streamsNamed' && name !== 'cellsNamed') return value.bind(target)
      return async (...parameters: unknown[]) => {
        const answer: unknown = await Reflect.apply(value, target, parameters)
        for (let turn = 0; turn < turns; turn++) await Promise.resolve()
        return answer
      }
    },
  })
}

function resolveAgain(given: readonly (readonly Asked[])[]): readonly (readonly Given[])[] {
  const before: Given[] = []
  return given.map((commands) =>
    commands.flatMap((one) => {
      const command = 'command' in one ? one.command : before.at(-1 - one.again)
      if (command === undefined) return []
      before.push(command)
      return [command]
    }),
  )
}

/**
 * Adds the result of the lookup to each condition. The lookup runs against the model as it was `lag` slots earlier, to
 * simulate a node that is behind.
 */
function lookUp(slots: readonly (readonly Given[])[], pinned: ModelLimits): readonly (readonly ModelCommand[])[] {
  const model = new BoundaryModel(pinned)
  const found = new Map<string, ModelLookup>()
  const done: ModelCommand[][] = []
  for (const [slot, given] of slots.entries()) {
    for (let later = slot; later <= slot + 3; later++)
      for (const [at, command] of (slots[later] ?? []).entries()) {
        if (command.kind !== 'append' || command.condition === undefined) continue
        const { lag, isTooBroad, ...asked } = command.condition
        if (Math.max(0, later - lag) === slot)
          found.set(`${later} ${at}`, { ...model.lookUp(asked), ...(isTooBroad && { found: 'tooBroad' as const }) })
      }
    const commands = given.map((command, at): ModelCommand => {
      if (command.kind !== 'append' || command.condition === undefined) return command as ModelCommand
      const { after, items } = command.condition
      return { ...command, condition: { after, items, ...found.get(`${slot} ${at}`)! } }
    })
    done.push(commands)
    for (const command of commands) model.apply(command)
  }
  return done
}

function envelope(command: ModelCommand): Envelope {
  const head = { principal: '' }
  switch (command.kind) {
    case 'append':
      return { ...head, ...appendOf(command) }
    case 'keep': {
      const { stream: name, maxCount, truncateBefore } = command
      const metadata = defined({ maxCount, truncateBefore })
      return { ...head, version: 1, body: encodeRetentionCommand({ op: 'setMetadata', stream: name, metadata }), blobs: [] }
    }
    case 'delete':
    case 'tombstone':
      return { ...head, version: 1, body: encodeRetentionCommand({ op: command.kind, stream: command.stream, expected: 'any' }), blobs: [] }
  }
}

function appendOf(command: ModelAppend): Pick<Envelope, 'version' | 'body' | 'blobs'> {
  const { checks, condition: asks, visible, key: name } = command
  const writes = command.writes.map((one) => ({ stream: one.stream, expected: one.expected, count: one.events.length }))
  const blobs = command.writes.flatMap(({ events }) =>
    events.map(({ id, type, tags: tagged }) => encodeRecord({ type, data: Uint8Array.of(0x31), tags: tagged }, parseUuid(uuid(id))!, 0)),
  )
  const request = { ...command, condition: asks && { after: asks.after, items: asks.items } }
  const digest = createHash('sha256').update(JSON.stringify(request)).digest().subarray(0, 16)
  const keyed = name === undefined ? {} : { key: { key: name, digest } }
  return { version: 1, body: encodeAppendCommand({ writes, checks, condition: asks, visible, ...keyed }), blobs }
}

function commandsOf(bytes: Uint8Array): readonly Envelope[] {
  const entry = decodeEntry(bytes)
  return entry.kind === 'commands' ? entry.commands : []
}

/** Returns the verdict as text, in the form that the model uses. */
function textOf(verdict: Verdict): string {
  switch (verdict.kind) {
    case 'appended':
      return `appended ${verdict.position} ${verdict.revisions.join()}`
    case 'violated':
      return `violated ${verdict.revisions.map(({ index, actual }) => `${index}:${actual}`).join()} ${verdict.position}`
    case 'streamTombstoned':
      return `streamTombstoned ${verdict.write}`
    case 'eventHidden':
      return `eventHidden ${verdict.index}`
    case 'unknownPosition':
      return `unknownPosition ${verdict.position} ${verdict.head}`
    case 'eventIdConflict':
      return `eventIdConflict ${Number.parseInt(Buffer.from(verdict.id).toString('hex').slice(-12), 16)}`
    case 'conditionOutdated':
    case 'conditionTooBroad':
    case 'keyReused':
    case 'tooManyStreams':
      return verdict.kind
    case 'retention':
      return ''
    default:
      return JSON.stringify(verdict)
  }
}

/** Returns the object without undefined values. */
function defined<T extends object>(given: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]: Exclude<T[K], undefined>
  }
}
