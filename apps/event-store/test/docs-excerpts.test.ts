/**
 * Checks every code block in the documentation. A TypeScript block must match the tested file that is linked above it,
 * unless a test runs the whole page. Commands and their options must exist. JSON must be valid, and so must a node's
 * configuration. `docs/shell-blocks.long.test.ts` also runs the commands of some pages.
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { nodeConfigSchema } from '../src/config/node-config.ts'
import { blocksOf, clone, pages, type CodeBlock } from './docs/code-blocks.ts'
import { commandProblems } from './docs/command-problems.ts'

/**
 * The pages whose TypeScript is run by other tests: `client/docs.test.ts`, `projections/docs.test.ts`,
 * `tracing/trace.test.ts`, and the tests of `examples/course-enrolment`.
 */
const run = ['docs/client.md', 'docs/projections.md', 'docs/tracing.md', 'README.md']

const blocks = pages.flatMap(blocksOf)

test('no code block evades the checks by using an alias of its language', () => {
  expect(blocks.length).toBeGreaterThan(100)
  const evading = /^(typescript|tsx|js|javascript|mjs|bash|shell|console|zsh|jsonc|json5)$/
  expect(blocks.filter(({ language, code }) => evading.test(language) || (language === '' && /^(npx|pnpm|synod) /m.test(code)))).toEqual([])
})

test.each(pages.filter((page) => !run.includes(page) && blocks.some((block) => block.page === page && block.language === 'ts')))(
  'the code in %s is identical to its source files',
  (page) => {
    expect(blocks.filter((block) => block.page === page && block.language === 'ts' && !isExcerpt(block))).toEqual([])
  },
)

test('all documented commands and their options exist', () => {
  const problems = blocks
    .filter(({ language }) => language === 'sh')
    .flatMap(({ page, code }) => commandProblems(code).map((each) => `${page}: ${each}`))
  expect(problems).toEqual([])
})

test('the dependencies are installed before packages are built, because pnpm does that by itself only for scripts', () => {
  const building = blocks.filter(({ code }) => / (pack --pack-destination|--recursive publish) /.test(code))
  expect(building).not.toEqual([])
  expect(building.filter(({ code }) => !code.includes('npx -y pnpm@12 install\n')).map(({ page }) => page)).toEqual([])
})

test('JSON is valid, and the configuration of a node is accepted', () => {
  const json = blocks.filter(({ language }) => language === 'json')
  expect(json.filter(({ code }) => !isJson(code))).toEqual([])
  const configs = json.map(({ code }) => JSON.parse(code) as object).filter((value) => 'readSide' in value)
  // `synod init --new` adds the id of the cluster.
  const results = configs.map((config) => nodeConfigSchema.safeParse({ cluster: '0'.repeat(32), ...config }))
  expect(results.map(({ error }) => error?.message)).toEqual([undefined])
})

function isJson(code: string): boolean {
  try {
    JSON.parse(code)
    return true
  } catch {
    return false
  }
}

function isExcerpt({ page, source, code }: CodeBlock): boolean {
  if (source === undefined) return false
  const file = join(clone, dirname(page), source)
  if (!existsSync(file)) return false
  const text = readFileSync(file, 'utf8')
  // An excerpt from inside a class or function is indented less on the page than in the file.
  return [0, 2, 4].some((width) => text.includes(code.replaceAll(/^(?=.)/gm, ' '.repeat(width))))
}
