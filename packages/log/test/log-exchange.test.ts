import { VirtualScheduler } from '@synod/scheduler/virtual'
import { Faults, memoryNetwork } from '@synod/transport/memory'
import { expect, it } from 'vitest'
import { answerMs } from '../src/peers/log-exchange.ts'
import { openLogPeers } from '../src/peers/log-peers.ts'

/** Lets n1 ask n2 for an answer of this size. `outcome` resolves with the length of the answer, or with the error. */
function askOverSlowLink(answerBytes: number, bytesPerSecond: number, forMs = answerMs) {
  const scheduler = new VirtualScheduler()
  const faults = new Faults()
  const network = memoryNetwork({ scheduler, faults })
  const peers = ['n1', 'n2']
  const [asker, answerer] = peers.map((self) => {
    const options = { self, transport: network.transport(self, peers), scheduler, nonce: 1, peers }
    return openLogPeers(options as unknown as Parameters<typeof openLogPeers>[0], new Uint8Array(16), 'ab'.repeat(16), 1).exchange
  })
  faults.set({}, { bytesPerSecond, delayMsMin: 200, delayMsMax: 200 })
  answerer!.answer('entries', () => new Uint8Array(answerBytes))
  let ended: number | string | undefined
  asker!.ask('n2', 'entries', new Uint8Array(0), forMs).then(
    ({ length }) => (ended = length),
    ({ message }: Error) => (ended = message),
  )
  const outcome = async (withinMs: number): Promise<typeof ended> => {
    await scheduler.runUntil(() => ended !== undefined, withinMs)
    return ended
  }
  return { faults, outcome }
}

it('a node waits for an answer that takes longer than the timeout to arrive', async () => {
  const { outcome } = askOverSlowLink(3_000_000, 1_000_000)
  expect(await outcome(4000)).toBe(3_000_000)
})

it('a node gives up on an answer whose parts stop arriving', async () => {
  const { faults, outcome } = askOverSlowLink(3_000_000, 1_000_000)
  expect(await outcome(2000)).toBeUndefined()
  faults.set({}, { cut: true })
  expect(await outcome(answerMs)).toMatch(/^n2 did not answer/)
})

it('a node gives up after a minute, even if parts still arrive', async () => {
  const { outcome } = askOverSlowLink(3_000_000, 30_000, 5000)
  expect(await outcome(59_000)).toBeUndefined()
  expect(await outcome(7000)).toMatch(/^n2 did not answer/)
})
