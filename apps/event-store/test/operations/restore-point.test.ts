/** Takes occasional backups of a cluster, and uses them to restore the state that the cluster had after each append. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { decodeRecord, encodeRecord, parseUuid, recordTimeOf, type StoredRecord } from '@synod/event-record'
import { createEventMachine, findRestorePoint, memoryKeyStore, RestorePointError, type EventStore, type RestoreUntil } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { EpochChain } from '@synod/log'
import { BackupFolder, restoreBackup, takeBackup, type Backup } from '@synod/log/backup'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { openSoloNode, soloGenesis, type SoloMemory, type SoloNode } from '../fixtures/solo-node.ts'

const path = mkdtempSync(join(tmpdir(), 'synod-restore-point-'))
const folder = new BackupFolder(path)
afterEach(() => rmSync(path, { recursive: true, force: true }))

const memory = (): Required<SoloMemory> => ({
  disk: new MemoryDisk({ pieceBytes: 4096 }),
  storage: memoryReadSideStorage(),
  keys: new Map(),
})
let taken = 1

/** Takes a backup. By default, each backup is dated one hour after the previous one. */
async function backUp(node: SoloNode, chain?: EpochChain, takenAt = Date.now() + 3_600_000 * taken++): Promise<Backup> {
  const source = node.source(chain)
  try {
    const ask = async (request: Uint8Array): Promise<Uint8Array> => (await source.answer(request))!
    return (await takeBackup({ folder, ask, node: 'n1', now: () => new Date(takenAt) })).backup
  } finally {
    await source.close()
  }
}

/** Returns the whole state of the state machine, except for how much of the log it has applied. */
async function state({ machine }: SoloNode, { storage }: SoloMemory): Promise<object> {
  await machine.flush()
  const { names, numbers, events, keys, postings, cells } = storage
  return structuredClone({ names, numbers, events, keys, postings, cells: new Map([...cells].filter(([key]) => key !== 'log-hash')) })
}

async function restore(
  until: RestoreUntil,
): Promise<{ readonly position: number; readonly state: object; readonly events: readonly StoredRecord[] }> {
  const to = memory()
  const newest = (await folder.backups()).at(-1)!
  const readSide = memoryReadSide({ storage: to.storage })
  const { point, position } = await findRestorePoint({ folder, newest, readSide }, until)
  const store = memoryLogStore(to.disk)
  await restoreBackup({
    folder,
    point,
    genesis: soloGenesis,
    store,
    machine: createEventMachine({ readSide, keys: memoryKeyStore(to.keys) }).snapshots,
  })
  await store.close()
  await using node = await openSoloNode(to)
  await node.log.read()
  expect(node.events.position()).toBe(position)
  return { position, state: await state(node, to), events: await all(node.events) }
}

const all = (events: EventStore): Promise<readonly StoredRecord[]> => events.readAll({ from: 1, limit: 1000, consistency: 'local' })

const streamOf = (number: number): string => (number % 11 === 3 ? `gone-${number}` : `s-${number % 7}`)

/** Proposes an append that is refused, and then appends up to three events. */
async function append({ events }: SoloNode, number: number): Promise<void> {
  const stream = streamOf(number)
  const records = Array.from({ length: 1 + (number % 3) }, (_, at) => {
    const id = parseUuid(`00000000-0000-4000-8000-${String(number * 8 + at).padStart(12, '0')}`)!
    return encodeRecord({ type: `T${at}`, data: new Uint8Array(100 + number), tags: [`of:${number % 5}`] }, id, 0)
  })
  const refused = events.append({ writes: [{ stream, expected: 999, records: records.map((record) => record.slice()) }] })
  await expect(refused).rejects.toMatchObject({ code: 'wrong_expected_revision' })
  await events.append({ writes: [{ stream, records }], ...(number % 4 === 0 && { idempotencyKey: `key ${number}` }) })
}

