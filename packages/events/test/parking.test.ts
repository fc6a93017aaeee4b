import { expect, test } from 'vitest'
import { Parking } from '../src/groups/parking.ts'
import type { Parked } from '../src/groups/partition-state.ts'

test('the parked events of a deleted stream are removed without searching all of them each time', () => {
  const parked = new Map(Array.from({ length: 40_000 }, (_, position) => [position, { key: 's' } as Parked]))
  const parking = new Parking()
  parking.read(parked, new Set())
  const before = process.threadCpuUsage()
  for (let position = 1; position < parked.size; position++) parking.remove(position, 's')
  expect(process.threadCpuUsage(before).user / 1e6).toBeLessThan(1)
  expect(parking.hasKey('s')).toBe(true)
  parking.remove(0, 's')
  expect(parking.hasKey('s')).toBe(false)
})

test('the parked events of a key are searched once for a replayed event, until they change', () => {
  let looks = 0
  const earlier = {
    key: 's',
    get generation() {
      looks++
      return 1
    },
  } as Parked
  const parked = new Map(Array.from({ length: 100 }, (_, position) => [position, earlier]))
  const parking = new Parking()
  parking.read(parked, new Set())
  const replayed = { event: { position: 200 }, key: 's', replayedIn: 2 }
  for (let asked = 0; asked < 50; asked++) expect(parking.follows(replayed)).toBe(false)
  expect(looks).toBe(100)
  parking.read(parked.set(150, { key: 's', generation: 2 } as Parked), new Set())
  expect(parking.follows(replayed)).toBe(true)
  parking.remove(150, 's')
  expect(parking.follows(replayed)).toBe(false)
})
