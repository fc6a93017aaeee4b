import { parseJsonExactly } from '@synod/codec'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatJson } from '../src/parts/json-text.ts'

const shown = (text: string): string =>
  formatJson(text)
    .map(({ text: token }) => token)
    .join('')

test('JSON is indented as JSON.stringify does it', async () => {
  await fc.assert(
    fc.property(fc.json({ depthSize: 'medium' }), (text) => {
      expect(shown(text)).toBe(JSON.stringify(JSON.parse(text), undefined, 2))
    }),
  )
})

test('numbers and escapes stay as they were appended', () => {
  expect(shown('{"a":12345678901234567890,"b":1.50,"c":"\\u00e9 \\"{"}')).toBe(
    '{\n  "a": 12345678901234567890,\n  "b": 1.50,\n  "c": "\\u00e9 \\"{"\n}',
  )
  expect(JSON.stringify(parseJsonExactly('{"a": [12345678901234567890, 1.50, 2]}'))).toBe('{"a":[12345678901234567890,1.50,2]}')
})
