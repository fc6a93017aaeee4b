import { describe, expect, vi } from 'vitest'
import {
  ConditionFailedError,
  ConditionTooBroadError,
  EventHiddenError,
  InvalidArgumentError,
  ProtocolViolationError,
  StreamTombstonedError,
  UnknownPositionError,
  TooLargeError,
  UnavailableError,
  WrongExpectedRevisionError,
  type AppendRequest,
} from '@synod/client'
import { all, it, rejection } from './with-client.ts'

const event = { type: 'T', data: 1 }

describe('an append to several streams', { concurrent: true }, () => {
  it('writes to several streams, and returns the position and each revision', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    await client.append('b', event)
    const writes = [
      { stream: 'a', events: [event, { type: 'U', data: 2, tags: ['x'] }], expected: 'noStream' as const },
      { stream: 'b', events: event, expected: 0n },
    ]
    const given = {
      writes,
      checks: [{ stream: 'c', expected: 'noStream' as const }],
      condition: { failIfEventsMatch: { items: [{ types: ['V'], tags: ['x'] }] }, after: 1n },
    }
    expect(await client.append(given)).toEqual({
      position: 4n,
      revision: 1n,
      revisions: [1n, 1n],
    })
    expect((await all(client.readAll())).map(({ stream, type }) => `${stream} ${type}`)).toEqual(['b T', 'a T', 'a U', 'b T'])
    expect(nodes[0].messages('append').slice(1)).toMatchObject([
      {
        writes: [
          { stream: 'a', expected: 'noStream' },
          { stream: 'b', expected: 0 },
        ],
        checks: [{ stream: 'c', expected: 'noStream' }],
        condition: { failIfEventsMatch: { items: [{ types: ['V'], tags: ['x'] }] }, after: 1 },
      },
    ])
    expect(client.status().counters.appended).toBe(2)
  })

  it('throws the matching error for each refusal, and ProtocolViolationError for an invalid refusal', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const refuseWith = async (code: string, details?: string): Promise<unknown> => {
      nodes[0].intercept = (message, connection) => {
        if (message.kind === 'append') connection.refuse(message.request, code, details)
        return message.kind === 'append'
      }
      return rejection(client.append({ writes: [{ stream: 'a', events: event }] }))
    }
    expect(await refuseWith('condition_too_broad')).toBeInstanceOf(ConditionTooBroadError)
    expect(await refuseWith('stream_tombstoned')).toBeInstanceOf(StreamTombstonedError)
    expect(await refuseWith('unknown_position')).toBeInstanceOf(UnknownPositionError)
    expect(await refuseWith('event_hidden')).toBeInstanceOf(EventHiddenError)
    expect(await refuseWith('condition_failed')).toBeInstanceOf(ProtocolViolationError)
    expect(await refuseWith('condition_failed', '{"violations":[{"kind":"condition"}]}')).toBeInstanceOf(ProtocolViolationError)
    expect(await refuseWith('group_not_found')).toBeInstanceOf(ProtocolViolationError)
  })

  it('sends the same writes, checks and condition to another node when the first one dies', async ({ world }) => {
    const nodes = await world.nodes(3)
    const client = world.client(nodes)
    await client.append('warm', event)
    await vi.waitFor(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true), 30_000)
    // The append is carried out, but the answer is lost.
    nodes[0].intercept = (message) => message.kind === 'append' && nodes[0].store.append(message) !== undefined
    const condition = { failIfEventsMatch: { items: [{ tags: ['x'] }] } }
    const appended = client.append({
      writes: [{ stream: 'a', events: { ...event, tags: ['x'] }, expected: 'noStream' }],
      condition,
    })
    await vi.waitFor(() => expect(nodes[0].messages('append').at(-1)?.condition).toBeDefined(), 30_000)
    nodes[0].kill()
    expect(await appended).toEqual({ position: 2n, revision: 0n, revisions: [0n] })
    const first = nodes[0].messages('append').at(-1)
    const again = nodes.flatMap((node) => node.messages('append')).at(-1)
    expect({ ...again, request: 0 }).toEqual({ ...first, request: 0 })
    expect(nodes[0].store.stream('a')).toHaveLength(1)
  })

  it('reports a refusal after an attempt with an unknown outcome only if no append can change the refusal', async ({ world }) => {
    const refused = async (violations: readonly object[]): Promise<unknown> => {
      const nodes = await world.nodes(1)
      const client = world.client(nodes)
      let tries = 0
      nodes[0].intercept = (message, connection) => {
        if (message.kind !== 'append') return false
        if (tries++ === 0) connection.refuse(message.request, 'unavailable')
        else connection.refuse(message.request, 'wrong_expected_revision', JSON.stringify({ violations }))
        return true
      }
      return rejection(client.append({ writes: [{ stream: 'a', events: event }] }))
    }
    const revision = { kind: 'revision', stream: 'a' }
    expect(await refused([{ ...revision, expected: 3, actual: 2 }])).toMatchObject({
      code: 'unavailable',
      outcomeUnknown: true,
      eventIds: [expect.any(String)],
    })
    expect(await refused([{ ...revision, expected: 'streamExists', actual: 'noStream' }])).toBeInstanceOf(UnavailableError)
    expect(await refused([{ ...revision, expected: 2, actual: 3 }])).toBeInstanceOf(WrongExpectedRevisionError)
    expect(await refused([{ kind: 'condition', position: 7 }])).toBeInstanceOf(ConditionFailedError)
  })

  it.for([
    [[{ stream: 'a', events: event }], /an append must be an object such as { writes, checks, condition, visible }, not a list$/],
    [{}, /writes must be a list/],
    [{ writes: [] }, /at least one write/],
    [{ writes: [{ stream: 'a', events: [] }] }, /the write to stream "a" needs at least one event/],
    [{ writes: [{ stream: '', events: event }] }, /name of a stream/],
    [{ writes: [{ stream: 'a', event }] }, /a write has an unknown key "event" \(allowed: stream, events, expected\)/],
    [{ writes: [{ stream: 'a', events: event }], check: [] }, /has an unknown key "check"/],
    [{ writes: [{ stream: 'a', events: event }], checks: [{ stream: 'b' }] }, /needs an expected revision/],
    [{ writes: [{ stream: 'a', events: event }], condition: { failIfEventsMatch: { items: [] } } }, /at least one item/],
    [
      { writes: [{ stream: 'a', events: event }], condition: { failIfEventsMatch: { items: [{ tag: ['x'] }] } } },
      /has an unknown key "tag" \(allowed: types, tags\)/,
    ],
    [{ writes: [{ stream: 'a', events: event }], condition: { failIfEventsMatch: { items: [{}] }, after: 7 } }, /after must be a bigint/],
  ] as const)('refuses %j', async ([given, message], { world }) => {
    const client = world.client(await world.nodes(1))
    const error = await rejection(client.append(given as unknown as AppendRequest))
    expect(error).toBeInstanceOf(InvalidArgumentError)
    expect((error as Error).message).toMatch(message)
  })

  it('refuses an append that does not fit into a message', async ({ world }) => {
    const client = world.client(await world.nodes(1))
    const large = Array.from({ length: 17 }, (_, n) => ({ stream: `s${n}`, events: { type: 'T', data: 'x'.repeat(1_000_000) } }))
    expect(await rejection(client.append({ writes: large }))).toBeInstanceOf(TooLargeError)
    const many = Array.from({ length: 65_536 }, () => ({ type: 'T', data: 1 }))
    expect(await rejection(client.append('a', many))).toMatchObject({ message: expect.stringMatching(/65537 entries.* at most 65536/) })
    const writes = Array.from({ length: 200_000 }, (_, n) => ({ stream: `s${n}`, events: { type: 'T', data: 1 } }))
    expect(await rejection(client.append({ writes }))).toMatchObject({ message: expect.stringMatching(/400000 entries.* at most 65536/) })
    const failIfEventsMatch = { items: [{ tags: Array.from({ length: 65_536 }, () => 't') }] }
    expect(
      await rejection(client.append({ writes: [{ stream: 'a', events: { type: 'T', data: 1 } }], condition: { failIfEventsMatch } })),
    ).toBeInstanceOf(TooLargeError)
    expect(await rejection(client.query(failIfEventsMatch))).toBeInstanceOf(TooLargeError)
  })
})
