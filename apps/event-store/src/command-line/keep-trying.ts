import { setTimeout as sleep } from 'node:timers/promises'
import { NoNodeError } from './command-errors.ts'
import type { CommandRun } from './run-command.ts'

const pauseMilliseconds = 200

/** Retries `ask` until a node answers or `--timeout` expires. @throws NoNodeError, or any error from `ask` */
export async function keepTrying<T>(
  timeout: number,
  { signal, note }: Pick<CommandRun, 'signal' | 'note'>,
  ask: () => Promise<T>,
): Promise<T> {
  const deadline = performance.now() + timeout * 1000
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof NoNodeError) || performance.now() >= deadline) throw error
      if (isFirst) note(`${error.message}. Still trying`)
    }
    await sleep(pauseMilliseconds, undefined, { signal }).catch(() => signal.throwIfAborted())
  }
}
