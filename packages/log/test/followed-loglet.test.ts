import { VirtualScheduler } from '@synod/scheduler/virtual'
import { Faults, memoryNetwork } from '@synod/transport/memory'
import { pause } from '@synod/scheduler'
import { expect, it, onTestFinished } from 'vitest'
import { answerEntries } from '../src/epochs/decided-entries.ts'
import { EpochChain } from '../src/epochs/epoch-chain.ts'
import { FollowedLoglet } from '../src/epochs/followed-loglet.ts'
import { OtherEpochs } from '../src/epochs/other-epochs.ts'
import { openLogPeers } from '../src/peers/log-peers.ts'
import { genesis } from './support/open-node.ts'

const chain = EpochChain.begin(genesis.configuration)
const sealedAt = (slot: number) => chain.sealed(slot, { ...genesis.configuration, epoch: 2 })

/**
 * Opens a learner, n1, whose peers n2 and n3 have each applied three slots. They send one slot per answer, and need
 * `readMs` to read it. n2 is the source, which has proved that the epoch has ended.
 */
function openLearner({ readMs = 0, entryBytes = 1, isUnreadable = false, known = sealedAt(9), proven = chain, hasSource = true } = {}) {
  const scheduler = new VirtualScheduler()
  const faults = new Faults()
  const network = memoryNetwork({ scheduler, faults })
  const peers = ['n1', 'n2', 'n3']
  const seen = { reads: [] as string[], delivered: [] as number[], silences: 0 }
  const [exchange] = peers.map((self) => {
    const options = { self, transport: network.transport(self, peers), scheduler, nonce: 1, peers }
    const opened = openLogPeers(options as unknown as Parameters<typeof openLogPeers>[0], new Uint8Array(16), 'ab'.repeat(16), 1)
    async function* read(_epoch: number, index: number) {
      seen.reads.push(`${self} ${index}`)
      if (isUnreadable) throw new Error('the store cannot be read')
      await pause(scheduler, readMs)
      yield [{ index, header: new Uint8Array(0), entry: new Uint8Array(entryBytes) }]
    }
    opened.exchange.answer('entries', (_, question) => answerEntries({ read }, known, 3, question, scheduler))
    const others = new OtherEpochs({ ...opened, scheduler, chain: () => known, part: () => ({ isAvailable: true }) } as never)
    onTestFinished(() => others.close())
    return opened.exchange
  })
  const loglet = new FollowedLoglet({
    accepts: () => true,
    epoch: 1,
    base: 0,
    next: proven.of(2),
    store: {
      async *read(_epoch: number, index: number) {
        yield [{ index, header: new Uint8Array(0), entry: new Uint8Array(entryBytes) }]
      },
    } as never,
    epochHash: chain.current.hash,
    exchange: exchange!,
    peers: () => ['n2', 'n3'],
    scheduler,
    why: 'n1 has no vote',
    onDiscarded: () => {},
    ...(hasSource && {
      source: {
        peer: 'n2',
        onGiveUp: () => {
          seen.silences++
        },
      },
    }),
  })
  /** Reads the decided entries in the background, and takes `applyMs` for each batch. */
  const follow = async (applyMs = 0, from = 1): Promise<void> => {
    for await (const batch of loglet.decided(from)) {
      seen.delivered.push(...batch.map(({ index }) => index))
      await pause(scheduler, applyMs)
    }
  }
  return { scheduler, faults, loglet, seen, follow }
}

it('a learner catches up even if a round trip takes longer than the timeout', async () => {
  const { scheduler, faults, seen, follow } = openLearner()
  faults.set({}, { delayMsMin: 1500, delayMsMax: 1500 })
  void follow()
  await scheduler.run(20_000)
  expect(seen.delivered).toEqual([1, 2, 3])
})

it.each([0, 1500])('a learner follows a forced end that has kept its last entry (delay: %i ms)', async (delayMs) => {
  const known = chain.sealed(3, { ...genesis.configuration, epoch: 2 }, { from: 1, digests: new Map() })
  const { scheduler, faults, seen, follow } = openLearner({ known, hasSource: false })
  faults.set({}, { delayMsMin: delayMs, delayMsMax: delayMs })
  void follow(60_000, 2)
  await scheduler.run(30_000)
  expect(seen.delivered).toEqual([2, 3])
})

it('a learner asks for the next chunk only when its reader is ready for it', async () => {
  const { scheduler, seen, follow } = openLearner()
  void follow(5000)
  await scheduler.run(4000)
  expect(seen.reads).toEqual(['n2 1'])
  await scheduler.run(4000)
  expect(seen.reads).toEqual(['n2 1', 'n2 2'])
})

