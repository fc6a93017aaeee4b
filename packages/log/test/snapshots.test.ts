/**
 * Tests that a node can install another node's snapshot despite any interruption, and that both then have the same
 * state.
 */
import type { Bytes } from '@synod/codec'
import { hash } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EpochChain, noopEntry, SnapshotError, type KeptSlot, type LogStore, type OrderedLog, type Piece, type Recovered } from '@synod/log'
import {
  BackupFolder,
  installSnapshot,
  pagePath,
  SnapshotSource,
  takeBackup,
  verifyBackup,
  type InstallSnapshotOptions,
} from '@synod/log/backup'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { pause, systemScheduler, type Scheduler } from '@synod/scheduler'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { encodeEntry } from '../src/entries/entry-codec.ts'
import { isInstalling } from '../src/snapshot/install-snapshot.ts'
import { LogPageHashes } from '../src/snapshot/log-page-hashes.ts'
import { decodeRequest } from '../src/snapshot/snapshot-messages.ts'
import { chainKey, logValue } from '../src/store/log-values.ts'
import { PeerSnapshot } from '../src/snapshot/peer-snapshot.ts'
import { ListMachine } from './support/list-machine.ts'
import { emptyDisks, genesis, openNode, type NodeDisks, type TestNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

const open: (OrderedLog<number> | SnapshotSource)[] = []
const limits = { saveSlotsMax: 10 }
const logIdentity = genesis.configuration.cluster

afterEach(async () => {
  for (const each of open.splice(0).toReversed()) await each.close()
})

type Ask = (request: Bytes) => Promise<Bytes>

function disks(): NodeDisks {
  return { ...emptyDisks(), log: new MemoryDisk({ pieceBytes: 600 }) }
}

async function start(sequencer: Sequencer, on: NodeDisks): Promise<TestNode> {
  const node = await openNode(sequencer, on, { limits })
  open.push(node.log)
  return node
}

/** Proposes commands, each in a slot of its own. */
async function propose({ log, machine }: TestNode, count: number): Promise<void> {
  for (let at = 1; at <= count; at++) {
    const body = new TextEncoder().encode(`${log.status().applied}/${at}`)
    await log.propose({ version: 1, principal: '', body, blobs: [] })
    if (at % 12 === 0) machine.flush()
  }
}

async function* everyThird({ from, to }: Piece): AsyncIterable<readonly KeptSlot[]> {
  for (let index = from; index <= to; index++) if (index % 3 === 0) yield [{ index, parts: [{ offset: 2, length: 4 }] }]
}

function sourceOf({ store, machine }: TestNode, more: Partial<ConstructorParameters<typeof SnapshotSource>[0]> = {}): SnapshotSource {
  const source = new SnapshotSource({
    logIdentity,
    store,
    machine: machine.snapshots,
    chain: () => EpochChain.begin(genesis.configuration),
    workShareMax: 1,
    ...more,
  })
  open.push(source)
  return source
}

function asking(source: SnapshotSource, isBackup = false): Ask {
  return async (request) => {
    const reply = await source.answer(Uint8Array.from(request), isBackup)
    if (reply === undefined) throw new Error('no answer')
    return Uint8Array.from(reply)
  }
}

/** Installs a snapshot in the store of a node, and returns the result. */
async function install(on: NodeDisks, ask: Ask, more: Partial<InstallSnapshotOptions> = {}): Promise<Recovered> {
  const store = memoryLogStore(on.log, { readBatchBytesMax: 600 })
  await store.writeGenesis(genesis)
  const recovered = await store.open('n1')
  const { snapshots } = new ListMachine(on.list)
  try {
    return await installSnapshot({ logIdentity, store, recovered, machine: snapshots, ask, failuresMax: 2, ...more })
  } finally {
    await store.close()
  }
}

/** Returns a node with at least 150 slots. Some of them are in reclaimed pieces. */
async function sender(sequencer: Sequencer): Promise<TestNode> {
  const node = await start(sequencer, disks())
  for (let round = 0; round < 5; round++) await propose(node, 30)
  const { space } = node.log
  const pieces = space.pieces(space.reclaimableThrough() - 1)
  expect(pieces.length).toBeGreaterThan(4)
  for (const piece of [pieces[0]!, pieces[1]!, pieces[3]!]) await space.reclaim(piece, everyThird(piece))
  return node
}

async function expectSame(sequencer: Sequencer, on: NodeDisks, from: TestNode): Promise<TestNode> {
  const node = await start(sequencer, on)
  await node.log.read()
  expect(node.machine.list).toEqual(from.machine.list)
  expect(node.log.status()).toMatchObject({ applied: from.log.status().applied, hash: from.log.status().hash, state: 'serving' })
  return node
}

it('an empty node becomes a copy of the sender, including reclaimed pieces and the table of executed entries', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  await propose(from, 3)
  const source = sourceOf(from)
  const on = disks()
  const recovered = await install(on, asking(source))
  expect(source.isHeld).toBe(true)
  expect(isInstalling(recovered)).toBe(false)
  expect(recovered.epochs).toEqual((await memoryLogStore(on.log).open('n1')).epochs)
  const node = await expectSame(sequencer, on, from)
  const slices = [3, 6, 7, 150].map((slot) => ({ slot, offset: 3, length: 2 }))
  expect(await node.log.slices(slices)).toEqual(await from.log.slices(slices))
  expect((await node.log.slices(slices)).map((found) => found?.length)).toEqual([2, 2, undefined, 2])
  // Decide a duplicate of an old entry. The sender executed the original before it saved its state.
  sequencer.decide(sequencer.entries[100]!)
  await node.log.read()
  expect(node.machine.list).toEqual(from.machine.list)
})

