import { CatchUp, type EntriesAnswer } from '@synod/log/loglet-parts'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'

it.each([
  { others: 'do not answer', emptyAfterMs: undefined },
  { others: 'are slow to say that they have nothing', emptyAfterMs: 900 },
])('every peer gets its turn if the others $others, although each round is replaced', async ({ emptyAfterMs }) => {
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
  // A core repeats its request after each election timeout. n5 is always the peer that was heard least recently.
  for (let times = 0; times < 20; times++) {
    for (const peer of peers.toReversed()) catchUp.onHeard(peer)
    catchUp.want({ from: 1, to: 1 }, 'n2')
    await Promise.all([pause(scheduler, 1100), scheduler.run(1100)])
  }
  expect(hasLearned).toBe(true)
})
