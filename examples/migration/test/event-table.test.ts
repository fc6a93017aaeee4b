import type { Client } from 'pg'
import { expect, test } from 'vitest'
import { emmett, tableStore } from '../src/event-table.ts'

test("the table is not queried while it is locked, because the lock blocks the old service's appends", async () => {
  const statements: string[] = []
  const query = (text: string): object => {
    statements.push(...text.split('; '))
    return { rows: [], fields: [] }
  }
  await Array.fromAsync(tableStore({ query } as unknown as Client, emmett)(undefined))
  expect(statements.map((text) => text.split(' ')[0])).toEqual([
    'SELECT',
    'BEGIN',
    'SET',
    'LOCK',
    'COMMIT',
    'SELECT',
    'SELECT',
    'SELECT',
    'SELECT',
  ])
})

test.each([null, Infinity])('an event whose time is %s stops the copy with an error that gives its position', async (milliseconds) => {
  const query = (text: string): object => ({
    fields: [],
    rows: /HAVING|IS NULL|OVER/.test(text) ? [] : [{ position: '7', metadata: {}, milliseconds }],
  })
  const reading = Array.fromAsync(tableStore({ query } as unknown as Client, emmett)(undefined))
  await expect(reading).rejects.toThrow('the event at position 7 has no valid time')
})

test('events that share a position stop the copy before the first event, because a page could end between them', async () => {
  const row = { position: '7', metadata: {}, milliseconds: 0 }
  const query = (): object => ({ rows: [row, row] })
  const events = tableStore({ query } as unknown as Client, emmett)(undefined)[Symbol.asyncIterator]()
  await expect(events.next()).rejects.toThrow('several events have the position 7')
})

test('if the user may only read the table, the error says which privilege the lock needs', async () => {
  const query = async (text: string): Promise<object> => {
    if (text.includes('LOCK')) throw new Error('permission denied for table emt_messages')
    return { rows: [] }
  }
  const reading = Array.fromAsync(tableStore({ query } as unknown as Client, emmett)(undefined))
  await expect(reading).rejects.toThrow(/cannot lock emt_messages \(permission denied.*UPDATE/)
})

test('the wait for the lock is limited, because it blocks the old service even after the copy is interrupted', async () => {
  const query = async (text: string): Promise<object> => {
    if (/lock_timeout.*LOCK/.test(text)) throw Object.assign(new Error('canceling statement due to lock timeout'), { code: '55P03' })
    return { rows: [] }
  }
  const reading = Array.fromAsync(tableStore({ query } as unknown as Client, emmett)(undefined))
  await expect(reading).rejects.toThrow(/cannot lock emt_messages .*lock timeout.*copy again/)
})
