/** Tests the control flow of a chaos run in virtual time, with stand-ins for the cluster and the load. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { devNull, tmpdir } from 'node:os'
import { join } from 'node:path'
import timers from 'node:timers/promises'
import { Cluster, History, Load, runChaos, type ChaosOptions, type ChaosResult } from '@synod/chaos'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

let folder: string
let history: History
let stopped: string[]
let cluster: { machines: object[]; healthy: () => Promise<void>; stop: () => Promise<unknown> }

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-chaos-test-'))
  history = new History()
  const done = (): Promise<void> => Promise.resolve()
  stopped = []
  cluster = { machines: [], healthy: done, stop: () => Promise.resolve(stopped.push('cluster')) }
  vi.spyOn(Cluster, 'found').mockResolvedValue(cluster as unknown as Cluster)
  vi.spyOn(Load, 'start').mockResolvedValue({ history, endAppends: done, stop: done } as unknown as Load)
  // The fake timers of vitest do not replace node:timers/promises.
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  vi.spyOn(timers, 'setTimeout').mockImplementation((milliseconds = 0) => {
    now += milliseconds
    return now < 600_000 ? Promise.resolve(undefined) : Promise.reject(new Error('the run does not end'))
  })
  syncBuiltinESMExports()
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
  rmSync(folder, { recursive: true })
})

/** Runs for a virtual minute. */
function run(faults: ChaosOptions['faults'], seed = '1'): Promise<ChaosResult> {
  const options = { folder, faults, milliseconds: 60_000, seed, report: () => {}, signal: new AbortController().signal }
  return runChaos(options as unknown as ChaosOptions)
}

const calm = { name: 'calm', does: '', run: () => Promise.resolve() }

test('a run in which no fault is possible does not pass', async () => {
  await expect(run([])).rejects.toThrow('no fault')
})

test('a run fails if the nodes serve but acknowledge no append after a fault', async () => {
  const { violations } = await run([calm])
  expect(violations).toEqual([{ kind: 'liveness', message: 'calm: still not healthy after 120 s: no append was acknowledged' }])
})

test('the seed decides the order of the faults, however many random numbers a fault draws', async () => {
  history.acknowledged.push({ called: Infinity, at: 0 })
  const orderWith = async (draws: number, seed: string): Promise<string[]> => {
    const faults: ChaosOptions['faults'] = ['a', 'b', 'c'].map((name) => ({
      name,
      does: '',
      run: ({ random }) => Promise.resolve(void Array.from({ length: draws }, () => random.unit())),
    }))
    return (await run(faults, seed)).injected.slice(0, 15).map(({ fault }) => fault)
  }
  const order = await orderWith(1, '1')
  expect(order).toHaveLength(15)
  expect(await orderWith(2, '1')).toEqual(order)
  expect(await orderWith(1, '2')).not.toEqual(order)
})

test('a run whose checks throw stops the nodes, and reports the violations found so far', async () => {
  cluster.machines.push({ id: 'n1', url: '', exits: [], logFile: devNull })
  vi.spyOn(globalThis, 'fetch').mockResolvedValue(Response.json({ events: [] })) // the load has no client to ask afterwards
  const { violations } = await run([calm])
  expect(violations.map(({ kind }) => kind)).toEqual(['liveness', 'unchecked'])
  expect(stopped).toEqual(['cluster'])
})

test('the checks wait for a node that notices the last fault only after the cluster seems healthy', async () => {
  history.acknowledged.push({ called: Infinity, at: 0 })
  cluster.machines.push({ id: 'n1', url: '', exits: [], logFile: devNull })
  const client = { groups: { get: () => Promise.resolve({ settled: 0n, parked: 0 }), parked: () => [] } }
  const done = (): Promise<void> => Promise.resolve()
  vi.mocked(Load).start.mockResolvedValue({ history, client, endAppends: done, stop: done } as unknown as Load)
  vi.spyOn(globalThis, 'fetch')
    .mockRejectedValueOnce(new Error('n1 is down'))
    .mockResolvedValueOnce(new Response('n1 is starting', { status: 503 }))
    .mockImplementation(() => Promise.resolve(Response.json({ events: [] })))
  expect((await run([calm])).violations).toEqual([])
})

test('the nodes are stopped if the cluster never becomes healthy', async () => {
  cluster.healthy = () => Promise.reject(new Error('n1 does not answer'))
  await expect(run([calm])).rejects.toThrow('n1 does not answer')
  expect(stopped).toEqual(['cluster'])
})

test.each([
  { what: 'a full disk', code: 70, line: { event: 'failed', code: 'disk_full' }, found: [] },
  { what: 'a database that is down', code: 70, line: { event: 'failed', code: 'unavailable' }, found: [] },
  { what: 'a crash of its database', code: 70, line: { event: 'failed', code: 'flushes_lost' }, mayHaveLostFlushes: true, found: [] },
  { what: 'lost flushes without a crash', code: 70, line: { event: 'failed', code: 'flushes_lost' }, found: ['n1 logged'] },
  { what: 'a takeover of its store', code: 70, line: { event: 'failed', code: 'fenced' }, mayHaveLostFlushes: true, found: ['n1 logged'] },
  { what: 'a kill', code: 'SIGKILL', wasKilled: true, line: { event: 'starting' }, found: [] },
  { what: 'a kill by the kernel', code: 'SIGKILL', line: {}, found: ['n1 ended with SIGKILL'] },
  { what: 'a broken invariant', code: 70, line: { event: 'failed', code: 'internal' }, found: ['n1 logged'] },
  { what: 'an unexpected error in a request', code: 0, line: { event: 'requestFailed' }, found: ['n1 logged'] },
  { what: 'an unexpected error on a connection', code: 0, line: { event: 'clientConnection', kind: 'unforeseen' }, found: ['n1 logged'] },
  { what: 'an unexpected error in a subscription', code: 0, line: { event: 'subscriptionFailed' }, found: ['n1 logged'] },
  { what: 'a refusal to run', code: 78, line: {}, found: ['n1 ended with 78'] },
  { what: 'a lack of memory', code: 'SIGABRT', line: {}, found: ['n1 ended with SIGABRT'] },
])('a node that recovers from $what causes $found.length violations', async ({ code, wasKilled, line, mayHaveLostFlushes, found }) => {
  history.acknowledged.push({ called: Infinity, at: 0 })
  const logFile = join(folder, 'n1.log')
  writeFileSync(logFile, `${JSON.stringify(line)}\nthis is not JSON\n`)
  cluster.machines.push({ id: 'n1', url: '', exits: [{ code, at: 0, wasKilled }], logFile, mayHaveLostFlushes })
  vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('the events do not matter here'))
  const messages = (await run([calm])).violations.map(({ message }) => message).filter((message) => message.startsWith('n1'))
  expect(messages).toEqual(found.map((text): unknown => expect.stringContaining(text)))
})
