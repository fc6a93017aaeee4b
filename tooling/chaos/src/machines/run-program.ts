import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

const execute = promisify(execFile)

/** Runs a program and returns what it printed. If the program fails, rejects with its command line and error output. */
export async function run(program: string, ...given: readonly string[]): Promise<string> {
  try {
    return (await execute(program, given, { maxBuffer: 64 * 1024 * 1024 })).stdout
  } catch (cause) {
    const { stdout = '', stderr = '', message } = cause as Error & { readonly stdout?: string; readonly stderr?: string }
    throw new Error(`${program} ${given.join(' ')}: ${(stderr || stdout || message).trim().slice(-1000)}`, { cause })
  }
}
