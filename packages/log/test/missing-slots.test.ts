import type { NodeId } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { answerEntries, entriesAnswerCodec } from '../src/epochs/decided-entries.ts'
import { EpochChain } from '../src/epochs/epoch-chain.ts'
import { watchMissingSlots } from '../src/snapshot/missing-slots.ts'
import { LogError } from '../src/ordered-log.ts'
import { genesis } from './support/open-node.ts'

const chain = EpochChain.begin(genesis.configuration)
const reclaimed = entriesAnswerCodec.encode('reclaimed')
const anEntry = entriesAnswerCodec.encode([{ index: 6, header: new Uint8Array(0), entry: new Uint8Array(0) }])

/**
 * Returns whether a node that has applied 5 of 100 slots notices that no peer can send the next one. In `answers`,
 * `undefined` means that the peer does not answer.
 */
async function findsThemMissing(answers: Readonly<Record<NodeId, Uint8Array | undefined>>): Promise<boolean> {
  const scheduler = new VirtualScheduler()
  let isMissing = false
  const end = watchMissingSlots({
    scheduler,
    exchange: {
      async ask(peer) {
        const answer = answers[peer]
        if (answer === undefined) throw new LogError('unavailable', `${peer} did not answer`)
        return answer
      },
    },
    peers: () => Object.keys(answers),
    chain: () => chain,
    progress: () => ({ applied: 5, decided: 100 }),
    onMissing: () => (isMissing = true),
  })
  await scheduler.runUntil(() => isMissing, 30_000)
  end()
  return isMissing
}

it('a peer that does not answer does not prevent a node from taking a snapshot', async () => {
  expect(await findsThemMissing({ n2: reclaimed, n3: undefined })).toBe(true)
})

it('a node takes no snapshot if a peer still has the slots, or if no peer answers', async () => {
  expect(await findsThemMissing({ n2: reclaimed, n3: anEntry })).toBe(false)
  expect(await findsThemMissing({ n2: undefined, n3: undefined })).toBe(false)
})

it('checks for missing slots leave most of a slow link free for catch-up, even if each answer holds a large entry', async () => {
  const scheduler = new VirtualScheduler()
  let asked = 0
  const end = watchMissingSlots({
    scheduler,
    exchange: {
      async ask() {
        asked++
        await pause(scheduler, 8000)
        return anEntry
      },
    },
    peers: () => ['n2'],
    chain: () => chain,
    progress: () => ({ applied: 5, decided: 100 }),
    onMissing: () => {},
  })
  await scheduler.run(60_000)
  end()
  expect(asked).toBe(2)
})

it('a peer whose answers are late is not asked for the entry again until it answers a probe in time', async () => {
  const scheduler = new VirtualScheduler()
  let reads = 0
  let isLate = true
  const store = {
    async *read() {
      reads++
      yield []
    },
  }
  const end = watchMissingSlots({
    scheduler,
    exchange: {
      async ask(peer, _, question) {
        const answer = await answerEntries(store, chain, 100, question, scheduler)
        if (isLate) throw new LogError('unavailable', `${peer} did not answer`)
        return answer
      },
    },
    peers: () => ['n2'],
    chain: () => chain,
    progress: () => ({ applied: 5, decided: 100 }),
    onMissing: () => {},
  })
  await scheduler.run(31_000)
  expect(reads).toBe(1)
  isLate = false
  await scheduler.run(3000)
  end()
  expect(reads).toBe(2)
})
