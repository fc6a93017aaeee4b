/** Tests that every planted fault fits its switches, and that switches survive refactorings. */
import { globSync, readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { canaries, changedText, faults, faultsNotYet, plantable, switchesIn, SwitchError } from '@synod/simulator/mutants'
import { parseSync, Visitor } from 'oxc-parser'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const decoratorsFile = join(root, 'packages/simulator/src/mutants/decorators.ts')
const textOf = (file: string): string => readFileSync(file, 'utf8')

describe('the list of planted faults', () => {
  const switches = globSync(join(root, '{apps,packages}/*/src/**/*.ts')).flatMap((file) =>
    switchesIn(textOf(file)).map(({ name }) => ({ name, file })),
  )
  const fileOf = new Map(switches.map(({ name, file }) => [name, file]))
  const changes = plantable.flatMap((fault) => fault.changes)

  test('has not shrunk, has no name twice, and has changes and killers for each fault', () => {
    expect(faults.length).toBeGreaterThanOrEqual(150)
    const names = [...plantable, ...faultsNotYet].map(({ name }) => name)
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

  // Nobody checks the types of a replacement. Without this test, a renamed property would silently become undefined.
  test('has replacements that use no name which the product no longer has', () => {
    const stale = changes.flatMap(({ switchName, replacement }) => {
      const file = replacement.startsWith('decorators.') ? decoratorsFile : fileOf.get(switchName)!
      const { variables, properties } = productNamesIn(replacement)
      // A variable has to be in the module itself. A property can also be declared in a module that it imports.
      const missing = [...missingIn([file], variables), ...missingIn([file, ...importsOf(file)], properties)]
      return missing.map((name) => `${switchName}: ${name}`)
    })
    expect(stale).toEqual([])
  })

  test('is the same as the list in docs/planted-faults.md', () => {
    const page = textOf(join(root, 'docs/planted-faults.md'))
    const named = [...page.matchAll(/^\| `([a-z0-9-]+)` \|/gm)].map(([, name]) => name!)
    expect(named.toSorted()).toEqual([...faults, ...faultsNotYet].map(({ name }) => name).toSorted())
  })
})

/** Returns the names in some code. `properties` are the names after a dot, and `parameters` those of arrow functions. */
function namesIn(code: string): Record<'all' | 'properties' | 'parameters', Set<string>> {
  const names = { all: new Set<string>(), properties: new Set<string>(), parameters: new Set<string>() }
  new Visitor({
    Identifier: ({ name }) => void names.all.add(name),
    PrivateIdentifier: ({ name }) => void names.all.add(`#${name}`),
    MemberExpression({ computed, property }) {
      if (!computed && property.type === 'Identifier') names.properties.add(property.name)
    },
    ArrowFunctionExpression({ params }) {
      for (const param of params) {
        const binding = param.type === 'RestElement' ? param.argument : param
        if (binding.type === 'Identifier') names.parameters.add(binding.name)
      }
    },
  }).visit(parseSync('code.ts', code).program)
  return names
}

/** Returns the names in a replacement that belong neither to JavaScript nor to the replacement itself. */
function productNamesIn(replacement: string): Record<'variables' | 'properties', string[]> {
  const builtIns = [globalThis, Object, Math, Date, Map, Promise, Symbol, Reflect, Function.prototype, [], new Set(), Promise.resolve()]
  const { all, properties, parameters } = namesIn(`(${replacement})`)
  const names = [...all.difference(parameters)].filter(
    (name) => !/^\$|^decorators$/.test(name) && !builtIns.some((object) => name in object),
  )
  return { variables: names.filter((name) => !properties.has(name)), properties: names.filter((name) => properties.has(name)) }
}

function missingIn(files: readonly string[], names: readonly string[]): string[] {
  return names.filter((name) => !files.some((file) => namesIn(textOf(file)).all.has(name)))
}

function importsOf(file: string): string[] {
  return [...textOf(file).matchAll(/ from '(\.[^']+)'/g)].map(([, path]) => join(file, '..', path!))
}

describe('a switch', () => {
  /** Returns the value of the last statement of `code`, after the switch `s` has been replaced. */
  const run = (code: string, replacement: string): unknown => runInNewContext(changedText(code, { switchName: 's', replacement })!)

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
    expect(run(code, '$1 >= $2')).toBe('yes')
  })

  test.each([
    ['keeps the precedence of the expression', '// @fault s\nconst x = 1 + 2\nx', '$ * 2', 6],
    ['numbers all operands of a chain', '// @fault s\nconst x = 1 ?? 2 ?? 3\nx', '$3', 3],
    ['looks through a negation', '// @fault s\nconst x = !isNaN(7)\nx', '$1', 7],
    ['calls a method on its object', '// @fault s\nconst x = [4, 5].at(0)\nx', '$callee(1) + $receiver.length', 7],
    ['changes the value of a shorthand property', 'const a = 1\nconst x = { /* @fault s */ a }\nx.a', '$ + 1', 2],
    ['does not join a statement to the line before it', 'let x = 1\n// @fault s\nx = 2\nx', '$1 = 3', 3],
    ['leaves placeholders in strings alone', '// @fault s\nconst x = 1\nx', "'$1'", '$1'],
  ])('%s', (_, code, replacement, value) => {
    expect(run(code, replacement)).toBe(value)
  })

  test('is found only by its whole name', () => {
    expect(changedText('// @fault s-2\nconst x = 1', { switchName: 's', replacement: '2' })).toBeUndefined()
  })

  test.each([
    ['// @fault s\nconst x = y', 'the expression at the switch s has no $1'],
    ['// @fault s\nfunction f() {}', 'the switch s is not followed by an expression'],
    ['f()\n// @fault s\n', 'the switch s is not followed by an expression'],
  ])('that does not fit %j is an error', (code, message) => {
    expect(() => run(code, '$1')).toThrow(new SwitchError(message))
  })
})
