import { History, judge, retain, type ChaosClient, type Cluster, type Load, type Pace } from '@synod/chaos'
import { UnavailableError } from '@synod/client'
import { Random } from '@synod/simulator/random'
import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => void vi.restoreAllMocks())

/**
 * The random numbers that make the client delete the stream, limit it, or do nothing after an append. The limit is
 * always two events.
 */
const draws = { delete: 0, limit: 0.07, nothing: 0.5 }

interface Case {
  readonly changes: readonly (keyof typeof draws)[]
  readonly isAnswered?: boolean
  /** The positions that are visible on the node at the end. */
  readonly shown: readonly number[]
  readonly found: readonly string[]
}

test.each<Case>([
  { changes: ['nothing', 'nothing'], shown: [2], found: ['lost'] },
  { changes: ['delete', 'nothing'], shown: [2], found: [] },
  { changes: ['delete', 'nothing'], shown: [], found: ['lost'] },
  { changes: ['delete', 'nothing'], shown: [1, 2], found: ['retention'] },
  { changes: ['limit', 'nothing', 'nothing'], shown: [2, 3], found: [] },
  { changes: ['limit', 'nothing', 'nothing'], shown: [3], found: ['lost'] },
  { changes: ['limit', 'delete', 'nothing', 'nothing', 'nothing'], shown: [3, 4, 5], found: [] },
  { changes: ['delete', 'nothing'], isAnswered: false, shown: [2], found: [] },
  { changes: ['delete', 'nothing'], isAnswered: false, shown: [1, 2], found: [] },
  { changes: ['delete', 'nothing'], isAnswered: false, shown: [1], found: ['lost'] },
])('a node that shows $shown after $changes causes the violations $found', async ({ changes, isAnswered = true, shown, found }) => {
  const left = [...changes]
  const random = new Random('1')
  random.integer = () => 2
  random.unit = () => draws[left.shift()!]
  const events: { stream: string; position: number }[] = []
  const change = (): Promise<void> => (isAnswered ? Promise.resolve() : Promise.reject(Object.create(UnavailableError.prototype) as Error))
  const client = {
    append(stream: string, event: object) {
      const place = { position: events.length + 1, revision: events.filter((other) => other.stream === stream).length }
      events.push({ ...event, ...place, stream })
      return Promise.resolve(place)
    },
    deleteStream: change,
    setStreamMetadata: change,
    groups: { get: () => Promise.resolve({ settled: events.length, parked: 0 }), parked: () => [] },
  } as unknown as ChaosClient
  const history = new History()
  const pace = { next: () => Promise.resolve(left.length > 0), untilKnown: (append: () => Promise<unknown>) => append() } as Pace
  await retain('retainer', client, history, random, pace)

  history.followed.push({ kind: 'caughtUp', position: events.length })
  vi.spyOn(globalThis, 'fetch').mockImplementation((url) => {
    const from = Number(new URLSearchParams(url as string).get('from'))
    return Promise.resolve(Response.json({ events: events.filter(({ position }) => position >= from && shown.includes(position)) }))
  })
  const violations = await judge({ machines: [{ id: 'n1', url: '' }] } as unknown as Cluster, { client, history } as Load)
  expect(violations.map(({ kind }) => kind).filter((kind) => kind !== 'subscription' && kind !== 'group')).toEqual(found)
})
