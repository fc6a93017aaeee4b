/**
 * Tests the client's `decide` against a real node, and hides events after `decide` has read them. No decision may be
 * based on hidden events.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { connect, type Client } from '@synod/client'
import { openSoloNode, type SoloNode } from './solo-node.ts'

let node: SoloNode
let client: Client
beforeAll(async () => {
  node = await openSoloNode()
  client = connect({ nodes: [node.url] })
})
afterAll(async () => {
  await client?.close()
  await node?.close()
})

const counted = (type: string, tags: readonly string[] = []) => ({ type, data: null, tags })
/** Counts the events of each type. */
const fold = {
  initialState: (): Readonly<Record<string, number>> => ({}),
  evolve: (state: Readonly<Record<string, number>>, { type }: { readonly type: string }) => ({ ...state, [type]: (state[type] ?? 0) + 1 }),
}

/**
 * Returns a client that calls `hides` once, when it decodes the first event. At that time it has read the first page,
 * but not the second.
 */
function clientThat(hides: () => Promise<unknown>): Client {
  let hidden: Promise<unknown> | undefined
  const schema = {
    '~standard': {
      version: 1 as const,
      vendor: 'test',
      validate: async (value: unknown) => {
        await (hidden ??= hides())
        return { value }
      },
    },
  }
  return connect({ nodes: [node.url], events: { Old: schema, New: schema, Decided: schema } }) as unknown as Client
}

/** More events than fit on the first page. */
const old = Array.from({ length: 600 }, () => counted('Old', ['tag']))

describe('decide', () => {
  test('uses only the new events of a stream that was deleted and used again between two pages', async () => {
    await client.append('s', old)
    await using deciding = clientThat(async () => {
      await client.deleteStream('s')
      await client.append('s', [counted('New'), counted('New')])
    })
    const { state, attempts } = await deciding.decide('s', { ...fold, decide: () => counted('Decided') })
    expect(state).toEqual({ New: 2, Decided: 1 })
    expect(attempts).toBe(2)
  })

  test('uses only the new events of a stream in a query that was deleted and used again between two pages', async () => {
    await client.append('q-1', old)
    await client.append('q-2', [counted('Old', ['query'])])
    const query = { items: [{ types: ['Old', 'New'], tags: ['tag'] }] }
    await using deciding = clientThat(async () => {
      await client.deleteStream('q-1')
      await client.append('q-1', counted('New', ['tag']))
    })
    const { state } = await deciding.decide(query, { ...fold, decide: () => ({ stream: 'decisions', events: counted('Decided') }) })
    expect(state).toEqual({ New: 1 })
  })

  test('decides again if the stream is truncated before the append', async () => {
    await client.append('cut-1', [counted('Old'), counted('New')])
    let cuts: Promise<unknown> | undefined
    const decide = async () => {
      await (cuts ??= client.setStreamMetadata('cut-1', { truncateBefore: 1n }))
      return counted('Decided')
    }
    expect(await client.decide('cut-1', { ...fold, decide })).toMatchObject({ state: { New: 1, Decided: 1 }, attempts: 2 })
  })

  test('decides again if a stream of the query is deleted before the append', async () => {
    await client.append('cut-2', [counted('Old', ['cut'])])
    await client.append('cut-3', [counted('New', ['cut'])])
    let cuts: Promise<unknown> | undefined
    const decide = async () => {
      await (cuts ??= client.deleteStream('cut-2'))
      return { stream: 'decisions', events: counted('Decided') }
    }
    expect(await client.decide({ items: [{ tags: ['cut'] }] }, { ...fold, decide })).toMatchObject({
      state: { New: 1 },
      attempts: 2,
    })
  })
})
