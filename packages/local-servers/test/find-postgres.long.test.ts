import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, relative } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { installCondaPackage } from '../src/conda-package.ts'
import { downloadDebianPackage } from '../src/debian-package.ts'
import { findPostgres } from '../src/find-postgres.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-find-postgres-'))
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true, force: true })
})

it('a SYNOD_POSTGRES_BIN without the programs is refused', async () => {
  vi.stubEnv('SYNOD_POSTGRES_BIN', folder)
  await expect(findPostgres(join(folder, 'data'))).rejects.toMatchObject({ code: 'postgres_not_found' })
})

it('a relative SYNOD_POSTGRES_BIN is made absolute, because the programs run in another folder', { timeout: 600_000 }, async () => {
  const { initdb, environment } = await findPostgres(folder)
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value)
  vi.stubEnv('SYNOD_POSTGRES_BIN', relative('.', dirname(initdb)))
  expect(await findPostgres(folder)).toMatchObject({ initdb })
})

it('the version that wrote an existing data folder is found, or the error says which one to install', { timeout: 600_000 }, async () => {
  for (const major of [16, 17]) {
    writeFileSync(join(folder, 'PG_VERSION'), `${major}\n`)
    const found = await findPostgres(folder).catch((error: Error) => error.message)
    if (typeof found === 'string') expect(found).toContain(`install PostgreSQL ${major}`)
    else expect(found.major).toBe(major)
  }
})

it('a data folder without a version is reported as damaged', async () => {
  writeFileSync(join(folder, 'PG_VERSION'), '')
  await expect(findPostgres(folder)).rejects.toMatchObject({ code: 'data_folder_damaged' })
})

it('Postgres is downloaded once for processes that start at the same time', { timeout: 600_000 }, async () => {
  vi.stubEnv('XDG_CACHE_HOME', folder)
  writeFileSync(join(folder, 'PG_VERSION'), '17\n')
  const reported: string[] = []
  const all = await Promise.allSettled([1, 2, 3].map(() => findPostgres(folder, (message) => void reported.push(message))))
  expect(new Set(all.map(({ status }) => status)).size).toBe(1)
  expect(reported.filter((message) => message.includes('conda-forge')).length).toBeLessThanOrEqual(1)
})

it.for([
  { installer: 'micromamba', install: (cache: string) => installCondaPackage('postgresql', '18', cache, () => {}) },
  { installer: 'apt-get', install: (cache: string) => downloadDebianPackage('postgresql', cache) },
])('$installer runs once for all nodes, even if it fails or is interrupted', async ({ installer, install }) => {
  const [calls, cache] = [join(folder, 'calls'), join(folder, 'cache')]
  writeFileSync(join(folder, installer), `#!/bin/sh\n[ "$1" = --version ] && exit\necho call >> '${calls}'\nkill -INT $$`, { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`)
  await Promise.all([1, 2, 3].map(() => expect(install(cache)).rejects.toMatchObject({ signal: 'SIGINT' })))
  expect(readFileSync(calls, 'utf8')).toBe('call\n')
  expect(readdirSync(cache)).toEqual([])
})
