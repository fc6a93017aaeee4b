import { setTimeout as sleep } from 'node:timers/promises'
import { DemoError } from './demo-error.ts'

const pollMilliseconds = 25

/**
 * Polls until `look` returns a value.
 * @throws DemoError with the message from `late` if that takes too long, or the signal's reason if it aborts
 */
export async function until<T>(
  look: () => Promise<T | undefined>,
  late: () => string,
  millisecondsMax: number,
  signal: AbortSignal,
): Promise<T> {
  for (const deadline = performance.now() + millisecondsMax; ; await sleep(pollMilliseconds)) {
    signal.throwIfAborted()
    const found = await look()
    if (found !== undefined) return found
    if (performance.now() > deadline) throw new DemoError(late())
  }
}
