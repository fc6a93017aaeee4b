import { ByteWriter } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { answerMs, LogExchange, type AnswerTimeout } from '../src/peers/log-exchange.ts'
import type { PeerNetwork } from '../src/peers/peer-network.ts'
import { openExchanges } from './support/open-exchanges.ts'

function openPair(transport?: Parameters<typeof openExchanges>[0]) {
  const { scheduler, faults, asker, handler } = openExchanges(transport)
  /** Asks once. The returned function resolves with the length of the answer, or with the error. */
  const ask = (timeout: number | AnswerTimeout = answerMs) => {
    let ended: number | string | undefined
    asker.ask('n2', 'entries', new Uint8Array(0), timeout).then(
      ({ length }) => (ended = length),
      ({ message }: Error) => (ended = message),
    )
    return async (withinMs: number): Promise<typeof ended> => {
      await scheduler.runUntil(() => ended !== undefined, withinMs)
      return ended
    }
  }
  return { scheduler, faults, handler, ask }
}

function askOverSlowLink(answerBytes: number, bytesPerSecond: number, timeout?: number | AnswerTimeout) {
  const { faults, handler, ask } = openPair()
  faults.set({}, { bytesPerSecond, delayMsMin: 200, delayMsMax: 200 })
  handler.answer('entries', () => new Uint8Array(answerBytes))
  return { faults, outcome: ask(timeout) }
}

function slowPeer(readMs: number) {
  const pair = openPair()
  pair.handler.answer('entries', () => pause(pair.scheduler, readMs).then(() => new Uint8Array(7)))
  return pair
}

it('a node waits for an answer that takes longer than the timeout to arrive', async () => {
  const { outcome } = askOverSlowLink(3_000_000, 1_000_000)
  expect(await outcome(4000)).toBe(3_000_000)
})

it('a large answer arrives over a link of 60 KB/s', async () => {
  const { outcome } = askOverSlowLink(600_000, 60_000)
  expect(await outcome(12_000)).toBe(600_000)
})

it('an answer with the largest entry arrives in the smallest frames that TCP allows', async () => {
  const { handler, ask } = openPair({ frameBytesMax: 1024 })
  handler.answer('entries', () => new Uint8Array(12 * 2 ** 20))
  expect(await ask()(answerMs)).toBe(12 * 2 ** 20)
})

it('an answer that needs too many frames becomes a refusal, which says why', async () => {
  const { handler, ask } = openPair({ frameBytesMax: 256 })
  handler.answer('entries', () => new Uint8Array(32 * 2 ** 20))
  expect(await ask()(answerMs)).toMatch(/needs more than \d+ frames of the transport/)
})

it('a node gives up on an answer whose parts stop arriving', async () => {
  const { faults, outcome } = askOverSlowLink(3_000_000, 1_000_000)
  expect(await outcome(2000)).toBeUndefined()
  faults.set({}, { cut: true })
  expect(await outcome(answerMs)).toMatch(/^n2 did not answer/)
})

/** Many parts of the answer arrive long after the parts that follow them. */
function peerWithStragglers() {
  const pair = openPair({ frameBytesMax: 2048 })
  pair.faults.set({ from: 'n2' }, { stragglerRate: 0.1, stragglerMsMax: 10_000 })
  pair.handler.answer('entries', () => new Uint8Array(3_000_000))
  return pair
}

it('a node that can use a late answer does not wait for delayed parts, and still gets the answer', async () => {
  const { scheduler, ask } = peerWithStragglers()
  let isOverdue = false
  const outcome = ask({ forMs: answerMs, lateMs: 60_000, onOverdue: () => (isOverdue = true), onWorking: () => {} })
  await scheduler.run(2 * answerMs)
  expect(isOverdue).toBe(true)
  expect(await outcome(10_000)).toBe(3_000_000)
})

it('a node that cannot use a late answer waits for delayed parts', async () => {
  expect(await peerWithStragglers().ask()(11_000)).toBe(3_000_000)
})

it('a node that can use a late answer waits while parts arrive in order', async () => {
  let isOverdue = false
  const timeout = { forMs: answerMs, lateMs: 60_000, onOverdue: () => (isOverdue = true), onWorking: () => {} }
  expect(await askOverSlowLink(3_000_000, 300_000, timeout).outcome(11_000)).toBe(3_000_000)
  expect(isOverdue).toBe(false)
})

