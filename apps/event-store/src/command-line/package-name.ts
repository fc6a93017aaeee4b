import { isAbsolute, resolve } from 'node:path'

/**
 * Resolves a path relative to the directory in which the command was typed, because the processes that use the path run
 * in other directories. The name of a package stays as it is.
 */
export function packageName(name: string): string {
  if (!name.startsWith('.') && !isAbsolute(name)) return name
  return resolve(process.env.INIT_CWD ?? process.cwd(), name)
}
