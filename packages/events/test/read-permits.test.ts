import { setImmediate } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { EventStore, ReadOptions } from '@synod/events'
import type { OrderedLog } from '@synod/log'
import { systemScheduler } from '@synod/scheduler'
import { NodeKeys } from '../src/subjects/node-keys.ts'
import type { StoreSubjects } from '../src/subjects/store-subjects.ts'
import { appendEvents, event, openNode, take } from './node.ts'
import { turns } from './subscribing.ts'

const options = { limit: 1000, consistency: 'local' } as const
const events = (count: number, ...fields: Parameters<typeof event>) => Array.from({ length: count }, () => event(...fields))
const codeOf = ({ code }: { readonly code: string }): string => code

/**
 * Opens a store in which 16 large reads are waiting for the disk. The first `coldCount` events have left memory. Later
 * timers fire only when the test says so.
 */
async function openBusyStore(coldCount = 0) {
  const scheduler = { ...systemScheduler }
  const { store, machine, log } = await openNode({ scheduler, machine: { tailBytesMax: 800_000, flushDelayMs: 0 } })
  onTestFinished(() => store.close())
  if (coldCount > 0) await appendEvents(store, { stream: 'cold', events: events(coldCount, 'Cold') })
  await appendEvents(store, { stream: 'old', events: events(1, 'Old', 'x'.repeat(900_000)) })
  await appendEvents(store, { stream: 'many', events: events(300, 'Many') })
  await appendEvents(store, { stream: 'large', events: events(3, 'Large', 'x'.repeat(100_000)) })
  await appendEvents(store, { stream: 'small', events: events(1, 'Small') })
  await machine.flush()
  const disk = Promise.withResolvers<void>()
  const slices = log.slices.bind(log)
  const diskReads = vi.spyOn(log as Pick<OrderedLog<unknown>, 'slices'>, 'slices')
  diskReads.mockImplementation((wanted) => disk.promise.then(() => slices(wanted)))
  const timers: (() => void)[] = []
  scheduler.at = (_time, run) => {
    timers.push(run)
    return () => {}
  }
  void Promise.allSettled(Array.from({ length: 16 }, () => store.readStream('old', options)))
  await turns()
  diskReads.mockClear()
  return { store, disk, diskReads, timers, scheduler }
}

test('large reads wait for a permit, and small ones do not', async () => {
  const { store, disk } = await openBusyStore()
  await appendEvents(store, { stream: 's', events: Array.from({ length: 1000 }, (_, at) => event('A', 1, { tags: [`t${at % 2}`] })) })
  const large = [
    store.readStream('many', options),
    store.readStream('large', options),
    store.readAll({ ...options, from: 2, limit: 300 }),
    store.query({ ...options, filter: { items: [{ types: ['Many'] }] } }),
    store.query({ ...options, filter: { items: [{ tags: ['t0', 't1'] }] } }),
    store.listStreams({ ...options, limit: 1 }),
  ]
  expect(await store.readStream('small', options)).toHaveLength(1)
  expect(await store.readAll({ ...options, from: 1305 })).toHaveLength(1)
  expect((await store.query({ ...options, filter: { items: [{ types: ['Small'] }] } })).events).toHaveLength(1)
  expect(await Promise.race([...large, turns()])).toBeUndefined()
  disk.resolve()
  await Promise.all(large)
})

test.for<[string, (store: EventStore, page: ReadOptions) => Promise<readonly unknown[]>]>([
  ['a stream', (store, page) => store.readStream('cold', page)],
  ['all streams', (store, page) => store.readAll(page)],
  ['a filter', async (store, page) => (await store.query({ ...page, filter: { items: [{ types: ['Cold'] }] } })).events],
])('small reads of %s do not pile up in the database, and do not delay reads from memory', async ([, read]) => {
  const { store, disk, diskReads } = await openBusyStore(120)
  const leaving = new AbortController()
  const reads = Array.from({ length: 100 }, () => read(store, { ...options, limit: 120, signal: leaving.signal }).catch(codeOf))
  const patient = read(store, { ...options, limit: 120 })
  await turns()
  const begun = diskReads.mock.calls.length
  expect(begun).toBeGreaterThan(4)
  expect(begun).toBeLessThanOrEqual(32)
  expect(await store.readStream('small', options)).toHaveLength(1)
  leaving.abort()
  disk.resolve()
  await Promise.all(reads)
  expect(await patient).toHaveLength(120)
  expect(diskReads).toHaveBeenCalledTimes(begun + 1)
})