/** Makes a change that does not take up a position: it sets retention, deletes a stream or creates a group. */
async function changeMore({ events: { retention, groups } }: SoloNode, number: number): Promise<void> {
  const stream = streamOf(number)
  if (stream.startsWith('gone')) await retention.delete(stream, { isHard: true })
  else if (number % 5 === 1) await retention.setMetadata(stream, { maxCount: 1 + (number % 4) })
  else if (number % 9 === 4) await retention.delete(stream, {})
  else if (number % 4 === 2) await groups.put(`group-${number}`, { from: number % 8 === 2 ? 'end' : 1 })
}

test('a cluster is restored as it was after any append, whatever was changed or deleted later', async () => {
  const from = memory()
  await using node = await openSoloNode(from)
  const known = new Map<number, { readonly state: object; readonly events: readonly StoredRecord[] }>()
  for (let number = 1; number <= 40; number++) {
    await append(node, number)
    known.set(node.events.position(), { state: await state(node, from), events: await all(node.events) })
    await changeMore(node, number)
    if (number % 15 === 0) await backUp(node)
  }
  await backUp(node)
  for (const [position, expected] of known) expect(await restore({ position })).toEqual({ position, ...expected })
})

test('a cluster is restored up to an event in the middle of a slot, and up to a time', async () => {
  await using node = await openSoloNode(memory())
  for (let number = 1; number <= 30; number += 5) {
    await Promise.all(Array.from({ length: 5 }, (_, at) => append(node, number + at)))
    await new Promise((resolve) => setTimeout(resolve, 2))
  }
  const events = await all(node.events)
  const times = events.map(({ record }) => recordTimeOf(record))
  await backUp(node)
  let shared = 0
  for await (const { entry } of node.log.entries(1, Infinity)) if (entry.kind === 'commands' && entry.commands.length > 2) shared++
  expect(shared).toBeGreaterThan(2)

  let refused = 0
  for (const { position, stream } of events.slice(10, 40)) {
    const time = times[position - 1]!
    const through = times.findIndex((each) => each > time)
    expect(await restore({ time })).toMatchObject({ position: through, events: events.slice(0, through) })
    const isLast = events[position]?.stream !== stream
    if (isLast) expect((await restore({ position })).events).toEqual(events.slice(0, position))
    else await expect(restore({ position })).rejects.toThrow(/in the middle of an append/)
    refused += isLast ? 0 : 1
  }
  expect(refused).toBeGreaterThan(5)
  await expect(restore({ position: events.length + 1 })).rejects.toThrow(`the newest backup ends at position ${events.length}`)
  await expect(restore({ time: times[0]! - 1 })).rejects.toThrow(/the first event was recorded after/)
  await expect(restore({ time: Date.now() + 1e12 })).rejects.toThrow(/the newest backup was taken at/)
})

test('a restore up to a time does not stop at a refused append that was timestamped by a fast clock', async () => {
  let now = Date.now()
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())
  const time = now
  await using node = await openSoloNode(memory())
  for (let number = 1; number <= 2; number++) {
    await append(node, number)
    now = time + 60_000
    const records = [encodeRecord({ type: 'Refused', data: new Uint8Array(1) }, new Uint8Array(16), 0)]
    const refused = node.events.append({ writes: [{ stream: 's', expected: 999, records }] })
    await expect(refused).rejects.toMatchObject({ code: 'wrong_expected_revision' })
    now = time
  }
  await append(node, 4)
  const events = await all(node.events)
  now = time + 1
  await append(node, 5)
  await backUp(node)
  expect((await restore({ time })).position).toBe(events.length)
})

test('a cluster is restored up to a time even if the next backup came from a node that was cut off', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  // This backup is dated after the next append, but lacks it.
  await backUp(node)
  await append(node, 2)
  const events = await all(node.events)
  await backUp(node)
  expect(await restore({ time: recordTimeOf(events.at(-1)!.record) })).toMatchObject({ position: events.length, events })
})

