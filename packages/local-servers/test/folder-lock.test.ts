import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lockFolder } from '@synod/local-servers'
import { expect, it } from 'vitest'

it.runIf(process.platform === 'linux')('respects the lock of process 1, which is the node in a container', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-lock-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'lock')
  const started = Number(readFileSync('/proc/1/stat', 'utf8').split(') ').at(-1)?.split(' ')[19])
  writeFileSync(file, `1 ${started}\n`)
  expect(() => lockFolder(file)).toThrow('in use by process 1 ')
  // After a restart of the container, process 1 has another start time.
  writeFileSync(file, `1 ${started - 1}\n`)
  expect(() => lockFolder(file).release()).not.toThrow()
})
