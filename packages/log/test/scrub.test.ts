import { EpochChain } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { StoreError, type LogStore } from '../src/log-store.ts'
import { IrreparableError } from '../src/repair/repairer.ts'
import { Scrub } from '../src/repair/scrub.ts'
import { genesis } from './support/open-node.ts'

const slots = 5_000

/**
 * Runs one pass over a log with lost slots. The search for such a slot fails after half a minute, or at once if the
 * slot is irreparable. Returns the slots that the pass has not tried to read, and when each search began.
 */
async function scrub(isLost: (index: number) => boolean, how: 'unanswered' | 'irreparable' = 'unanswered') {
  const scheduler = new VirtualScheduler()
  const store: LogStore = memoryLogStore(new MemoryDisk())
  const recovered = await store.open('n1')
  const skipped = new Set(Array.from({ length: slots }, (_, at) => at + 1))
  const searches: number[] = []
  store.read = async function* (_epoch, from, to) {
    for (let index = from; index <= to; index++) {
      skipped.delete(index)
      if (isLost(index)) {
        searches.push(scheduler.now())
        if (how === 'irreparable') throw new IrreparableError(1, new StoreError('damaged', 'every peer has reclaimed the slot'))
        await pause(scheduler, 30_000)
        throw new StoreError('damaged', 'no peer has sent the slot')
      }
      yield [{ index, header: new Uint8Array(0), entry: Uint8Array.of(7) }]
    }
  }
  const chain = EpochChain.begin(genesis.configuration)
  const running = new Scrub({ store, recovered, chain: () => chain, applied: () => slots, scheduler, bytesPerSecond: 1024 * 1024 })
  await scheduler.runUntil(() => running.counters()['scrubPasses'] === 1, 24 * 3600 * 1000)
  running.close()
  return { skipped: [...skipped], searches }
}

it('a long range of slots that no peer sends causes few searches, and other repairs can run between them', async () => {
  const { skipped, searches } = await scrub((index) => index > 100 && index <= 1_100)
  expect(searches.length).toBeLessThanOrEqual(11)
  expect(searches[1]! - searches[0]!).toBeGreaterThanOrEqual(60_000)
  expect(skipped.at(-1)).toBeLessThanOrEqual(2_100)
})

it('single lost slots do not make the scrub skip other slots', async () => {
  expect((await scrub((index) => index <= 100 && index % 2 === 0)).skipped).toEqual([])
})

it('irreparable slots do not make the scrub skip other slots, because they need no long search', async () => {
  expect((await scrub((index) => index > 100 && index <= 200, 'irreparable')).skipped).toEqual([])
})
