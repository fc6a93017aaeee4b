// Adds up vitest's JSON reports. Lists every test that failed, and prints `N passed, N failed` as the last line of the
// output of `.ci/run`.
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'

interface Report {
  readonly success: boolean
  readonly numPassedTests: number
  readonly numFailedTests: number
  readonly testResults: readonly TestFile[]
}

interface TestFile {
  readonly name: string
  readonly status: string
  /** The reason why the file did not load, or an empty string. */
  readonly message: string
  readonly assertionResults: readonly {
    readonly fullName: string
    readonly status: string
    readonly failureMessages: readonly string[]
  }[]
}

function read(path: string): Report {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Report
  } catch (error) {
    console.error(`no test report: ${String(error)}`)
    return { success: false, numPassedTests: 0, numFailedTests: 1, testResults: [] }
  }
}

function failuresOf({ name, status, message, assertionResults }: TestFile): readonly string[] {
  const file = relative('.', name)
  const tests = assertionResults.filter((test) => test.status === 'failed')
  if (tests.length === 0) return status === 'failed' ? [`${file}: ${message}`] : []
  return tests.map((test) => `${file} > ${test.fullName}\n${test.failureMessages.join('\n')}`)
}

const reports = process.argv.slice(2).map(read)
for (const failure of reports.flatMap(({ testResults }) => testResults.flatMap(failuresOf))) {
  // Print only the start of the message, which says what was expected. The step's output has the whole message.
  console.log(`failed: ${failure.slice(0, 1500)}\n`)
}
const passed = reports.reduce((sum, { numPassedTests }) => sum + numPassedTests, 0)
// If a test file does not load, vitest reports a failed suite without failed tests. Count it as one failure.
const failed = reports.reduce((sum, { success, numFailedTests }) => sum + (success ? 0 : Math.max(numFailedTests, 1)), 0)
process.exitCode = failed === 0 && passed > 0 ? 0 : 1
console.log(`${passed} passed, ${failed} failed`)
