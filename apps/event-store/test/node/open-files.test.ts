import { spawn } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'

const main = join(import.meta.dirname, '../../src/main.ts')

function flood(port: number): Socket[] {
  const sockets = Array.from({ length: 520 }, () => connect(port, '127.0.0.1').on('error', () => {}))
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()))
  return sockets
}

test('idle connections cannot use up the open files of a node', { timeout: 60_000 }, async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-files-'))
  const { file, port, operatingPort } = await writeSoloConfig(folder.path)
  const command = [process.execPath, main, 'node', '--config', file, '--found']
  const node = spawn('sh', ['-c', 'ulimit -n 512 && exec "$@"', 'sh', ...command], { stdio: ['ignore', 'ignore', 'pipe'] })
  onTestFinished(() => void node.kill('SIGKILL'))
  let log = ''
  node.stderr.on('data', (chunk) => (log += String(chunk)))
  await expect.poll(() => log, { timeout: 30_000 }).toContain('"ready"')

  // The node closes a silent connection after 10 s in any case, so these waits must be shorter.
  const ofClients = flood(port)
  await expect.poll(() => ofClients.filter(({ closed }) => !closed).length, { timeout: 8000 }).toBeLessThanOrEqual(224)
  expect((await fetch(`http://127.0.0.1:${operatingPort}/health/ready`)).status).toBe(200)
  const ofOperators = flood(operatingPort)
  await expect.poll(() => ofOperators.filter(({ closed }) => !closed).length, { timeout: 8000 }).toBeLessThanOrEqual(32)
  expect(log).toMatch(/"fewOpenFiles".*only 224 connections/)
})
