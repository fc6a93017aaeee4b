/**
 * Checks the `package.json` and README of every published package. Also checks that each package can be installed
 * without the private packages.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { clone, publishedPackages, readManifest } from './published-packages.ts'

const published = publishedPackages()
const names = new Set(published.map(({ manifest }) => manifest.name))
const { repository } = readManifest(join(clone, 'package.json')) as { repository?: object }

describe.each(published.map(({ folder, manifest }) => ({ folder, manifest })))('$folder', ({ folder, manifest }) => {
  test('has a README that begins with its name', () => {
    const file = join(clone, folder, 'README.md')
    expect(existsSync(file)).toBe(true)
    expect(readFileSync(file, 'utf8').split('\n')[0]).toBe(`# ${manifest.name}`)
  })

  test('has the fields that a registry shows, and the same repository as the root package', () => {
    expect(manifest).toMatchObject({
      description: expect.stringMatching(/^[A-Z].{20,}/),
      keywords: expect.arrayContaining(['synod', 'event-store']),
      license: 'Apache-2.0',
      engines: { node: '>=26' },
      publishConfig: { access: 'public' },
    })
    expect(manifest.repository).toEqual(repository && { ...repository, directory: folder })
  })

  test('is built when it is packed, and includes the sources that its source maps refer to', () => {
    expect(manifest.scripts).toMatchObject({ prepack: expect.any(String) })
    expect(manifest.files).toEqual(expect.arrayContaining(['dist', 'src']))
  })

  test("does not restrict the versions of a service's own packages (decision 0091)", () => {
    expect(manifest).not.toHaveProperty('peerDependencies')
  })

  test('depends only on packages that are published too, in the same version', () => {
    const dependencies = Object.entries((manifest.dependencies ?? {}) as Record<string, string>)
    const own = dependencies.filter(([name, wanted]) => name.startsWith('@synod/') || wanted.startsWith('workspace:'))
    expect(own.filter(([name, wanted]) => !names.has(name) || wanted !== 'workspace:*')).toEqual([])
    expect(manifest.version).toBe(published[0]?.manifest.version)
  })
})
