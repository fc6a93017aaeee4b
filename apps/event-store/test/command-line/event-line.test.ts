import { expect, test } from 'vitest'
import { parseEventLine } from '../../src/command-line/append/event-line.ts'

test('the size of a line is counted in bytes of UTF-8, because the limits on requests are', () => {
  const sizeWith = (data: string): number => parseEventLine(JSON.stringify({ stream: 's', type: 'T', data }), 1, 'test').bytes
  expect(sizeWith('日本語') - sizeWith('')).toBe(9)
})
