import type { Msg } from '@nats-io/transport-node'
import { expect, test } from 'vitest'
import { refusalIn } from '../src/jetstream-sequencer.ts'

test.each([
  ['{"error":{"code":400,"err_code":10054,"description":"message size exceeds maximum allowed"}}', 'message size exceeds maximum allowed'],
  ['{"stream":"synod","seq":7}', undefined],
  ['{"error":null}', undefined],
  ['{"error":"unknown request"}', undefined],
])('only an error of JetStream counts as a refusal of a published message: %s', (text, why) => {
  expect(refusalIn({ json: (): unknown => JSON.parse(text) } as Msg)).toBe(why)
})
