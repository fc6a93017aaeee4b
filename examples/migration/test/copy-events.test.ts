import { EventIdConflictError, TooLargeError, WrongExpectedRevisionError, type AppendRequest, type Client } from '@synod/client'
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
  expect(() => metadataWith(new Date(), { recordedAt: 'the till' }, '7')).toThrow(/position 7 already has recordedAt/)
  expect(metadataWith(new Date(0), null, '7')).toEqual({ recordedAt: '1970-01-01T00:00:00.000Z' })
})

test.each([
  [new TooLargeError('bytes of event 1'), /the event at position 20 of stream "big" was refused \(bytes of event 1\).*synod limits/],
  [new EventIdConflictError('use new ids'), /the event at position 20 of stream "big" .*another copy.*Do not give it a new id/],
  [new WrongExpectedRevisionError('migration', 0n, 1n), /another copy is running/],
])('a refusal is explained in terms of the old store: %s', async (refusal, message) => {
  const append = ({ writes }: AppendRequest): object => {
    if (writes.some(({ stream }) => stream === 'big')) throw refusal
    return { revision: 0n }
  }
  const client = { listStreams: () => ({ streams: [] }), append } as unknown as Client
  const store: OldStore = async function* () {
    for (const [place, stream] of Object.entries({ 10: 'small', 20: 'big', 30: 'small' }))
      yield { place, stream, event: { type: 'Sent', data: {} } }
  }
  await expect(copyEvents(client, store, 'old')).rejects.toThrow(message)
})
