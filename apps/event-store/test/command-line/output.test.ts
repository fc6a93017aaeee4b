import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { connect } from '@synod/client'
import { expect, test } from 'vitest'
import { Output } from '../../src/command-line/terminal/output.ts'
import { openSoloNode } from '../connection/solo-node.ts'
import { main, runSynod } from './run-synod.ts'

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

test(
  'an event that a slow reader gets after Ctrl-C is not printed again by the next run',
  { timeout: 60_000 },
  async ({ onTestFinished }) => {
    const node = await openSoloNode()
    onTestFinished(() => node.close())
    await using client = connect({ nodes: [node.url] })
    await client.append('s', { type: 'T', data: 'x'.repeat(1_000_000) })
    using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-output-'))
    const given = ['subscribe', '--json', '--checkpoint-file', join(folder.path, 'checkpoint')]
    const child = spawn(process.execPath, [main, ...given, '--nodes', node.url], { stdio: ['ignore', 'pipe', 'ignore'] })
    onTestFinished(() => void child.kill('SIGKILL'))
    const exited = once(child, 'exit')
    await once(child.stdout, 'readable')
    child.kill('SIGINT')
    await sleep(100)
    const [first] = await Promise.all([text(child.stdout), exited])
    const second = await runSynod([...given, '--until-caught-up'], [node.url])
    // On a busy machine, the first run may give up before it has printed the whole event.
    const printed = [first, second.out].filter((out) => /^{"kind":"event".*\n/m.test(out))
    expect(printed.length).toBe(1)
  },
)
