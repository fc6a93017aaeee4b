import { expect, test } from 'vitest'
import { ByteReader, ByteWriter } from '@synod/codec'
import { fuzzDecoder } from '@synod/codec/fuzz'
import { clusterLimitsMax, createEventMachine, eventLimits, type ClusterLimits } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { readLimitsCommand, writeLimitsCommand } from '../src/limits/cluster-limits.ts'
import { appendEvents, event, openNode } from './node.ts'

const defaults = Object.fromEntries(Object.keys(clusterLimitsMax).map((name) => [name, eventLimits[name as keyof ClusterLimits]]))

test('limits replace the defaults at once, and survive a restart', async () => {
  const storage = memoryReadSideStorage()
  const { store, log, machine } = await openNode({ storage })
  const append = (tags: readonly string[], at = store) => appendEvents(at, { stream: 's', events: [event('A', 1, { tags })] })
  expect(await store.limits.get()).toEqual(defaults)
  expect(await store.limits.set({ tagsMax: 1, eventBytesMax: 2_000_000 })).toEqual({ ...defaults, tagsMax: 1, eventBytesMax: 2_000_000 })
  await expect(append(['a', 'b'])).rejects.toMatchObject({ code: 'too_large' })
  await appendEvents(store, { stream: 's', events: [event('A', 'x'.repeat(1_500_000))] })
  await machine.close()

  const again = await openNode({ storage, slots: await log.crash() })
  expect(await again.store.limits.get()).toMatchObject({ tagsMax: 1, eventBytesMax: 2_000_000 })
  await expect(append(['a', 'b'], again.store)).rejects.toMatchObject({ code: 'too_large' })
  // A node that has lost its read side gets the limits from the log.
  const rebuilt = await openNode({ slots: await again.log.crash() })
  expect(await rebuilt.store.limits.get()).toMatchObject({ tagsMax: 1 })
  expect(await rebuilt.store.limits.set({ typeBytesMax: 9 })).toEqual({ ...defaults, typeBytesMax: 9 })
  await append(['a', 'b'], rebuilt.store)
})

test('concurrent updates of different limits all take effect, and survive a restart', async () => {
  const storage = memoryReadSideStorage()
  const { store, log, machine } = await openNode({ storage })
  await store.limits.set({ tagsMax: 1, tagBytesMax: 7 })
  await Promise.all([store.limits.update({ tagsMax: 2 }), store.limits.update({ typeBytesMax: 9 })])
  const expected = { ...defaults, tagsMax: 2, tagBytesMax: 7, typeBytesMax: 9 }
  expect(await store.limits.get()).toEqual(expected)
  await machine.close()

  const again = await openNode({ storage, slots: await log.crash() })
  expect(await again.store.limits.update({ eventBytesMax: 5000 })).toEqual({ ...expected, eventBytesMax: 5000 })
})

test('the size of an event counts the bytes of long tags, not their characters', async () => {
  const { store } = await openNode()
  await store.limits.set({ tagBytesMax: 65_536, eventBytesMax: 100_000 })
  const append = (tags: readonly string[]) => appendEvents(store, { stream: 's', events: [event('A', 1, { tags })] })
  await append(['€'.repeat(20_000)])
  await expect(append(['€'.repeat(20_000), '€'.repeat(20_001)])).rejects.toMatchObject({ code: 'too_large' })
})

test('limits are part of a snapshot', async () => {
  const { store, machine, log } = await openNode()
  await store.limits.set({ tagsMax: 2 })
  await machine.flush()
  const pages: Uint8Array[] = []
  const { header } = await machine.snapshots.take(async (page) => void pages.push(page))
  const storage = memoryReadSideStorage()
  const restoration = await createEventMachine({ readSide: memoryReadSide({ storage }) }).snapshots.restore('moved', header)
  for (const page of pages) await restoration.add(page)
  await restoration.finish()
  const moved = await openNode({ storage, slots: await log.crash() })
  expect(await moved.store.limits.get()).toMatchObject({ tagsMax: 2 })
})

test('20,000 damaged commands are refused or decoded', () => {
  const samples = [{}, { tagsMax: 3 }, { eventBytesMax: 2 ** 20, typeBytesMax: 9 }].map((limits, at) =>
    writeLimitsCommand(new ByteWriter(64), { limits, keepsOthers: at > 1 }).finish(),
  )
  const decode = (bytes: Uint8Array): void => void readLimitsCommand(new ByteReader(bytes))
  const { accepted, refused, grownBytesMax } = fuzzDecoder({ samples, count: 20_000, seed: 61, decode, memory: process.memoryUsage })
  expect(accepted).toBeGreaterThan(500)
  expect(refused).toBeGreaterThan(5_000)
  expect(grownBytesMax).toBeLessThan(100_000_000)
})

test.each([
  ['tagsMax', 0],
  ['tagsMax', 257],
  ['tagsMax', 1.5],
  ['eventBytesMax', 8 * 1024 * 1024 + 1],
  ['subscriptionsMax', 1],
  ['toString', 1],
])('%s of %d is refused, and changes nothing', async (name, value) => {
  const { store } = await openNode()
  await expect(store.limits.set({ [name]: value })).rejects.toMatchObject({ code: 'invalid_argument' })
  expect(await store.limits.get()).toEqual(defaults)
})