it('an installation that is interrupted after every request continues, and fetches no page of the log more than twice', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const ask = asking(sourceOf(from))
  const on = disks()
  const asked = new Map<string, number>()
  for (let asks = 0, last = 0; ; asks = 0) {
    const controller = new AbortController()
    try {
      const recovered = await install(
        on,
        async (request) => {
          if (request[1] === 3) asked.set(request.join(), (asked.get(request.join()) ?? 0) + 1)
          return ask(request)
        },
        {
          signal: controller.signal,
          onProgress: () => {
            if (asks++ > 0) controller.abort(new Error('power cut'))
          },
        },
      )
      expect(isInstalling(recovered)).toBe(false)
      break
    } catch (error) {
      expect(error).toMatchObject({ message: 'power cut' })
      const { epochs } = await memoryLogStore(on.log).open('n1')
      expect(isInstalling({ boot: 1, epochs })).toBe(true)
      const { decidedThrough = 0 } = epochs.find(({ epoch }) => epoch === 1) ?? {}
      expect(decidedThrough).toBeGreaterThanOrEqual(last)
      last = decidedThrough
    }
  }
  expect(asked.size).toBeGreaterThan(5)
  // While a page is being written, the next one is already being fetched. An interruption loses the next page, so it
  // may be fetched twice.
  expect(Math.max(...asked.values())).toBeLessThanOrEqual(2)
  await expectSame(sequencer, on, from)
})

it('a voter that was down keeps its promises and every slot after the snapshot', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const on = disks()
  const store = memoryLogStore(on.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  const header = Uint8Array.of(7)
  const far = sequencer.entries.length + 5
  await store.write([
    { op: 'meta', epoch: 1, key: 'promised', value: Uint8Array.of(42) },
    ...sequencer.entries.slice(0, 20).map((entry, at) => ({ op: 'slot', epoch: 1, index: at + 1, header, entry }) as const),
    { op: 'decidedThrough', epoch: 1, index: 20 },
    { op: 'slot', epoch: 1, index: 25, header, entry: Uint8Array.of(1) },
    { op: 'slot', epoch: 1, index: far, header, entry: Uint8Array.of(2) },
  ])
  await store.close()
  const { epochs } = await install(on, asking(sourceOf(from)))
  const own = epochs.find(({ epoch }) => epoch === 1)
  expect(own?.meta.get('promised')).toEqual(Uint8Array.of(42))
  expect(own?.window).toEqual([{ index: far, header, entry: Uint8Array.of(2) }])
  expect(own?.decidedThrough).toBe(from.machine.flushed())
  // Slots that were complete before are still complete.
  const found: number[] = []
  const again = memoryLogStore(on.log)
  await again.open('n1')
  for await (const batch of again.read(1, 1, 20)) found.push(...batch.map(({ index }) => index))
  expect(found).toHaveLength(20)
  await expectSame(sequencer, on, from)
})

/** Returns the disks of a node that has applied these entries, and has saved its state at the last one. */
async function disksWith(entries: readonly Bytes[]): Promise<NodeDisks> {
  const [sequencer, on] = [new Sequencer(), disks()]
  sequencer.entries.push(...entries)
  const { log } = await start(sequencer, on)
  await log.read()
  await log.close()
  return on
}

/** Returns the entries of another copy of the cluster. Each has one command. */
async function otherEntries(count: number): Promise<Bytes[]> {
  const sequencer = new Sequencer()
  await propose(await start(sequencer, disks()), count)
  return sequencer.entries
}

const differs = { code: 'invalid_configuration', message: expect.stringMatching(/its entry in slot \d+ differs/) as string }

it("a node notices that its log differs, even if the sender has completely reclaimed the node's newest slots", async () => {
  const from = await start(new Sequencer(), disks())
  await propose(from, 150)
  const { space } = from.log
  const [first, ...later] = space.pieces(space.reclaimableThrough() - 1)
  expect([first!.to < 60, later.at(-1)!.to > 60]).toEqual([true, true])
  for (const piece of later) await space.reclaim(piece, (async function* () {})())
  const on = await disksWith(await otherEntries(60))
  const { list } = structuredClone(on.list)
  await expect(install(on, asking(sourceOf(from)))).rejects.toMatchObject(differs)
  expect(on.list.list).toEqual(list)
})

it('a node notices that its log differs, even if its newest slots are no-ops in both logs', async () => {
  const noops = Array.from({ length: 200 }, () => noopEntry)
  const sequencer = new Sequencer()
  sequencer.entries.push(...(await otherEntries(5)), ...noops)
  const from = await start(sequencer, disks())
  await propose(from, 12)
  const on = await disksWith([...(await otherEntries(5)), ...noops])
  await expect(install(on, asking(sourceOf(from)))).rejects.toMatchObject(differs)
})

it('a node notices that its log differs, although the slot before the difference is damaged', async () => {
  const sequencer = new Sequencer()
  const from = await start(sequencer, disks())
  await propose(from, 60)
  const { to } = from.store.pieces(1, 60)[1]!
  const on = await disksWith([...sequencer.entries.slice(0, to - 2), ...(await otherEntries(2))])
  on.log.damage(1, to - 2)
  await expect(install(on, asking(sourceOf(from)))).rejects.toMatchObject(differs)
  // The damage alone is not a difference.
  const same = await disksWith(sequencer.entries.slice(0, to))
  same.log.damage(1, to - 2)
  expect(isInstalling(await install(same, asking(sourceOf(from))))).toBe(false)
})

it('a node notices that its log differs if it has ended an epoch that the sender has continued', async () => {
  const sequencer = new Sequencer()
  const from = await start(sequencer, disks())
  await propose(from, 150)
  const { space } = from.log
  const [, second] = space.pieces(space.reclaimableThrough() - 1)
  await space.reclaim(second!, (async function* () {})())
  // The seal is in a slot of which the sender has kept nothing.
  const seal = encodeEntry({ kind: 'seal', next: { ...genesis.configuration, epoch: 2 } })
  const on = disks()
  const store = memoryLogStore(on.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  const entries = [...sequencer.entries.slice(0, second!.to - 1), seal]
  const chain = EpochChain.begin(genesis.configuration).sealed(entries.length, { ...genesis.configuration, epoch: 2 })
  await store.write([
    ...entries.map((entry, at) => ({ op: 'slot', epoch: 1, index: at + 1, header: Uint8Array.of(7), entry }) as const),
    { op: 'decidedThrough', epoch: 1, index: entries.length },
    { op: 'meta', epoch: 0, key: 'chain', value: chain.encode() },
  ])
  await store.close()
  await expect(install(on, asking(sourceOf(from)))).rejects.toMatchObject(differs)
})

it('a node whose log is the same does not fetch its oldest slots to compare them', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const ask = asking(sourceOf(from))
  const countPages = async (on: NodeDisks): Promise<number> => {
    let pages = 0
    await install(on, (request) => {
      if (request[1] === 3) pages++
      return ask(request)
    })
    await expectSame(sequencer, on, from)
    return pages
  }
  expect(await countPages(await disksWith(sequencer.entries.slice(0, 130)))).toBeLessThan((await countPages(disks())) / 2)
})