it('a node gives up after a minute, even if parts still arrive', async () => {
  const { outcome } = askOverSlowLink(3_000_000, 30_000, 5000)
  expect(await outcome(59_000)).toBeUndefined()
  expect(await outcome(7000)).toMatch(/^n2 did not answer/)
})

it('large answers to later questions do not keep a lost question open', async () => {
  const { scheduler, faults, handler, ask } = openPair()
  handler.answer('entries', () => new Uint8Array(300_000))
  faults.set({}, { cut: true })
  const lost = ask(5000)
  expect(await lost(100)).toBeUndefined()
  faults.set({}, { cut: false })
  for (let round = 0; round < 3; round++) {
    await scheduler.run(3000)
    expect(await ask()(100)).toBe(300_000)
  }
  expect(await lost(0)).toMatch(/^n2 did not answer/)
})

it('a node waits for an answer that is queued behind the answer to a later question', async () => {
  const { scheduler, faults, handler, ask } = openPair()
  faults.set({}, { bytesPerSecond: 1_000_000 })
  const readMs = [3000, 0]
  handler.answer('entries', () => pause(scheduler, readMs.shift()!).then(() => new Uint8Array(3_000_000)))
  const earlier = ask()
  await scheduler.run(2000)
  expect([await ask()(3100), await earlier(3100)]).toEqual([3_000_000, 3_000_000])
})

it('a node waits for a peer that works on the answer for longer than the timeout', async () => {
  expect(await slowPeer(3000).ask()(3100)).toBe(7)
})

it('a node gives up on a peer that falls silent while it works on the answer', async () => {
  const { faults, ask } = slowPeer(3000)
  const outcome = ask()
  expect(await outcome(1500)).toBeUndefined()
  faults.set({}, { cut: true })
  expect(await outcome(answerMs + 10)).toMatch(/^n2 did not answer/)
})

it('a node soon gives up on a peer whose disk may be stuck, but waits longer each time', async () => {
  const { ask } = slowPeer(15_000)
  expect(await ask()(5100)).toMatch(/^n2 is still working/)
  expect(await ask()(9100)).toMatch(/^n2 is still working/)
  for (let round = 0; round < 2; round++) expect(await ask()(15_100)).toBe(7)
})

it('a node soon gives up again on a peer that has not been slow for five minutes', async () => {
  const { scheduler, handler, ask } = openPair()
  const askAfter = async (idleMs: number, readMs: number) => {
    const until = scheduler.now() + idleMs
    scheduler.at(until, () => {})
    await scheduler.runUntil(() => scheduler.now() >= until, idleMs)
    handler.answer('entries', () => pause(scheduler, readMs).then(() => new Uint8Array(7)))
    return ask()(readMs + 100)
  }
  expect(await askAfter(0, 7000)).toMatch(/^n2 is still working/)
  // Quick answers between slow ones do not reset the doubled time limit.
  for (let round = 0; round < 2; round++) expect([await askAfter(200_000, 0), await askAfter(0, 7000)]).toEqual([7, 7])
  expect(await askAfter(301_000, 0)).toBe(7)
  expect(await askAfter(0, 7000)).toMatch(/^n2 is still working/)
})

it('only the peer that was asked can answer a question, or keep it open', async () => {
  const scheduler = new VirtualScheduler()
  const receivers = new Map<number, Parameters<PeerNetwork['on']>[1]>()
  const network: Pick<PeerNetwork, 'on' | 'send'> = { on: (channel, receive) => void receivers.set(channel, receive), send: () => {} }
  const exchange = new LogExchange(network as PeerNetwork, scheduler, 0)
  const [answerChannel, noticeChannel] = [2, 4]
  const outcomes: string[] = []
  for (let id = 1; id <= 2; id++)
    exchange.ask('n2', 'entries', new Uint8Array(0), answerMs).then(
      () => outcomes.push('answered'),
      ({ message }: Error) => outcomes.push(message),
    )
  scheduler.at(answerMs / 2, () => {
    receivers.get(answerChannel)!('n3', new ByteWriter().u53(1).u8(1).finish())
    receivers.get(noticeChannel)!('n3', new ByteWriter().u53(2).finish())
  })
  await scheduler.run(answerMs + 10)
  expect(outcomes).toEqual(Array.from({ length: 2 }, () => `n2 did not answer within ${answerMs} ms`))
})
