/**
 * Tests with disks that damage old decided entries. A node fetches these entries from a peer, writes them again and
 * reports the damage. It never returns a damaged entry.
 */
import { afterEach, expect, test } from 'vitest'
import { LogCluster, numbers, to } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

async function filled(options?: ConstructorParameters<typeof LogCluster>[0]): Promise<number> {
  cluster = await LogCluster.open(options)
  await cluster.proposeNumbers('n1', 1, 40)
  await cluster.converge()
  return cluster.node('n1').log.status().applied
}

/** Reads all slots from a node, beginning with the first. */
async function read(id: string): Promise<readonly string[]> {
  const found: string[] = []
  for await (const { slot, bytes } of cluster.node(id).log.entries(1)) found.push(`${slot} ${Buffer.from(bytes).toString('hex')}`)
  return found
}

const isSound = (id: string, through: number): boolean => {
  try {
    return cluster.disks(id).log.slots(1, 1, through, Infinity).length === through
  } catch {
    return false
  }
}

function damage(id: string, unreadable: readonly number[], gone: readonly number[] = []): void {
  for (const slot of unreadable) cluster.disks(id).log.damage(1, slot)
  for (const slot of gone) cluster.disks(id).log.lose(1, slot)
}

test('a reader of damaged or missing slots waits for a peer, and gets what was decided', async () => {
  const applied = await filled()
  const right = await cluster.wait(read('n1'))
  damage('n2', [1, 7, 8, 9, applied - 2], [3, 20, 21])
  expect(isSound('n2', applied - 1)).toBe(false)
  const [part] = await cluster.wait(cluster.node('n2').log.slices([{ slot: 20, offset: 0, length: 4 }]))
  expect(right[19]).toContain(Buffer.from(part!).toString('hex'))
  expect(await cluster.wait(read('n2'))).toEqual(right)
  expect(isSound('n2', applied - 1)).toBe(true)
  expect(cluster.warnings.join('\n')).toMatch(/slots 7 to 9 of epoch 1 were damaged, and were restored from n\d/)
  expect(cluster.node('n2').log.status().damage).toMatch(/^8 slots of its log were found damaged and fetched again from its peers/)
  expect(cluster.node('n2').log.counters()).toMatchObject({ damagedSlots: 8, repairedSlots: 8 })
  expect(cluster.node('n1').log.status().damage).toBeUndefined()
})

test('a node that has to apply damaged slots when it starts repairs them, and members help each other', async () => {
  const applied = await filled()
  const right = await cluster.wait(read('n1'))
  await cluster.crash('n3')
  // The node has to apply everything again, starting with the first slot.
  Object.assign(cluster.disks('n3').machine, { slot: 0, list: [] })
  const all = Array.from({ length: applied - 2 }, (_, at) => at + 1)
  damage('n3', all.slice(0, 20))
  damage(
    'n1',
    all.filter((slot) => slot % 2 === 0),
  )
  damage(
    'n2',
    all.filter((slot) => slot % 2 === 1),
  )
  await cluster.wait(cluster.start('n3'))
  await cluster.converge()
  expect(cluster.node('n3').list).toEqual(cluster.node('n1').list)
  for (const id of cluster.members) expect(await cluster.wait(read(id))).toEqual(right)
})

test('reading a damaged slot fails while no peer can provide it, and succeeds once a peer is back', async () => {
  await filled()
  const right = await cluster.wait(read('n1'))
  await cluster.crash('n2')
  await cluster.crash('n3')
  damage('n1', [11])
  await expect(cluster.wait(read('n1'))).rejects.toMatchObject({ name: 'StoreError', code: 'damaged' })
  expect(cluster.warnings.join('\n')).toMatch(/slot 11 of epoch 1 is damaged, and no peer has it/)
  await expect(cluster.wait(read('n1'))).rejects.toMatchObject({ code: 'damaged' })
  expect(cluster.node('n1').log.counters()).toMatchObject({ damagedSlots: 1, repairedSlots: 0 })
  await cluster.start('n3')
  await cluster.scheduler.run(1_000)
  expect(await cluster.wait(read('n1'))).toEqual(right)
  expect(cluster.node('n1').log.counters()).toMatchObject({ damagedSlots: 1, repairedSlots: 1 })
})

test('a damaged slot is reported while the search for it continues, and not again by later searches', async () => {
  await filled()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  damage('n1', [11])
  const reading = Promise.allSettled([read('n1')])
  await cluster.scheduler.run(5_000)
  expect(cluster.warnings).toEqual([expect.stringMatching(/slot 11 of epoch 1 is damaged, and no peer has sent a copy yet/)])
  await cluster.wait(reading)
  await cluster.scheduler.run(5_000)
  await expect(cluster.wait(read('n1'))).rejects.toMatchObject({ code: 'damaged' })
  expect(cluster.warnings.slice(1)).toEqual([expect.stringMatching(/no peer has it/)])
})

