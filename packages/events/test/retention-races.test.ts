/**
 * Reads stream metadata while the streams change, are flushed and drop out of the cache. The read side is slow. Every
 * answer includes all changes that were applied when the read began.
 */
import { expect, test, vi } from 'vitest'
import { seededIntegers } from '@synod/codec'
import type { ReadSide } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { appendEvents, event, openNode } from './node.ts'

const names = ['a', 'b', 'c', 'd', 'e', 'f']
const rounds = 3000

async function turns(count: number): Promise<void> {
  for (let left = count; left > 0; left--) await new Promise((resolve) => setImmediate(resolve))
}

/** Delays the answers of a read side, some of them for a long time. So an answer may be out of date when it arrives. */
function slow(readSide: ReadSide, random: (sides: number) => number): ReadSide {
  const late =
    <A, T>(read: (asked: A) => Promise<T>) =>
    async (asked: A): Promise<T> => {
      const answer = await read(asked)
      await turns(random(6) === 0 ? 120 : random(2))
      return answer
    }
  const [streamsNamed, cellsNamed] = [readSide.streamsNamed.bind(readSide), readSide.cellsNamed.bind(readSide)]
  return Object.assign(readSide, { streamsNamed: late(streamsNamed), cellsNamed: late(cellsNamed) })
}

test('a lookup of a stream sees every retention change that was applied before it began', async () => {
  const random = seededIntegers(7)
  const { store, machine } = await openNode({
    readSide: slow(memoryReadSide(), random),
    machine: { streamCacheMax: 1, tailBytesMax: 1, flushDelayMs: 1_000_000 },
  })
  for (const stream of names) await appendEvents(store, { stream, events: Array.from({ length: 400 }, () => event('E')), expected: 'any' })
  const asked = new Map(names.map((name) => [name, 0]))
  const applied = new Map(asked)
  const underWay = new Set<Promise<void>>()
  const start = (run: () => Promise<void>): void => {
    const running = run().finally(() => underWay.delete(running))
    underWay.add(running)
  }
  let [reads, loaded] = [0, 0]

  async function change(name: string): Promise<void> {
    const version = asked.get(name)! + 1
    asked.set(name, version)
    // Each change hides one more event, so the number of hidden events shows the version.
    expect((await store.retention.setMetadata(name, { truncateBefore: version })).version).toBe(version)
    applied.set(name, version)
  }

  async function read(name: string): Promise<void> {
    const least = applied.get(name)!
    const [{ version }, hidden] = await Promise.all([
      store.retention.metadata(name, { consistency: 'local' }),
      machine.index.visibility.hiddenInNamed(new Set([name, 'none'])),
    ])
    const most = asked.get(name)!
    for (const told of [version, hidden.get(name)?.belowRevision ?? 0]) {
      expect(told).toBeGreaterThanOrEqual(least)
      expect(told).toBeLessThanOrEqual(most)
    }
    reads++
  }

  for (let round = 0; round < rounds; round++) {
    const name = names[random(names.length)]!
    // Allow only one change per stream at a time, so that the order of its changes is known.
    const isChanging = asked.get(name) !== applied.get(name)
    const what = random(8)
    if (what < 2 && !isChanging && asked.get(name)! < 390) start(() => change(name))
    else if (what < 6) start(() => read(name))
    else if (what === 6) start(() => machine.flush())
    else start(() => appendEvents(store, { stream: `other-${round}`, events: [event('E')], expected: 'any' }).then(() => {}))
    if (underWay.size > 32) await Promise.race(underWay)
    await turns(random(2))
  }
  await Promise.all(underWay)
  loaded = machine.counters()['streamLoads'] ?? 0
  expect(reads).toBeGreaterThan(rounds / 3)
  // Checks that streams were loaded from the read side many times.
  expect(loaded).toBeGreaterThan(rounds / 8)
}, 60_000)

test('a read of an uncached stream returns the later events if its first page is hidden during the read', async () => {
  const readSide = memoryReadSide()
  const { store, machine } = await openNode({ readSide, machine: { streamCacheMax: 1, tailBytesMax: 1 } })
  for (const stream of names) {
    await appendEvents(store, { stream, events: [event('E'), event('E'), event('E')] })
    await machine.flush()
  }
  const streamEvents = readSide.streamEvents.bind(readSide)
  vi.spyOn(readSide, 'streamEvents').mockImplementationOnce(async (...asked) => {
    await store.retention.setMetadata('a', { truncateBefore: 2 })
    return streamEvents(...asked)
  })
  // Let the read see the change, as it would if the events had expired.
  vi.spyOn(machine.index.visibility, 'version', 'get').mockReturnValue(Infinity)
  expect(await store.readStream('a', { limit: 2, consistency: 'local' })).toMatchObject([{ revision: 2 }])
})

test('a stream is not described as empty if an append hides its last event during the read', async () => {
  const readSide = memoryReadSide()
  const { store, machine } = await openNode({ readSide, machine: { tailBytesMax: 1 } })
  await store.retention.setMetadata('a', { maxCount: 1 })
  await appendEvents(store, { stream: 'a', events: [event('E')] })
  await machine.flush()
  const streamEvents = readSide.streamEvents.bind(readSide)
  vi.spyOn(readSide, 'streamEvents').mockImplementationOnce(async (...asked) => {
    await appendEvents(store, { stream: 'a', events: [event('E')] })
    return streamEvents(...asked)
  })
  const info = await store.streamInfo('a', { consistency: 'local' })
  expect(info).toMatchObject({ firstRevision: 1, lastRevision: 1, length: 1, lastEvent: { revision: 1 } })
})
