import fs, { mkdtempSync, rmSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { backUp } from '../../src/node/back-up.ts'
import { ScheduledBackups } from '../../src/node/scheduled-backups.ts'

/** Starts the backups of a node that never answers, as if its disk hung. Resolves when the node has been asked. */
async function backUpHangingNode(): Promise<ScheduledBackups> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-backup-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const asked = Promise.withResolvers<void>()
  const answerSnapshot = (): Promise<undefined> => new Promise(() => asked.resolve())
  const options = { folder, everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 }
  const backups = new ScheduledBackups(options, '/node.json', { id: 'n1', answerSnapshot }, { event: () => {} }, 0)
  await asked.promise
  return backups
}

test('a scheduled backup fails if the node does not answer', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const backups = await backUpHangingNode()
  await vi.advanceTimersByTimeAsync(600_000)
  await expect.poll(() => backups.status.failure).toMatch(/n1 has not answered within 60 seconds/)
  await backups.stop()
})

test('a scheduled backup that waits for an answer does not delay a shutdown', { timeout: 30_000 }, async () => {
  const backups = await backUpHangingNode()
  await backups.stop()
  expect(backups.status.failure).toBeUndefined()
})

test.for(['ENOSPC', 'EDQUOT'])('a backup that fails with %s names the folder that is full', async (code) => {
  const path = mkdtempSync(join(tmpdir(), 'synod-backup-'))
  const write = vi.spyOn(fs, 'writeFileSync').mockImplementationOnce(() => {
    throw Object.assign(new Error(`${code}: write`), { code, syscall: 'write' })
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    write.mockRestore()
    syncBuiltinESMExports()
    rmSync(path, { recursive: true })
  })
  const message = expect.stringContaining(`no space left for the backup in ${path}:`) as string
  await expect(backUp({ path, node: 'n1', ask: vi.fn() })).rejects.toMatchObject({ code, syscall: 'write', message })
})
