import { once } from 'node:events'
import { globSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import files, { open, type FileHandle } from 'node:fs/promises'
import { createServer } from 'node:http'
import { syncBuiltinESMExports } from 'node:module'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import { join } from 'node:path'
import { PassThrough, Writable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { brotliCompressSync, gzipSync, zstdCompressSync } from 'node:zlib'
import { hexToBytes } from '@synod/codec'
import { memoryReadSideStorage } from '@synod/events/memory'
import { SnapshotError } from '@synod/log'
import { BackupFolder, pagePath } from '@synod/log/backup'
import { MemoryDisk } from '@synod/log/memory'
import { Header, type HeaderData } from 'tar'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { BackupArchive, withBackups } from '../../src/command-line/backup/backup-archive.ts'
import { appendEvent, openSoloNode } from '../fixtures/solo-node.ts'
import { runSynodHere } from './run-synod-here.ts'

// The command would lower the priority of the process that runs the tests. `vi.mock` cannot prevent that, because an
// earlier test file in this process may already have loaded the command.
beforeAll(() => {
  const priority = os.getPriority()
  const spy = vi.spyOn(os, 'setPriority').mockImplementation(() => {})
  syncBuiltinESMExports()
  return () => {
    spy.mockRestore()
    syncBuiltinESMExports()
    expect(os.getPriority()).toBe(priority)
  }
})

/**
 * Serves three nodes, of which n1 leads. The nodes in `unable` refuse to send a snapshot, and those in `garbling` send
 * invalid answers.
 */
async function threeNodes() {
  const solo = await openSoloNode({ disk: new MemoryDisk(), storage: memoryReadSideStorage() })
  const source = solo.source()
  const unable = new Set<string>()
  const garbling = new Set<string>()
  const common = { cluster: '00', version: '0.1.0', pid: 1, state: 'serving', decidedSlot: 0, appliedSlot: 0, position: 0, appended: 0 }
  const node = (id: string) => ({ ...common, id, url: `${url}/${id}`, operating: `${url}/${id}` })
  const server = createServer((request, response) => {
    const [, id = '', path, , snapshotRequest] = request.url!.split('/')
    const how = { role: 'leader', leader: 'n1', protocol: '', mode: '', transport: '', epoch: 1, formats: { log: 1, commands: 1 } }
    if (id === 'cluster') response.end(JSON.stringify({ ...node('n1'), ...how, nodes: ['n1', 'n2', 'n3'].map(node) }))
    else if (path === 'node') response.end(JSON.stringify(node(id)))
    else if (snapshotRequest === undefined || unable.has(id)) response.writeHead(503).end(`${id} cannot send a snapshot now`)
    else if (garbling.has(id)) response.end('nonsense')
    else void source.answer(hexToBytes(snapshotRequest), true).then((answer) => response.end(answer))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const folder = mkdtempSync(join(os.tmpdir(), 'synod-backup-'))
  onTestFinished(async () => {
    server.close()
    await source.close()
    await solo[Symbol.asyncDispose]()
    rmSync(folder, { recursive: true })
  })
  return {
    solo,
    source,
    folder,
    unable,
    garbling,
    backUp: (to = folder, ...more: string[]) => runSynodHere(['backup', to, ...more], [url]),
  }
}

test('a backup comes from another node if the node of the last backup cannot send a snapshot', async () => {
  const { unable, backUp } = await threeNodes()
  expect(await backUp()).toMatchObject({ code: 0, err: 'taking a backup from n2\n' })
  unable.add('n2')
  expect(await backUp()).toMatchObject({ code: 0, err: expect.stringMatching(/n2 cannot send.*\ntaking a backup from n3\n$/) as string })
  unable.clear()
  expect(await backUp()).toMatchObject({ code: 0, err: 'taking a backup from n3\n' })
})

test('a backup comes from another node if a node sends damaged data', async () => {
  const { garbling, backUp } = await threeNodes()
  garbling.add('n2')
  expect(await backUp()).toMatchObject({ code: 0, err: expect.stringMatching(/invalid part.*\ntaking a backup from n3\n$/) as string })
})

test('the leader is asked last, and the backup fails only if no node can send a snapshot', async () => {
  const { unable, backUp } = await threeNodes()
  unable.add('n2').add('n3')
  expect(await backUp('-')).toMatchObject({ code: 0, err: expect.stringMatching(/from n2.*from n3.*from n1/s) as string })
  unable.add('n1')
  expect(await backUp()).toMatchObject({ code: 69, err: expect.stringMatching(/error: .*n1 cannot send/) as string })
})

test('a failed backup keeps the pages that each node has sent, and deletes those of earlier failures', async () => {
  const { solo, folder, backUp } = await threeNodes()
  using lookups = vi.spyOn(BackupFolder.prototype, 'hasPage')
  // Each attempt fails at its end. The append gives the next attempt a different snapshot.
  using _ = vi.spyOn(BackupFolder.prototype, 'add').mockImplementation(async () => {
    await appendEvent(solo)
    throw new SnapshotError('damaged', 'the last page is wrong')
  })
  for (let run = 1; run <= 2; run++) {
    lookups.mockClear()
    expect(await backUp()).toMatchObject({ code: 69, err: expect.stringMatching(/from n2.*from n3.*from n1/s) as string })
    const needed = new Set(lookups.mock.calls.map(([digest]) => pagePath(digest)))
    expect(new Set(globSync('pages/*/*', { cwd: folder }))).toEqual(needed)
  }
})

test('an interrupted backup tells the node to drop its snapshot, so that the next backup does not have to wait', async () => {
  const { solo, source, backUp } = await threeNodes()
  await appendEvent(solo)
  using _ = vi.spyOn(BackupFolder.prototype, 'addPage').mockImplementationOnce(async () => void process.emit('SIGINT', 'SIGINT'))
  expect(await backUp()).toMatchObject({ code: 130 })
  expect(source.isHeld).toBe(false)
})

test('verify names a file that the disk cannot read, and still checks the later backups', async () => {
  const { solo, folder, backUp } = await threeNodes()
  await backUp()
  await appendEvent(solo)
  await backUp()
  const { file } = (await new BackupFolder(folder).backups())[0]!
  const { readFile } = files
  const read = vi.spyOn(files, 'readFile').mockImplementation((path) => {
    return path === join(folder, file) ? Promise.reject(Object.assign(new Error('EIO: i/o error, read'), { code: 'EIO' })) : readFile(path)
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    read.mockRestore()
    syncBuiltinESMExports()
  })
  const { code, out } = await runSynodHere(['verify', folder], [])
  expect(out).toMatch(/is damaged: .*\.backup cannot be read \(EIO\).*\n.* is complete, up to position 1\n$/)
  expect(code).toBe(1)
})

test('a backup leaves a file named lock alone, which may belong to another program such as flock', async () => {
  const { folder, backUp } = await threeNodes()
  writeFileSync(join(folder, 'lock'), '')
  expect(await backUp()).toMatchObject({ code: 0 })
  expect(readFileSync(join(folder, 'lock'), 'utf8')).toBe('')
})

test('a renamed backup does not prevent new backups, but --keep fails with an exit code that does not invite a retry', async () => {
  const { folder, backUp } = await threeNodes()
  writeFileSync(join(folder, 'good.backup'), '')
  expect(await backUp()).toMatchObject({ code: 0, err: expect.stringMatching(/^warning: good\.backup .*restore/) as string })
  expect(await backUp(folder, '--keep', '1')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/\nerror: the backup was written, but .*good\.backup .* was it renamed\?\n$/) as string,
  })
})

test('--keep says that the backup was written, even if the file system prevents the deletion of old ones', async () => {
  const { folder, backUp } = await threeNodes()
  const [file = ''] = (await backUp()).out.split(' ')
  symlinkSync('nowhere', join(folder, file.replace(/\d{4}/, '2001')))
  expect(await backUp(folder, '--keep', '1')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/\nerror: the backup was written, but .*ENOENT/) as string,
  })
})

