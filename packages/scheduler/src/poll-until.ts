import { pause } from './pause.ts'
import type { Scheduler } from './scheduler.ts'

const stepMs = 5

/** Resolves when the condition holds, or after `forMs` milliseconds. */
export async function pollUntil(scheduler: Scheduler, condition: () => boolean, forMs: number): Promise<void> {
  for (const end = scheduler.now() + forMs; !condition() && scheduler.now() < end;)
    await pause(scheduler, Math.min(end - scheduler.now(), stepMs))
}
