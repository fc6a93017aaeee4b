import { spawn } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'

test('a node warns of a port that `fetch` blocks, but runs, because a proxy may forward another port to it', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-blocked-'))
  const { file } = await writeSoloConfig(folder.path, { http: { port: 6679 } })
  const node = spawn(process.execPath, [join(import.meta.dirname, '../../src/main.ts'), 'node', '--config', file, '--found'])
  onTestFinished(() => void node.kill('SIGKILL'))
  let log = ''
  node.stderr.on('data', (chunk) => (log += String(chunk)))
  await expect.poll(() => log, { timeout: 20_000 }).toContain('"ready"')
  expect(log.match(/"blockedPort".*/g)).toEqual([expect.stringMatching(/port 6679.*http\.port/)])
})
