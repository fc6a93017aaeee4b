import type { Client } from '@synod/client'
import { expect, test, vi } from 'vitest'
import { copyEvents, metadataWith, type OldStore } from '../src/copy-events.ts'

test('an old stream with the name of the progress stream is refused, because that stream is deleted at the end', async () => {
  const append = vi.fn<() => unknown>(() => ({ revision: 0n }))
  const client = { listStreams: () => ({ streams: [] }), append } as unknown as Client
  const store: OldStore = async function* () {
    yield { place: '1', stream: 'migration', event: { type: 'Started', data: {} } }
  }
  await expect(copyEvents(client, store, 'old')).rejects.toThrow(/has a stream named migration/)
  expect(append).not.toHaveBeenCalled()
})

test('the original time does not overwrite a field of the metadata', () => {
  expect(() => metadataWith(new Date(), { recordedAt: 'the till' })).toThrow(/already has recordedAt/)
  expect(metadataWith(new Date(0), null)).toEqual({ recordedAt: '1970-01-01T00:00:00.000Z' })
})
