import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { medianOf, memoryWork, processorSeconds, runRound, type BenchPlan, type Target } from '@synod/bench'
import { expect, it } from 'vitest'

it('keeps the given number of appends in flight, and counts all that were answered', async () => {
  let underWay = 0
  let mostUnderWay = 0
  let answered = 0
  const turns = new Set<number>()
  const target = targetOf(async (turn) => {
    mostUnderWay = Math.max(mostUnderWay, ++underWay)
    turns.add(turn)
    await setImmediate()
    underWay--
    answered++
  })
  const round = await runRound(target, { inFlight: 7, milliseconds: 100, signal: new AbortController().signal })
  expect(mostUnderWay).toBe(7)
  expect(round.appends).toBe(answered)
  expect(turns.size).toBe(answered)
  expect(round.failures).toBe(0)
  expect(round.appendsPerSecond).toBeGreaterThan(0)
  expect(round.p99Milliseconds).toBeGreaterThanOrEqual(round.p50Milliseconds)
})

it('does not count failed appends, and reports the reason of one', async () => {
  const target = targetOf((turn) => (turn % 2 === 0 ? Promise.resolve() : Promise.reject(new Error(`no quorum ${turn}`))))
  const round = await runRound(target, { inFlight: 2, milliseconds: 120, signal: new AbortController().signal })
  expect(round.failures).toBeGreaterThan(0)
  expect(round.appends).toBeGreaterThan(0)
  expect(round.failure).toBe('no quorum 1')
})

it('sends the first appends even if the time of the round is over before they start', async () => {
  const target = targetOf(() => setImmediate())
  expect(await runRound(target, { inFlight: 3, milliseconds: 0, signal: new AbortController().signal })).toMatchObject({ appends: 3 })
})

it('ends with the reason of its signal', async () => {
  const ending = new AbortController()
  const target = targetOf((turn) => (turn === 20 ? Promise.resolve(ending.abort(new Error('told to stop'))) : setImmediate()))
  await expect(runRound(target, { inFlight: 2, milliseconds: 60_000, signal: ending.signal })).rejects.toThrow('told to stop')
})

it('takes the median of odd and even numbers of values', () => {
  expect(medianOf([9, 1, 5])).toBe(5)
  expect(medianOf([4, 1, 2, 100])).toBe(3)
  expect(() => medianOf([])).toThrow(RangeError)
})

it('counts the processor time of the store, including its child processes', { timeout: 60_000 }, async () => {
  // The child starts to use processor time when the append begins, and the processes stay alive until they have been
  // measured.
  const burner = `process.stdin.on('data', () => {
    const before = process.cpuUsage()
    while (process.cpuUsage(before).user < 400_000);
    console.log('done')
  })`
  // The process that does the work is a child of the process in `pids`.
  const parent = spawn(
    process.execPath,
    ['-e', `require('child_process').spawn(process.execPath, ['-e', process.argv[1]], { stdio: 'inherit' })`, burner],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  )
  const append = async (): Promise<void> => {
    parent.stdin.write('start')
    await once(parent.stdout, 'data')
  }
  const target = { ...targetOf(append), pids: [parent.pid ?? 0] }
  const round = await runRound(target, { inFlight: 1, milliseconds: 1, signal: new AbortController().signal })
  parent.stdin.end()
  await once(parent, 'close')
  expect(round.appends).toBe(1)
  expect(processorSeconds([1])).toBeTypeOf('number')
  expect(round.storeSecondsPer1000).toBeGreaterThan(300)
  expect(round.storeSecondsPer1000).toBeLessThan(5_000)
})

it.skipIf(process.platform !== 'linux')('reports a failure if a node ends or appends fail while memory is measured', async () => {
  const measure = (pid: number, append: () => Promise<void>): Promise<unknown> => {
    const node = { id: 'n1', url: '', pid, postgresPid: pid, isLeader: true }
    const options = { plan: { memoryMilliseconds: 20 } as BenchPlan, report: () => {}, signal: new AbortController().signal }
    return memoryWork([{ ...targetOf(append), nodes: () => Promise.resolve([node]) }], options)
  }
  const child = spawn('cat')
  const ended = once(child, 'close')
  const endNode = async (): Promise<void> => {
    child.kill()
    await ended
  }
  expect(await measure(child.pid!, endNode)).toMatchObject([{ failure: 'n1 exited while it was being measured' }])
  expect(await measure(process.pid, () => Promise.reject(new Error('no quorum')))).toMatchObject([{ failure: 'no quorum' }])
})

it.runIf(process.platform === 'linux')('finds a memory peak between two samples, but ignores a peak before the measurement', async () => {
  // A resizable buffer returns its memory to the system as soon as it shrinks.
  const useBriefly = (bytes: number): void => {
    const buffer = new ArrayBuffer(bytes, { maxByteLength: bytes })
    new Uint8Array(buffer).fill(1)
    buffer.resize(0)
  }
  const bytes = 100 * 2 ** 20
  const node = { id: 'n1', url: '', pid: process.pid, postgresPid: process.pid, isLeader: true }
  const options = { plan: { memoryMilliseconds: 1 } as BenchPlan, report: () => {}, signal: new AbortController().signal }
  const measure = async (prepare: () => Promise<void>): Promise<{ mostBytes: number; endBytes: number }> => {
    const [figures] = await memoryWork([{ ...targetOf(() => setImmediate()), prepare, nodes: () => Promise.resolve([node]) }], options)
    return figures!.nodes[0]!
  }
  const { mostBytes, endBytes } = await measure(async () => useBriefly(bytes))
  expect(mostBytes).toBeGreaterThan(endBytes + bytes / 2)
  expect((await measure(async () => {})).mostBytes).toBeLessThan(mostBytes - bytes / 2)
})

function targetOf(append: (turn: number) => Promise<void>): Target {
  return { key: 'etcd', name: 'none', durable: 'nothing', client: 'none', pids: [], append }
}