test('a restore up to a time is refused if reclaimed slots may have events from before that time', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  // This backup is dated after the next appends, but lacks them.
  const { file } = await backUp(node)
  for (let number = 401; number <= 420; number++) await append(node, number)
  const time = recordTimeOf((await all(node.events)).at(-1)!.record)
  for (let stream = 0; stream < 7; stream++) await node.events.retention.setMetadata(`s-${stream}`, { maxCount: 1 })
  await node.reclaim()
  await backUp(node)
  await expect(restore({ time })).rejects.toThrow(`Use "--backup ${file}" alone, which ends at position 2`)
})

test('a restore up to a time omits later events, even if they are in a backup dated earlier and were then reclaimed', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  const events = await all(node.events)
  const time = recordTimeOf(events.at(-1)!.record)
  await new Promise((resolve) => setTimeout(resolve, 2))
  for (let number = 401; number <= 420; number++) await append(node, number)
  // This backup began before these appends, or was dated by a clock that is behind.
  await backUp(node, undefined, time - 1)
  await append(node, 421)
  for (let stream = 0; stream < 7; stream++) await node.events.retention.setMetadata(`s-${stream}`, { maxCount: 1 })
  await node.reclaim()
  await backUp(node)
  const restored = await restore({ time })
  expect(restored.position).toBe(events.length)
  expect(restored.events).toEqual(events)
})

test.each(['remaining', 'abandoned'] as const)(
  'after a forced end, the histories are not mixed if the newest backup is from the %s node',
  async (newest) => {
    await using remaining = await openSoloNode(memory())
    await using abandoned = await openSoloNode(memory())
    for (const number of [6, 9, 12]) await append(remaining, number)
    for (const number of [15, 18, 21]) await append(abandoned, number)
    for (const { machine } of [remaining, abandoned]) await machine.flush()
    const { configuration } = soloGenesis
    const votes = { from: 1, digests: new Map() }
    const forced = EpochChain.begin(configuration).sealed(remaining.machine.flushed(), { ...configuration, epoch: 2 }, votes)
    if (newest === 'remaining') await backUp(abandoned)
    await backUp(remaining, forced)
    if (newest === 'abandoned') await backUp(abandoned)
    const events = await all({ remaining, abandoned }[newest].events)
    expect((await restore({ position: 2 })).events).toEqual(events.slice(0, 2))
  },
)

test.each([2, 4])('backups from before the nodes were set back to older copies are not used for position %i', async (position) => {
  // Both nodes have the same cluster and the same chain of epochs, as after `--keep-history`.
  await using before = await openSoloNode(memory())
  await using after = await openSoloNode(memory())
  for (const number of [15, 18, 21]) await append(before, number)
  await backUp(before)
  for (const number of [6, 9, 12, 24]) await append(after, number)
  await backUp(after)
  expect((await restore({ position })).events).toEqual((await all(after.events)).slice(0, position))
})

test('if the file of an older backup is damaged, the refusal says how to restore without it', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  const { file } = await backUp(node)
  await append(node, 2)
  await backUp(node)
  const position = node.events.position()
  writeFileSync(join(path, file), 'damaged')
  await expect(restore({ position })).rejects.toThrow(`${file} has changed since the backup was taken: move it out of the folder`)
  rmSync(join(path, file))
  expect(await restore({ position })).toMatchObject({ position })
})

