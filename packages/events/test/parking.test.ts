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
