import { appendFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { copyFile, open, type FileHandle } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileSnapshots, type MachineSnapshots } from '@synod/log'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { digestOf } from '../src/snapshot/manifest.ts'

const state = Buffer.from('the state of a machine, which fills five pages and a half'.padEnd(88, '.'))
const pageBytes = 16
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-file-snapshots-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

function snapshotsOf(name: string, discard?: () => Promise<void>): { file: string; snapshots: MachineSnapshots } {
  const file = join(folder, name)
  const copy = async (to: string): Promise<number> => {
    await copyFile(file, to)
    return 7
  }
  return { file, snapshots: fileSnapshots({ file, copy, pageBytes, ...(discard !== undefined && { discard }) }) }
}

async function takeFrom(snapshots: MachineSnapshots) {
  const pages: Uint8Array[] = []
  const taken = await snapshots.take(async (page) => void pages.push(page.slice()))
  return { taken, pages }
}

it('another node gets the file as it was when it was copied', async () => {
  const from = snapshotsOf('from')
  writeFileSync(from.file, state)
  const { taken, pages } = await takeFrom(from.snapshots)
  expect(taken.slot).toBe(7)
  expect(pages.length).toBe(6)
  writeFileSync(from.file, 'the machine has continued')
  const to = snapshotsOf('to')
  const restoration = await to.snapshots.restore('ab', taken.header)
  expect(restoration.pages).toBe(0)
  for (const [pageNumber, page] of pages.entries()) {
    expect(await taken.page(pageNumber)).toEqual(page)
    await restoration.add(page)
  }
  await expect(taken.page(pages.length)).rejects.toThrow(RangeError)
  expect(existsSync(to.file)).toBe(false)
  await restoration.finish()
  await restoration.finish()
  await restoration.close()
  await taken.release()
  expect(readFileSync(to.file)).toEqual(state)
  expect(readdirSync(folder).toSorted()).toEqual(['from', 'to'])
})

it('an interrupted restoration resumes after its last complete page, but a different snapshot starts from scratch', async () => {
  const from = snapshotsOf('from')
  writeFileSync(from.file, state)
  const { taken, pages } = await takeFrom(from.snapshots)
  const { file, snapshots } = snapshotsOf('to')
  const first = await snapshots.restore('ab', taken.header)
  for (const page of pages.slice(0, 3)) await first.add(page)
  await first.close()
  // The last page may be incomplete after a power failure, even if it has its full length.
  const path = join(`${file}.restoring`, 'ab')
  const damaged = readFileSync(path).fill(0, 2 * pageBytes)
  writeFileSync(path, damaged)
  const second = await snapshots.restore('ab', taken.header, pages.map(digestOf))
  expect(second.pages).toBe(2)
  await second.add(pages[2]!)
  await second.close()
  appendFileSync(path, 'a part')
  const third = await snapshots.restore('ab', taken.header, pages.map(digestOf))
  expect(third.pages).toBe(3)
  for (const page of pages.slice(3)) await third.add(page)
  await third.close()
  const other = await snapshots.restore('cd', taken.header)
  expect([other.pages, readdirSync(`${file}.restoring`)]).toEqual([0, ['cd']])
  for (const page of pages) await other.add(page)
  await other.finish()
  await taken.release()
  expect(readFileSync(file)).toEqual(state)
})

it.for([0, 1, 5, 6])('a resumed restoration keeps only the %i pages before the damage', async (intact) => {
  const { file, snapshots } = snapshotsOf('to')
  writeFileSync(file, state)
  const { taken, pages } = await takeFrom(snapshots)
  await taken.release()
  const first = await snapshots.restore('ab', taken.header)
  for (const [pageNumber, page] of pages.entries()) await first.add(pageNumber === intact ? page.with(3, 0) : page)
  await first.close()
  const second = await snapshots.restore('ab', taken.header, pages.map(digestOf))
  for (const page of pages.slice(second.pages)) await second.add(page)
  await second.finish()
  expect(readFileSync(file)).toEqual(state)
  expect(second.pages).toBe(intact)
})

it('data that belongs to the old file is discarded before the new file replaces it', async () => {
  const order: string[] = []
  const { file, snapshots } = snapshotsOf('to', async () => void order.push(readFileSync(file, 'utf8')))
  writeFileSync(file, 'former')
  const { taken, pages } = await takeFrom(snapshots)
  writeFileSync(file, 'later')
  const restoration = await snapshots.restore('ab', taken.header)
  for (const page of pages) await restoration.add(page)
  expect(order).toEqual([])
  await restoration.finish()
  expect([order, readFileSync(file, 'utf8')]).toEqual([['later'], 'former'])
  await taken.release()
})

it('a failed copy of the state leaves no files behind, and a snapshot from another build is refused', async () => {
  const { file, snapshots } = snapshotsOf('from')
  writeFileSync(file, state)
  await expect(snapshots.take(() => Promise.reject(new Error('closing')))).rejects.toThrow('closing')
  expect(readdirSync(folder)).toEqual(['from'])
  const header = Uint8Array.of(2, 0, 0, 0, 16)
  expect(() => snapshots.checkHeader?.(header)).toThrow(expect.objectContaining({ code: 'unknown_version' }))
  await expect(snapshots.restore('ab', header)).rejects.toThrow(/same build/)
  expect(statSync(file).size).toBe(state.length)
})

/** Returns the prototype of all file handles, so that a test can replace one of their methods. */
async function fileHandles(): Promise<FileHandle> {
  await using handle = await open(import.meta.filename)
  return Object.getPrototypeOf(handle) as FileHandle
}

it('a read that returns only a part of a page leaves no hole in the snapshot', async () => {
  const { file, snapshots } = snapshotsOf('from')
  writeFileSync(file, state)
  // For example, a read that runs into a bad sector returns the bytes before that sector, and reports no error.
  using _short = vi
    .spyOn(await fileHandles(), 'read')
    .mockImplementationOnce(async (page: unknown) => ({ bytesRead: state.copy(page as Uint8Array, 0, 0, 5), buffer: page as Uint8Array }))
  const { taken, pages } = await takeFrom(snapshots)
  await taken.release()
  expect(Buffer.concat(pages).toString()).toBe(state.toString())
})

it('a restoration that cannot begin closes its file', async () => {
  const { file, snapshots } = snapshotsOf('from')
  writeFileSync(file, state)
  const { taken } = await takeFrom(snapshots)
  await taken.release()
  using sync = vi.spyOn(await fileHandles(), 'datasync').mockRejectedValueOnce(new Error('ENOSPC: fdatasync'))
  await expect(snapshotsOf('to').snapshots.restore('ab', taken.header)).rejects.toThrow('ENOSPC')
  expect((sync.mock.contexts[0] as FileHandle).fd).toBe(-1)
})

it('a copy that fails leaves no file behind', async () => {
  const copy = async (to: string): Promise<number> => {
    writeFileSync(to, 'half')
    throw new Error('the disk is full')
  }
  await expect(takeFrom(fileSnapshots({ file: join(folder, 'state'), copy }))).rejects.toThrow('the disk is full')
  expect(readdirSync(folder)).toEqual([])
})
