/**
 * Tests how two nodes compare their histories when answers are delayed. The tests with whole clusters are in
 * consensus-paxos.
 */
import { setImmediate as turn } from 'node:timers/promises'
import type { Bytes } from '@synod/codec'
import { expect, test } from 'vitest'
import { chainStart, nextHash, RecentHashes } from '../src/history/chain-hash.ts'
import { HistoryComparison } from '../src/history/history-comparison.ts'

type QuestionHandler = (from: string, question: Bytes) => Promise<Bytes | undefined>

const nodeStart = { incarnation: new Uint8Array(16), boot: 1, nonce: 1 }

/** Returns a node whose timer fires only when `tick` is called. The answers to its questions wait for `delay`. */
function node(self: string, handlers: Map<string, QuestionHandler>, delay?: Promise<void>) {
  const [state, hashes] = [{ slot: 0, hash: chainStart }, new RecentHashes()]
  const exchange = {
    answer: (_: string, handler: QuestionHandler) => handlers.set(self, handler),
    async ask(peer: string, _: string, question: Bytes) {
      const answer = await handlers.get(peer)?.(self, question)
      await delay
      return answer
    },
  }
  let due = (): void => {}
  const at = (_: number, run: () => void) => {
    due = run
    return () => {}
  }
  const comparison = new HistoryComparison({
    self,
    nodeStart,
    state,
    hashes,
    flushed: 0,
    exchange,
    network: { latestStart: () => nodeStart },
    scheduler: { now: () => 0, at },
    epochs: {
      running: { isFollowed: true, record: { configuration: { voters: ['n1', 'n2', 'n3'].map((id) => ({ node: id })) } } },
      chain: { current: { hash: new Uint8Array(8) }, endOfEpochWith: () => Infinity },
      stored: () => [],
    },
  } as unknown as ConstructorParameters<typeof HistoryComparison>[0])
  comparison.begin()
  const apply = (entry: number): void => {
    state.hash = nextHash(state.hash, ++state.slot, Uint8Array.of(entry))
    hashes.add(state.slot, state.hash)
  }
  return { comparison, apply, tick: () => due() }
}

test.each([
  { next: 'the same entry', entry: 2, isAccepted: true },
  { next: 'different entries', entry: 3, isAccepted: false },
])('a late answer about an earlier slot changes nothing if the nodes have since applied $next', async ({ entry, isAccepted }) => {
  const handlers = new Map<string, QuestionHandler>()
  const late = Promise.withResolvers<void>()
  const [n1, n2] = [node('n1', handlers, late.promise), node('n2', handlers)]
  for (const { apply } of [n1, n2]) apply(1)
  n1.comparison.accepts('n2')
  await turn()
  n1.apply(2)
  n2.apply(entry)
  n2.tick()
  await turn()
  late.resolve()
  await turn()
  expect(n1.comparison.accepts('n2')).toBe(isAccepted)
})