it('a learner waits for a peer with a slow disk, and does not report it as silent', async () => {
  const { scheduler, seen, follow } = openLearner({ readMs: 3000 })
  void follow()
  await scheduler.run(20_000)
  expect(seen).toEqual({ reads: ['n2 1', 'n2 2', 'n2 3'], delivered: [1, 2, 3], silences: 0 })
})

it('a learner on a slow link gets each chunk once, and does not report its source as silent', async () => {
  const { scheduler, faults, seen, follow } = openLearner({ entryBytes: 900_000 })
  faults.set({}, { bytesPerSecond: 50_000 })
  void follow()
  await scheduler.run(60_000)
  expect(seen).toEqual({ reads: ['n2 1', 'n2 2', 'n2 3'], delivered: [1, 2, 3], silences: 0 })
})

it('a learner does not report its source as silent after a slow apply', async () => {
  const { scheduler, faults, seen, follow } = openLearner()
  faults.set({}, { delayMsMin: 200, delayMsMax: 200 })
  void follow(2100)
  await scheduler.run(20_000)
  expect(seen).toMatchObject({ delivered: [1, 2, 3], silences: 0 })
})

it('a learner reports a source that cannot read its store, and asks at most 40 times a second', async () => {
  const { scheduler, seen, follow } = openLearner({ isUnreadable: true })
  void follow()
  await scheduler.run(10_000)
  expect(seen.silences).toBeGreaterThan(0)
  expect(seen.reads.length).toBeLessThanOrEqual(402)
})

it('a learner reports a source that has stopped answering, and ends its delivery at close', async () => {
  const { scheduler, faults, loglet, seen, follow } = openLearner()
  const followed = follow()
  await scheduler.run(5000)
  faults.set({ to: 'n2' }, { cut: true })
  await scheduler.run(1000)
  expect(seen.silences).toBe(0)
  expect(await scheduler.runUntil(() => seen.silences > 0, 2000)).toBe(true)
  await loglet.close()
  await scheduler.run(2000)
  await followed
})

it.each([
  { entryBytes: 8_000_000, bytesPerSecond: 100_000 },
  { entryBytes: 900_000, bytesPerSecond: 25_000 },
])(
  'a source does not count as silent while an entry of $entryBytes bytes is arriving at $bytesPerSecond bytes a second',
  async ({ entryBytes, bytesPerSecond }) => {
    const { scheduler, faults, seen, follow } = openLearner({ entryBytes })
    faults.set({}, { bytesPerSecond })
    void follow()
    expect(await scheduler.runUntil(() => seen.delivered.length > 0, 100_000)).toBe(true)
    expect(seen.silences).toBe(0)
    faults.set({ from: 'n2' }, { cut: true })
    faults.set({ to: 'n2' }, { cut: true })
    expect(await scheduler.runUntil(() => seen.silences > 0, 100_000)).toBe(true)
  },
)

it('a learner that hears from no peer waits longer, but still reports its source', async () => {
  const { scheduler, faults, seen, follow } = openLearner()
  faults.set({}, { cut: true })
  void follow()
  await scheduler.run(10_000)
  expect(seen.silences).toBe(0)
  expect(await scheduler.runUntil(() => seen.silences > 0, 10_000)).toBe(true)
})

it.each([
  { knows: 'no end', known: chain, givesUp: true },
  { knows: 'another end', known: sealedAt(8), givesUp: true },
  { knows: 'the proven end', known: sealedAt(9), givesUp: false },
])('a learner whose source has no more entries and reports $knows for the epoch gives up: $givesUp', async ({ known, givesUp }) => {
  const { scheduler, seen, follow } = openLearner({ known, proven: sealedAt(9) })
  void follow()
  expect(await scheduler.runUntil(() => seen.silences > 0, 5000)).toBe(givesUp)
})

it('one lost question does not make a source on a slow link seem silent', async () => {
  for (let lostAt = 6000; lostAt < 7300; lostAt += 100) {
    const { scheduler, faults, seen, follow } = openLearner({ proven: sealedAt(9) })
    const slow = { delayMsMin: 200, delayMsMax: 200 }
    faults.set({}, slow)
    void follow()
    await scheduler.run(lostAt)
    faults.set({ to: 'n2' }, { cut: true })
    await scheduler.run(100)
    faults.set({ to: 'n2' }, { ...slow, cut: false })
    await scheduler.run(6000)
    expect({ lostAt, silences: seen.silences }).toEqual({ lostAt, silences: 0 })
  }
})
