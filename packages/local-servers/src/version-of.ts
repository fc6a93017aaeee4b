import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

/** Returns the program's output for `--version`, or undefined if the program is missing or does not work. */
export async function versionOf(path: string, environment: Readonly<Record<string, string>> = {}): Promise<string | undefined> {
  try {
    const { stdout } = await promisify(execFile)(path, ['--version'], { timeout: 30_000, env: { ...process.env, ...environment } })
    return stdout
  } catch {
    return undefined
  }
}
