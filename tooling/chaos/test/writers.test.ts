import { History, write, type ChaosClient, type Pace } from '@synod/chaos'
import { StreamNotFoundError } from '@synod/client'
import { checkHistory } from '@synod/simulator/checkers'
import { Random } from '@synod/simulator/random'
import { expect, test } from 'vitest'

test('a linearizable read that does not find a stream with acknowledged events is a violation', async () => {
  const random = new Random('1')
  random.chance = () => false // the writer reads a stream
  random.pick = (items) => items[0]! // the read is linearizable, and the stream is order-0
  const next = (): Promise<never> => Promise.reject(new StreamNotFoundError('order-0'))
  const client = { readStream: () => ({ [Symbol.asyncIterator]: () => ({ next }) }) } as unknown as ChaosClient
  let turns = 1
  const history = new History()
  await write('reader', client, history, random, { next: () => Promise.resolve(turns-- > 0) } as Pace)

  const event = { stream: 'order-0', identity: 'a', ordinal: 0, revision: 0 }
  const violationsIfAppendedAt = (time: number): string[] => {
    const outcome = { kind: 'appended', revision: 0, position: 1 } as const
    const append = { ...event, kind: 'append', client: 'writer', expected: 'any', count: 1, call: time, returned: time, outcome } as const
    return checkHistory({ operations: [append, ...history.reads], subscriptions: [] }, [event]).map(({ kind }) => kind)
  }
  expect(violationsIfAppendedAt(0)).toEqual(['linearizability'])
  expect(violationsIfAppendedAt(performance.now() + 1)).toEqual([])
})