it('a long comparison of the logs continues where a lost answer has interrupted it', async () => {
  const sequencer = new Sequencer()
  const from = await start(sequencer, disks())
  await propose(from, 150)
  const ask = asking(sourceOf(from))
  // This node has saved no state, so it compares all of its slots.
  const on = disks()
  const store = memoryLogStore(on.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  await store.write([
    ...sequencer.entries
      .slice(0, 100)
      .map((entry, at) => ({ op: 'slot', epoch: 1, index: at + 1, header: Uint8Array.of(7), entry }) as const),
    { op: 'decidedThrough', epoch: 1, index: 100 },
  ])
  await store.close()
  let pages = 0
  await install(on, (request) => (request[1] === 3 && ++pages % 3 === 0 ? Promise.reject(new Error('no answer')) : ask(request)))
  await expectSame(sequencer, on, from)
})

it('a snapshot contains every epoch up to its slot, and does not show an incomplete epoch as sealed', async () => {
  const { configuration } = genesis
  const chain = EpochChain.begin(configuration)
    .sealed(20, { ...configuration, epoch: 2 })
    .sealed(35, { ...configuration, epoch: 3 })
  const store = memoryLogStore()
  await store.open('n1')
  for (const [epoch, last] of [
    [1, 22], // the last two slots are after the seal, so they are void
    [2, 15],
  ] as const)
    for (let index = 1; index <= last; index++)
      await store.write([
        { op: 'slot', epoch, index, header: Uint8Array.of(epoch), entry: Uint8Array.of(epoch, index) },
        { op: 'decidedThrough', epoch, index },
      ])
  const { snapshots } = new ListMachine({ slot: 30, list: ['a'] })
  const source = new SnapshotSource({ logIdentity, store, machine: snapshots, chain: () => chain })
  open.push(source)
  const { epochs } = await install(disks(), asking(source))
  expect(epochs.map(({ epoch, decidedThrough }) => [epoch, decidedThrough])).toEqual([
    [0, 0],
    [1, 20],
    [2, 10],
  ])
  const given = EpochChain.decode(epochs[0]!.meta.get('chain')!)
  expect(given.current).toMatchObject({ base: 20, configuration: { epoch: 2 } })
})

it('a node that has reclaimed slots of an epoch refuses the snapshot of a node that has missed that epoch', async () => {
  const on = disks()
  const store = memoryLogStore(on.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  const { configuration } = genesis
  const chain = EpochChain.begin(configuration).sealed(200, { ...configuration, epoch: 2 })
  await store.write([
    { op: 'decidedThrough', epoch: 1, index: 200 },
    { op: 'meta', epoch: 0, key: 'chain', value: chain.encode() },
  ])
  await store.writeKept(2, { from: 1, to: 5 }, [])
  await store.close()
  const sleeper = await start(new Sequencer(), disks())
  await propose(sleeper, 12)
  await expect(install(on, asking(sourceOf(sleeper)))).rejects.toMatchObject({ name: 'SnapshotError', code: 'outdated' })
  expect(on.list.list).toEqual([])
})

it('a node that has reclaimed slots refuses the snapshot of a node that is rebuilding its read side', async () => {
  const sequencer = new Sequencer()
  const on = disks()
  const rebuilt = await start(sequencer, on)
  for (let round = 0; round < 5; round++) await propose(rebuilt, 30)
  await rebuilt.log.close()
  // The machine is rebuilt from only thirty slots, so it is behind the log's saved state.
  const early = new Sequencer()
  early.entries.push(...sequencer.entries.slice(0, 30))
  const from = await start(early, { ...on, list: emptyDisks().list })
  await from.log.read()
  from.machine.flush()
  const other = disks()
  const store = memoryLogStore(other.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  await store.writeKept(1, { from: 1, to: 20 }, [])
  await store.close()
  await expect(install(other, asking(sourceOf(from)))).rejects.toMatchObject({ name: 'SnapshotError', code: 'outdated' })
})

it('the next snapshot only reads new slots, and pieces that were reclaimed in the meantime', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const reads = vi.spyOn(from.store, 'read')
  const keptReads = vi.spyOn(from.store, 'readKept')
  const source = sourceOf(from)
  const folder = {
    hasPage: () => Promise.resolve(true),
    addPage: () => Promise.resolve(),
    add: (_: Bytes, node: string, takenAt: Date) => Promise.resolve({ file: '', node, takenAt, name: '' }),
  }
  const take = async (): Promise<{ readonly through: number; readonly read: readonly number[] }> => {
    reads.mockClear()
    keptReads.mockClear()
    const { manifest } = await takeBackup({ folder, node: 'n1', ask: asking(source) })
    const read = [...reads.mock.calls, ...keptReads.mock.calls].map(([, first]) => first)
    return { through: manifest.slot, read: read.toSorted((one, other) => one - other) }
  }
  const first = await take()
  expect(first.read[0]).toBe(1)
  await propose(from, 30)
  const last = from.store.pieces(1, first.through).at(-1)!
  expect((await take()).read[0]).toBe(last.to + 1)

  const { space } = from.log
  const piece = space.pieces(space.reclaimableThrough() - 1).find(({ keptBytes }) => keptBytes === undefined)!
  await space.reclaim(piece, everyThird(piece))
  const { read } = await take()
  expect(read[0]).toBe(piece.from)
  expect(read.find((index) => index > piece.to)).toBeGreaterThan(last.to)
})

it('an installation continues even if its source is repeatedly replaced by one with a newer snapshot', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  let source = sourceOf(from)
  let asks = 0
  const on = disks()
  await install(on, async (request) => {
    if (++asks % 9 === 0 && asks < 40) {
      await source.close()
      await propose(from, 12)
      source = sourceOf(from)
    }
    return asking(source)(request)
  })
  await expectSame(sequencer, on, from)
})

it('if slots are reclaimed during an installation, their pages change, and a new snapshot is taken', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const ask = asking(sourceOf(from))
  let names = new Set<string>()
  const on = disks()
  await install(on, async (request) => {
    if (request[1] === 3) names = names.add(request.subarray(2, 34).join())
    if (names.size === 1) {
      const { space } = from.log
      for (const piece of space.pieces(space.reclaimableThrough() - 1)) await space.reclaim(piece, everyThird(piece))
    }
    return ask(request)
  })
  expect(names.size).toBe(2)
  await expectSame(sequencer, on, from)
})

