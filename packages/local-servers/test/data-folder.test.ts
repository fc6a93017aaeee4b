import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dataFolder } from '@synod/local-servers'
import { expect, it } from 'vitest'

it('is SYNOD_DATA when set', () => {
  expect(dataFolder({ environment: { SYNOD_DATA: '/somewhere/else' } })).toEqual({ path: '/somewhere/else' })
})

it('is .synod in the current folder', () => {
  expect(dataFolder({ current: '/usr', environment: {} })).toEqual({ path: '/usr/.synod' })
})

it('is never inside node_modules, which npm ci deletes', () => {
  expect(dataFolder({ current: '/usr/node_modules/synod/node_modules/x', environment: {} })).toEqual({ path: '/usr/.synod' })
})

it('is elsewhere, and a notice says so, if this is root in a folder that no other user can reach', () => {
  const closed = mkdtempSync(join(tmpdir(), 'synod-closed-')) // has mode 0700, so only its owner can enter it
  const current = join(closed, 'project')
  mkdirSync(current)
  const folder = dataFolder({ current, environment: {} })
  if (process.getuid?.() === 0) {
    expect(folder.path).toMatch(/^\/var\/lib\/synod\/[0-9a-f]{12}$/)
    expect(folder.notice).toContain(closed)
  } else {
    expect(folder).toEqual({ path: join(current, '.synod') })
  }
  rmSync(closed, { recursive: true })
})
