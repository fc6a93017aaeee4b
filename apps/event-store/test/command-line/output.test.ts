import { PassThrough } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Output } from '../../src/command-line/terminal/output.ts'

test('printing line by line pauses while the reader is not reading', async () => {
  const stream = new PassThrough()
  const output = new Output(stream, () => {})
  let lines = 0
  const printing = (async () => {
    for (; lines < 1000; lines++, await nextTurn()) await output.line('x'.repeat(1023))
  })()
  for (let turn = 0; turn < 2000; turn++) await nextTurn()
  expect(stream.writableLength).toBeLessThan(256 * 1024)
  stream.resume()
  await printing
})