it.each([
  ['a flipped bit', (bytes: Uint8Array) => bytes.map((byte, at) => (at === bytes.length >> 1 ? byte ^ 4 : byte))],
  ['a truncated end', (bytes: Uint8Array) => bytes.subarray(0, -1)],
  ['an empty body', () => new Uint8Array(0)],
])('%s in any answer causes a typed error, and the answer is not used', async (_, spoil) => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const ask = asking(sourceOf(from))
  for (const kind of [2, 3, 4]) {
    const on = disks()
    const spoiling = async (request: Uint8Array): Promise<Uint8Array> => {
      const reply = await ask(request)
      return request[1] === kind && request.at(-1) === (kind === 2 ? 0 : 1) ? spoil(reply) : reply
    }
    await expect(install(on, spoiling)).rejects.toMatchObject({ name: 'SnapshotError', code: 'damaged' })
    expect(on.list.list).toEqual([])
    await install(on, ask)
    await expectSame(sequencer, on, from)
  }
})

it('a wrong manifest with a matching hash causes a typed error, or is installed as it is', async () => {
  const from = await sender(new Sequencer())
  const ask = asking(sourceOf(from))
  const latest = Uint8Array.of(1, 1)
  while ((await ask(latest))[0] !== 1) await new Promise((resolve) => setImmediate(resolve))
  const name = (await ask(latest)).subarray(1, 33)
  const part = (kind: number, pageNumber: number): Uint8Array => Uint8Array.of(1, kind, ...name, 0, 0, 0, pageNumber)
  const manifest = (await ask(part(2, 0))).subarray(1)
  const codes = new Set<unknown>()
  for (let at = 0; at < manifest.length; at += 1 + Math.floor(manifest.length / 400)) {
    const lie = manifest.map((byte, offset) => (offset === at ? byte ^ (1 << (at % 8)) : byte))
    const named = hash('sha256', lie, 'buffer')
    const lying = async (request: Uint8Array): Promise<Uint8Array> => {
      const size = new Uint8Array(8)
      new DataView(size.buffer).setUint32(4, lie.length)
      if (request[1] === 1) return Uint8Array.of(1, ...named, ...size)
      return request[1] === 2 ? Uint8Array.of(5, ...lie) : ask(part(request[1]!, request.at(-1)!))
    }
    const error: unknown = await install(disks(), lying, { failuresMax: 0 }).then(
      () => undefined,
      (reason: unknown) => reason,
    )
    if (error === undefined) continue
    // The machine of this test parses its header as JSON, so a damaged header causes a SyntaxError.
    if (!(error instanceof SyntaxError)) expect(error).toBeInstanceOf(SnapshotError)
    codes.add((error as SnapshotError).code)
  }
  expect([...codes]).toEqual(expect.arrayContaining(['damaged', 'wrong_cluster', 'unknown_version']))
})

it('malformed requests get no answer', async () => {
  const source = sourceOf(await sender(new Sequencer()))
  for (const request of [[], [1], [2, 1], [1, 9], [1, 1, 0], [1, 3, 5]])
    expect(await source.answer(Uint8Array.from(request))).toBeUndefined()
})

it('the snapshot of another cluster is refused, and nothing is changed', async () => {
  const from = await sender(new Sequencer())
  const on = disks()
  const other = sourceOf(from, { logIdentity: 'ef'.repeat(16) })
  await expect(install(on, asking(other))).rejects.toMatchObject({ name: 'SnapshotError', code: 'wrong_cluster' })
  expect((await memoryLogStore(on.log).open('n1')).epochs).toEqual([])
})

it('if a peer does not answer or cannot take a snapshot, the error has the code `unavailable` and gives the reason', async () => {
  const from = await sender(new Sequencer())
  await expect(install(disks(), () => Promise.reject(new Error('cut off')))).rejects.toMatchObject({
    code: 'unavailable',
    message: expect.stringContaining('cut off') as string,
  })
  from.machine.snapshots.take = () => Promise.reject(new Error('no room'))
  await expect(install(disks(), asking(sourceOf(from)))).rejects.toMatchObject({
    code: 'unavailable',
    message: expect.stringContaining('no room') as string,
  })
})

it('if the pages of a snapshot are lost, a new one is taken', async () => {
  const sequencer = new Sequencer()
  const from = await sender(sequencer)
  const machine = { ...from.machine.snapshots }
  let taken = 0
  from.machine.snapshots.take = async (onPage) => {
    const snapshot = await machine.take(onPage)
    // The pages are lost, as they are if a state machine keeps them in unlogged tables and its database crashes.
    return ++taken > 1 ? snapshot : { ...snapshot, page: () => Promise.reject(new Error('no page')) }
  }
  const on = disks()
  await install(on, asking(sourceOf(from)))
  await expectSame(sequencer, on, from)
})

it('if nobody fetches pages of a snapshot, a new one is taken, even if the old one is requested again and again', async () => {
  const from = await sender(new Sequencer())
  const machine = { ...from.machine.snapshots }
  let copies = 0
  const release = async (): Promise<void> => {
    await new Promise((resolve) => setTimeout(resolve, 50))
    copies--
  }
  from.machine.snapshots.take = async (onPage) => {
    if (copies++ > 0) throw new Error('one copy at a time')
    return { ...(await machine.take(onPage)), release }
  }
  const source = sourceOf(from, { idleMsMax: 50 })
  const latest = async (): Promise<string> => {
    const [kind, ...name] = await asking(source)(Uint8Array.of(1, 1))
    return kind === 1 ? name.slice(0, 32).join() : ''
  }
  let first = ''
  await vi.waitFor(async () => expect((first = await latest())).not.toBe(''), { interval: 5, timeout: 30_000 })
  await propose(from, 12)
  await vi.waitFor(async () => expect(['', first]).not.toContain(await latest()), { interval: 5, timeout: 30_000 })
  expect(source.counters()).toMatchObject({ snapshots_failed: 0 })
})

