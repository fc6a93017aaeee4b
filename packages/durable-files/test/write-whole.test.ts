/** `apps/event-store/test/operations/power-failure.long.test.ts` checks that the files are durable. */
import { chmodSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { writeWhole } from '@synod/durable-files'
import { beforeEach, expect, test } from 'vitest'

/** Only root may give a file to another user. */
const service = userInfo().uid === 0 ? { uid: 1234, gid: 5678 } : { uid: userInfo().uid, gid: userInfo().gid }

let folder: string
let path: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-durable-'))
  path = join(folder, 'token')
  return () => rmSync(folder, { recursive: true })
})

function found(): object {
  const { mode, uid, gid } = statSync(path)
  return { content: readFileSync(path, 'utf8'), mode: mode & 0o777, uid, gid, names: readdirSync(folder) }
}

test('a secret does not get the permissions of a leftover temporary file', async () => {
  writeFileSync(`${path}.synod-tmp`, 'left over', { mode: 0o644 })
  await writeWhole(path, 'secret', { mode: 0o600 })
  expect(found()).toMatchObject({ content: 'secret', mode: 0o600, names: ['token'] })
})

test('a file can be written for another user', async () => {
  await writeWhole(path, 'secret', { mode: 0o600, owner: service })
  expect(found()).toMatchObject({ mode: 0o600, ...service })
})

test('with keepsReaders, the owner and the group can still read a secret, but other users cannot', async () => {
  await writeWhole(path, 'old', { mode: 0o600, keepsReaders: true })
  chownSync(path, service.uid, service.gid)
  chmodSync(path, 0o644)
  await writeWhole(path, 'new', { mode: 0o600, keepsReaders: true })
  expect(found()).toMatchObject({ content: 'new', mode: 0o640, ...service })
})

test('the old file stays, and the temporary file is removed, if the new content is refused', async () => {
  await writeWhole(path, 'old')
  const temporary = `${path}.next`
  const beforeRename = (): Promise<void> => Promise.reject(new Error(`refused: ${readFileSync(temporary, 'utf8')}`))
  await expect(writeWhole(path, 'new', { temporary, beforeRename })).rejects.toThrow('refused: new')
  expect(found()).toMatchObject({ content: 'old', names: ['token'] })
})

test("a user's draft of the file is left alone", async () => {
  writeFileSync(`${path}.new`, 'draft')
  await writeWhole(path, 'secret')
  expect(readFileSync(`${path}.new`, 'utf8')).toBe('draft')
})
