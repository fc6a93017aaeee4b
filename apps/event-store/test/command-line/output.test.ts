import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { PassThrough } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { connect } from '@synod/client'
import { expect, test } from 'vitest'
import { Output } from '../../src/command-line/terminal/output.ts'
import { openSoloNode } from '../connection/solo-node.ts'
import { main } from './run-synod.ts'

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

test('one signal ends a command whose output nobody reads', { timeout: 60_000 }, async ({ onTestFinished }) => {
  const node = await openSoloNode()
  onTestFinished(() => node.close())
  await using client = connect({ nodes: [node.url] })
  // This event is larger than the buffers between the two processes.
  await client.append('s', { type: 'T', data: 'x'.repeat(1_000_000) })
  const child = spawn(process.execPath, [main, 'subscribe', '--json', '--nodes', node.url], { stdio: ['ignore', 'pipe', 'ignore'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  await once(child.stdout, 'readable')
  child.kill('SIGTERM')
  expect(await once(child, 'exit')).toEqual([143, null])
})