test('a node waits at its start for a slot that its epoch needs, if only a peer that is down has it', async () => {
  await filled()
  for (const id of cluster.members) await cluster.crash(id)
  const { decidedThrough } = [...cluster.disks('n2').log.copy().epochs.values()].at(-1)!
  damage('n2', [decidedThrough])
  const started = cluster.start('n2')
  await cluster.scheduler.run(5_000)
  await cluster.start('n1')
  await cluster.wait(started)
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  await cluster.start('n3')
  await cluster.converge()
})

test('a node can start although its last decided slot is damaged, if that slot is void and no peer provides it', async () => {
  await filled()
  await cluster.crash('n2')
  await cluster.change('n1', { kind: 'switch', protocol: 'paxos', protocolOptions: 'basic' })
  await cluster.converge()
  // n2 died after it had stored the seal and a void entry, and before it had saved its chain of epochs.
  const { log } = cluster.disks('n2')
  const stored = cluster.disks('n1').log.slots(1, 1, Infinity, Infinity)
  const index = stored.at(-1)!.index + 1
  const slots = [...stored, { ...stored[0]!, index }].map((slot) => ({ op: 'slot', epoch: 1, ...slot }) as const)
  log.apply(log.takeOver('n2', undefined).boot, [...slots, { op: 'decidedThrough', epoch: 1, index }])
  damage('n2', [index])
  await expect(cluster.wait(cluster.start('n2'))).rejects.toMatchObject({ code: 'restart' })
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  await cluster.converge()
  expect(cluster.node('n2').list).toEqual(cluster.node('n1').list)
})

/** Reclaims the first piece, except for a few bytes of each slot from `keptFrom` on. Returns the piece's last slot. */
async function reclaim(id: string, keptFrom = 1): Promise<number> {
  const { space } = cluster.node(id).log
  await cluster.until(() => space.pieces(space.reclaimableThrough()).length > 0)
  const [piece] = space.pieces(space.reclaimableThrough())
  const slots = Array.from({ length: piece!.to - keptFrom + 1 }, (_, at) => keptFrom + at)
  const keep = async function* () {
    await Promise.resolve()
    yield slots.map((index) => ({ index, parts: [{ offset: 2, length: 6 }] }))
  }
  await cluster.wait(space.reclaim(piece!, keep()))
  return piece!.to
}

const partOf = async (id: string, slot: number): Promise<unknown> =>
  (await cluster.wait(cluster.node(id).log.slices([{ slot, offset: 2, length: 6 }])))[0]

test('the kept parts of reclaimed slots are fetched again, too, whether or not the peer has reclaimed them', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  expect(await reclaim('n2')).toBeGreaterThan(4)
  damage('n2', [4])
  expect(await partOf('n2', 4)).toEqual(right)
  await reclaim('n1')
  damage('n2', [4])
  expect(await partOf('n2', 4)).toEqual(right)
  expect(cluster.warnings.join('\n')).toMatch(/slots 1 to \d+ of epoch 1 were rebuilt from the peers/)
})

test('if only this node still has a whole slot and the slot is damaged, its piece is reclaimed with the parts that the peers kept', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  await reclaim('n1')
  await reclaim('n3')
  damage('n2', [4])
  expect(await partOf('n2', 4)).toEqual(right)
  expect(cluster.disks('n2').log.pieces(1, 100)[0]?.keptBytes).toBeGreaterThan(0)
})

test.for(['is running', 'has ended'])(
  'a damaged slot that the peers have reclaimed is repaired in the last piece of an epoch that %s',
  async (epoch) => {
    await filled({ pieceBytes: (id) => (id === 'n2' ? 1024 * 1024 : 1024) })
    const right = await partOf('n1', 4)
    if (epoch === 'has ended') await cluster.change('n1', to('basic'))
    await cluster.proposeNumbers('n1', 41, 50)
    const reclaimedThrough = Math.max(await reclaim('n1'), await reclaim('n3'))
    damage('n2', [4])
    expect(await partOf('n2', 4)).toEqual(right)
    expect(cluster.node('n2').log.counters()).toMatchObject({ damagedSlots: 1, repairedSlots: 1 })
    expect(cluster.warnings.join('\n')).toMatch(/slots 1 to \d+ of epoch 1 were rebuilt from the peers/)
    // The node reclaims no more than its peers have, because a lagging voter may still need the later slots.
    expect(cluster.disks('n2').log.pieces(1, reclaimedThrough)).toMatchObject([{ from: 1, keptBytes: expect.any(Number) as number }])
    await cluster.crash('n2')
    await cluster.wait(cluster.start('n2'))
    await cluster.proposeNumbers('n2', 51, 60)
    await cluster.converge()
    expect(cluster.node('n2').list).toEqual(numbers(60))
    expect(await partOf('n2', 4)).toEqual(right)
  },
)

