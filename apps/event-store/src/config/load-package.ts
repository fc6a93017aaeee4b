/**
 * Loads the packages that a config file names. A package name is resolved first from the folder of the config file, and
 * then from this app, which ships with some packages. So a package that is installed beside the config file takes
 * precedence.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire, findPackageJSON } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ConfigError } from './config-error.ts'

const namesListedMax = 10
/** The method that each factory must have. `loadLoglet` checks the exports of consensus packages. */
const factoryMethods: Readonly<Record<string, string>> = { transport: 'open', store: 'create', readSide: 'create' }

export interface LoadedExport {
  /** The name under which the package exports the value. */
  readonly name: string
  /** The exported value. The caller knows what type its port requires. */
  readonly value: unknown
}

/**
 * Loads a package, and returns the first export that it finds among the names in `exported`. Throws a ConfigError
 * `package_…` if that fails.
 */
export async function loadPackage(name: string, exported: readonly string[], fromFile: string): Promise<LoadedExport> {
  const path = resolvePackage(name, fromFile)
  let loaded: Record<string, unknown>
  try {
    loaded = (await import(pathToFileURL(path).href)) as Record<string, unknown>
  } catch (cause) {
    throw new ConfigError('package_failed', `package ${name} (${path}) cannot be loaded: ${(cause as Error).message}`, { cause })
  }
  // Node.js cannot detect every export of a CommonJS package, but the default export has all of them.
  loaded = { ...(loaded.default as object | undefined), ...loaded }
  const found = exported.find((candidate) => loaded[candidate] !== undefined)
  if (found === undefined) {
    const names = listed(Object.keys(loaded))
    throw new ConfigError(
      'package_export_missing',
      `package ${name} (${path}) has no export \`${exported.join('` or `')}\` (it has ${names}): use a package that provides this export`,
    )
  }
  const [value, method] = [loaded[found], factoryMethods[found]]
  if (method !== undefined && typeof (value as Record<string, unknown> | null)?.[method] !== 'function')
    throw new ConfigError('package_failed', `package ${name} (${path}): \`${found}\` must be an object with the method \`${method}\``)
  return { name: found, value }
}

function listed(names: readonly string[]): string {
  if (names.length === 0) return 'nothing'
  const more = names.length - namesListedMax
  return names.slice(0, namesListedMax).join(', ') + (more > 0 ? ` and ${more} more` : '')
}

function resolvePackage(name: string, fromFile: string): string {
  const failures: string[] = []
  for (const base of [resolve(fromFile), import.meta.filename]) {
    try {
      return resolveFrom(name, base)
    } catch (error) {
      failures.push((error as Error).message.split('\n')[0] ?? '')
    }
  }
  // Node.js remembers that a package is missing, so a running process may not find the package after it is installed.
  throw new ConfigError(
    'package_not_found',
    `package ${name} was not found from ${dirname(resolve(fromFile))} or from the app: correct its name, or install it and restart the node (${failures[0]})`,
  )
}

function resolveFrom(name: string, base: string): string {
  if (name.startsWith('.') || name.startsWith('/')) return resolvePath(resolve(dirname(base), name), base)
  try {
    return createRequire(base).resolve(name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_PACKAGE_PATH_NOT_EXPORTED') throw error
    // The package can only be imported, not required, so look up its entry point for the `import` condition.
    const manifest = findPackageJSON(name, pathToFileURL(base))
    if (manifest === undefined) throw error
    const entry = entryOf(manifest)
    if (entry === undefined) throw error
    return entry
  }
}

/**
 * Resolves a path that points to a file or to a package's folder. For a folder, this function reads `exports` first,
 * because Node considers only `main` and `index.js`, which most packages do not have.
 */
function resolvePath(path: string, base: string): string {
  const manifest = join(path, 'package.json')
  return (existsSync(manifest) ? entryOf(manifest) : undefined) ?? createRequire(base).resolve(path)
}

function entryOf(manifest: string): string | undefined {
  const { exports } = JSON.parse(readFileSync(manifest, 'utf8')) as { exports?: unknown }
  const entry = importEntry(exports)
  return entry === undefined ? undefined : join(dirname(manifest), entry)
}

function importEntry(exports: unknown): string | undefined {
  if (typeof exports === 'string') return exports
  if (typeof exports !== 'object' || exports === null) return undefined
  const conditions = exports as Record<string, unknown>
  for (const key of ['.', 'import', 'node', 'default']) {
    const entry = importEntry(conditions[key])
    if (entry !== undefined) return entry
  }
  return undefined
}
