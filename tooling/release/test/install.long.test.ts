/**
 * Publishes all packages to a registry on this machine, and uses them like somebody who has never seen this repository:
 * `npx synod start` in an empty folder, `npm install @synod/client`, and the first code example in the README.
 */
import { once } from 'node:events'
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get, type IncomingMessage } from 'node:http'
import { availableParallelism, loadavg, tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { isAlive, testDatabase } from '@synod/local-servers'
import { publint } from 'publint'
import { rolldown } from 'rolldown'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { LocalRegistry } from './local-registry.ts'
import { ProductionMachines } from './production-machines.ts'
import { clone, publishedPackages, readManifest } from './published-packages.ts'
import { UserMachine, type RunningCluster } from './user-machine.ts'

const clientBytesMax = 30_000
const readyMillisecondsMax = 30_000
const published = publishedPackages().map(({ manifest }) => manifest.name)
/** The packages with code to import. The console package contains only a web page. */
const libraries = published.filter((name) => name !== '@synod/console')
/** The first TypeScript code block in the README. */
const [, firstCode = ''] = /^```ts\n(.*?)^```$/ms.exec(readFileSync(join(clone, 'README.md'), 'utf8')) ?? []

const root = mkdtempSync(join(tmpdir(), 'synod-install-'))
let registry: LocalRegistry
let user: UserMachine
let cluster: RunningCluster | undefined

// Each step has its own time limit, because each downloads or builds a lot if the caches are empty, as they are in CI.
const setupMillisecondsMax = 600_000
beforeAll(async () => {
  registry = await LocalRegistry.start(join(root, 'registry'))
}, setupMillisecondsMax)
beforeAll(() => registry.publishAll(), setupMillisecondsMax)
beforeAll(async () => {
  user = await UserMachine.create(root, registry.url)
}, setupMillisecondsMax)

afterAll(async () => {
  await cluster?.interrupt()
  await registry?.[Symbol.asyncDispose]()
  rmSync(root, { recursive: true, force: true, maxRetries: 5 })
}, 240_000)

test('npx synod start is ready soon and prints no warning, with its data in the current folder', { timeout: 180_000 }, async () => {
  // On a machine that is busy with something else, everything takes longer.
  const busy = Math.max(1, (loadavg()[0] ?? 0) / availableParallelism())
  cluster = await user.startCluster()
  expect(cluster.printed()).not.toMatch(/warn|deprecated|experimental|error/i)
  expect(cluster.readyMilliseconds).toBeLessThan(readyMillisecondsMax * busy)
  expect(existsSync(join(user.folder, '.synod', 'cluster.json'))).toBe(true)
})

test('on the oldest Node, a page from another site cannot open a client connection', async () => {
  const headers = { origin: 'https://example.com', connection: 'Upgrade', upgrade: 'websocket' }
  const asked = get({ host: '127.0.0.1', port: running().port, path: '/connection', headers, agent: false })
  const [answer] = (await once(asked, 'response')) as [IncomingMessage]
  expect(answer.resume().statusCode).toBe(403)
})

test("the README's first code example runs with the installed client, in Node, Bun and Deno", { timeout: 180_000 }, async () => {
  const { port } = running()
  await user.run('npm', 'install', '@synod/client')
  const code = firstCode.replaceAll('127.0.0.1:2113', `127.0.0.1:${port}`).replaceAll(/127\.0\.0\.1:2114\b/g, `127.0.0.1:${port + 1}`)
  writeFileSync(join(user.folder, 'first.mts'), code)
  for (const command of [
    ['node', 'first.mts'],
    ['bun', 'first.mts'],
    ['deno', 'run', '--allow-all', 'first.mts'],
  ] as const) {
    const [program, ...parameters] = command
    const { stdout, stderr } = await user.run(program, ...parameters)
    expect(stderr).toBe('')
    expect(stdout).toMatch(/^ada enrolled\ngrace enrolled\nbarbara full\n\d+n CourseOpened \{\s*seats: 2/)
  }
})

test('the types of the installed client are complete', { timeout: 60_000 }, async () => {
  const compiler = join(clone, 'node_modules', 'typescript', 'bin', 'tsc')
  for (const modules of [['nodenext'], ['esnext', '--moduleResolution', 'bundler']]) {
    const strict = ['--strict', '--noEmit', '--target', 'es2022', '--module', ...modules]
    const { stdout } = await user.run('node', compiler, ...strict, 'first.mts').catch((error: { stdout: string }) => error)
    expect(stdout).toBe('')
  }
})

test('CommonJS code can require the client', async () => {
  const { stdout, stderr } = await user.run('node', '--print', "typeof require('@synod/client').connect")
  expect({ stdout, stderr }).toEqual({ stdout: 'function\n', stderr: '' })
})

test(`a browser loads at most ${clientBytesMax} bytes for the client`, async () => {
  const entry = join(user.folder, 'page.js')
  writeFileSync(entry, "export { connect } from '@synod/client'")
  const bundle = await rolldown({ input: entry, platform: 'browser' })
  const { output } = await bundle.generate({ format: 'esm', minify: true })
  expect(output.map(({ type }) => type)).toEqual(['chunk'])
  expect(output[0].imports).toEqual([])
  expect(gzipSync(output[0].code).length).toBeLessThan(clientBytesMax)
})

test('Ctrl-C stops every process, and npm ci deletes no data', { timeout: 480_000 }, async () => {
  const before = running()
  const { nodes } = (await (await fetch(`http://127.0.0.1:${before.port}/cluster`)).json()) as { nodes: { pid: number; version: string }[] }
  await before.interrupt()
  expect(before.printed()).toMatch(/stopped\n$/)
  expect(nodes.map(({ pid }) => isAlive(pid))).toEqual([false, false, false])
  expect(globSync(join(user.folder, '.synod', '*', 'postgres', 'postmaster.pid'))).toEqual([])

  await user.run('npm', 'install', 'synod')
  await user.run('npm', 'ci')
  const { stdout } = await user.run('npx', 'synod', '--version')
  expect(nodes.map(({ version }) => version)).toEqual(Array.from({ length: 3 }, () => stdout.trim()))
  cluster = await user.startCluster()
  const kept = await user.run('npx', 'synod', 'read', '--nodes', `http://127.0.0.1:${cluster.port}`, '--json', '--limit', '1')
  expect(JSON.parse(kept.stdout)).toMatchObject({ position: 1, type: 'CourseOpened' })
})

test('three nodes run in production as docs/operating.md says', { timeout: 480_000 }, async () => {
  await using machines = new ProductionMachines(join(root, 'production'), user)
  await machines.install()
  expect(await machines.step('n1', 'Initialise the cluster')).toMatch(/copy "cluster" and "peers" to the config of n2, n3/)
  machines.copyConfig()
  for (const id of ['n2', 'n3']) await machines.step(id, 'Initialise the cluster', (commands) => commands.replace(' --new', ''))
  await machines.createLocks()
  for (const id of machines.ids) machines.start(id)
  await machines.ready()
  const config = '--config /etc/synod/node.json'
  await machines.run('n1', `synod append course-1 CourseOpened '{"seats": 2}' ${config} --nodes ${machines.url('n2')}`)
  const read = await machines.run('n1', `synod read course-1 --json ${config} --nodes ${machines.url('n3')}`)
  expect(JSON.parse(read)).toMatchObject({ position: 1, type: 'CourseOpened' })
  expect(await machines.stop()).toEqual([0, 0, 0])
})

test('a server is installed without development tools and without the data of the demo', () => {
  const installed = globSync('node_modules/{*,@*/*}/package.json', { cwd: user.folder }).map(
    (file) => readManifest(join(user.folder, file)).name,
  )
  expect(installed).toEqual(expect.arrayContaining(['synod', '@synod/console', '@synod/log-postgres']))
  const unwanted = /^(vega-|vitest$|typescript$|fast-check$|@types\/|@synod\/(simulator|tsconfig|bench|release)$)/
  expect(installed.filter((name) => unwanted.test(name))).toEqual([])
})

test('all packages can be installed together, in a service that has old versions of the test tools', { timeout: 300_000 }, async () => {
  // Empty packages are enough, because npm looks only at their names and versions.
  for (const name of ['vitest', 'fast-check']) {
    const folder = join(root, name)
    mkdirSync(folder)
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0' }))
    await user.run('npm', 'pkg', 'set', `devDependencies.${name}=file:${folder}`)
  }
  await user.run('npm', 'install', ...published)
})

// Before Node 26, native code could get a null pointer for an empty array, and SQLite then stored NULL.
test('on the oldest Node, the stores read back empty byte arrays', { timeout: 120_000 }, async () => {
  await using database = await testDatabase()
  const code = `
    import { postgresLogStore } from '@synod/log-postgres'
    import { sqliteLogStore } from '@synod/log-sqlite'
    const empty = new Uint8Array(new ArrayBuffer(0))
    for (const create of [() => sqliteLogStore({ file: 'log.db' }), () => postgresLogStore({ connectionString: process.argv[1] })]) {
      const [first, second] = [create(), create()]
      await first.open('n1')
      await first.write([{ op: 'meta', epoch: 1, key: 'k', value: empty }, { op: 'slot', epoch: 1, index: 1, header: empty, entry: empty }])
      await first.close()
      const { setBack, epochs: [{ meta, window }] } = await second.open('n1')
      console.log(setBack, meta.size, window.length)
      await second.close()
    }`
  const { stdout } = await user.run('node', '--input-type=module', '--eval', code, database.connectionString)
  expect(stdout).toBe('undefined 1 1\n'.repeat(2))
})

test.each(libraries)('%s has correct entry points, and source maps that lead to its sources', async (name) => {
  const folder = join(user.folder, 'node_modules', name)
  const { messages } = await publint({ pkgDir: folder, pack: false, level: 'warning' })
  expect(messages).toEqual([])
  const maps = globSync(join(folder, 'dist', '**', '*.map'))
  expect(maps.length).toBeGreaterThan(0)
  const missing = maps.filter((file) => {
    const { sources } = JSON.parse(readFileSync(file, 'utf8')) as { sources: string[] }
    return !sources.every((source) => existsSync(resolve(dirname(file), source)))
  })
  expect(missing).toEqual([])
})

function running(): RunningCluster {
  if (cluster === undefined) throw new Error('the cluster did not start')
  return cluster
}
