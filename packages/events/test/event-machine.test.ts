import { describe, expect, test, vi } from 'vitest'
import { encodeRecord, parseUuid } from '@synod/event-record'
import { createEventMachine, ReadSideError, type EventMachineLimits, type ReadSide, type SlotRow, type Verdict } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { decodeEntry, encodeEntry, type Envelope } from '@synod/log'
import { appendVerdicts } from '../src/machine/verdict.ts'
import { appendEvents, event, openNode, uuid } from './node.ts'

const nothing = new Uint8Array()
const validRecord = encodeRecord(event('T'), parseUuid(uuid(1))!, 0)

function applyOne(
  machine: ReturnType<typeof createEventMachine>,
  slot: number,
  command: Partial<Envelope>,
): ReturnType<typeof machine.apply> {
  const entry = encodeEntry({
    kind: 'commands',
    id: { node: 'n1', boot: 1, nonce: 1, number: slot },
    commands: [{ version: 1, principal: '', body: nothing, blobs: [], ...command }],
  })
  const decoded = decodeEntry(entry)
  const [envelope] = decoded.kind === 'commands' ? decoded.commands : []
  if (envelope === undefined) throw new Error('no command')
  const verdict = machine.apply(envelope, { slot, index: 0, entry })
  machine.slotApplied(slot, Uint8Array.of(slot))
  return verdict
}

