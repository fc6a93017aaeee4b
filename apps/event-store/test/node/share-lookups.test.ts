/** Tests that slow lookups of host names do not keep a node from reaching its peers. */
import dns from 'node:dns'
import type { LookupFunction } from 'node:net'
import { freePort } from '@synod/local-servers'
import { transport } from '@synod/transport-tcp'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { shareLookups } from '../../src/node/share-lookups.ts'

const { lookup } = dns
const loopback = [{ address: '127.0.0.1', family: 4 }]

afterEach(() => {
  dns.lookup = lookup
  vi.useRealTimers()
})

/** Replaces the resolver for names that end in `.test`. Returns their lookups, which the test has to answer. */
function holdLookups(): Parameters<LookupFunction>[2][] {
  const held: Parameters<LookupFunction>[2][] = []
  const holding: LookupFunction = (host, options, done) => (host.endsWith('.test') ? held.push(done) : lookup(host, options, done))
  dns.lookup = holding as typeof lookup
  shareLookups()
  return held
}

function lookUp(host: string): Promise<unknown> {
  return new Promise((resolve) => dns.lookup(host, { all: true }, (error, found) => resolve(error ?? found)))
}

test('a peer whose DNS lookup hangs occupies only one thread, however often it is dialled', async () => {
  const held = holdLookups()
  const addresses = new Map([
    ['n1', `127.0.0.1:${await freePort()}`],
    ['n2', 'n2.test:7001'],
  ])
  const n1 = await transport.open({ self: 'n1', addresses, options: { greetingMsMax: 20 } })
  onTestFinished(() => n1.close())
  await expect.poll(() => n1.counters().dialsFailed).toBeGreaterThanOrEqual(2)
  expect(held).toHaveLength(1)
})

test('a slow answer is cached for twice as long as its lookup took, and a failure is not cached', async () => {
  vi.useFakeTimers()
  const held = holdLookups()
  const first = lookUp('n2.test')
  await vi.advanceTimersByTimeAsync(5_000)
  held[0]!(null, loopback)
  expect(await first).toEqual(loopback)
  await vi.advanceTimersByTimeAsync(9_999)
  const second = lookUp('n2.test')
  expect(held).toHaveLength(1)
  expect(await second).toEqual(loopback)

  await vi.advanceTimersByTimeAsync(1)
  const third = lookUp('n2.test')
  await vi.advanceTimersByTimeAsync(5_000)
  const failure = new Error('EAI_AGAIN')
  held[1]!(failure, [])
  expect(await third).toBe(failure)
  void lookUp('n2.test')
  expect(held).toHaveLength(3)
})
