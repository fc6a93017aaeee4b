import { once } from 'node:events'
import { connectionPath } from '@synod/client-protocol'
import { pino } from 'pino'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Audit } from '../../src/node/access/audit.ts'
import { unauthenticated } from '../../src/node/http/http-error.ts'
import { readAudit } from '../../src/node/read-audit.ts'
import { ask, serve } from '../http/served.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('if there are too many denials to log, the number of omitted ones is logged', () => {
  const logged: string[] = []
  const audit = new Audit({ event: (_kind: string, _fields: object, message: string) => void logged.push(message) } as never)
  for (let number = 0; number < 130; number++) audit.denied({ name: '', address: `192.0.2.${number}`, what: 'GET /events' }, 'who are you?')
  expect(logged).toHaveLength(100)
  vi.advanceTimersByTime(10_000)
  expect(logged.slice(100)).toEqual([expect.stringMatching(/^denied 30 more requests/)])
})

test('a burst of denials is reported even if the same caller is never denied again', () => {
  const logged: string[] = []
  const audit = new Audit({ event: (_kind: string, _fields: object, message: string) => void logged.push(message) } as never)
  for (let number = 0; number < 50; number++) audit.denied({ name: '', address: '192.0.2.1', what: 'GET /events' }, 'who are you?')
  vi.advanceTimersByTime(10_000)
  expect(logged.slice(1)).toEqual([expect.stringMatching(/^denied 49 more requests/)])
})

test('the search of the log holds one entry at a time, because an entry may have 8 MiB', async () => {
  let [held, heldMax] = [0, 0]
  async function* entries(first: number, last: number): AsyncGenerator<object> {
    for (let slot = first; slot <= last; slot++) {
      heldMax = Math.max(heldMax, ++held)
      yield {
        slot,
        get entry() {
          held--
          return { kind: 'seal' }
        },
      }
    }
  }
  const { changes } = await readAudit({ entries, status: () => ({ applied: 200 }) } as never, {})
  expect([changes.length, heldMax]).toEqual([200, 1])
})

test('a page of the search is limited, and ends between two slots, even if the entries are full of appends to one stream', async () => {
  // This command appends one event to the stream "s", whatever its revision is.
  const body = Uint8Array.of(1, 0, 0, 1, 0, 0, 0, 1, 0x73, 0, 0, 0, 0, 1)
  const command = { version: 1, principal: '', body, blobs: [new Uint8Array(64).with(0, 1)] }
  const entry = { kind: 'commands', commands: Array.from({ length: 1000 }, () => command) }
  async function* entries(first: number, last: number): AsyncGenerator<object> {
    for (let slot = first; slot <= last; slot++) yield { slot, entry }
  }
  const { changes, from } = await readAudit({ entries, status: () => ({ applied: 200 }) } as never, { stream: 's' })
  expect([changes.length, changes[0]?.slot, changes.at(-1)?.slot, from]).toEqual([5 * 1000, 200, 196, 196])
})

test('forgetting a subject is not a change to the stream of the same name', async () => {
  // This command forgets the subject "s".
  const command = { version: 1, principal: '', body: Uint8Array.of(6, 2, 0, 0, 0, 1, 0x73), blobs: [] }
  async function* entries(): AsyncGenerator<object> {
    yield { slot: 1, entry: { kind: 'commands', commands: [command] } }
  }
  const log = { entries, status: () => ({ applied: 1 }) } as never
  expect((await readAudit(log, {})).changes).toMatchObject([{ action: 'forget', names: ['s'] }])
  expect((await readAudit(log, { stream: 's' })).changes).toEqual([])
})

test('a denied request is logged without its query, which may contain a token', async () => {
  vi.useRealTimers()
  const denied = vi.fn<Audit['denied']>()
  const access = { identify: () => Promise.reject(unauthenticated('who are you?')), close: () => undefined }
  await using served = await serve({}, { access, audit: { denied, operated: () => undefined } })
  await ask(`${served.url}/events?access_token=hunter2`)
  expect(denied.mock.calls).toMatchObject([[{ what: 'GET /events' }, 'who are you?']])
})

test('an unexpected error while a client connection is being identified is logged', async () => {
  vi.useRealTimers()
  const lines: string[] = []
  const access = { identify: () => Promise.reject(new Error('a damaged key')), close: () => undefined }
  await using served = await serve({}, { access, logger: pino({}, { write: (line) => void lines.push(line) }) })
  await once(new WebSocket(`${served.url}${connectionPath}`, 'synod.v1'), 'close')
  expect(lines.join()).toContain('a damaged key')
})
