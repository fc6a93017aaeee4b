import { Readable, Writable } from 'node:stream'
import { vi } from 'vitest'
import { runProgram } from '../../src/command-line/program.ts'
import type { SynodResult } from './run-synod.ts'

/** Thrown by the replaced `process.exit`, because this process has to continue. */
class Exit extends Error {
  readonly exitCode: number
  constructor(exitCode: number) {
    super(`exit ${exitCode}`)
    this.exitCode = exitCode
  }
}

class Printed extends Writable {
  text = ''
  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.text += chunk.toString()
    done()
  }
}

/**
 * Runs a command like `runSynod`, but in this process, which takes much less processor time. Only one command can run
 * at a time.
 */
export async function runSynodHere(given: readonly string[], nodes: readonly string[], input = ''): Promise<SynodResult> {
  const [out, err] = [new Printed(), new Printed()]
  const { argv, exitCode } = process
  vi.stubEnv('SYNOD_NODES', nodes.join(','))
  vi.stubEnv('NO_COLOR', '1')
  const spies = [
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([Buffer.from(input)], { objectMode: false }) as typeof process.stdin),
    vi.spyOn(process, 'stdout', 'get').mockReturnValue(out as Writable as typeof process.stdout),
    vi.spyOn(process, 'stderr', 'get').mockReturnValue(err as Writable as typeof process.stderr),
    vi.spyOn(process, 'exit').mockImplementation((code) => {
      throw new Exit(Number(code ?? 0))
    }),
  ]
  try {
    process.argv = ['node', 'synod', ...given]
    process.exitCode = undefined
    await runProgram()
    return { code: Number(process.exitCode ?? 0), out: out.text, err: err.text }
  } catch (error) {
    if (!(error instanceof Exit)) throw error
    return { code: error.exitCode, out: out.text, err: err.text }
  } finally {
    for (const spy of spies) spy.mockRestore()
    vi.unstubAllEnvs()
    Object.assign(process, { argv, exitCode })
  }
}
