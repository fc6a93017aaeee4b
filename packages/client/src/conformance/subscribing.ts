import { describe, expect } from 'vitest'
import { StreamTombstonedError, UnknownPositionError, type SubscribeOptions } from '../index.ts'
import { all, fill, takeEvents, type ClientTest } from './client-test.ts'

export function subscribingConformance(test: ClientTest): void {
  describe('a subscription', { concurrent: true }, () => {
    test('delivers old events, says that it has caught up, and delivers new ones', async ({ client, own }) => {
      await fill(client, own, 3)
      const seen: unknown[] = []
      let position = 0n
      for await (const message of client.subscribe({ stream: own })) {
        if (message.kind === 'checkpoint') continue
        seen.push(message.kind === 'event' ? message.event.revision : message.kind)
        if (position !== 0n) {
          expect(message).toMatchObject({ event: { position, data: 'new' } })
          expect(message.checkpoint).toMatch(new RegExp(`^${position}@[0-9a-f]+:[0-9a-f]+$`))
          break
        }
        if (message.kind === 'caughtUp') ({ position } = await client.append(own, { type: 'T', data: 'new' }))
      }
      expect(seen).toEqual([0n, 1n, 2n, 'caughtUp', 3n])
    })

    test('starts at a revision or position, or after a position or checkpoint', async ({ client, own }) => {
      for (let n = 0; n < 5; n++) for (const stream of ['a', 'b']) await client.append(`${own}-${stream}`, { type: 'T', data: n })
      const [whole, stream] = [{ filter: { categories: [own] } }, { stream: `${own}-b` }]
      const places = async (options: SubscribeOptions, count: number): Promise<string[]> =>
        (await takeEvents(client.subscribe(options), count)).map((event) => `${event.stream.slice(-1)}${event.revision}`)
      const events = await takeEvents(client.subscribe(whole), 10)
      expect(await places({ ...whole, from: events[7]!.position }, 3)).toEqual(['b3', 'a4', 'b4'])
      expect(await places({ ...whole, after: events[7]!.position }, 2)).toEqual(['a4', 'b4'])
      expect(await places({ ...stream, from: 3n }, 2)).toEqual(['b3', 'b4'])
      expect(await places({ ...stream, after: events[4]!.position }, 3)).toEqual(['b2', 'b3', 'b4'])
      for await (const { checkpoint } of client.subscribe(stream)) {
        expect(await places({ ...stream, after: checkpoint }, 2)).toEqual(['b1', 'b2'])
        break
      }
    })

    test('ends with an error if its start is beyond the end of the log or in another log', async ({ client }) => {
      for (const after of [1_000_000_000n, '1@0123456789abcdef'])
        await expect(all(client.subscribe({ after }))).rejects.toBeInstanceOf(UnknownPositionError)
    })

    test('ends with an error if a different event is at the position of its checkpoint', async ({ client, own }) => {
      await fill(client, own, 1)
      await fill(client, `${own}-other`, 1)
      const checkpoints: string[] = []
      for await (const { kind, checkpoint } of client.subscribe({ stream: own })) {
        checkpoints.push(checkpoint)
        if (kind === 'caughtUp') break
      }
      const [ofEvent, ofEnd] = [checkpoints[0]!, checkpoints.at(-1)!]
      // Swap the positions of the two checkpoints, so that neither position matches its fingerprint.
      for (const after of [ofEvent.replace(/^\d+/, ofEnd.split('@')[0]!), ofEnd.replace(/^\d+/, ofEvent.split('@')[0]!)])
        await expect(all(client.subscribe({ after }))).rejects.toBeInstanceOf(UnknownPositionError)
    })

    test('to a tombstoned stream ends with an error', async ({ client, own }) => {
      await fill(client, own, 1)
      const follow = async (): Promise<void> => {
        for await (const { kind } of client.subscribe({ stream: own }))
          if (kind === 'caughtUp') await client.deleteStream(own, { isHard: true })
      }
      await expect(follow()).rejects.toBeInstanceOf(StreamTombstonedError)
      await expect(all(client.subscribe({ stream: own }))).rejects.toBeInstanceOf(StreamTombstonedError)
    })
  })
}
