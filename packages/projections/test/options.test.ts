/** Checks that mistakes in plain JavaScript are refused at once, before anything is stored or started. */
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { project, react } from '@synod/projections'
import { FollowUps } from '../src/follow-ups.ts'

const handle = (): void => {}

test('a projection with an unknown option or without a name is refused', () => {
  expect(() => project({ name: 'p', filters: {}, handle } as never)).toThrow('unknown key "filters"')
  expect(() => project({ handle } as never)).toThrow('the name of a projection')
})

test('a reactor with an unknown option is refused', () => {
  expect(() => react({ name: 'r', concurrency: 2, handle } as never)).toThrow(/unknown key "concurrency".*concurrencyMax/)
})

test('a malformed follow-up is not scheduled, because it would fail forever once it is due', async () => {
  await using client = connect({ nodes: ['http://127.0.0.1:1'], appendTimeout: 1 })
  const schedule = (stream: string, event: object): Promise<void> =>
    new FollowUps(client, 'r').schedule(crypto.randomUUID(), new Date(), stream, { type: 'T', data: 1, ...event })
  await expect(schedule('a', { subjectId: 'u' })).rejects.toThrow('unknown key "subjectId"')
  await expect(schedule('a', { id: '7' })).rejects.toThrow('id must be a UUID')
  await expect(schedule('', {})).rejects.toThrow('the name of a stream must not be empty')
})
