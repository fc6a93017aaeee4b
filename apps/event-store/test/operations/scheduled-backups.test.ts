import fs, { globSync, mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { memoryReadSideStorage } from '@synod/events/memory'
import { EpochChain } from '@synod/log'
import { BackupFolder, verifyBackup } from '@synod/log/backup'
import { MemoryDisk } from '@synod/log/memory'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { backUp } from '../../src/node/back-up.ts'
import { ScheduledBackups } from '../../src/node/scheduled-backups.ts'
import { appendEvent, openSoloNode, soloGenesis, type SoloNode } from '../fixtures/solo-node.ts'

const { cluster } = soloGenesis.configuration

/** Starts the backups of a node that never answers, as if its disk hung. Resolves when the node has been asked. */
async function backUpHangingNode(): Promise<ScheduledBackups> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-backup-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const asked = Promise.withResolvers<void>()
  const answerSnapshot = (): Promise<undefined> => new Promise(() => asked.resolve())
  const options = { folder, everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 }
  const backups = new ScheduledBackups(options, '/node.json', { id: 'n1', cluster, answerSnapshot }, { event: () => {} }, 0)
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

test("another cluster's backup in the folder does not delay a scheduled backup", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-backup-'))
  await using node = await openSoloNode({ disk: new MemoryDisk(), storage: memoryReadSideStorage() })
  await appendEvent(node)
  const other = node.source(EpochChain.begin({ ...soloGenesis.configuration, cluster: 'ef'.repeat(16) }))
  await backUp({ path: folder.path }, (take) => take({ node: 'n1', ask: async (request) => (await other.answer(request))! }))
  const source = node.source()
  const answerSnapshot = (request: Uint8Array) => source.answer(request)
  const options = { folder: folder.path, everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 }
  const event = vi.fn<(name: string) => void>()
  const backups = new ScheduledBackups(options, '/node.json', { id: 'n1', cluster, answerSnapshot }, { event }, 0)
  await expect.poll(() => backups.status.ageSeconds).toBeDefined()
  await backups.stop()
  expect(event.mock.calls.map(([name]) => name)).toEqual(['backupTaken'])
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
  await expect(backUp({ path }, vi.fn())).rejects.toMatchObject({ code, syscall: 'write', message })
})

describe('a scheduled backup that fails', () => {
  let node: SoloNode
  let path: string
  const pages = (): string[] => globSync('pages/*/*', { cwd: path }).toSorted()

  /** Takes a backup that is dated long ago, so that a scheduled backup is still due. */
  async function succeed(): ReturnType<typeof backUp> {
    const source = node.source()
    const ask = async (request: Uint8Array): Promise<Uint8Array> => (await source.answer(request))!
    const taken = await backUp({ path }, (take) => take({ node: 'n1', ask, now: () => new Date(0) }))
    await source.close()
    return taken
  }

  /** Lets a scheduled backup of a new state fail after it has fetched its pages. */
  async function fail(beforeFailing = (): void => {}): Promise<void> {
    await appendEvent(node)
    using _ = vi.spyOn(BackupFolder.prototype, 'add').mockImplementation(() => {
      beforeFailing()
      return Promise.reject(new Error('bad sector'))
    })
    const source = node.source()
    const options = { folder: path, everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 }
    const answerSnapshot = (request: Uint8Array) => source.answer(request)
    const backups = new ScheduledBackups(options, '/node.json', { id: 'n1', cluster, answerSnapshot }, { event: () => {} }, 0)
    await expect.poll(() => backups.status.failure).toBe('bad sector')
    await backups.stop()
    await source.close()
  }

  beforeEach(async () => {
    path = mkdtempSync(join(tmpdir(), 'synod-backup-'))
    node = await openSoloNode({ disk: new MemoryDisk(), storage: memoryReadSideStorage() })
    await appendEvent(node)
    await succeed()
    await fail()
    return async () => {
      await node[Symbol.asyncDispose]()
      rmSync(path, { recursive: true })
    }
  })

  test('deletes the pages of earlier failures, but keeps its own and those of finished backups', async () => {
    const { length } = pages()
    await fail()
    expect(pages()).toHaveLength(length)
    const folder = new BackupFolder(path)
    await verifyBackup(folder, (await folder.backups())[0]!)
    expect(await succeed()).toMatchObject({ bytes: 0 })
  })

  test('deletes nothing more once it is aborted', async () => {
    const before = pages()
    await appendEvent(node)
    const stopping = new AbortController()
    using _add = vi.spyOn(BackupFolder.prototype, 'add').mockRejectedValue(new Error('bad sector'))
    // The cleanup begins by listing the backups. The abort arrives at that moment.
    const backups = await new BackupFolder(path).backups()
    using _backups = vi.spyOn(BackupFolder.prototype, 'backups').mockImplementation(async () => {
      stopping.abort('stopped')
      return backups
    })
    const source = node.source()
    const ask = async (request: Uint8Array): Promise<Uint8Array> => (await source.answer(request))!
    await expect(backUp({ path, signal: stopping.signal }, (take) => take({ node: 'n1', ask }))).rejects.toBe('stopped')
    expect(pages()).toEqual(expect.arrayContaining(before))
  })

  test.for([
    ['another machine has taken its lock', 'synod-backup.lock'],
    ['a manifest is damaged', `1999-01-01T00-00-00.000Z_n1_${'0'.repeat(64)}.backup`],
    ['a backup was renamed', 'renamed.backup'],
  ] as const)('deletes nothing if %s', async ([, file]) => {
    const before = pages()
    await fail(() => writeFileSync(join(path, file), 'other'))
    expect(pages()).toEqual(expect.arrayContaining(before))
  })
})