describe('the machine', () => {
  test('halts at an unknown command version', async () => {
    const machine = createEventMachine({ readSide: memoryReadSide() })
    await machine.open()
    expect(() => applyOne(machine, 1, { version: 2 })).toThrow(/version 2/)
    expect(() => applyOne(machine, 1, { body: Uint8Array.of(99) })).toThrow(/kind 99/)
  })

  test.each([
    ['no body after the kind', Uint8Array.of(1), []],
    ['an unknown part', Uint8Array.of(1, 16, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 1), [validRecord]],
    ['an empty list of checks', Uint8Array.of(1, 1, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 1, 0, 0), [validRecord]],
    ['a body cut short', Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 9, 97), []],
    ['no writes', Uint8Array.of(1, 0, 0, 0), []],
    ['an unknown kind of expectation', Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 97, 9, 0, 0, 0, 1), [validRecord]],
    ['more events than blobs', Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 2), [validRecord]],
    ['an invalid event', Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 1), [new Uint8Array(60)]],
  ])('answers %s with a verdict of malformed, and continues', async (_, body, blobs) => {
    const machine = createEventMachine({ readSide: memoryReadSide() })
    await machine.open()
    expect(applyOne(machine, 1, { body, blobs })).toMatchObject({ kind: 'malformed' })
    expect(machine.position()).toBe(0)
    await machine.flush()
    expect(machine.flushed()).toBe(1)
  })

  test('stores the hash of the log with every flush, even if the flush covers only some of the applied slots', async () => {
    const storage = memoryReadSideStorage()
    const machine = createEventMachine({ readSide: memoryReadSide({ storage }), limits: { flushEventsMax: 1 } })
    await machine.open()
    const body = Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 1)
    const commands = [1, 2, 3].map((id) => ({
      version: 1,
      principal: '',
      body,
      blobs: [encodeRecord(event('T'), parseUuid(uuid(id))!, 0)],
    }))
    await machine.prefetch(commands)
    for (const [at, command] of commands.entries()) expect(applyOne(machine, at + 1, command)).toMatchObject({ kind: 'appended' })
    machine.slotApplied(4, Uint8Array.of(4))
    const seen = new Map<number, unknown>()
    for (; machine.flushed() < 4; await Promise.resolve()) seen.set(machine.flushed(), machine.flushedHash())
    expect([...seen]).toEqual([
      [0, undefined],
      [1, Uint8Array.of(1)],
      [2, Uint8Array.of(2)],
    ])
    const restarted = createEventMachine({ readSide: memoryReadSide({ storage }) })
    expect(await restarted.open()).toBe(4)
    expect(restarted.flushedHash()).toEqual(Uint8Array.of(4))
  })

  test('has no hash of the log if its read side has none', async () => {
    const storage = memoryReadSideStorage()
    const machine = createEventMachine({ readSide: memoryReadSide({ storage }) })
    await machine.open()
    machine.slotApplied(1, Uint8Array.of(1))
    machine.slotApplied(2, Uint8Array.of(2))
    await machine.close()
    storage.cells.delete('log-hash')
    const restarted = createEventMachine({ readSide: memoryReadSide({ storage }) })
    expect(await restarted.open()).toBe(2)
    expect(restarted.flushedHash()).toBeUndefined()
  })

  test('encodes every verdict that is stored under an idempotency key', () => {
    for (const verdict of [
      { kind: 'appended', position: 2 ** 40, revisions: [0, 7] },
      { kind: 'eventIdConflict', id: new Uint8Array(16).fill(3) },
      {
        kind: 'violated',
        revisions: [
          { index: 0, actual: -1 },
          { index: 8191, actual: 2 ** 40 },
        ],
        position: 2 ** 41,
      },
      { kind: 'violated', revisions: [], position: 7 },
      { kind: 'conditionTooBroad' },
      { kind: 'streamTombstoned', write: 3 },
      { kind: 'unknownPosition', position: 9, head: 7 },
      { kind: 'eventHidden', index: 1 },
    ] as const)
      expect(appendVerdicts.decode(appendVerdicts.encode(verdict))).toEqual(verdict)
    expect(() => appendVerdicts.decode(Uint8Array.of(9))).toThrow(/malformed/)
  })

  test('continues from the last flush after a crash, with the rest from the log', async () => {
    const storage = memoryReadSideStorage()
    const first = await openNode({ storage, machine: { flushDelayMs: 1_000_000, keysMax: 2 } })
    const append = (store: typeof first.store, at: number): Promise<unknown> =>
      appendEvents(store, { stream: `s${at % 3}`, events: [event('x', at, { id: uuid(at) })], expected: 'any', idempotencyKey: `k${at}` })
    for (let at = 0; at < 5; at++) await append(first.store, at)
    await first.machine.flush()
    expect(storage.mark.position).toBe(5)
    for (let at = 5; at < 9; at++) await append(first.store, at)
    const slots = await first.log.crash()
    expect(storage.mark.position).toBe(5)
    const second = await openNode({ storage, slots, machine: { keysMax: 2 } })
    expect(second.store.position()).toBe(9)
    await second.machine.flush()
    expect(storage.keys.map(({ key }) => key)).toEqual(['k7', 'k8'])
    for (let at = 0; at < 9; at++) expect(await append(second.store, at)).toEqual({ revision: Math.floor(at / 3), position: at + 1 })
    expect((await second.store.readAll({ consistency: 'local', limit: 100 })).map(({ position }) => position)).toEqual([
      1, 2, 3, 4, 5, 6, 7, 8, 9,
    ])
  })

  test('refuses as busy at three quarters of its limit, waits at the limit, and continues', async () => {
    const inner = memoryReadSide()
    const gate = Promise.withResolvers<void>()
    const readSide: ReadSide = gated(inner, gate.promise)
    const machine = createEventMachine({ readSide, limits: { unflushedEventsMax: 8, flushEventsMax: 1 } })
    await machine.open()
    const append = Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 97, 0, 0, 0, 0, 1)
    for (let slot = 1; slot <= 8; slot++) {
      expect(machine.accepting()).toBe(slot <= 7)
      const blobs = [encodeRecord({ type: 'T', data: Uint8Array.of(0x31) }, parseUuid(uuid(slot))!, 0)]
      await machine.prefetch([{ version: 1, principal: '', body: append, blobs }])
      applyOne(machine, slot, { body: append, blobs })
    }
    const waiting = machine.prefetch([])
    expect(waiting).toBeInstanceOf(Promise)
    gate.resolve()
    await waiting
    await machine.flush()
    expect(machine.accepting()).toBe(true)
    expect(machine.flushed()).toBe(8)
  })

  test('a failed flush is reported once, and nothing is applied after it', async () => {
    const readSide = gated(memoryReadSide(), Promise.reject(new ReadSideError('unavailable', 'gone')))
    const failures: Error[] = []
    const machine = createEventMachine({ readSide, limits: { flushDelayMs: 0 }, onFailure: (error) => failures.push(error) })
    await machine.open()
    applyOne(machine, 1, { body: Uint8Array.of(1) })
    await expect(machine.flush()).rejects.toMatchObject({ code: 'unavailable' })
    expect(machine.accepting()).toBe(false)
    await expect(machine.prefetch([])).rejects.toMatchObject({ code: 'unavailable' })
    expect(failures).toHaveLength(1)
    await machine.close()
  })

  test('a read side that fails for good is reported once, even if there is nothing to flush', async () => {
    const readSide = memoryReadSide()
    const open = vi.spyOn(readSide, 'open')
    const failures: Error[] = []
    const machine = createEventMachine({ readSide, onFailure: (error) => failures.push(error) })
    await machine.open()
    const onFailure = open.mock.calls[0]?.[1]
    for (const code of ['flushes_lost', 'closed'] as const) onFailure?.(new ReadSideError(code, 'gone'))
    expect(failures).toMatchObject([{ code: 'flushes_lost' }])
    await expect(machine.prefetch([])).rejects.toMatchObject({ code: 'flushes_lost' })
    await machine.close()
  })

  test.each([{ idWindow: 0 }, { keysMax: 1.5 }, { idWindow: 2 ** 29 }, { conditionWindow: 2 ** 21 }])('limits %o are refused', (limits) => {
    expect(() => createEventMachine({ readSide: memoryReadSide(), limits })).toThrow(RangeError)
  })

  test('settings that differ from those of the read side are refused', async () => {
    const storage = memoryReadSideStorage()
    await openNode({ storage, machine: { idWindow: 10 } })
    await expect(openNode({ storage, machine: { idWindow: 11 } })).rejects.toMatchObject({ code: 'other_settings' })
  })

  test('the header of a snapshot with other settings is refused before the snapshot is restored', async () => {
    const { machine } = await openNode({ machine: { idWindow: 10 } })
    const { header } = await machine.snapshots.take(async () => {})
    const check = (idWindow: number) => () =>
      createEventMachine({ readSide: memoryReadSide(), limits: { idWindow } }).snapshots.checkHeader?.(header)
    expect(check(10)).not.toThrow()
    expect(check(11)).toThrow(expect.objectContaining({ code: 'other_settings' }))
  })

  test('neither an idempotency key nor the tail keeps a large Buffer in memory', async () => {
    const first = await openNode()
    await appendEvents(first.store, { stream: 'a', events: [event('x')], idempotencyKey: 'k' })
    // JetStream delivers entries as Buffers. The `slice` method of a Buffer returns a view, not a copy.
    const frame = Buffer.alloc(1_000_000)
    frame.set(first.log.slots[0]!)
    const { machine, storage } = await openNode({ slots: [frame.subarray(0, first.log.slots[0]!.length)] })
    await machine.flush()
    const kept = [storage.keys[0]!.digest, machine.index.tail.event(1).record]
    expect(kept.map(({ buffer }) => buffer === frame.buffer)).toEqual([false, false])
  })

  test('small caches and frequent flushes change no verdict', async () => {
    const roomy = await openNode({ machine: { flushDelayMs: 1_000_000 } })
    const first = 1
    await appendEvents(roomy.store, { stream: 's0', events: [event('x', 0, { id: uuid(first) })], expected: 'any' })
    let next = first + 1
    for (let round = 0; round < 60; round++) {
      // Some rounds repeat the first event. On its own, that event is a retry. Together with new events, it is a
      // conflict.
      const isAgain = round % 6 === 5
      await Promise.allSettled(
        Array.from({ length: 1 + (round % 4) }, (_, at) =>
          appendEvents(roomy.store, {
            stream: isAgain ? 's0' : `s${(round * 7 + at * 3) % 11}`,
            events: Array.from({ length: 1 + (at % 3) }, (_, place) =>
              event('x', round, { id: uuid(isAgain && place === 0 ? first : next++) }),
            ),
            expected: (['any', 'noStream', 'streamExists', round % 5] as const)[(round + at) % 4] ?? 'any',
            ...(round % 3 === 0 ? { idempotencyKey: `k${round % 9}` } : {}),
          }),
        ),
      )
    }
    const expected = await replay(roomy.log.slots, { flushDelayMs: 1_000_000 })
    const tight = { streamCacheMax: 1, knownStreamsMax: 1, tailBytesMax: 1, flushDelayMs: 0, flushEventsMax: 1, unflushedEventsMax: 2 }
    expect(await replay(roomy.log.slots, tight)).toEqual(expected)
    expect(new Set(expected.verdicts.map(({ kind }) => kind))).toEqual(new Set(['appended', 'violated', 'eventIdConflict', 'keyReused']))
  })
})