test('where the log was reclaimed between two backups, the refusal names the nearest positions that can be restored', async () => {
  await using node = await openSoloNode(memory())
  for (let number = 3; number <= 399; number += 11) {
    await append(node, number)
    if (number === 113) await backUp(node)
  }
  const whole = await all(node.events)
  await append(node, 400)
  const time = new Date()
  for (let number = 401; number <= 440; number++) await append(node, number)
  const hidden = node.events.position()
  for (let stream = 0; stream < 7; stream++) await node.events.retention.setMetadata(`s-${stream}`, { maxCount: 1 })
  await node.reclaim()
  await append(node, 441)
  const last = await backUp(node)

  const refusal = String(await restore({ position: hidden }).catch((error: unknown) => error))
  const [, nearest] = /Use "--to-position (\d+)", or "--backup (.*)" alone, which ends at position (\d+)$/.exec(refusal) ?? []
  expect(refusal).toMatch(last.file)
  expect(Number(nearest)).toBeGreaterThan(whole.length - 20)
  expect((await restore({ position: Number(nearest) })).events.slice(0, whole.length)).toEqual(whole.slice(0, Number(nearest)))
  await expect(restore({ position: Number(nearest) + 3 })).rejects.toBeInstanceOf(RestorePointError)
  await expect(restore({ position: Number(nearest) + 1 })).rejects.toThrow(/had been reclaimed/)
  // The position at this time is unknown, because the times of the events were reclaimed with them.
  await expect(restore({ time: time.getTime() })).rejects.toThrow(`the state at ${time.toISOString()} cannot be restored`)
})

test('a restore starts from the backup that is closest to the position, even if a lagging node took a later one', async () => {
  await using node = await openSoloNode(memory())
  const now = Date.now()
  await append(node, 1)
  await backUp(node, undefined, now + 2)
  for (let number = 401; number <= 440; number++) await append(node, number)
  for (let stream = 0; stream < 7; stream++) await node.events.retention.setMetadata(`s-${stream}`, { maxCount: 1 })
  await node.reclaim()
  await backUp(node, undefined, now + 1)
  await append(node, 441)
  const [position, events] = [node.events.position(), await all(node.events)]
  await append(node, 442)
  await backUp(node, undefined, now + 3)
  expect(await restore({ position })).toMatchObject({ position, events })
})

test('data that was forgotten before the next backup stays forgotten, and its subject can get new events', async () => {
  await using node = await openSoloNode(memory())
  const subjects = ['customer-7', 'customer-8']
  const record = (subject: string): Uint8Array =>
    encodeRecord({ type: 'Registered', data: Buffer.from(subject), contentType: 'text/plain', subject }, new Uint8Array(16), 0)
  const texts = (events: readonly StoredRecord[]): readonly string[] =>
    events.map((event) => decodeRecord(event.record)).map(({ data, forgotten }) => (forgotten ? 'forgotten' : Buffer.from(data).toString()))
  for (const subject of subjects) await node.events.append({ writes: [{ stream: 's', records: [record(subject)] }] })
  await node.events.append({ writes: [{ stream: 's', records: [record('customer-9')] }] })
  await node.events.subjects.forget('customer-7')
  await backUp(node)
  // Without an earlier backup, the state comes from the log alone.
  expect(texts((await restore({ position: 2 })).events)).toEqual(['forgotten', 'customer-8'])
  await node.events.append({ writes: [{ stream: 's', records: [record('customer-7')] }] })
  await node.events.subjects.forget('customer-8')
  await backUp(node)
  expect(texts((await restore({ position: 4 })).events)).toEqual(['forgotten', 'forgotten', 'customer-9', 'customer-7'])
})

test('a backup is not restored under the identity of its original log, because old checkpoints would then be accepted', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  // The fixture's snapshots have a made-up identity. A real node's snapshots have the identity of its log.
  const manifest = { ...(await folder.manifest(await backUp(node))), logIdentity: node.log.identity }
  const store = memoryLogStore(new MemoryDisk())
  const machine = createEventMachine({ readSide: memoryReadSide(), keys: memoryKeyStore() }).snapshots
  await expect(restoreBackup({ folder, point: { manifest, ownPages: [] }, genesis: soloGenesis, store, machine })).rejects.toThrow('--new')
  expect(await store.genesis()).toBeUndefined()
})

