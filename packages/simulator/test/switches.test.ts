/** Tests that every planted fault fits its switches, and that switches survive refactorings. */
import { globSync, readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { canaries, changedText, faults, pendingFaults, plantable, switchesIn, SwitchError, toChange } from '@synod/simulator/mutants'
import { describe, expect, test } from 'vitest'
import { typeErrorsOf } from './replacement-types.ts'

const root = join(import.meta.dirname, '../../..')
const textOf = (file: string): string => readFileSync(file, 'utf8')

describe('the list of planted faults', () => {
  const switches = globSync(join(root, '{apps,packages}/*/src/**/*.ts')).flatMap((file) =>
    switchesIn(textOf(file)).map(({ name }) => ({ name, file })),
  )
  const fileOf = new Map(switches.map(({ name, file }) => [name, file]))
  const changes = plantable.flatMap((fault) => fault.changes)

  test('has not shrunk, has no duplicate names, and has changes and killers for each fault', () => {
    expect(faults.length).toBeGreaterThanOrEqual(150)
    const names = [...plantable, ...pendingFaults].map(({ name }) => name)
    expect(new Set(names).size).toBe(names.length)
    expect([...faults, ...canaries].filter((fault) => fault.changes.length === 0 || fault.killers.length === 0)).toEqual([])
  })

  test('uses every switch, and each switch occurs in the source exactly once', () => {
    expect(switches.map(({ name }) => name).toSorted()).toEqual([...new Set(changes.map(({ switchName }) => switchName))].toSorted())
  })

  test('has replacements that fit their expressions and give valid code', () => {
    const misfits = changes.flatMap((change) => {
      try {
        stripTypeScriptTypes(changedText(textOf(fileOf.get(change.switchName)!), change)!)
        return []
      } catch (error) {
        return `${change.switchName}: ${String(error)}`
      }
    })
    expect(misfits).toEqual([])
  })

  test('has replacements without type errors', async () => {
    const files = Map.groupBy(changes, ({ switchName }) => fileOf.get(switchName)!)
    expect(await typeErrorsOf([...files].map(([file, ofFile]) => ({ file, text: textOf(file), changes: ofFile })))).toEqual([])
  })

  test('names its tests by the beginnings of their titles', () => {
    // The titles of these faults' tests are put together at run time, so only `pnpm mutants` can check them.
    const unchecked = new Set([
      'certificate-unread',
      'cluster-unchecked',
      'condition-after-one-early',
      'condition-after-one-late',
      'epoch-unchecked',
      'fast-recovery-chooses-freely',
      'fast-recovery-forgets-the-silent',
      'incarnation-unchecked',
      'lagging-node-delivers-personal-data',
      'large-writes-take-no-time',
      'lost-file-of-the-journal-believed',
      'member-speaks-for-another',
      'older-vote-counts-as-applied',
      'personal-data-read-ahead',
      'reader-caches-an-outdated-stream',
      'reclaimed-before-every-voter-has-it',
      'second-vote-in-a-fast-round',
      'set-back-store-votes',
      'snapshot-page-unchecked',
      'state-of-another-log-accepted',
      'stream-barrier-asks-nobody',
      'wall-clocks-move-retention-time',
    ])
    const suites = globSync(join(root, 'packages/*/src/conformance/**/*.ts')).map(textOf)
    const missing = plantable
      .filter(({ name }) => !unchecked.has(name))
      .flatMap(({ killers }) => killers.filter((killer) => killer.by === 'test'))
      .filter(({ folder, file, test: title }) => {
        const texts = [textOf(join(root, folder, 'test', file)), ...suites]
        return !texts.some((text) => ["'", '"', '`'].some((quote) => text.includes(quote + title)))
      })
    expect(missing).toEqual([])
  })

  test('is the same as the list in docs/planted-faults.md', () => {
    const page = textOf(join(root, 'docs/planted-faults.md'))
    const listed = [...page.matchAll(/^\| `([a-z0-9-]+)` \|([^|]*)/gm)].map(([, name, rule]) => `${name}: ${rule!.trim()}`)
    expect(listed.toSorted()).toEqual([...faults, ...pendingFaults].map(({ name, breaks }) => `${name}: ${breaks}`).toSorted())
  })
})

test('the type check of replacements notices what a refactoring has broken', async () => {
  const broken = {
    'out-of-scope': 'other',
    'renamed-like-a-built-in': 'now',
    'renamed-property': 'ballot.round',
    literal: '{ round: 2 }',
    constant: '(ballot = $)',
  }
  const replacements = Object.entries({ ...broken, sound: '{ number: ballot.number + 1 }' })
  const uses = replacements.map(([name]) => `console.log(/* @fault ${name} */ ballot)\n`).join('')
  const file = join(import.meta.dirname, 'refactored.ts')
  const errors = await typeErrorsOf([
    {
      file,
      text: `import { x } from './moved.ts'\nexport const f = (other: number) => other\nconst ballot = { number: 1 }\n${uses}`,
      changes: replacements.map(([switchName, replacement]) => ({ switchName, replacement })),
    },
  ])
  expect(errors.map((error) => error.split(':')[0])).toEqual([file, ...Object.keys(broken)])
})

describe('a switch', () => {
  /** Returns the value of the last statement of `code`, after the switch `s` has been replaced. */
  const run = (code: string, line: string): unknown => runInNewContext(changedText(code, toChange(`switch s: ${line}`)!)!)

  test.each([
    ['as it was written', 'const [a, b] = [1, 1]\n// @fault s\nif (a > b) "yes"; else "no"'],
    ['renamed', 'const [low, high] = [1, 1]\n// @fault s\nif (low > high) "yes"; else "no"'],
    ['with other operands', 'const one = () => 1\n// @fault s\nif (one() + 1 > 2 * one()) "yes"; else "no"'],
    ['on several lines, below another comment', '// @fault s\n// Größer ⇒ “yes”.\nif (\n  1 >\n  1\n)\n  "yes"\nelse "no"'],
    ['extracted into a constant', '// @fault s\nconst isAbove = 1 > 1\nisAbove ? "yes" : "no"'],
    ['extracted into a function', 'function isAbove(a, b) {\n// @fault s\nreturn a > b\n}\nisAbove(1, 1) ? "yes" : "no"'],
    ['merged into a larger condition', 'if (/* @fault s */ 1 > 1 && 2 > 1) "yes"; else "no"'],
  ])('has the same effect on a comparison %s', (_, code) => {
    expect(runInNewContext(code)).toBe('no')
    expect(run(code, '$1 > $2 becomes $1 >= $2')).toBe('yes')
  })

  test.each([
    ['keeps the precedence of the expression', '// @fault s\nconst x = 1 + 2\nx', '$ * 2', 6],
    ['numbers all operands of a chain', '// @fault s\nconst x = 1 ?? 2 ?? 3\nx', '$1 ?? $2 ?? $3 becomes $3', 3],
    ['looks through a negation', '// @fault s\nconst x = !isNaN(7)\nx', '!($callee($1)) becomes $1', 7],
    ['calls a method on its object', '// @fault s\nconst x = [4, 5].at(0)\nx', '$callee(1) + $receiver.length', 7],
    ['changes the value of a shorthand property', 'const a = 1\nconst x = { /* @fault s */ a }\nx.a', '$ + 1', 2],
    ['does not join a statement to the line before it', 'let x = 1\n// @fault s\nx = 2\nx', '$1 = $2 becomes $1 = 3', 3],
    ['leaves placeholders in strings alone', '// @fault s\nconst x = 1\nx', "'$1'", '$1'],
  ])('%s', (_, code, replacement, value) => {
    expect(run(code, replacement)).toBe(value)
  })

  test.each([
    ['inverted', 'a >= b', '$1 >= $2'],
    ['negated', '!(a < b)', '!($1 < $2)'],
    ['replaced by a helper', 'isBelow(a, b)', '$callee($1, $2)'],
    ['given another condition', 'a < b && c', '$1 && $2'],
  ])('refuses a comparison that was %s, because its operands now mean something else', (_, condition, form) => {
    expect(() => run(`// @fault s\nif (${condition}) f()`, '$1 < $2 becomes $1 <= $2')).toThrow(
      new SwitchError(`the expression at the switch s now has the form ${form}, but its fault was written for $1 < $2`),
    )
  })

  test('marks the value of an exported constant', () => {
    expect(changedText('// @fault s\nexport const x = 1', { switchName: 's', replacement: '2' })).toContain('export const x = (2)')
  })

  test('can be decorated by two faults', () => {
    const decorate = (text: string): string => changedText(text, { switchName: 's', replacement: 'decorators.f($)' })!
    expect(decorate(decorate('// @fault s\nconst x = 1')).match(/^import/gm)).toHaveLength(1)
  })

  test('is found only by its whole name', () => {
    expect(changedText('// @fault s-2\nconst x = 1', { switchName: 's', replacement: '2' })).toBeUndefined()
  })

  test.each([
    ['// @fault s\nconst x = y', 'the expression at the switch s has no $1'],
    ['// @fault s\nconst x = y + 1', 'a fault uses $1, so its line has to begin with "switch s: $1 + $2 becomes"'],
    ['// @fault s\nfunction f() {}', 'the switch s is not followed by an expression'],
    ['f()\n// @fault s\n', 'the switch s is not followed by an expression'],
  ])('that does not fit %j is an error', (code, message) => {
    expect(() => run(code, '$1')).toThrow(new SwitchError(message))
  })
})
