/** Runs the TypeScript compiler on the replacements of planted faults, each in the scope of its switch. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { changedText, switchesIn, type Change } from '@synod/simulator/mutants'
import { API } from 'typescript/async'
import { createFileSystemLayer } from 'typescript/fs'

interface Module {
  readonly file: string
  readonly text: string
  readonly changes: readonly Change[]
}

const root = join(import.meta.dirname, '../../..')
const decorators = join(root, 'packages/simulator/src/mutants/decorators.ts')
const cannotFindModule = 2307
const config = join(import.meta.dirname, 'tsconfig.replacements.json')

/** Returns the errors as `<switch>: <message>`. The changed modules and the config exist only in memory. */
export async function typeErrorsOf(modules: readonly Module[]): Promise<string[]> {
  const texts = new Map(modules.map((module) => [module.file, withAllReplacements(module)]))
  const compilerOptions = { rootDir: root, paths: { [pathToFileURL(decorators).href]: [decorators] } }
  const configText = JSON.stringify({ extends: '@synod/tsconfig/test.json', files: [...texts.keys()], include: [], compilerOptions })
  const fileSystem = createFileSystemLayer([[config, configText], ...texts])
  const api = new API({ cwd: root })
  try {
    const { program } = (await api.createSnapshot({ openProjects: [config], fileSystem })).getConfiguredProject(config)!
    const errors: string[] = []
    for (const [file, text] of texts)
      for (const { pos, code, text: message } of await program.getSemanticDiagnostics(file)) {
        // Errors outside a replacement do not count, because they are only a side effect: the added code can prevent
        // type narrowing. But a missing module always counts, because everything imported from it would have the type
        // `any`.
        const name = code === cannotFindModule ? file : switchAt(text, pos)
        if (name !== undefined) errors.push(`${name}: ${message}`)
      }
    return errors
  } finally {
    await api.close()
  }
}

/**
 * Puts each replacement in front of its marked expression, between `<name>` and `</>`. The marked expression stays, so
 * that one fault's replacement does not change the types that another replacement sees.
 */
function withAllReplacements({ text, changes }: Module): string {
  // Inner switches come first, because a replacement may copy the switches inside its expression.
  const changedModule = switchesIn(text).reduceRight((changed, { name }) => {
    const ofSwitch = changes.filter(({ switchName }) => switchName === name)
    const tries = ofSwitch.map(({ replacement }) => `Math.random() > 1 && void (/*<${name}>*/ ${compared(replacement)} /*</>*/), `)
    const formed = ofSwitch.find(({ form }) => form !== undefined)
    return changedText(changed, { ...formed, switchName: name, replacement: `${tries.join('')}$` })!
  }, text)
  return `${changedModule}\ndeclare function isLike<T>(marked: T, replacement: Partial<NoInfer<T>>): void\n`
}

/**
 * If the replacement is an object literal, makes the compiler compare its properties with those of the marked
 * expression. Other replacements are not compared, because many of them legitimately have a different type, for example
 * in a condition.
 */
function compared(replacement: string): string {
  return replacement.startsWith('{') ? `isLike($, ${replacement})` : replacement
}

/** Returns the name of the innermost switch whose replacement contains the offset. */
function switchAt(text: string, offset: number): string | undefined {
  const open: string[] = []
  for (const [, name] of text.slice(0, offset).matchAll(/\/\*<([\w/-]+)>\*\//g)) {
    if (name === '/') open.pop()
    else open.push(name!)
  }
  return open.at(-1)
}