it('a snapshot is dropped when nobody requests it any more', async () => {
  const from = await sender(new Sequencer())
  const source = new SnapshotSource({
    logIdentity,
    store: from.store,
    machine: from.machine.snapshots,
    chain: () => EpochChain.begin(genesis.configuration),
    // Transferring a page takes less time than this, even on a busy computer. If the snapshot were dropped too early,
    // the installation would start over.
    idleMsMax: 500,
  })
  open.push(source)
  await install(disks(), asking(source))
  await expect.poll(() => source.isHeld).toBe(false)
})

async function backupFolder(): Promise<BackupFolder> {
  const path = await mkdtemp(join(tmpdir(), 'synod-backups-'))
  onTestFinished(() => rm(path, { recursive: true, force: true }))
  return new BackupFolder(path)
}

it('a backup finds all unreadable pages before it fetches one, because the node may have dropped its snapshot', async () => {
  const ask = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  const { pages, bytes } = await takeBackup({ folder, node: 'n1', ask })
  const read = vi.spyOn(folder, 'page').mockRejectedValue(new SnapshotError('damaged', 'bad sector'))
  const add = vi.spyOn(folder, 'addPage')
  expect(await takeBackup({ folder, node: 'n1', ask })).toMatchObject({ pagesStored: pages, bytes })
  expect(read.mock.invocationCallOrder.at(-1)).toBeLessThan(add.mock.invocationCallOrder[0]!)
})

it('a page that could not be read is kept until its replacement has arrived, even in a later attempt', async () => {
  const ask = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  const [digest] = (await takeBackup({ folder, node: 'n1', ask })).manifest.logPages
  const backUpDespite = (failure: Error) => {
    vi.spyOn(folder, 'page').mockRejectedValueOnce(new SnapshotError('damaged', 'the share is offline'))
    vi.spyOn(folder, 'addPage').mockRejectedValueOnce(failure)
    return takeBackup({ folder, node: 'n1', ask })
  }
  await expect(backUpDespite(new Error('interrupted'))).rejects.toThrow('interrupted')
  expect(await folder.page(digest!)).toHaveLength(digest!.size)
  expect(await backUpDespite(new SnapshotError('unavailable', 'the snapshot is gone'))).toMatchObject({ bytes: digest!.size })
})

it('an old backup is deleted if the disk cannot read its manifest, but not if another build has written it', async () => {
  const ask = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  for (const node of ['n1', 'n2']) await takeBackup({ folder, node, ask })
  const [old, newest] = await folder.backups()
  const manifest = await folder.manifest(newest!)
  let failure: Error = new SnapshotError('unknown_version', 'another version')
  vi.spyOn(folder, 'manifest').mockImplementation(({ file }) => (file === old!.file ? Promise.reject(failure) : Promise.resolve(manifest)))
  await expect(folder.keepNewest(1, newest!.file)).rejects.toThrow('another version')
  failure = new SnapshotError('damaged', 'bad sector')
  await expect(folder.keepNewest(2, newest!.file)).rejects.toThrow('bad sector')
  expect(await folder.keepNewest(1, newest!.file)).toMatchObject({ backups: 1 })
})

it.each([
  ['without a date', 'renamed.backup'],
  ['with an impossible date', `2027-13-01T00-00-00.000Z_n1_${'0'.repeat(64)}.backup`],
  ['with a stray percent sign', `2027-01-01T00-00-00.000Z_n1 100%_${'0'.repeat(64)}.backup`],
  ['with a shell command', `2027-01-01T00-00-00.000Z_n1$(id)_${'0'.repeat(64)}.backup`],
])('a backup name %s is reported as renamed, and can be skipped', async (_, name) => {
  const folder = await backupFolder()
  await takeBackup({ folder, node: 'n1', ask: asking(sourceOf(await sender(new Sequencer())), true) })
  await writeFile(join(folder.path, name), '')
  await expect(folder.backups()).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('was it renamed?') })
  expect(await folder.backups({ skipsRenamed: true })).toMatchObject([{ node: 'n1' }])
})

it.each([
  ['far in the future count as the oldest', ['2998-01-01', '2999-01-01', '2001-01-01'], ['2001-01-01', '2999-01-01']],
  ['a little later than the new one do not', ['2000-01-01', '2001-01-01', '2002-01-01T00:05Z'], ['2001-01-01', '2002-01-01T00:05Z']],
])('backups that are dated %s', async (_, dates, kept) => {
  const ask = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  const take = (date: string) => takeBackup({ folder, node: 'n1', ask, now: () => new Date(date) })
  for (const date of dates) await take(date)
  const { file } = (await take('2002-01-01')).backup
  await folder.keepNewest(3, file)
  const others = (await folder.backups()).filter((backup) => backup.file !== file)
  expect(others.map(({ takenAt }) => takenAt)).toEqual(kept.map((date) => new Date(date)))
})

it('a backup keeps the snapshot alive while it looks for old pages on a slow disk', async () => {
  const answer = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  const { pages } = await takeBackup({ folder, node: 'n1', ask: answer })
  const scheduler = hurriedScheduler()
  let [requestedAt, idleMsMax] = [0, 0]
  folder.hasPage = async () => {
    await pause(scheduler, 900_000 / pages)
    idleMsMax = Math.max(idleMsMax, scheduler.now() - requestedAt)
    return true
  }
  await takeBackup({
    folder,
    node: 'n1',
    scheduler,
    ask: (request, kind) => {
      if (kind === 'log' || kind === 'machine') requestedAt = scheduler.now()
      return answer(request)
    },
  })
  expect(idleMsMax).toBeGreaterThan(0)
  expect(idleMsMax).toBeLessThan(600_000)
})

it('a backup replaces a page that was damaged in the folder, which also mends the earlier backups', async () => {
  const ask = asking(sourceOf(await sender(new Sequencer())), true)
  const folder = await backupFolder()
  const first = await takeBackup({ folder, node: 'n1', ask })
  const digest = first.manifest.logPages[0]!
  const path = join(folder.path, pagePath(digest))
  await writeFile(path, (await readFile(path)).toReversed())
  const second = await takeBackup({ folder, node: 'n1', ask })
  for (const { backup } of [second, first]) await verifyBackup(folder, backup)
  expect(second).toMatchObject({ bytes: digest.size, pagesStored: second.pages })
})

