import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import { copyFile, link, mkdir, mkdtemp, open, readdir, readFile, rm, writeFile, type FileHandle } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { keyFolder, type KeyStore } from '@synod/events'
import { systemScheduler } from '@synod/scheduler'
import { expect, onTestFinished, test, vi } from 'vitest'
import { NodeKeys } from '../src/subjects/node-keys.ts'

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'synod-keys-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  return join(folder, 'keys')
}

/** Everything that the store has, as text. */
async function contentsOf(store: KeyStore): Promise<Record<string, string>> {
  return Object.fromEntries(Array.from(await store.load(), ([name, saved]) => [name, Buffer.from(saved.subarray()).toString()]))
}

test('content is found again, unless it is damaged or incomplete', async () => {
  const folder = await temporaryFolder()
  const store = keyFolder(folder)
  expect(await contentsOf(store)).toEqual({})
  await store.save('a-0', Buffer.from('one'))
  await store.save('a-1', Buffer.from('two'))
  const saved = await store.save('a-0', Buffer.from('three'))
  expect([saved.length, Buffer.from(saved.subarray(1, 3)).toString()]).toEqual([5, 'hr'])
  await writeFile(join(folder, 'a-2.synod-tmp'), 'incomplete')
  expect(await contentsOf(keyFolder(folder))).toEqual({ 'a-0': 'three', 'a-1': 'two' })
  const [first] = await readdir(folder)
  await writeFile(join(folder, first!), 'damaged')
  expect(await contentsOf(keyFolder(folder))).toEqual({ 'a-1': 'two' })
})

test('previous content is overwritten on the disk', async () => {
  const folder = await temporaryFolder()
  const store = keyFolder(folder)
  for (const change of [() => store.save('a', Buffer.from('new')), () => store.remove('a')]) {
    await store.save('a', Buffer.from('secret'))
    const [file] = await readdir(folder)
    // A hard link to the file lets the test see what happens to the old content.
    const seen = `${folder}-seen`
    await link(join(folder, file!), seen)
    expect(await readFile(seen, 'latin1')).toContain('secret')
    await change()
    expect(await readFile(seen)).toEqual(Buffer.alloc(32 + 6))
    await rm(seen)
  }
  await store.remove('a')
})

test('a file that a crash has left incomplete is overwritten on the disk', async () => {
  const folder = await temporaryFolder()
  await keyFolder(folder).load()
  await writeFile(join(folder, 'a.synod-tmp'), 'secret')
  await link(join(folder, 'a.synod-tmp'), `${folder}-seen`)
  await keyFolder(folder).load()
  expect([await readdir(folder), await readFile(`${folder}-seen`)]).toEqual([[], Buffer.alloc(6)])
})

test('previous content is overwritten completely, even if the disk takes only a part of a write', async () => {
  const folder = await temporaryFolder()
  const store = keyFolder(folder)
  await store.save('a', Buffer.from('secret'))
  await link(join(folder, 'a.keys'), `${folder}-seen`)
  await using seen = await open(`${folder}-seen`)
  const handles = Object.getPrototypeOf(seen) as { write: (this: FileHandle, bytes: Buffer) => Promise<unknown> }
  const { write } = handles
  const partial = vi.spyOn(handles, 'write').mockImplementation(function (this: FileHandle, bytes) {
    return write.call(this, bytes.subarray(0, 8))
  })
  onTestFinished(() => partial.mockRestore())
  await store.remove('a')
  expect(await seen.readFile()).toEqual(Buffer.alloc(32 + 6))
})

test.each([
  { errno: 'ENOSPC', code: 'disk_full' },
  { errno: 'EIO', code: 'unavailable' },
])('$errno from the disk is a StoreError $code', async ({ errno, code }) => {
  const folder = await temporaryFolder()
  const store = keyFolder(folder)
  await store.save('a', Buffer.from('secret'))
  await using file = await open(join(folder, 'a.keys'))
  const failing = vi.spyOn(Object.getPrototypeOf(file) as FileHandle, 'writeFile')
  onTestFinished(() => failing.mockRestore())
  failing.mockRejectedValue(Object.assign(new Error(errno), { code: errno }))
  await expect(store.save('a', Buffer.from('new'))).rejects.toMatchObject({ name: 'StoreError', code })
  await expect(store.remove('a')).rejects.toMatchObject({ name: 'StoreError', code })
  await expect(store.load()).rejects.toMatchObject({ name: 'StoreError', code })
})

test('content that is damaged after it was saved or loaded is not returned', async () => {
  const folder = await temporaryFolder()
  const content = randomBytes(10_000)
  const contents = [await keyFolder(folder).save('a', content), (await keyFolder(folder).load()).get('a')!]
  const damaged = expect.objectContaining({ name: 'StoreError', code: 'damaged' }) as Error
  await using file = await open(join(folder, 'a.keys'), 'r+')
  await file.write(Buffer.of(content[9999]! ^ 1), 0, 1, 32 + 9999)
  for (const saved of contents) {
    expect(saved.subarray(4090, 4100)).toEqual(content.subarray(4090, 4100))
    expect(() => saved.subarray(9990)).toThrow(damaged)
    expect(() => saved.subarray()).toThrow(damaged)
  }
  await file.truncate(40)
  expect(() => contents[0]!.subarray(0, 41)).toThrow(damaged)
  await rm(join(folder, 'a.keys'))
  expect(() => contents[0]!.subarray(0, 41)).toThrow(damaged)
})