test('one repair of the last piece covers all the adjacent pieces that a peer has reclaimed', async () => {
  await filled({ pieceBytes: (id) => (id === 'n2' ? 1024 * 1024 : 256) })
  const reclaimSecond = async (id: string): Promise<number> => {
    const { space } = cluster.node(id).log
    const second = space.pieces(space.reclaimableThrough())[1]!
    await cluster.wait(space.reclaim(second, (async function* () {})()))
    return second.to
  }
  for (const id of ['n1', 'n3']) await reclaim(id)
  const last = Math.max(await reclaimSecond('n1'), await reclaimSecond('n3'))
  damage('n2', [1, last])
  await partOf('n2', 1)
  expect(cluster.disks('n2').log.pieces(1, 100)).toMatchObject([{ from: 1, to: last }])
})

test('a damaged piece can be reclaimed without an error if the peers have already reclaimed it', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  for (const id of ['n1', 'n3']) await reclaim(id)
  damage('n2', [4])
  await reclaim('n2')
  expect(cluster.disks('n2').log.pieces(1, 100)[0]?.keptBytes).toBeGreaterThan(0)
  expect(await partOf('n2', 4)).toEqual(right)
})

test('a dead node that was removed from the cluster does not prevent the repair of a reclaimed slot', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  await cluster.crash('n3')
  await cluster.change('n1', { kind: 'remove', node: 'n3' })
  await reclaim('n1')
  damage('n2', [4])
  expect(await partOf('n2', 4)).toEqual(right)
})

test('a dead node that is in the config but never joined does not prevent the repair of a reclaimed slot', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  await cluster.crash('n2')
  await cluster.wait(cluster.start('n2', ['n1', 'n2', 'n3', 'n4']))
  await cluster.propose('n1', 'after the restart')
  await cluster.converge()
  for (const id of ['n1', 'n3']) await reclaim(id)
  damage('n2', [4])
  expect(await partOf('n2', 4)).toEqual(right)
})

test('a dead node without a vote does not prevent the repair of a reclaimed slot right after a failed search', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  await cluster.crash('n3')
  await cluster.change('n1', { kind: 'remove', node: 'n3' })
  await reclaim('n1')
  await cluster.crash('n1')
  damage('n2', [4])
  await expect(partOf('n2', 4)).rejects.toMatchObject({ code: 'damaged' })
  await cluster.wait(cluster.start('n1'))
  // A search that starts right after a failed one asks no more questions once it has asked every peer. Here, n1 refuses
  // while the question to the dead n3 is still open.
  const again = () => partOf('n2', 4)
  expect(await again().catch(again).catch(again)).toEqual(right)
})

test('a slot that a peer has is repaired, although its repair is queued behind the search for a lost slot', async () => {
  await filled()
  const right = await partOf('n1', 20)
  await cluster.crash('n3')
  damage('n1', [11, 20])
  damage('n2', [11])
  // Both nodes search for slot 11, and each question from n2 makes n1 rediscover that its own copy is damaged.
  const lost = Promise.allSettled([cluster.node('n1').log.slices([{ slot: 11, offset: 2, length: 6 }])])
  await cluster.scheduler.run(25_000)
  expect(await partOf('n1', 20)).toEqual(right)
  expect(await lost).toMatchObject([{ reason: { code: 'damaged' } }])
  expect(cluster.warnings.join('\n')).not.toMatch(/slot 20 of epoch 1 is damaged, and no peer has it/)
})

test('repairs that are queued behind a failed search do not each take half a minute', async () => {
  await filled()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  const slots = [11, 13, 15, 17, 19]
  damage('n1', slots)
  const reads = slots.map((slot) => cluster.node('n1').log.slices([{ slot, offset: 2, length: 6 }]))
  const outcomes = await cluster.wait(Promise.allSettled(reads), 50_000)
  expect(outcomes).toMatchObject(slots.map(() => ({ reason: { code: 'damaged' } })))
})

test('a node that is shutting down does not wait for the repair of a slot that it has to apply', async () => {
  await filled()
  for (const id of cluster.members) await cluster.crash(id)
  Object.assign(cluster.disks('n1').machine, { slot: 0, list: [] })
  damage('n1', [4])
  await cluster.wait(cluster.start('n1'))
  await cluster.scheduler.run(1_000)
  await cluster.wait(cluster.node('n1').log.close(), 1_000)
  expect(cluster.warnings).toEqual([])
  expect(cluster.node('n1').failures).toEqual([])
})

