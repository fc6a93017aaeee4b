/** A package that is installed apart from Synod has its own copies of the packages that define the ports. */
import { ReadSideError } from '@synod/events'
import { LogError, SnapshotError, StoreError } from '@synod/log'
import { TransportError } from '@synod/transport'
import { expect, test } from 'vitest'

test.for([
  { own: TransportError, name: '@synod/transport', file: 'transport.ts' },
  { own: LogError, name: '@synod/log', file: 'ordered-log.ts' },
  { own: StoreError, name: '@synod/log', file: 'log-store.ts' },
  { own: SnapshotError, name: '@synod/log', file: 'snapshot/snapshot-error.ts' },
  { own: ReadSideError, name: '@synod/events', file: 'read-side/read-side.ts' },
])('a node recognises the errors of another copy of $file', async ({ own, name, file }) => {
  // The query makes the module load a second time.
  const module = (await import(`${new URL(file, import.meta.resolve(name)).href}?copy`)) as Record<string, typeof own>
  const Copy = module[own.name]!
  expect(Copy).not.toBe(own)
  expect(new Copy('unavailable', '')).toBeInstanceOf(own)
  expect(new Error('another error')).not.toBeInstanceOf(own)
})

test('an error does not count as an instance of a subclass of its class', () => {
  class Special extends StoreError {}
  expect([new StoreError('damaged', ''), new Special('damaged', '')].map((error) => error instanceof Special)).toEqual([false, true])
})
