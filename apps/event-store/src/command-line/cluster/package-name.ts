import { isAbsolute, resolve } from 'node:path'

/**
 * If `name` is a path, resolves it against the directory in which the command was typed, because the processes that use
 * the path run in other directories. A package name is returned unchanged.
 */
export function packageName(name: string): string {
  if (!name.startsWith('.') && !isAbsolute(name)) return name
  return resolve(process.env.INIT_CWD ?? process.cwd(), name)
}
