/**
 * Tests start thousands of Node processes, which would spend most of their processor time loading some 900 small
 * modules. This global set-up bundles the modules of the app and its packages into a few files. The processes that
 * tests start load these files instead, because `loadJoinedModules` is in their `NODE_OPTIONS`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { rolldown, type OutputChunk, type Plugin } from 'rolldown'
import type { TestProject } from 'vitest/node'

const root = import.meta.dirname
const folder = join(root, 'node_modules', '.cache', 'synod-processes')
const register = join(folder, 'register.mjs')
const keptMilliseconds = 24 * 60 * 60 * 1000

export const loadJoinedModules = `--import=${pathToFileURL(register).href}`

/** Several vitest projects use this set-up, but it only needs to run once per test run. */
const shared = globalThis as { synodProcesses?: Promise<void> }

export function setup(project: TestProject): Promise<void> {
  project.onTestsRerun(joinModules)
  return (shared.synodProcesses ??= joinModules())
}

async function joinModules(): Promise<void> {
  const bundle = await rolldown({
    input: entries(),
    platform: 'node',
    plugins: [keepPlaces],
    // The processes that tests start never load these modules. The first two are imported by the conformance suites,
    // and `pg-native` is an optional dependency of `pg`.
    external: ['vitest', 'fast-check', 'pg-native'],
    logLevel: 'silent',
  })
  // The file names contain a content hash. This avoids overwriting the files of another test run that is still in
  // progress.
  const { output } = await bundle.generate({ entryFileNames: '[name]-[hash].mjs', chunkFileNames: '[name]-[hash].mjs' })
  await bundle.close()
  const chunks = output.filter((file): file is OutputChunk => file.type === 'chunk')
  mkdirSync(folder, { recursive: true })
  removeOld(new Set(chunks.map(({ fileName }) => fileName)))
  for (const { fileName, code } of chunks) if (!existsSync(join(folder, fileName))) write(join(folder, fileName), code)
  const places = chunks
    .filter(({ isEntry }) => isEntry)
    .map(({ facadeModuleId, fileName }) => [facadeModuleId ?? '', join(folder, fileName)].map((path) => pathToFileURL(path).href))
  write(register, registration(places))
}

/** Returns the programs of the app, and every export of the packages in `packages/` that the app depends on. */
function entries(): string[] {
  const app = join(root, 'apps', 'event-store')
  const { dependencies } = manifestOf(app)
  const exported = Object.keys(dependencies)
    .filter((name) => name.startsWith('@synod/') && name !== '@synod/console')
    .flatMap((name) => {
      const packageRoot = join(root, 'packages', name.slice('@synod/'.length))
      return Object.values(manifestOf(packageRoot).exports).map((file) => join(packageRoot, file))
    })
  return [...['main.ts', 'testing/index.ts', 'testing/cluster-process.ts'].map((file) => join(app, 'src', file)), ...exported]
}

function manifestOf(packageRoot: string): { dependencies: Record<string, string>; exports: Record<string, string> } {
  return JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as ReturnType<typeof manifestOf>
}

/**
 * Our modules locate other files relative to their own path, so `import.meta` has to keep pointing to the source file.
 */
const keepPlaces: Plugin = {
  name: 'keep-places',
  transform(code, id) {
    if (!id.endsWith('.ts') || !code.includes('import.meta.')) return null
    const places = { dirname: dirname(id), filename: id, url: pathToFileURL(id).href }
    return code.replaceAll(/\bimport\.meta\.(dirname|filename|url)\b/g, (_, name: keyof typeof places) => JSON.stringify(places[name]))
  },
}

/**
 * Returns the source of a module that redirects imports to the bundled modules. Two kinds of processes are not
 * redirected, and load the sources as usual. The first kind is any process with `--import` among its own arguments,
 * because it may plant a fault. The second kind is the vitest workers, which get the same `NODE_OPTIONS`.
 */
function registration(places: readonly (readonly string[])[]): string {
  return `import { registerHooks } from 'node:module'
const joined = new Map(${JSON.stringify(places)})
const mayPlant = process.execArgv.some((argument) => argument.startsWith('--import'))
if (!mayPlant && !process.argv[1]?.includes('/vitest/dist/')) {
  registerHooks({
    resolve(specifier, context, nextResolve) {
      const found = joined.has(specifier) ? { url: specifier } : nextResolve(specifier, context)
      const url = joined.get(found.url)
      return url === undefined ? found : { url, format: 'module', shortCircuit: true }
    },
  })
}
`
}

function write(path: string, text: string): void {
  const unfinished = `${path}.${process.pid}`
  writeFileSync(unfinished, text)
  renameSync(unfinished, path)
}

function removeOld(current: ReadonlySet<string>): void {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name)
    if (!current.has(name) && path !== register && Date.now() - statSync(path).mtimeMs > keptMilliseconds) rmSync(path, { force: true })
  }
}
