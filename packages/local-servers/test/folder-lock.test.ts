import fs, { mkdtempDisposableSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { lockFolder, lockSharedFolder } from '@synod/local-servers'
import { expect, it, vi } from 'vitest'
import { tryKernelLock } from '../src/kernel-lock.ts'

it.runIf(process.platform === 'linux')('a lock held by process 1, which is the node in a container, is respected', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-lock-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'lock')
  const started = Number(readFileSync('/proc/1/stat', 'utf8').split(') ').at(-1)?.split(' ')[19])
  writeFileSync(file, `1 ${started}\n`)
  expect(() => lockFolder(file)).toThrow('in use by process 1 ')
  // Simulate a lock file from before a restart of the container: the process id is also 1, but the start time differs.
  writeFileSync(file, `1 ${started - 1}\n`)
  expect(() => lockFolder(file).release()).not.toThrow()
})

it.runIf(process.platform === 'linux')('a lock from before a reboot is taken over, even if its id and start time are in use again', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  lockFolder(file)
  expect(() => lockFolder(file)).toThrow('in use by process')
  const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  writeFileSync(file, readFileSync(file, 'utf8').replace(boot, crypto.randomUUID()))
  expect(() => lockFolder(file).release()).not.toThrow()
})

/** Makes reading a file fail, as if the process had no descriptor left. */
function unreadable(path: string): Disposable {
  const read = fs.readFileSync
  const spy = vi.spyOn(fs, 'readFileSync').mockImplementation((file, options) => {
    if (file === path) throw Object.assign(new Error('EMFILE'), { code: 'EMFILE' })
    return read(file, options)
  })
  syncBuiltinESMExports()
  return { [Symbol.dispose]: () => (spy.mockRestore(), syncBuiltinESMExports()) }
}

it.runIf(process.platform === 'linux').for(['lock', '/proc/1/stat'])('a lock is not taken over if %s cannot be read', (path) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  writeFileSync(file, `1 ${readFileSync('/proc/1/stat', 'utf8').split(') ').at(-1)?.split(' ')[19]}\n`)
  using _failing = unreadable(resolve(folder.path, path))
  expect(() => lockFolder(file)).toThrow('EMFILE')
})

const staleOwner = `${process.pid} an earlier start\n`

it.for(['released', 'left behind'])('a new lock is not removed by a caller that found the previous one %s', (how, { onTestFinished }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  lockFolder(file)
  const read = fs.readFileSync
  let reads = 0
  using _read = vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) => {
    if (path !== file || ++reads > 1) return read(path, options)
    return how === 'released' ? read(`${file}.gone`) : staleOwner
  })
  using remove = vi.spyOn(fs, 'rmSync')
  syncBuiltinESMExports()
  onTestFinished(syncBuiltinESMExports)
  expect(() => lockFolder(file)).toThrow('in use by process')
  expect(remove.mock.calls.map(([path]) => path)).not.toContain(file)
})

it.for([1, 2, 3])('only one caller takes over a stale lock if rivals try after each read, from read %i on', (first, { onTestFinished }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  writeFileSync(file, staleOwner)
  let [reads, holders, isRival] = [0, 0, false]
  const tryToLock = (): void => {
    try {
      lockFolder(file)
      holders++
    } catch (error) {
      expect(error).toMatchObject({ code: 'data_folder_in_use' })
    }
  }
  const read = fs.readFileSync
  using _read = vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) => {
    const content = read(path, options)
    if (!isRival && String(path).startsWith(file) && ++reads >= first) {
      isRival = true
      tryToLock()
      isRival = false
    }
    return content
  })
  syncBuiltinESMExports()
  onTestFinished(syncBuiltinESMExports)
  tryToLock()
  expect(reads).toBeGreaterThanOrEqual(first)
  expect(holders).toBe(1)
})

it('a stale lock is taken over even if another process was killed while taking it over', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  for (const name of ['lock', 'lock.takeover']) writeFileSync(join(folder.path, name), staleOwner)
  lockFolder(join(folder.path, 'lock'))
  expect(readdirSync(folder.path)).toEqual(['lock'])
})

it('a lock is released even if it cannot be read', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const lock = lockFolder(join(folder.path, 'lock'))
  using _failing = unreadable(join(folder.path, 'lock'))
  lock.release()
  expect(readdirSync(folder.path)).toEqual([])
})

it('a lock from another time zone is respected on a system that reads start times from ps', ({ onTestFinished }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  using _platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('TZ', 'CET-1')
  lockFolder(join(folder.path, 'lock'))
  vi.stubEnv('TZ', 'EST5')
  expect(() => lockFolder(join(folder.path, 'lock'))).toThrow('in use by process')
})

const inOtherContainer = `${process.pid} an invisible process\t\tpid:[1]\n`

it('a shared folder is not taken from an owner in another container, unless that owner has stopped', { timeout: 60_000 }, async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  writeFileSync(file, inOtherContainer)
  const refused = lockSharedFolder(file)
  utimesSync(file, 1, 1)
  await expect(refused).rejects.toThrow('in use by a process in another container')
  await expect(lockSharedFolder(file, AbortSignal.timeout(10))).rejects.toThrow('aborted')
  expect(readFileSync(file, 'utf8')).toBe(inOtherContainer)

  const successor = await lockSharedFolder(file)
  utimesSync(file, 1, 1)
  await expect.poll(() => statSync(file).mtimeMs, { timeout: 20_000 }).toBeGreaterThan(1000)
  successor.release()
})

it('a shared folder is not taken from a process in another container that has locked it a moment earlier', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  writeFileSync(file, staleOwner)
  const link = fs.linkSync
  using _link = vi.spyOn(fs, 'linkSync').mockImplementationOnce((...paths) => {
    writeFileSync(file, inOtherContainer)
    link(...paths)
  })
  syncBuiltinESMExports()
  await expect(lockSharedFolder(file)).rejects.toThrow('in use by a process in another container')
})

it.runIf(process.platform === 'linux')('a shared folder is not taken from a suspended owner in another container', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  const owner = await lockSharedFolder(file)
  await expect(lockSharedFolder(file)).rejects.toThrow(`in use by process ${process.pid} `)
  writeFileSync(file, inOtherContainer) // the owner stops updating a file that no longer names it
  await expect(lockSharedFolder(file)).rejects.toMatchObject({ code: 'data_folder_in_use' })
  expect(readFileSync(file, 'utf8')).toBe(inOtherContainer)
  rmSync(file)
  await expect(lockSharedFolder(file)).rejects.toThrow('another process is starting')
  owner.release()
  ;(await lockSharedFolder(file)).release()
})

it.runIf(process.platform === 'linux')('releasing a shared folder twice does not unlock it for its next owner', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  const file = join(folder.path, 'lock')
  const first = await lockSharedFolder(file)
  first.release()
  const second = await lockSharedFolder(file) // gets the same descriptor number
  first.release()
  expect(tryKernelLock(folder.path)).toBeUndefined()
  second.release()
})

it('a shared folder can be locked without flock, even if PATH ends with a file', async ({ onTestFinished }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-lock-'))
  vi.stubEnv('PATH', process.execPath)
  onTestFinished(() => void vi.unstubAllEnvs())
  const lock = await lockSharedFolder(join(folder.path, 'lock'))
  expect(readdirSync(folder.path)).toEqual(['lock'])
  lock.release()
})
