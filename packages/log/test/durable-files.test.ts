/** `apps/event-store/test/operations/power-failure.test.ts` checks that the files are durable. */
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeWhole } from '@synod/log/durable-files'
import { expect, onTestFinished, test } from 'vitest'

test('a secret does not get the permissions of a leftover temporary file', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-durable-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const token = join(folder, 'token')
  writeFileSync(`${token}.part`, 'left over', { mode: 0o644 })
  await writeWhole(token, 'secret', { mode: 0o600 })
  expect([readFileSync(token, 'utf8'), statSync(token).mode & 0o777]).toEqual(['secret', 0o600])
})
