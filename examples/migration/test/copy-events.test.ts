import type { Client } from '@synod/client'
import { expect, test, vi } from 'vitest'
import { copyEvents, type OldStore } from '../src/copy-events.ts'

test('an old stream with the name of the progress stream is refused, because that stream is deleted at the end', async () => {
  const append = vi.fn<() => unknown>(() => ({ revision: 0n }))
  const client = { listStreams: () => ({ streams: [] }), append } as unknown as Client
  const store: OldStore = async function* () {
    yield { place: '1', stream: 'migration', event: { type: 'Started', data: {} } }
  }
  await expect(copyEvents(client, store)).rejects.toThrow(/has a stream named migration/)
  expect(append).not.toHaveBeenCalled()
})
