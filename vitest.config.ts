import { globSync, readFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { loadJoinedModules } from './vitest.processes.ts'

/**
 * Patterns for the test files that start first, in order. All other files are short, and fill the gaps at the end.
 *
 * The simulation test uses any idle processor time, at a low priority. So the files that mostly wait should run while
 * it lasts.
 */
const startOrder = [
  // These files take a minute or more. All except the simulation spend much of that time waiting.
  /\/(simulation|install|chaos|bench|shell-blocks|consensus-jetstream\/test\/jetstream)\.long\.test\.ts$/,
  // These tests wait for database servers, or for the timeouts of connections.
  /\/packages\/(log-postgres|events-postgres|local-servers|transport-\w+)\/test\/.*\.long\.test\.ts$/,
  // Tests of clusters take long too, but they keep the cores busy.
  /\/apps\/event-store\/test\/(client|command-line|console|demo|docs|e2e|operations|store|supervisor)\//,
]

function rankOf({ moduleId }: TestSpecification): number {
  const rank = startOrder.findIndex((pattern) => pattern.test(moduleId))
  return rank < 0 ? startOrder.length : rank
}

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b))
  }
}

const postgresTemplates = { SYNOD_POSTGRES_TEMPLATES: join(homedir(), '.cache', 'synod', 'postgres-templates') }

/**
 * The tests are divided into vitest projects by environment rather than by package, because each project transforms the
 * sources again and starts its own workers. A test file belongs to the first environment that matches its path.
 */
const environments = [
  // These tests cover initdb itself, so they do not copy a template cluster (see templateOf in
  // packages/local-servers/src/postgres-cluster.ts).
  { path: /^packages\/local-servers\//, name: 'servers', options: {} },
  // These tests do not use the bundled modules (see vitest.processes.ts), because the installation tests have to load
  // the code that was actually installed.
  { path: /^(packages\/(?!testing\/)|tooling\/release\/)/, name: 'libraries', options: { env: postgresTemplates } },
  // This environment takes all remaining tests. They may start nodes or run commands.
  {
    path: /^/,
    name: 'programs',
    options: { env: { ...postgresTemplates, NODE_OPTIONS: loadJoinedModules }, globalSetup: ['./vitest.processes.ts'] },
  },
]

/**
 * `--mode long` runs the files named `*.long.test.ts`, `--mode speed` runs those named `*.speed.test.ts`, and any other
 * mode runs the remaining files. CONTRIBUTING.md says which tests belong where.
 */
const kindOf = (mode = ''): 'long' | 'speed' | 'everyday' => (mode === 'long' || mode === 'speed' ? mode : 'everyday')

function projectsOf(mode: string): TestProjectInlineConfiguration[] {
  const files = globSync('{apps,examples,packages,tooling}/*/test/**/*.test.ts', { cwd: import.meta.dirname })
    .map((file) => file.replaceAll(sep, '/'))
    .filter((file) => kindOf(/\.(\w+)\.test\.ts$/.exec(file)?.[1]) === kindOf(mode))
  // Test files in the same worker share their loaded modules, because reloading them for each file took minutes in
  // total. A file gets its own process if it measures memory, because garbage from other files would distort and
  // slow down the measurement. The long tests named here also get their own process, because they lower its priority,
  // fill its heap, or change its environment variables without restoring them. The tests that run Emmett get their own
  // process too, because Emmett replaces the global type parsers of `pg`.
  const isAlone = (file: string): boolean =>
    /\/(simulation|explorer|hostile-doors)\.long\./.test(file) ||
    /\/(comparison\/test\/shop|migration\.long|bench\.long)\.test/.test(file) ||
    /process\.memoryUsage|queryObjects/.test(readFileSync(join(import.meta.dirname, file), 'utf8'))
  const groups = Map.groupBy(files, (file) => environments.find(({ path }) => path.test(file))!)
  return [...groups].flatMap(([{ name, options }, ofEnvironment]) =>
    [...Map.groupBy(ofEnvironment, isAlone)].map(([isolate, include]) => ({
      extends: true,
      test: { ...options, name: isolate ? `${name}, isolated` : name, isolate, include },
    })),
  )
}

export default defineConfig(({ mode }) => ({
  test: {
    reporters: ['default', 'json'],
    outputFile: { json: `test-results/${mode}.json` },
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // A generous timeout, because conditions take longer to become true on a busy machine.
    expect: { poll: { timeout: 30_000 } },
    // Tests that measure memory call `gc` first.
    execArgv: ['--expose-gc'],
    sequence: { sequencer: LongestFirst },
    // Tests start thousands of processes, so cache the compiled code for later processes.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache') },
    // Use more workers than CI's two cores, because tests spend much of their time waiting. Long tests wait less, so
    // they get fewer workers. A test of speed needs the machine to itself.
    maxWorkers: { everyday: 4, long: 3, speed: 1 }[kindOf(mode)],
    projects: projectsOf(mode),
  },
}))
