import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dataFolder, type DataFolder } from '@synod/local-servers'
import { afterEach, expect, it, vi } from 'vitest'

afterEach(() => vi.unstubAllEnvs())

function defaultIn(current: string): DataFolder {
  vi.stubEnv('SYNOD_DATA', undefined)
  using _ = vi.spyOn(process, 'cwd').mockReturnValue(current)
  return dataFolder()
}

it('the data folder is SYNOD_DATA if that is set', () => {
  vi.stubEnv('SYNOD_DATA', '/somewhere/else')
  expect(dataFolder()).toEqual({ path: '/somewhere/else' })
})

it('the default data folder is .synod in the current folder', () => {
  expect(defaultIn('/usr')).toEqual({ path: '/usr/.synod' })
})

it('the default data folder is never inside node_modules, which npm ci deletes', () => {
  expect(defaultIn('/usr/node_modules/synod/node_modules/x')).toEqual({ path: '/usr/.synod' })
})

it('root gets a data folder elsewhere, with a notice, if no other user can reach the current folder', () => {
  const closed = mkdtempSync(join(tmpdir(), 'synod-closed-')) // has mode 0700, so only its owner can enter it
  const current = join(closed, 'project')
  mkdirSync(current)
  const folder = defaultIn(current)
  if (process.getuid?.() === 0) {
    expect(folder.path).toMatch(/^\/var\/lib\/synod\/[0-9a-f]{12}$/)
    expect(folder.notice).toContain(closed)
  } else {
    expect(folder).toEqual({ path: join(current, '.synod') })
  }
  rmSync(closed, { recursive: true })
})