test('a slot that no peer could provide counts as repaired once its piece is replaced', async () => {
  await filled({ pieceBytes: 1024 })
  const right = await partOf('n1', 4)
  for (const id of ['n1', 'n3']) await reclaim(id)
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  damage('n2', [4])
  await expect(partOf('n2', 4)).rejects.toMatchObject({ code: 'damaged' })
  for (const id of ['n1', 'n3']) await cluster.start(id)
  await cluster.scheduler.run(1_000)
  expect(await partOf('n2', 4)).toEqual(right)
  expect(cluster.node('n2').log.counters()).toMatchObject({ damagedSlots: 1, repairedSlots: 1 })
})

test('a slot that no peer could provide is forgotten once it is reclaimed, so that later damage in its piece is counted', async () => {
  await filled({ pieceBytes: 1024 })
  const { log } = cluster.node('n2')
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  damage('n2', [4])
  await expect(partOf('n2', 4)).rejects.toMatchObject({ code: 'damaged' })
  for (const id of ['n1', 'n3']) await cluster.start(id)
  await cluster.scheduler.run(1_000)
  await reclaim('n2', 5)
  damage('n2', [5])
  await partOf('n2', 5)
  expect(log.counters()).toMatchObject({ damagedSlots: 2, repairedSlots: 1 })
})

// The snapshot's state may be older than the peer's, so it may still need parts that the peer has already dropped.
test('a snapshot fails if kept parts are fetched from a peer while it is being taken, and the next one succeeds', async () => {
  await filled({ pieceBytes: 1024 })
  await reclaim('n2')
  damage('n2', [4])
  const { log } = cluster.node('n2')
  const askForLatest = () => cluster.wait(log.answerSnapshot(Uint8Array.of(1, 1)))
  await askForLatest()
  await cluster.scheduler.run(1_000)
  expect(log.counters()).toMatchObject({ repairedSlots: 1, snapshots_failed: 1, snapshots_taken: 0 })
  await askForLatest() // the answer reports that the first snapshot failed
  await askForLatest()
  await cluster.scheduler.run(1_000)
  expect(log.counters()).toMatchObject({ snapshots_failed: 1, snapshots_taken: 1 })
})

test('the scrub finds damage in slots that nobody reads', async () => {
  const applied = await filled({ scrubBytesPerSecond: 1024 })
  damage('n2', [5], [30])
  await cluster.until(() => isSound('n2', applied - 1))
  await cluster.until(() => cluster.node('n2').log.counters()['scrubPasses'] === 1)
  const { scrubbedBytes } = cluster.node('n2').log.counters()
  await cluster.scheduler.run(60_000)
  // The next pass begins a day after the start of the first one.
  expect(cluster.node('n2').log.counters()).toMatchObject({ scrubPasses: 1, scrubbedBytes })
})

test('the scrub reports no failure if it has repaired a slot by reclaiming its piece', async () => {
  await filled({ scrubBytesPerSecond: 1024, pieceBytes: 1024 })
  for (const id of ['n1', 'n3']) await reclaim(id)
  const { log } = cluster.node('n2')
  expect(log.counters()['scrubbedThrough']).toBe(0)
  damage('n2', [4])
  await cluster.until(() => log.counters()['repairedSlots'] === 1)
  await cluster.scheduler.run(1_000)
  expect(log.counters()['scrubFailures']).toBe(0)
  await cluster.until(() => log.counters()['scrubPasses'] === 1)
})

test('a scrub pass ends even if the log keeps growing', async () => {
  await filled({ scrubBytesPerSecond: 1024 * 1024 })
  const { log } = cluster.node('n2')
  await cluster.until(() => log.counters()['scrubbedThrough'] !== 0)
  for (let sequence = 1; sequence <= 40; sequence++) {
    await cluster.propose('n1', `more ${sequence}`)
    await cluster.scheduler.run(20)
  }
  expect(log.counters()['scrubPasses']).toBe(1)
})

test('the scrub reads more than ten times a second if its rate requires it', async () => {
  await filled({ scrubBytesPerSecond: 100 * 1024 * 1024 })
  const { log } = cluster.node('n2')
  await cluster.until(() => log.counters()['scrubbedBytes'] !== 0)
  await cluster.scheduler.run(50)
  expect(log.counters()['scrubPasses']).toBe(1)
})

test('the scrub reports no failure where a reclaimed piece follows a whole one', async () => {
  await filled({ scrubBytesPerSecond: 1024, pieceBytes: 512 })
  const { log } = cluster.node('n2')
  const pieces = () => log.space.pieces(log.space.reclaimableThrough())
  await cluster.until(() => pieces().length > 1)
  await cluster.wait(log.space.reclaim(pieces()[1]!, (async function* () {})()))
  expect(log.counters()['scrubbedThrough']).toBe(0)
  await cluster.until(() => log.counters()['scrubPasses'] === 1)
  expect(log.counters()['scrubFailures']).toBe(0)
})
