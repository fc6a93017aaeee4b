import { atMost as atMostOn, systemScheduler } from '@synod/scheduler'

/** Calls the scheduler's `atMost` with the real clock. */
export function atMost<T>(milliseconds: number, work: Promise<T>): Promise<T | undefined> {
  return atMostOn(systemScheduler, milliseconds, work)
}
