/**
 * A process that runs tests of one file with vitest. The given faults are planted in the modules that the tests load.
 */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createVitest } from 'vitest/node'
import { FaultPlanter } from './fault-planter.ts'
import { firstLine } from './trial.ts'

export interface TestTask {
  /** The folder of the package, relative to the root of the repository. */
  readonly folder: string
  /** The file, relative to the `test` folder of the package. */
  readonly file: string
  readonly titles: readonly string[]
  readonly faultsPlanted: readonly string[]
}

export interface TestReport {
  /** The full titles of the tests that passed, including the titles of their groups. */
  readonly passed: readonly string[]
  readonly failed: readonly { readonly title: string; readonly message: string }[]
  /** Errors that occurred outside the tests while they ran. */
  readonly outside: readonly string[]
  /**
   * The reasons why the result is not valid: the test file cannot be loaded, or it never imports a module that a fault
   * changes.
   */
  readonly problems: readonly string[]
}

const repositoryFolder = fileURLToPath(new URL('../../../../', import.meta.url))
const testMsMax = 60_000
const pollMsMax = 10_000

// Exit when the parent process ends.
process.once('disconnect', () => process.exit(1))
process.once('message', (task: TestTask) => {
  run(task).then(
    (report) => process.send?.(report, () => process.exit()),
    (error: unknown) => {
      console.error(error)
      process.exit(1)
    },
  )
})

async function run({ folder, file, titles, faultsPlanted }: TestTask): Promise<TestReport> {
  const planter = new FaultPlanter(faultsPlanted)
  const problems: string[] = []
  const plugin = {
    name: 'synod:planted-faults',
    enforce: 'pre' as const,
    transform: (code: string) => ({ code: planter.apply(code), map: null }), // no source map, so line numbers may be wrong
  }
  const root = join(repositoryFolder, folder)
  const vitest = await createVitest(
    'test',
    {
      config: false,
      root,
      watch: false,
      include: ['test/**/*.test.ts'],
      pool: 'threads',
      fileParallelism: false,
      reporters: [{}],
      fsModuleCache: false, // with this cache, other runs would get the changed modules
      testTimeout: testMsMax,
      hookTimeout: testMsMax,
      // With the default of one second, tests of correct code would fail on a busy machine.
      expect: { poll: { timeout: pollMsMax } },
      testNamePattern: new RegExp(titles.map((title) => title.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)).join('|')),
    },
    { plugins: [plugin] },
  )
  const { testModules, unhandledErrors } = await vitest.start([join(root, 'test', file)])
  const tests = testModules.flatMap((module) => [...module.children.allTests()])
  for (const module of testModules) problems.push(...module.errors().map(({ message }) => firstLine(message)))
  for (const suite of testModules.flatMap((module) => [...module.children.allSuites()]))
    problems.push(...suite.errors().map(({ message }) => firstLine(message)))
  const failed = tests
    .filter((test) => test.result().state === 'failed')
    .map((test) => ({ title: test.fullName, message: messageIn(test.result().errors?.[0] ?? '') }))
  const missing = planter.missingSwitches.join(', ')
  if (problems.length === 0 && missing !== '') problems.push(`it loads no module with the switch ${missing}`)
  const passed = tests.filter((test) => test.result().state === 'passed').map((test) => test.fullName)
  await vitest.close()
  return { passed, failed, outside: unhandledErrors.map(messageIn), problems }
}

/**
 * Returns the first line of an error and of each of its causes. A failed property test gives its reason only in a
 * cause.
 */
function messageIn(error: unknown): string {
  if (typeof error !== 'object' || error === null || !('message' in error)) return firstLine(String(error))
  const message = firstLine(String(error.message))
  return 'cause' in error && error.cause !== undefined ? `${message}: ${messageIn(error.cause)}` : message
}
