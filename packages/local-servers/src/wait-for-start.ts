import { waitUntil } from './process-table.ts'

interface WaitForStartOptions {
  /** Called once if the server is slow to start. */
  readonly onSlow: () => void
  readonly signal: AbortSignal | undefined
}

/** A start that takes longer than this is reported. */
const slowStartMs = 15_000
/**
 * How often the abort signal is checked. The interval is long on purpose, so that a normal start finishes before an
 * abort is noticed. The caller can then shut the server down cleanly, and the server needs no recovery at its next
 * start.
 */
const abortCheckMs = 1_000

/**
 * Waits until `isSettled` reports that a server is ready or has exited. Returns false if the signal aborts first. There
 * is no time limit, because an interrupted crash recovery starts over. A recovery that needed more time than the limit
 * would never finish.
 */
export async function waitForStart(isSettled: () => boolean | Promise<boolean>, { onSlow, signal }: WaitForStartOptions): Promise<boolean> {
  let slowAt = performance.now() + slowStartMs
  while (!(await waitUntil(isSettled, abortCheckMs))) {
    if (signal?.aborted === true) return false
    if (performance.now() < slowAt) continue
    slowAt = Infinity
    onSlow()
  }
  return true
}
