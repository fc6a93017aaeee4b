import { decode, encode } from '@synod/codec'
import { CatchUp, entriesAnswerCodec, indexRangeShape, type EntriesAnswer } from '@synod/log/loglet-parts'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { openExchanges } from './support/open-exchanges.ts'

it.each([
  { others: 'do not answer', emptyAfterMs: undefined },
  { others: 'are slow to say that they have nothing', emptyAfterMs: 900 },
])('every peer gets its turn if the others $others, even if the core keeps repeating its request', async ({ emptyAfterMs }) => {
  const scheduler = new VirtualScheduler()
  const peers = ['n2', 'n3', 'n4', 'n5']
  const catchUp = new CatchUp({
    peers: () => peers,
    scheduler,
    async ask(peer, { from, to }, { forMs, onOverdue }): Promise<EntriesAnswer> {
      if (peer === 'n5' && scheduler.now() > 10_000) return from > to ? [] : [{ index: 1, header: Uint8Array.of(), entry: Uint8Array.of() }]
      if (emptyAfterMs !== undefined) return pause(scheduler, emptyAfterMs).then(() => [])
      await pause(scheduler, forMs)
      onOverdue(false)
      return new Promise(() => {})
    },
  })
  let hasLearned = false
  void catchUp
    .chunks()
    [Symbol.asyncIterator]()
    .next()
    .then(() => (hasLearned = true))
  // A core repeats its request after each election timeout. n5 is always the peer that was heard from least recently.
  for (let times = 0; times < 20; times++) {
    for (const peer of peers.toReversed()) catchUp.onHeard(peer)
    catchUp.want({ from: 1, to: 1 }, 'n2')
    await Promise.all([pause(scheduler, 1100), scheduler.run(1100)])
  }
  expect(hasLearned).toBe(true)
})

/** Opens n1, which catches up from n2. The disk of n2 needs `readMs(n)` for its nth read, and each read yields one entry. */
function openWithSlowPeer(readMs: (read: number) => number) {
  const { scheduler, asker, handler } = openExchanges()
  const seen = { reads: [] as number[], learned: [] as number[] }
  handler.answer('entries', async (_, question) => {
    const { from, to } = decode(indexRangeShape, question)
    if (from > to) return entriesAnswerCodec.encode([])
    await pause(scheduler, readMs(seen.reads.push(from)))
    return entriesAnswerCodec.encode([{ index: from, header: Uint8Array.of(), entry: Uint8Array.of() }])
  })
  const catchUp = new CatchUp({
    peers: () => ['n2'],
    scheduler,
    ask: async (peer, range, timeout) =>
      entriesAnswerCodec.decode(await asker.ask(peer, 'entries', encode(indexRangeShape, range), timeout)),
  })
  void (async () => {
    for await (const entries of catchUp.chunks()) seen.learned.push(...entries.map(({ index }) => index))
  })()
  /** Asks for the first three entries. Like a consensus core, it repeats the request after each election timeout. */
  const wantFor = async (ms: number): Promise<void> => {
    while (scheduler.now() < ms && seen.learned.length < 3) {
      catchUp.want({ from: seen.learned.length + 1, to: 3 })
      await Promise.all([pause(scheduler, 800), scheduler.run(800)])
    }
  }
  return { seen, wantFor }
}

it('a peer that is still reading a chunk is not asked for it again when the core repeats its request', async () => {
  const { seen, wantFor } = openWithSlowPeer(() => 3000)
  await wantFor(12_000)
  expect(seen).toEqual({ reads: [1, 2, 3], learned: [1, 2, 3] })
})

it('a peer whose read is stuck is asked again after a few seconds', async () => {
  const { seen, wantFor } = openWithSlowPeer((read) => (read === 1 ? 3_600_000 : 0))
  await wantFor(8000)
  expect(seen.learned).toEqual([1, 2, 3])
})
