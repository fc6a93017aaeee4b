import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { testDatabase } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'

// The exit code is not 78, because the node must come back on its own once Postgres accepts the password.
test('a node with a wrong password exits with 70, and its error names the cause once', async ({ onTestFinished }) => {
  const database = await testDatabase()
  onTestFinished(() => database.drop())
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-failed-'))
  const options = { connectionString: database.connectionString.replace(database.password, 'wrong') }
  const { file } = await writeSoloConfig(folder.path, { store: { package: '@synod/log-postgres', options } })
  const node = spawn(process.execPath, [join(import.meta.dirname, '../../src/main.ts'), 'node', '--config', file])
  const [log] = await Promise.all([text(node.stderr), once(node, 'exit')])
  const { msg, err } = JSON.parse(log.trim().split('\n').at(-1)!) as { msg: string; err: { message: string; stack: string } }
  expect(node.exitCode).toBe(70)
  expect(err.message.match(/password authentication failed/g)).toHaveLength(1)
  expect(err).toMatchObject({ message: msg, stack: expect.stringContaining('caused by') as string })
})