test.for(['saved', 'loaded'])('a node stops if keys that it has %s get damaged, instead of treating them as forgotten', async (when) => {
  const folder = await temporaryFolder()
  const onFailure = vi.fn<(error: Error) => void>()
  const create = () => new NodeKeys({ store: keyFolder(folder), forgotten: new Map(), scheduler: systemScheduler, onFailure })
  let keys = create()
  await keys.open(undefined)
  const tree = await keys.offer(['n1'])
  keys.use(tree)
  keys.forget('ada', 0)
  await keys.close()
  if (when === 'loaded') await (keys = create()).open(tree)
  const part = join(
    folder,
    (await readdir(folder)).find((file) => !file.endsWith('-0.keys'))!,
  )
  await writeFile(part, (await readFile(part)).fill(0xff, 32))
  const unavailable = expect.objectContaining({ name: 'EventStoreError', code: 'unavailable' }) as Error
  expect(() => keys.key('ada', 0)).toThrow(unavailable)
  expect(() => keys.key('ada', 0)).toThrow(part)
  // A node without peers keeps running, because after a restart it would have nowhere to fetch the keys from.
  expect(onFailure).not.toHaveBeenCalled()
  expect(keys.key('grace', 0)).toHaveLength(32)
  keys.connect({ nodes: () => ['n2'], isRemoved: () => false, ask: () => new Promise(() => {}), answer() {} })
  expect(() => keys.key('ada', 0)).toThrow(unavailable)
  expect(onFailure.mock.calls).toMatchObject([[{ code: 'damaged' }]])
  expect(() => [...keys.pages()]).toThrow(unavailable)
  expect(() => keys.forget('ada', 0)).toThrow(unavailable)
})

test.for(['empty', 'a folder'])('a sole member that starts with a key file that is %s names the file', async (how) => {
  const folder = await temporaryFolder()
  const tree = 'ab'.repeat(16)
  const file = join(folder, `${tree}-0.keys`)
  await mkdir(folder)
  await (how === 'empty' ? writeFile(file, '') : mkdir(file))
  const keys = new NodeKeys({ store: keyFolder(folder), forgotten: new Map(), scheduler: systemScheduler, onFailure() {} })
  onTestFinished(() => keys.close())
  await keys.open(undefined)
  keys.use(tree)
  await vi.waitFor(() => expect(() => keys.key('ada', 0)).toThrow(`${file} is damaged, and no node has the keys`))
})

test('a file that the disk cannot read counts as damaged', async () => {
  const store = keyFolder(await temporaryFolder())
  const saved = await store.save('a', Buffer.from('secret'))
  const error = Object.assign(new Error('i/o error'), { code: 'EIO' })
  onTestFinished(syncBuiltinESMExports)
  using _whole = vi.spyOn(fs.promises, 'readFile').mockRejectedValueOnce(error)
  using _range = vi.spyOn(fs, 'readSync').mockThrowOnce(error)
  syncBuiltinESMExports()
  expect(() => saved.subarray()).toThrow(expect.objectContaining({ code: 'damaged' }) as Error)
  expect(await contentsOf(store)).toEqual({})
})

test.for(['* copy.keys', '* (1).keys', '*.old.keys', 'Copy of *.keys', 'old_*.keys', '*0.keys', '*.keys.bak', '*.keys~'])(
  'a copy of a key file that is named "%s" is refused because it would preserve forgotten keys',
  async (pattern) => {
    const folder = await temporaryFolder()
    const create = () => new NodeKeys({ store: keyFolder(folder), forgotten: new Map(), scheduler: systemScheduler, onFailure() {} })
    const before = create()
    await before.open(undefined)
    const tree = await before.offer(['n1'])
    before.use(tree)
    await before.close()
    const copy = pattern.replace('*', `${tree}-0`)
    await copyFile(join(folder, `${tree}-0.keys`), join(folder, copy))
    const after = create()
    onTestFinished(() => after.close())
    await expect(after.open(tree)).rejects.toMatchObject({
      code: 'unsafe_settings',
      message: expect.stringContaining(`"${copy}"`) as string,
    })
    // The copy may be the only intact one.
    await expect(after.open(tree)).rejects.toThrow('move it out of the folder')
  },
)

test('a read that returns only a part of its bytes is not mistaken for damage', async () => {
  const saved = await keyFolder(await temporaryFolder()).save('a', Buffer.from('secret'))
  const { readSync } = fs
  const readFew = (file: number, bytes: Buffer, offset: number, length: number, at: number): number =>
    readSync(file, bytes, offset, Math.ceil(length / 2), at)
  const spy = vi.spyOn(fs, 'readSync').mockImplementation(readFew as typeof readSync)
  syncBuiltinESMExports()
  onTestFinished(() => {
    spy.mockRestore()
    syncBuiltinESMExports()
  })
  expect(Buffer.from(saved.subarray()).toString()).toBe('secret')
})

test('unrelated files in the folder are left alone', async () => {
  const folder = await temporaryFolder()
  await keyFolder(folder).load()
  await writeFile(join(folder, 'keys.tar.gz'), 'the only copy')
  expect(await contentsOf(keyFolder(folder))).toEqual({})
  expect(await readFile(join(folder, 'keys.tar.gz'), 'utf8')).toBe('the only copy')
})