it('a backup does not use a snapshot that was already being taken when the backup began', async () => {
  const from = await sender(new Sequencer())
  const machine = { ...from.machine.snapshots }
  const [copied, backupBegun] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  from.machine.snapshots.take = async (onPage) => {
    const snapshot = await machine.take(onPage)
    copied.resolve()
    await backupBegun.promise
    return snapshot
  }
  const source = sourceOf(from)
  await asking(source)(Uint8Array.of(1, 1))
  await copied.promise
  await propose(from, 12)
  const ask: Ask = (request) => asking(source, true)(request).finally(backupBegun.resolve)
  const { manifest } = await takeBackup({ folder: await backupFolder(), node: 'n1', ask })
  expect(manifest.slot).toBe(from.log.status().applied)
})

it('a backup waits while a node installs an older snapshot, and then gets a new one', async () => {
  const from = await sender(new Sequencer())
  let now = 0
  const source = sourceOf(from, { scheduler: { ...systemScheduler, now: () => now, at: () => () => {} } })
  await install(disks(), asking(source))
  const installed = source.counters()['snapshot_slot']
  await propose(from, 12)
  const ask: Ask = (request) => {
    // The first request comes 20 seconds after the installation, and the second one 40 seconds after it.
    if (now < 40_000) {
      expect(source.counters()['snapshot_slot']).toBe(installed)
      now += 20_000
    }
    return asking(source, true)(request)
  }
  const { manifest } = await takeBackup({ folder: await backupFolder(), node: 'n1', ask })
  expect(manifest.slot).toBe(from.log.status().applied)
})

it('a backup waits for another backup that is running, instead of making it start over', async () => {
  const from = await sender(new Sequencer())
  const answer = asking(sourceOf(from), true)
  const [slow, other] = [await backupFolder(), await backupFolder()]
  const asked = Promise.withResolvers<void>()
  let second: ReturnType<typeof takeBackup> | undefined
  vi.spyOn(slow, 'hasPage').mockImplementationOnce(async () => {
    await propose(from, 12)
    second = takeBackup({ folder: other, node: 'n1', ask: (request) => answer(request).finally(asked.resolve) })
    await asked.promise
    return false
  })
  const onManifest = vi.fn<() => void>()
  await takeBackup({ folder: slow, node: 'n1', ask: answer, onManifest })
  expect((await second)?.manifest.slot).toBe(from.log.status().applied)
  expect(onManifest).toHaveBeenCalledOnce()
})

it('a snapshot that two backups share is kept until both have ended', async () => {
  const source = sourceOf(await sender(new Sequencer()))
  const [fast, slow] = [new PeerSnapshot(asking(source, true)), new PeerSnapshot(asking(source, true))]
  for (const peer of [fast, slow]) await expect.poll(() => peer.latest()).toBeDefined()
  await fast.done()
  expect(source.isHeld).toBe(true)
  await slow.done()
  expect(source.isHeld).toBe(false)
})

/** Returns a scheduler whose timers fire at once, and whose clock jumps to their time. */
function hurriedScheduler(): Scheduler {
  let now = 0
  const at: Scheduler['at'] = (time, run) => {
    now = Math.max(now, time)
    return systemScheduler.at(systemScheduler.now(), run)
  }
  return { ...systemScheduler, now: () => now, at }
}

it('a backup keeps its snapshot if requests for pages are lost', async () => {
  const source = sourceOf(await sender(new Sequencer()))
  let requests = 0
  const ask = (request: Bytes, kind: string): Promise<Bytes> =>
    (kind === 'log' || kind === 'machine') && ++requests % 2 === 0 ? Promise.reject(new Error('lost')) : asking(source, true)(request)
  const folder = await backupFolder()
  const { backup, pages } = await takeBackup({ folder, node: 'n1', ask, scheduler: hurriedScheduler() })
  await verifyBackup(folder, backup)
  expect(pages).toBeGreaterThan(6)
  expect(source.counters()['snapshots_taken']).toBe(1)
})

/** Takes a backup from a node that stops after it has sent one page, and starts again after `downMs`. */
async function backUpAcrossRestart(downMs: number, scheduler: Scheduler, signal = new AbortController().signal): Promise<void> {
  const from = await sender(new Sequencer())
  const [before, after] = [sourceOf(from), sourceOf(from)]
  let upAt: number | undefined
  const ask: Ask = async (request) => {
    if (before.counters()['snapshot_pages_sent'] === 0) return asking(before, true)(request)
    upAt ??= scheduler.now() + downMs
    await before.close()
    if (scheduler.now() < upAt) throw new Error('connection refused')
    return asking(after, true)(request)
  }
  const folder = await backupFolder()
  await verifyBackup(folder, (await takeBackup({ folder, node: 'n1', ask, scheduler, signal })).backup)
}

it('a backup waits for a node that restarts', () => backUpAcrossRestart(20_000, hurriedScheduler()))

it('a backup gives up on a node that stays down, after a minute or when it is aborted', async () => {
  const scheduler = hurriedScheduler()
  await expect(backUpAcrossRestart(Infinity, scheduler)).rejects.toThrow('connection refused')
  expect(scheduler.now()).toBeLessThan(70_000)
  await expect(backUpAcrossRestart(Infinity, systemScheduler, AbortSignal.timeout(500))).rejects.toMatchObject({ name: 'TimeoutError' })
})

it.each([0, 3])('a backup gives up on a node that freezes after %i answers, once two requests have timed out', async (answers) => {
  const source = sourceOf(await sender(new Sequencer()))
  const scheduler = hurriedScheduler()
  let [answered, timedOut] = [0, 0]
  const ask: Ask = async (request) => {
    if (answered++ < answers) return asking(source, true)(request)
    timedOut++
    await pause(scheduler, 60_000)
    throw new Error('timed out')
  }
  await expect(takeBackup({ folder: await backupFolder(), node: 'n1', ask, scheduler })).rejects.toThrow('timed out')
  expect(timedOut).toBe(2)
})