test('a restore can only be resumed or repeated with the same events, and only until its log has grown', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  const earlier = await backUp(node)
  const events = await all(node.events)
  await append(node, 2)
  const later = await backUp(node)

  const to = memory()
  const run = async (newest: Backup, isInterrupted = false): Promise<void> => {
    const readSide = memoryReadSide({ storage: to.storage })
    const { point } = await findRestorePoint({ folder, newest, readSide })
    const { snapshots } = createEventMachine({ readSide, keys: memoryKeyStore(to.keys) })
    const machine = isInterrupted ? { ...snapshots, restore: () => Promise.reject(new Error('power cut')) } : snapshots
    const store = memoryLogStore(to.disk)
    await using _closing = { [Symbol.asyncDispose]: () => store.close() }
    await restoreBackup({ folder, point, genesis: soloGenesis, store, machine })
  }
  await expect(run(earlier, true)).rejects.toThrow('power cut')
  // The store already has the seal of the earlier backup, in a slot in which the later backup has a command.
  await expect(run(later)).rejects.toMatchObject({ code: 'already_founded', message: expect.stringMatching(/--backup/) as string })
  await run(earlier)
  const refusal = { code: 'already_founded', message: expect.stringMatching(/already has events/) as string }
  await expect(run(later)).rejects.toMatchObject(refusal)
  await run(earlier)
  {
    await using restored = await openSoloNode(to)
    await restored.log.read()
    expect(await all(restored.events)).toEqual(events)
    await append(restored, 3)
  }
  await expect(run(earlier)).rejects.toMatchObject(refusal)
})

test('a repeated restore also fills a read side that has been replaced in the meantime', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  const newest = await backUp(node)
  const disk = new MemoryDisk()
  const [first, second] = [memoryReadSideStorage(), memoryReadSideStorage()]
  for (const storage of [first, second]) {
    const readSide = memoryReadSide({ storage })
    const { point } = await findRestorePoint({ folder, newest, readSide })
    const store = memoryLogStore(disk)
    await restoreBackup({ folder, point, genesis: soloGenesis, store, machine: createEventMachine({ readSide }).snapshots })
    await store.close()
  }
  expect(first.events).not.toHaveLength(0)
  expect(second.events).toEqual(first.events)
})

test('a restore that cannot open its store leaves it unfounded', async () => {
  await using node = await openSoloNode(memory())
  const point = { manifest: await folder.manifest(await backUp(node)), ownPages: [] }
  const { disk, storage } = memory()
  const store = memoryLogStore(disk)
  vi.spyOn(store, 'open').mockRejectedValueOnce(new Error('the journal folder is read-only'))
  const machine = createEventMachine({ readSide: memoryReadSide({ storage }) }).snapshots
  await expect(restoreBackup({ folder, point, genesis: soloGenesis, store, machine })).rejects.toThrow('read-only')
  expect(await store.genesis()).toBeUndefined()
})

test('a node does not serve an empty log if its restore stopped just after founding the store', async () => {
  await using node = await openSoloNode(memory())
  await append(node, 1)
  const point = { manifest: await folder.manifest(await backUp(node)), ownPages: [] }
  const to = memory()
  const machine = createEventMachine({ readSide: memoryReadSide({ storage: to.storage }) }).snapshots
  const run = (store = memoryLogStore(to.disk)) => restoreBackup({ folder, point, genesis: soloGenesis, store, machine })
  const failing = memoryLogStore(to.disk)
  vi.spyOn(failing, 'write').mockRejectedValue(new Error('power cut'))
  await expect(run(failing)).rejects.toThrow('power cut')
  expect(to.disk.genesis).toBeDefined()

  // The node waits for a snapshot from a peer until it is stopped.
  await expect(openSoloNode(to, AbortSignal.timeout(300)).then(() => 'serving')).rejects.toMatchObject({ name: 'TimeoutError' })
  await run()
  await using restored = await openSoloNode(to)
  await restored.log.read()
  expect(await all(restored.events)).toEqual(await all(node.events))
})
