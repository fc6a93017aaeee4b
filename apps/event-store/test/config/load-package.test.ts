import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { loadPackage } from '../../src/config/load-package.ts'
import { loadLoglet } from '../../src/node/found-store.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-packages-'))
const config = join(folder, 'config.json')
const open: unknown = expect.any(Function)

function install(name: string, manifest: Record<string, unknown>, source: string): void {
  const path = join(folder, 'node_modules', name)
  mkdirSync(path, { recursive: true })
  writeFileSync(join(path, 'package.json'), JSON.stringify({ name, version: '1.0.0', type: 'module', ...manifest }))
  writeFileSync(join(path, 'index.js'), source)
}

beforeAll(() => {
  install('plain', { exports: './index.js' }, 'export const transport = { name: "plain", open() {} }')
  install('import-only', { exports: { '.': { import: './index.js' } } }, 'export const transport = { name: "import-only", open() {} }')
  install('@synod/transport-tcp', { exports: './index.js' }, 'export const transport = { name: "my own", open() {} }')
  install('many', { exports: './index.js' }, Array.from({ length: 12 }, (_, at) => `export const x${at + 10} = 1`).join('\n'))
  install('common', { type: 'commonjs' }, 'module.exports = { transport: { name: "common", open() {} } }')
  install('broken', { exports: './index.js' }, 'throw new Error("ouch")')
  writeFileSync(join(folder, 'local.js'), 'export const protocol = 1')
  mkdirSync(join(folder, 'mine', 'src'), { recursive: true })
  writeFileSync(join(folder, 'mine', 'package.json'), JSON.stringify({ type: 'module', exports: { '.': './src/index.js' } }))
  writeFileSync(join(folder, 'mine', 'src', 'index.js'), 'export const protocol = "mine"')
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('a package named in a configuration', () => {
  test.each(['plain', 'import-only'])('%s is found beside the file', async (name) => {
    expect(await loadPackage(name, ['transport'], config)).toEqual({ name: 'transport', value: { name, open } })
  })

  test('can be CommonJS', () => {
    // Vitest finds the exports of CommonJS in its own way, so this test needs a separate process.
    const script = `const { loadPackage } = await import('${new URL('../../src/config/load-package.ts', import.meta.url).href}')
      console.log((await loadPackage('common', ['transport'], process.argv[1])).value.name)`
    expect(execFileSync(process.execPath, ['--input-type=module', '-e', script, config], { encoding: 'utf8' })).toBe('common\n')
  })

  test('is taken from the folder of the config file first', async () => {
    expect((await loadPackage('@synod/transport-tcp', ['transport'], config)).value).toEqual({ name: 'my own', open })
  })

  test('is otherwise taken from the app', async () => {
    expect((await loadPackage('@synod/consensus', ['hostProtocol'], config)).value).toBeTypeOf('function')
  })

  test('can be a path relative to the file', async () => {
    expect(await loadPackage('./local.js', ['loglet', 'protocol'], config)).toEqual({ name: 'protocol', value: 1 })
  })

  test('can be the path of a folder', async () => {
    expect(await loadPackage('./mine', ['protocol'], config)).toEqual({ name: 'protocol', value: 'mine' })
  })

  test.each([
    ['nowhere', 'package_not_found', /nowhere was not found from .* or from the app: .* restart the node/],
    ['plain', 'package_export_missing', /plain .* has no export `protocol` \(it has transport\)/],
    ['many', 'package_export_missing', /no export `protocol` \(it has x10, .*x19 and 2 more\)/],
    ['broken', 'package_failed', /broken .* cannot be loaded: ouch/],
  ])('%s is refused as %s', async (name, code, message) => {
    await expect(loadPackage(name, ['protocol'], config)).rejects.toMatchObject({
      name: 'ConfigError',
      code,
      message: expect.stringMatching(message) as string,
    })
  })
})

test('the error for an unknown option of a consensus package does not repeat its value', async () => {
  const loading = loadLoglet('@synod/consensus-jetstream', '{"url":"nats://ada:hunter2@nats"}', config)
  await expect(loading).rejects.toThrow('does not accept its options: there is no option url')
  await expect(loading).rejects.toMatchObject({ message: expect.not.stringContaining('hunter2') as string })
})

test.each(['{ open() {} }', 'async () => ({ open() {} })'])('a consensus package that exports %s is refused', async (value) => {
  const name = `shape-${value.length}`
  install(name, {}, `export const protocol = ${value}`)
  await expect(loadLoglet(name, '{}', config)).rejects.toThrow(`package ${name}: \`protocol\` must be a function`)
})

test.each([
  ['loglet', '{ open() {}, quorums() {} }'],
  ['protocol', '{ open() {} }'],
])('a consensus package whose `%s` export confuses a core with a loglet is refused', async (exported, made) => {
  install(`mixed-${exported}`, {}, `export const ${exported} = () => (${made})`)
  await expect(loadLoglet(`mixed-${exported}`, '{}', config)).rejects.toThrow('export a core as `protocol`')
})

test.each([
  ['transport', 'open'],
  ['store', 'create'],
  ['readSide', 'create'],
])('a package whose %s lacks the method %s is refused', async (exported, method) => {
  install(`function-${exported}`, {}, `export function ${exported}() {}`)
  await expect(loadPackage(`function-${exported}`, [exported], config)).rejects.toThrow(`must be an object with the method \`${method}\``)
})