it('reclaiming continues as soon as a backup has ended, unless a node has recently installed the snapshot', async () => {
  const source = sourceOf(await sender(new Sequencer()))
  const ask = asking(source, true)
  await takeBackup({ folder: await backupFolder(), node: 'n1', ask })
  expect(source.isHeld).toBe(false)

  const full = await backupFolder()
  full.addPage = () => Promise.reject(new Error('the disk is full'))
  await expect(takeBackup({ folder: full, node: 'n1', ask })).rejects.toThrow('the disk is full')
  expect(source.isHeld).toBe(false)

  const slow = await backupFolder()
  const add = slow.add.bind(slow)
  slow.add = (...backup) => install(disks(), asking(source)).then(() => add(...backup))
  await takeBackup({ folder: slow, node: 'n1', ask })
  expect(source.isHeld).toBe(true)
})

// The machine's current state determines which parts are kept, but the snapshot's older state may need other parts too.
it('a running reclaim is abandoned if a snapshot has started in the meantime', async () => {
  const node = await start(new Sequencer(), disks())
  for (let round = 0; round < 3; round++) await propose(node, 30)
  const { space } = node.log
  const [piece] = space.pieces(space.reclaimableThrough())
  async function* keep(): AsyncIterable<readonly KeptSlot[]> {
    yield* everyThird(piece!)
    await node.log.answerSnapshot(Uint8Array.of(1, 1)) // asks for the latest snapshot
  }
  await expect(space.reclaim(piece!, keep())).rejects.toMatchObject({ name: 'StoreError', code: 'unavailable' })
  expect(node.store.pieces(1, piece!.to)).toEqual([piece])
})

it('the hashes of a piece are not kept after it has been merged with the next one', async () => {
  const node = await start(new Sequencer(), disks())
  for (let round = 0; round < 3; round++) await propose(node, 30)
  const { space } = node.log
  const [first, second] = space.pieces(space.reclaimableThrough())
  const hashes = new LogPageHashes(node.store)
  const firstPage = async () => new WeakRef((await hashes.of(1, second!.to, async () => {}))[0]!)
  const before = await firstPage()
  for (const piece of [first!, second!]) await space.reclaim(piece, (async function* () {})())
  const after = await firstPage()
  await new Promise((resolve) => setImmediate(resolve))
  gc!()
  expect(before.deref()).toBeUndefined()
  expect((await firstPage()).deref()).toBe(after.deref())
})

it('the pages still begin at the first slot after a repair has merged two pieces without kept parts', async () => {
  const node = await start(new Sequencer(), disks())
  for (let round = 0; round < 3; round++) await propose(node, 30)
  const { space } = node.log
  const [first, second] = space.pieces(space.reclaimableThrough())
  const hashes = new LogPageHashes(node.store)
  const ranges = async () => (await hashes.of(1, second!.to, async () => {})).map(({ from, to }) => [from, to])
  for (const piece of [second!, first!]) await space.reclaim(piece, (async function* () {})())
  expect(await ranges()).toHaveLength(2)
  // A repair reclaims the piece again.
  await node.store.reclaim(1, second!, (async function* () {})())
  expect(await ranges()).toEqual([[1, second!.to]])
})

it('a backup ends at the slot of its state, even if that is a forced slot', async () => {
  const node = await start(new Sequencer(), disks())
  await propose(node, 14)
  const slot = node.machine.flushed()
  const taken = { from: slot, digests: new Map() }
  const chain = EpochChain.begin(genesis.configuration).sealed(slot + 2, { ...genesis.configuration, epoch: 2 }, taken)
  const source = sourceOf(node, { chain: () => chain })
  const { manifest } = await takeBackup({ folder: await backupFolder(), node: 'n1', ask: asking(source, true) })
  expect(manifest).toMatchObject({ slot, epochs: [{ through: slot }] })
  expect((await install(disks(), asking(source))).epochs.at(-1)).toMatchObject({ decidedThrough: slot + 2 })
})

it('a snapshot is refused if it has slots that were discarded when the epoch was ended by force', async () => {
  const abandoned = await start(new Sequencer(), disks())
  await propose(abandoned, 12)
  const on = disks()
  const store = memoryLogStore(on.log)
  await store.writeGenesis(genesis)
  await store.open('n1')
  const chain = EpochChain.begin(genesis.configuration).sealed(5, { ...genesis.configuration, epoch: 2 }, { from: 5, digests: new Map() })
  await store.write([{ op: 'meta', epoch: 0, key: 'chain', value: chain.encode() }])
  await store.close()
  await expect(install(on, asking(sourceOf(abandoned)), { failuresMax: 0 })).rejects.toThrow(/another branch of the log/)
})

const firstChain = EpochChain.begin(genesis.configuration)

/** Returns the chain after a forced end of its last epoch. The forced end has added the slots from the index `from`. */
function forcedAt(chain: EpochChain, from: number, seal: number): EpochChain {
  const next = { ...genesis.configuration, epoch: chain.current.configuration.epoch + 1 }
  return chain.sealed(seal, next, { from, digests: new Map() })
}

/** Starts a node whose log has these entries, followed by `count` entries of its own. */
async function startAfter(entries: readonly Bytes[], count: number): Promise<TestNode & { readonly sequencer: Sequencer }> {
  const sequencer = new Sequencer()
  sequencer.entries.push(...entries)
  const node = await start(sequencer, disks())
  await propose(node, count)
  return { ...node, sequencer }
}

/**
 * Returns two peers whose logs share the first 60 slots. One has continued the first epoch. The other has ended it by
 * force, which added the slots from 61 up to the seal in slot 120. `old` is a snapshot from before the log split.
 */
async function splitLog() {
  const node = await startAfter([], 144)
  const { entries } = node.sequencer
  const survivor = await startAfter(entries.slice(0, 60), 60)
  const forced = sourceOf(survivor, { chain: () => forcedAt(firstChain, 61, 120) })
  const lagging = await startAfter(entries.slice(0, 24), 0)
  await lagging.log.read()
  lagging.machine.flush()
  return { node, survivor, continued: sourceOf(node), forced, old: sourceOf(lagging) }
}