test('many tiny reads use the database at once, even while others have turned out to be large and are waiting', async () => {
  const { store, disk, diskReads } = await openBusyStore(1)
  const reads = ['old', 'cold'].flatMap((stream) => Array.from({ length: 400 }, () => store.readStream(stream, options)))
  await turns()
  expect(diskReads).toHaveBeenCalledTimes(400)
  disk.resolve()
  await Promise.all(reads)
})

test.for(['damaged', 'lost'])('small reads that wait for the repair of a %s event do not block other reads', async (how) => {
  const { store, disk, diskReads } = await openBusyStore(120)
  let waiting = 0
  diskReads.mockImplementation(async (wanted, { mustExist = false, onRepair } = {}) => {
    if (how === 'damaged' || mustExist) {
      waiting++
      if (!mustExist) onRepair?.()
      await disk.promise
    }
    return wanted.map(() => undefined)
  })
  const reads = Promise.allSettled(Array.from({ length: 100 }, () => store.readStream('cold', options)))
  await turns()
  expect(waiting).toBe(100)
  disk.reject(new Error('the repair has failed'))
  await reads
})

test.for(['fail', 'take too long'])('reads that %s give up their permits', async (how) => {
  const { store, disk, timers } = await openBusyStore()
  const read = store.readStream('many', options)
  await turns()
  if (how === 'fail') disk.reject(new Error('a planted failure'))
  else for (const run of timers.splice(0)) run()
  expect(await Promise.race([read, turns()])).toHaveLength(300)
})

test('reads that have waited too long go last, because they would probably time out before they finish', async () => {
  const { store, timers, scheduler } = await openBusyStore()
  const leaving = new AbortController()
  const answered: number[] = []
  const reads: Promise<unknown>[] = []
  for (const time of [0, 100, 200, 300, 2000, 3000]) {
    scheduler.now = () => time
    const { signal } = time === 100 ? leaving : new AbortController()
    // A read without a signal cannot time out, so it keeps its place.
    const read = store.readStream('many', time === 300 ? options : { ...options, signal })
    reads.push(read.then(() => answered.push(time), codeOf))
    await turns()
  }
  timers.at(-1)!()
  leaving.abort()
  expect(await reads[1]).toBe('aborted')
  await Promise.all(reads)
  expect(answered).toEqual([300, 2000, 3000, 0, 200])
})

test('an aborted read stops waiting, and takes no permit', async () => {
  const { store, disk } = await openBusyStore()
  const leaving = new AbortController()
  const reads = Array.from({ length: 20 }, () => store.readStream('many', { ...options, signal: leaving.signal }).catch(codeOf))
  await turns()
  leaving.abort()
  expect(await Promise.race([Promise.all(reads), turns()])).toEqual(reads.map(() => 'aborted'))
  disk.resolve()
  expect(await store.readStream('many', options)).toHaveLength(300)
})

test('a read sees the changes that were made while it waited', async () => {
  const { store, disk } = await openBusyStore()
  await store.retention.setMetadata('many', { maxCount: 300 })
  const backward = { ...options, direction: 'backward' } as const
  const reads = [
    store.readStream('many', backward).then(({ length }) => length),
    store.readAll(backward).then((page) => page.filter(({ stream }) => stream === 'many').length),
    store.query({ ...backward, filter: { prefixes: ['many'] } }).then((page) => page.events.length),
    store.readStream('large', options).catch(codeOf),
  ]
  await turns()
  await appendEvents(store, { stream: 'many', events: events(299, 'Many') })
  await store.retention.delete('large', { isHard: true })
  disk.resolve()
  expect(await Promise.all(reads)).toEqual([300, 300, 300, 'stream_tombstoned'])
})

test('waiting reads fail if the store has closed', async () => {
  const { store, disk } = await openBusyStore()
  const reads = [store.readStream('many', options), store.listStreams(options)].map((read) => read.catch(codeOf))
  await turns()
  await store.close()
  disk.resolve()
  expect(await Promise.all(reads)).toEqual(['unavailable', 'unavailable'])
})

test.for([0, 1])('a large read with %i personal events does not wait until other pages are decrypted', async (count) => {
  const { store } = await openNode()
  onTestFinished(() => store.close())
  await appendEvents(store, { stream: 'personal', events: events(1000, 'A', 1, { subject: 'ada' }) })
  await appendEvents(store, { stream: 'plain', events: [...events(300 - count, 'A'), ...events(count, 'A', 1, { subject: 'ada' })] })
  const reads = [...Array.from({ length: 16 }, () => store.readStream('personal', options)), store.readStream('plain', options)]
  expect((await Promise.race(reads)).length).toBe(300)
  await Promise.all(reads)
})

