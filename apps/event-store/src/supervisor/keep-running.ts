import { pause, systemScheduler } from '@synod/scheduler'

export interface Restart {
  /** Whether the process has failed soon after it started. If so, the pause is twice as long as the previous one. */
  readonly hasFailedSoon: boolean
  /** Tells the user how long the pause is. */
  readonly announce: (seconds: number) => void
}

const pauseMillisecondsMax = 10_000

/** Calls `run` again after a pause, until it resolves without a restart, or the signal aborts. */
export async function keepRunning(
  pauseMillisecondsMin: number,
  signal: AbortSignal,
  run: (isFirst: boolean) => Promise<Restart | void>,
): Promise<void> {
  for (let milliseconds = 0; !signal.aborted;) {
    const restart = await run(milliseconds === 0)
    if (!restart) return
    milliseconds = Math.max(restart.hasFailedSoon ? Math.min(milliseconds * 2, pauseMillisecondsMax) : 0, pauseMillisecondsMin)
    restart.announce(milliseconds / 1000)
    await pause(systemScheduler, milliseconds, signal)
  }
}