/** Returns the disks of a node whose installation was interrupted as soon as it had this many slots. */
async function interruptedAt(slot: number, source: SnapshotSource): Promise<NodeDisks> {
  const on = disks()
  for (let installed = 0; installed < slot;) {
    const controller = new AbortController()
    const onProgress = (): void => controller.abort(new Error('power cut'))
    await expect(install(on, asking(source), { signal: controller.signal, onProgress })).rejects.toThrow('power cut')
    installed = (await memoryLogStore(on.log).open('n1')).epochs.at(-1)!.decidedThrough
  }
  return on
}

/** Installs the log of a snapshot, but none of the machine's pages. */
async function installLogOnly(on: NodeDisks, source: SnapshotSource): Promise<void> {
  const ask: Ask = (request) => (decodeRequest(request).kind === 'machine' ? Promise.reject(new Error('gone')) : asking(source)(request))
  await expect(install(on, ask, { failuresMax: 0 })).rejects.toMatchObject({ code: 'unavailable' })
}

async function expectOtherBranch(on: NodeDisks, source: SnapshotSource): Promise<void> {
  await expect(install(on, asking(source), { failuresMax: 0 })).rejects.toMatchObject({
    code: 'wrong_cluster',
    message: expect.stringContaining('that this node already has') as string,
  })
}

it.each([61, 120])('a node refuses the other branch once it has installed %i slots of a forced branch', async (slot) => {
  const { continued, forced } = await splitLog()
  const on = await interruptedAt(slot, forced)
  await expectOtherBranch(on, continued)
  expect(isInstalling(await install(on, asking(forced)))).toBe(false)
})

it.each([61, 130])('a node refuses a forced branch once it has installed %i slots of the continued epoch', async (slot) => {
  const { node, continued, forced } = await splitLog()
  const on = await interruptedAt(slot, continued)
  await expectOtherBranch(on, forced)
  await install(on, asking(continued))
  await expectSame(node.sequencer, on, node)
})

it.each(['node', 'survivor'] as const)(
  'a node refuses a forced branch, even if the %s has reclaimed the slots that differ',
  async (peer) => {
    const split = await splitLog()
    const { space } = split[peer].log
    for (const piece of space.pieces(90)) await space.reclaim(piece, (async function* () {})())
    await expectOtherBranch(await interruptedAt(70, split.continued), split.forced)
  },
)

it('a node refuses the other branch if it switches peers without a restart', async () => {
  const { node, continued, forced } = await splitLog()
  const on = disks()
  let turn = 0
  const ask: Ask = (request) =>
    turn === 0 && decodeRequest(request).kind === 'machine'
      ? Promise.reject(new Error('no answer'))
      : asking(turn === 1 ? forced : continued)(request)
  await install(on, ask, {
    onRefused: () => {
      turn++
    },
  })
  await expectSame(node.sequencer, on, node)
})

it('a node that has installed only slots before a forced end can continue with either branch', async () => {
  const { node, continued, forced } = await splitLog()
  expect(isInstalling(await install(await interruptedAt(30, continued), asking(forced)))).toBe(false)
  const on = await interruptedAt(30, forced)
  await install(on, asking(continued))
  await expectSame(node.sequencer, on, node)
})

it('a snapshot from before a forced end is outdated if the node has installed only part of that forced end', async () => {
  const { forced, old } = await splitLog()
  await expect(install(await interruptedAt(70, forced), asking(old), { failuresMax: 0 })).rejects.toMatchObject({ code: 'outdated' })
})

it('a node that has installed a whole forced end keeps it in its chain, even if it finishes with an older snapshot', async () => {
  const { forced, old } = await splitLog()
  const recovered = await install(await interruptedAt(120, forced), asking(old))
  expect(isInstalling(recovered)).toBe(false)
  expect(logValue(recovered, chainKey)).toEqual(forcedAt(firstChain, 61, 120).encode())
})

it.each(['applied', 'installed'])('a node refuses a forced branch that has reclaimed the slots that the node %s earlier', async (how) => {
  const { node, survivor, continued, forced, old } = await splitLog()
  const on = how === 'applied' ? await disksWith(node.sequencer.entries.slice(0, 70)) : await interruptedAt(70, continued)
  if (how === 'installed') await install(on, asking(old))
  const { space } = survivor.log
  for (const piece of space.pieces(95)) await space.reclaim(piece, (async function* () {})())
  await expectOtherBranch(on, forced)
})

it('an attempt with an old snapshot does not make a node forget the branch of its installed slots', async () => {
  const { continued, forced, old } = await splitLog()
  const on = await interruptedAt(120, forced)
  await installLogOnly(on, old)
  await expectOtherBranch(on, continued)
})

it("a forced end is noticed if it has replaced a node's own slots in an epoch that the first snapshot lacked", async () => {
  const { node, survivor, old } = await splitLog()
  const second = firstChain.sealed(60, { ...genesis.configuration, epoch: 2 })
  /** Stores the first 60 entries as epoch 1, and the others as epoch 2. */
  const storeWith = async (on: NodeDisks, entries: readonly Bytes[], chain: EpochChain): Promise<LogStore> => {
    const store = memoryLogStore(on.log)
    await store.writeGenesis(genesis)
    await store.open('n1')
    for (const { epoch, base, to } of second.ranges(1, entries.length))
      await store.write([
        ...entries
          .slice(base, base + to)
          .map((entry, at) => ({ op: 'slot', epoch, index: at + 1, header: Uint8Array.of(7), entry }) as const),
        { op: 'decidedThrough', epoch, index: to },
        { op: 'meta', epoch: 0, key: 'chain', value: chain.encode() },
      ])
    return store
  }
  const on = disks()
  await (await storeWith(on, node.sequencer.entries.slice(0, 80), second)).close()
  await installLogOnly(on, old)
  const third = forcedAt(second, 1, 120)
  const store = await storeWith(disks(), survivor.sequencer.entries, third)
  await expectOtherBranch(on, sourceOf(survivor, { store, chain: () => third }))
})

it('a node that has reclaimed slots takes no snapshot while the saved state of its log is missing', async () => {
  const from = await sender(new Sequencer())
  vi.spyOn(from.store, 'meta').mockResolvedValue(new Map())
  const source = sourceOf(from)
  await expect(install(disks(), asking(source, true))).rejects.toThrow(/no usable saved state/)
  expect(source.counters()).toMatchObject({ snapshots_taken: 0 })
})