test('large pages are not all decrypted at the same time, because then their reads could all time out', async () => {
  const { store } = await openNode()
  onTestFinished(() => store.close())
  await appendEvents(store, { stream: 'personal', events: events(1000, 'A', 1, { subject: 'ada' }) })
  using key = vi.spyOn(NodeKeys.prototype, 'key')
  const reads = Array.from({ length: 16 }, () => store.readStream('personal', options))
  await Promise.race(reads)
  expect(key.mock.calls.length).toBeLessThanOrEqual(4000)
  await Promise.all(reads)
})

test('a page that has waited too long is decrypted after newer ones', async () => {
  const scheduler = { ...systemScheduler }
  const { store, machine } = await openNode({ scheduler })
  onTestFinished(() => store.close())
  await appendEvents(store, { stream: 's', events: events(1, 'A', 1, { subject: 'ada' }) })
  const page = Array.from({ length: 300 }, () => machine.index.tail.event(1))
  const decrypted: number[] = []
  const pages = [0, 0, 0, 0, 100, 3000].map(async (time) => {
    scheduler.now = () => time
    await (store.subjects as StoreSubjects).decryptPage(page, new AbortController().signal)
    decrypted.push(time)
  })
  await Promise.all(pages)
  expect(decrypted.slice(4)).toEqual([3000, 100])
})

test('subscribers do not delay a read of personal data, and nothing is decrypted for those that have left', async () => {
  const { store } = await openNode()
  onTestFinished(() => store.close())
  await appendEvents(store, { stream: 'personal', events: events(300, 'A', 1, { subject: 'ada' }) })
  using key = vi.spyOn(NodeKeys.prototype, 'key')
  const leaving = new AbortController()
  const subscribe = () => take(store.subscribe({ room: () => 1e6, signal: leaving.signal }), ({ kind }) => kind === 'events')
  const subscribers = Array.from({ length: 30 }, subscribe)
  await Promise.race(subscribers)
  await store.readStream('personal', { ...options, limit: 1 })
  const decrypted = key.mock.calls.length
  expect(decrypted).toBeLessThan(5 * 300)
  leaving.abort()
  await Promise.all(subscribers)
  expect(key.mock.calls.length).toBe(decrypted)
})

test('large pages are refused while too many bytes wait to be decrypted', async () => {
  const { store, machine } = await openNode()
  onTestFinished(() => store.close())
  await appendEvents(store, { stream: 's', events: [event('A', 1, { subject: 'ada' }), event('A', 'x'.repeat(1_000_000))] })
  const [personal, plain] = [machine.index.tail.event(1), machine.index.tail.event(2)]
  const decrypt = async (page: (typeof plain)[], signal?: AbortSignal) =>
    (await (store.subjects as StoreSubjects).decryptPage(page, signal)).length
  const large = Array.from({ length: 400 }, (_, at) => (at < 50 ? plain : personal))
  const mostlyPlain = [personal, ...Array.from({ length: 250 }, () => plain)]
  // The second round shows that pages no longer count after they have been decrypted, aborted or refused.
  for (let round = 0; round < 2; round++) {
    const reads = [large, large, large, large, large, large, large, mostlyPlain, [personal], [plain]].map((page, at) => {
      const leaving = new AbortController()
      const read = decrypt(page, leaving.signal).catch(codeOf)
      if (at === 5) leaving.abort()
      return read
    })
    expect(await Promise.all(reads)).toEqual([400, 400, 400, 400, 400, 'aborted', 'busy', 251, 'busy', 1])
  }
})

test.for(['forward', 'backward'] as const)('a long read is not empty if its only event is replaced meanwhile: %s', async (direction) => {
  const { store } = await openNode()
  onTestFinished(() => store.close())
  const replace = () => appendEvents(store, { stream: 'latest', events: events(1, 'A') })
  let { position } = await replace()
  await store.retention.setMetadata('latest', { maxCount: 1 })
  for (let part = 0; part < 3; part++) await appendEvents(store, { stream: 'deleted', events: events(4000, 'A') })
  await store.retention.delete('deleted', { isHard: false })
  if (direction === 'forward') position = (await replace()).position
  const read = store.readAll({ ...options, direction })
  await setImmediate()
  await replace()
  expect(await read).toMatchObject([{ position }])
})
