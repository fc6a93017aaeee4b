import type { Client } from 'pg'
import { expect, test } from 'vitest'
import { emmett, tableStore } from '../src/event-table.ts'

test('the table is not searched while it is locked, because the old service cannot append meanwhile', async () => {
  const statements: string[] = []
  const query = (text: string): object => {
    statements.push(...text.split('; '))
    return { rows: [] }
  }
  await Array.fromAsync(tableStore({ query } as unknown as Client, emmett)(undefined))
  expect(statements.map((text) => text.split(' ')[0])).toEqual(['SELECT', 'BEGIN', 'LOCK', 'COMMIT', 'SELECT'])
})
