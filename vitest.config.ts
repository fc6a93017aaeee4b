import { globSync, readFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { loadJoinedModules } from './vitest.processes.ts'

/**
 * Returns when a file begins. The seeds keep every core busy for minutes, with a low priority, and the installation
 * mostly waits for minutes. Then come clusters, which also take long. All other files are short, and fill the gaps at
 * the end.
 */
function placeOf({ moduleId }: TestSpecification): number {
  if (/\/(simulation|install)\.long\.test\.ts$/.test(moduleId)) return 0
  return /\/apps\/event-store\/test\/(client|command-line|console|demo|e2e|operations)\//.test(moduleId) ? 1 : 2
}

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => placeOf(a) - placeOf(b))
  }
}

const postgresTemplates = { SYNOD_POSTGRES_TEMPLATES: join(homedir(), '.cache', 'synod', 'postgres-templates') }

/**
 * There is one project for each environment, not for each package, because every project transforms the sources again
 * and starts its own workers. A test file belongs to the first environment that matches its path.
 */
const environments = [
  // The tests of initdb itself use no template (see templateOf in packages/local-servers/src/postgres-cluster.ts).
  { path: /^packages\/local-servers\//, name: 'servers', options: {} },
  // The tests of an installation have to load what was installed.
  { path: /^(packages\/(?!testing\/)|tooling\/release\/)/, name: 'libraries', options: { env: postgresTemplates } },
  // All other tests may start nodes or commands.
  {
    path: /^/,
    name: 'programs',
    options: { env: { ...postgresTemplates, NODE_OPTIONS: loadJoinedModules }, globalSetup: ['./vitest.processes.ts'] },
  },
]

/**
 * `--mode long` runs the files named `*.long.test.ts`: simulated seeds, planted faults, and clusters under faults for
 * minutes.
 */
function projectsOf(mode: string): TestProjectInlineConfiguration[] {
  const isLong = mode === 'long'
  const files = globSync('{apps,examples,packages,tooling}/*/test/**/*.test.ts', { cwd: import.meta.dirname })
    .map((file) => file.replaceAll(sep, '/'))
    .filter((file) => file.endsWith('.long.test.ts') === isLong)
  // The files of a worker share their modules, because loading them again for each file took minutes in total. A file
  // gets its own process if it is long, or if it measures memory, which the garbage of other files would disturb.
  const isAlone = (file: string): boolean => isLong || readFileSync(join(import.meta.dirname, file), 'utf8').includes('process.memoryUsage')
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
    passWithNoTests: true,
    reporters: ['default', 'json'],
    outputFile: { json: `test-results/${mode}.json` },
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // On a busy machine, the condition that a test waits for may take longer.
    expect: { poll: { timeout: 30_000 } },
    sequence: { sequencer: LongestFirst },
    // Tests start thousands of processes, so keep compiled code for the next ones.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache') },
    // This may be more than the number of cores, because clusters spend most of their time waiting, and one worker runs
    // the seeds.
    maxWorkers: 3,
    projects: projectsOf(mode),
  },
}))
