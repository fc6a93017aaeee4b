import { readTraceparent, toTraceparent } from '@synod/event-record'
import { expect, test } from 'vitest'

const context = { traceId: '0af7651916cd43dd8448eb211c80319c', spanId: 'b7ad6b7169203331', traceFlags: 1 }
const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'

test('a traceparent is written in the W3C Trace Context format, and can be read back', () => {
  expect(toTraceparent(context)).toBe(traceparent)
  expect(readTraceparent({ user: 'ada', traceparent })).toEqual(context)
})

test.each([
  undefined,
  null,
  'text',
  [traceparent],
  Uint8Array.of(1),
  {},
  { traceparent: 1 },
  { traceparent: traceparent.toUpperCase() },
  { traceparent: `${traceparent}-00` },
  { traceparent: `00-${'0'.repeat(32)}-b7ad6b7169203331-01` },
  { traceparent: `00-0af7651916cd43dd8448eb211c80319c-${'0'.repeat(16)}-01` },
])('the metadata %j has no valid traceparent', (metadata) => {
  expect(readTraceparent(metadata)).toBeUndefined()
})