test.for([1, 20])('an archive of %i files reports why its output has failed', async (files) => {
  const archive = new BackupArchive(new Writable({ write: (_chunk, _encoding, done) => done(new Error('no space left')) }))
  const write = async (): Promise<void> => {
    for (let file = 0; file < files; file++) {
      await archive.add(new Uint8Array(1), 'n1', new Date())
      await sleep(10)
    }
    await archive.close()
  }
  await expect(write()).rejects.toMatchObject({ message: 'no space left' })
})

/** Returns an archive with one backup for each of these manifests. */
async function archiveOf(...manifests: readonly Uint8Array[]): Promise<Buffer> {
  const output = new PassThrough()
  const written = buffer(output)
  const archive = new BackupArchive(output)
  for (const manifest of manifests) await archive.add(manifest, 'n1', new Date())
  await archive.close()
  output.end()
  return written
}

/** Writes the bytes into a file with this name, and returns the number of backups that a command finds there. */
async function backupsIn(name: string, bytes: Uint8Array): Promise<number> {
  const folder = mkdtempSync(join(os.tmpdir(), 'synod-archive-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, name), bytes)
  return withBackups(join(folder, name), async (found) => (await found.backups()).length)
}

test.for([
  { name: 'a.tar', compress: (bytes: Buffer) => bytes },
  { name: 'a.tar.gz', compress: gzipSync },
  { name: 'a.tar.zst', compress: zstdCompressSync },
])('$name is refused if only its older backup can be read', async ({ name, compress }) => {
  const [older, newer] = [Buffer.from('older'), Buffer.from('newer')]
  const [first, second, both] = await Promise.all([archiveOf(older), archiveOf(newer), archiveOf(older, newer)])
  expect(await backupsIn(name, compress(both))).toBe(2)
  const boundary = first.length - 1024
  for (const damaged of [Buffer.concat([first, second]), both.subarray(0, boundary), Buffer.from(both).fill(0, boundary, boundary + 512)])
    await expect(backupsIn(name, compress(damaged))).rejects.toMatchObject({ code: 'invalid_input' })
  await expect(backupsIn(name, Buffer.concat([compress(first), compress(second)]))).rejects.toMatchObject({ code: 'invalid_input' })
})

test('a zstd archive may have several frames, but must not be followed by an archive in another format', async () => {
  const [first, second] = await Promise.all([archiveOf(Buffer.from('older')), archiveOf(Buffer.from('newer'))])
  const frames = [first.subarray(0, 700), first.subarray(700)].map((part) => zstdCompressSync(part))
  expect(await backupsIn('a.tar.zst', Buffer.concat(frames))).toBe(1)
  for (const more of [gzipSync(second), second])
    await expect(backupsIn('a.tar.zst', Buffer.concat([...frames, more]))).rejects.toMatchObject({ code: 'invalid_input' })
})

test.for([
  { how: 'writes only a part', code: 'ENOSPC', bytesWritten: 1 },
  { how: 'refuses to write', code: 'ENOSPC' },
  { how: 'exceeds a quota', code: 'EDQUOT' },
])('if a full temporary folder $how, the error blames that folder and not the archive', async ({ code, bytesWritten }) => {
  const archive = await archiveOf(Buffer.from('intact'))
  await using anyFile = await open(import.meta.filename)
  using write = vi.spyOn(Object.getPrototypeOf(anyFile) as FileHandle, 'write').mockRejectedValue(Object.assign(new Error(code), { code }))
  if (bytesWritten !== undefined) write.mockResolvedValueOnce({ bytesWritten, buffer: '' })
  await expect(backupsIn('a.tar', archive)).rejects.toThrow(/no room.*TMPDIR/)
})

test('a single backup file is not mistaken for a damaged archive', async () => {
  const { folder, backUp } = await threeNodes()
  const [file = ''] = (await backUp()).out.split(' ')
  expect((await runSynodHere(['verify', join(folder, file)], [])).err).toContain(`name its folder, ${folder}`)
  expect(await backupsIn('archive.backup', await archiveOf(Buffer.from('x')))).toBe(1)
})

test('Brotli is refused, because its decompressor would silently ignore a second archive in the file', async () => {
  const archives = await Promise.all([archiveOf(Buffer.from('older')), archiveOf(Buffer.from('newer'))])
  const bytes = Buffer.concat(archives.map((archive) => brotliCompressSync(archive)))
  await expect(backupsIn('a.tar.br', bytes)).rejects.toThrow('Unrecognized archive format')
})

test('an archive is read however well it was compressed', async () => {
  expect(await backupsIn('a.tar.zst', zstdCompressSync(await archiveOf(Buffer.alloc(1024 * 1024, 'x'))))).toBe(1)
})

/** Returns an archive that has these entries, followed by one backup. */
async function archiveWith(...entries: readonly HeaderData[]): Promise<Buffer> {
  const blocks = entries.map(({ size = 0, ...entry }) => {
    const bytes = Buffer.alloc(512 + size)
    new Header({ mode: 0o644, size, ...entry }).encode(bytes)
    return bytes
  })
  return Buffer.concat([...blocks, await archiveOf(Buffer.from('intact'))])
}

test('an archive may list a file twice, which GNU tar stores as a link from the file to itself', async () => {
  const archive = await archiveWith({ type: 'File', path: './a', size: 512 }, { type: 'Link', path: 'a', linkpath: './a' })
  expect(await backupsIn('a.tar', archive)).toBe(1)
})

test('an archive in which a link replaces a file is accepted', async () => {
  const archive = await archiveWith(
    { type: 'File', path: 'short' },
    { type: 'File', path: 'long', size: 512 },
    { type: 'Link', path: 'long', linkpath: 'short' },
  )
  expect(await backupsIn('a.tar', archive)).toBe(1)
})

test('the error for a sparse file says how to read the archive', async () => {
  await expect(backupsIn('a.tar', await archiveWith({ type: 'SparseFile', path: 'a' }))).rejects.toThrow(/sparse.*use the folder/)
})

test('an archive whose newer backup was overwritten with zeros is refused, but the padding of tar is not', async () => {
  const older = Buffer.from('older')
  const [first, both] = await Promise.all([archiveOf(older), archiveOf(older, Buffer.alloc(20 * 512, 'x'))])
  expect(await backupsIn('a.tar', Buffer.concat([first, Buffer.alloc(19 * 512)]))).toBe(1)
  await expect(backupsIn('a.tar', both.fill(0, first.length - 1024))).rejects.toThrow('newest backups may have been overwritten')
})
