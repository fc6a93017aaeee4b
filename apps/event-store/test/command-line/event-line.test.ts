import { expect, test } from 'vitest'
import { parseEventLine } from '../../src/command-line/append/event-line.ts'

test('the size of a line is counted in UTF-8 bytes, like the limits on requests', () => {
  const sizeWith = (data: string): number => parseEventLine(JSON.stringify({ stream: 's', type: 'T', data }), 1, 'test').bytes
  expect(sizeWith('日本語') - sizeWith('')).toBe(9)
})

test('a key may appear twice only inside the data', () => {
  const line = '{"stream":"s","type":"T","data":{"a":1,"a":2},"expected":"noStream"'
  expect(parseEventLine(`${line}}`, 1, 'test').expected).toBe('noStream')
  expect(() => parseEventLine(`${line},"expected":"any"}`, 1, 'test')).toThrow('expected appears twice')
})