/** Applies the slots to a new state machine. Returns its verdicts, and what it has flushed. */
async function replay(
  slots: readonly Uint8Array[],
  limits: Partial<EventMachineLimits>,
): Promise<{ readonly verdicts: readonly Verdict[]; readonly flushed: readonly SlotRow[] }> {
  const storage = memoryReadSideStorage()
  const machine = createEventMachine({ readSide: memoryReadSide({ storage }), limits })
  await machine.open()
  const verdicts: Verdict[] = []
  for (const [at, bytes] of slots.entries()) {
    const entry = decodeEntry(bytes)
    const commands = entry.kind === 'commands' ? entry.commands : []
    await machine.prefetch(commands)
    for (const [index, command] of commands.entries()) verdicts.push(machine.apply(command, { slot: at + 1, index, entry: bytes }))
    machine.slotApplied(at + 1, nothing)
  }
  await machine.flush()
  return { verdicts, flushed: storage.slots }
}

/** Makes flushes wait until the gate is open. */
function gated(inner: ReadSide, gate: Promise<void>): ReadSide {
  gate.catch(() => {})
  return new Proxy(inner, {
    get(target, name: keyof ReadSide) {
      if (name === 'flush') return (batch: Parameters<ReadSide['flush']>[0]) => gate.then(() => target.flush(batch))
      const value = target[name]
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}
