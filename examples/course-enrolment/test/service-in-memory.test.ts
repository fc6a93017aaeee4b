/** Tests the whole service, with its HTTP API, its catalogue and its letters, on an event store in memory. */
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from '@synod/client'
import { startMemoryNode } from '@synod/testing'
import { expect, it, vi } from 'vitest'
import type { Letter } from '../src/letters.ts'
import { startService } from '../src/service.ts'

it('gives a seat, shows it in the list, and sends a letter', async () => {
  const letters: Letter[] = []
  const send = async (letter: Letter): Promise<void> => void letters.push(letter)
  const onFailure = vi.fn<(error: unknown) => void>()
  await using node = await startMemoryNode()
  const service = await startService({ nodes: node.urls, database: ':memory:', port: 0, send, onFailure })
  const put = (path: string, body = {}) => fetch(`${service.url}${path}`, { method: 'PUT', body: JSON.stringify(body) })
  expect((await put('/courses/logic', { seats: 1 })).status).toBe(200)
  expect((await put('/courses/logic/students/ada')).status).toBe(200)
  expect((await put('/courses/logic/students/grace')).status).toBe(409)
  await vi.waitFor(async () => {
    const list: unknown = await (await fetch(`${service.url}/courses`)).json()
    expect(list).toEqual({ courses: [{ course: 'logic', seats: 1, taken: 1 }] })
    expect(letters).toMatchObject([{ to: 'ada' }])
  }, 30_000)
  await service.stop()
  expect(onFailure).not.toHaveBeenCalled()
})

it('finishes the letter that it is sending before it stops, so that the letter is not sent again', async () => {
  await using store = await startMemoryNode()
  const sending = Promise.withResolvers<void>()
  const send = async (): Promise<void> => {
    sending.resolve()
    await sleep(200)
  }
  const service = await startService({ nodes: store.urls, database: ':memory:', port: 0, send, onFailure: () => undefined })
  await using client = connect({ nodes: store.urls })
  await client.append('course-logic', { type: 'StudentEnrolled', data: { course: 'logic', student: 'ada' } })
  await sending.promise
  await service.stop()
  await expect.poll(() => client.groups.get('letters')).toMatchObject({ lag: 0n })
})

it('refuses to open a course with a number of seats that the list could not show', async () => {
  await using store = await startMemoryNode()
  const service = await startService({ nodes: store.urls, database: ':memory:', port: 0, send: async () => {}, onFailure: () => undefined })
  const { status } = await fetch(`${service.url}/courses/logic`, { method: 'PUT', body: '{"seats": 1e18}' })
  await service.stop()
  expect(status).toBe(400)
})
