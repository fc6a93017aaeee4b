import { describe, expect } from 'vitest'
import {
  ConditionFailedError,
  EventIdConflictError,
  StreamTombstonedError,
  UnknownPositionError,
  WrongExpectedRevisionError,
} from '../index.ts'
import { all, type ClientTest } from './client-test.ts'

const event = { type: 'T', data: 1 }

export function appendingConformance(test: ClientTest): void {
  describe('an append', { concurrent: true }, () => {
    test('returns the revision and the position of its last event', async ({ client, own }) => {
      const first = await client.append(own, event, { expected: 'noStream' })
      expect(first).toEqual({ position: expect.any(BigInt) as bigint, revision: 0n, revisions: [0n] })
      const second = await client.append(own, [event, event], { expected: 0n })
      expect(second).toMatchObject({ revision: 2n, revisions: [2n] })
      expect(second.position).toBeGreaterThanOrEqual(first.position + 2n)
      const read = await all(client.readStream(own))
      expect(read.map(({ revision }) => revision)).toEqual([0n, 1n, 2n])
      expect([read[0]?.position, read[2]?.position]).toEqual([first.position, second.position])
    })

    test('keeps every field of an event', async ({ client, own }) => {
      const id = '0190a2b4-0000-7000-8000-00000000abcd'
      const before = Date.now()
      await client.append(own, [
        { type: 'Ünïcode', data: { kept: null, gone: undefined, at: new Date(0) }, metadata: { by: 'ada' }, tags: ['x', 'y'], id },
        { ...event, metadata: null },
      ])
      const [first, second] = await all(client.readStream(own))
      expect(first).toEqual({
        stream: own,
        revision: 0n,
        position: expect.any(BigInt) as bigint,
        id,
        type: 'Ünïcode',
        data: { kept: null, at: '1970-01-01T00:00:00.000Z' },
        metadata: { by: 'ada' },
        tags: ['x', 'y'],
        recordedAt: expect.any(Date) as Date,
      })
      // The store's clock may differ from the clock of this test.
      expect(Math.abs(Number(first?.recordedAt) - before)).toBeLessThan(60_000)
      expect(second).toMatchObject({ metadata: undefined, tags: [], id: expect.stringMatching(/^[0-9a-f]{8}-[0-9a-f]{4}-4/) as string })
    })

    test('keeps bytes with their content type', async ({ client, own }) => {
      const bytes = Uint8Array.of(0, 255, 10)
      await client.append(own, [
        { type: 'T', data: bytes, contentType: 'image/png', metadata: Uint8Array.of(1), metadataContentType: 'text/plain' },
        { type: 'T', data: bytes },
        { type: 'T', data: { n: 1 }, metadata: bytes },
      ])
      const [png, plain, mixed] = await all(client.readStream(own))
      expect(png).toMatchObject({ data: bytes, contentType: 'image/png', metadata: Uint8Array.of(1), metadataContentType: 'text/plain' })
      expect(plain).toMatchObject({ data: bytes, contentType: 'application/octet-stream' })
      expect(plain).not.toHaveProperty('metadataContentType')
      expect(mixed).toMatchObject({ data: { n: 1 }, metadata: bytes, metadataContentType: 'application/octet-stream' })
      expect(mixed).not.toHaveProperty('contentType')
    })

    test('keeps the text of numbers, and does not call toJSON again on its own result', async ({ open, client, own }) => {
      class Money {
        readonly cents = 5
        toJSON(): Money {
          return this
        }
      }
      await client.append(own, { type: 'T', data: { price: new Money(), rate: 0.1 } })
      const texts = open({ parseJson: (text) => text })
      expect((await all(texts.readStream(own)))[0]?.data).toBe('{"price":{"cents":5},"rate":0.1}')
    })

    test('with the event ids of an earlier append has no effect, and returns the same result', async ({ client, own }) => {
      const given = { ...event, id: crypto.randomUUID() }
      const first = await client.append(own, given, { expected: 'noStream' })
      await client.append(own, event)
      expect(await client.append(own, given, { expected: 'noStream' })).toEqual(first)
      expect(await all(client.readStream(own))).toHaveLength(2)
      await expect(client.append(own, [given, event])).rejects.toBeInstanceOf(EventIdConflictError)
    })

    test('is refused if its stream is not as expected, and the error reports the actual state', async ({ client, own }) => {
      await client.append(own, event)
      const refused = client.append(own, event, { expected: 5n })
      await expect(refused).rejects.toBeInstanceOf(WrongExpectedRevisionError)
      await expect(refused).rejects.toMatchObject({ stream: own, expected: 5n, actual: 0n })
      const absent = client.append(`${own}-none`, event, { expected: 'streamExists' })
      await expect(absent).rejects.toMatchObject({ code: 'wrong_expected_revision', actual: 'noStream' })
      await client.deleteStream(own, { isHard: true })
      await expect(client.append(own, event)).rejects.toBeInstanceOf(StreamTombstonedError)
    })
  })

  describe('an append to several streams', { concurrent: true }, () => {
    test('is atomic, and keeps the order of its writes', async ({ client, own }) => {
      const [a, b] = [`${own}-a`, `${own}-b`]
      await client.append(b, event)
      const appended = await client.append({
        writes: [
          { stream: a, events: [event, event], expected: 'noStream' },
          { stream: b, events: event, expected: 0n },
          { stream: a, events: event },
        ],
        checks: [{ stream: `${own}-c`, expected: 'noStream' }],
      })
      expect(appended).toMatchObject({ revision: 2n, revisions: [1n, 1n, 2n] })
      const places = (await all(client.readAll({ filter: { categories: [own] } }))).slice(1)
      expect(places.map(({ stream, revision }) => [stream, revision])).toEqual([
        [a, 0n],
        [a, 1n],
        [b, 1n],
        [a, 2n],
      ])
      expect(places.map(({ position }) => position - appended.position)).toEqual([-3n, -2n, -1n, 0n])
    })

    test('lists every requirement that was not met, and writes nothing', async ({ client, own }) => {
      const [a, b] = [`${own}-a`, `${own}-b`]
      const { position } = await client.append(a, { ...event, tags: [own] })
      const refused = client.append({
        writes: [{ stream: a, events: event, expected: 7n }],
        checks: [{ stream: b, expected: 'streamExists' }],
        condition: { failIfEventsMatch: { items: [{ tags: [own] }] } },
      })
      await expect(refused).rejects.toMatchObject({
        code: 'wrong_expected_revision',
        violations: [
          { kind: 'revision', stream: a, expected: 7n, actual: 0n },
          { kind: 'revision', stream: b, expected: 'streamExists', actual: 'noStream' },
          { kind: 'condition', position },
        ],
      })
      expect(await all(client.readStream(a))).toHaveLength(1)
    })

    test('fails if an event after the given position matches its condition', async ({ client, own }) => {
      const append = (after?: bigint) => {
        const failIfEventsMatch = { items: [{ types: ['T'], tags: [own] }] }
        const condition = { failIfEventsMatch, ...(after !== undefined && { after }) }
        return client.append({ writes: [{ stream: own, events: { ...event, tags: [own] } }], condition })
      }
      const { position } = await append()
      await expect(append()).rejects.toBeInstanceOf(ConditionFailedError)
      await expect(append(position - 1n)).rejects.toMatchObject({ position })
      expect(await append(position)).toMatchObject({ revision: 1n })
      await expect(append(position + 1_000_000_000n)).rejects.toBeInstanceOf(UnknownPositionError)
    })
  })
}
