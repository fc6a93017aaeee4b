import { createHistogram } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import type { WorkOptions } from './bench-plan.ts'
import { callAtRate, type Rate } from './call-at-rate.ts'
import { medianOf } from './median-of.ts'
import type { LiveDriver, StoreKey, Target } from './target.ts'

interface LiveRound {
  /** The median time from the call that appends an event until the subscriber has parsed that event. */
  readonly p50Milliseconds: number
  readonly p99Milliseconds: number
  /** The number of events that arrived, divided by the time that it took to send all events. */
  readonly eventsPerSecond: number
  /** Events that did not arrive, or that could not be appended. */
  readonly missing: number
}

export interface LiveFigures {
  readonly store: StoreKey
  readonly name: string
  readonly subscriber: string
  readonly median: Pick<LiveRound, 'p50Milliseconds' | 'p99Milliseconds' | 'eventsPerSecond'>
  readonly rounds: readonly LiveRound[]
}

/** How long to wait for events after the last one was appended. */
const arrivalMillisecondsMax = 5_000

/** Runs an open loop: events are appended at a fixed rate, whether or not earlier ones have reached the subscriber. */
export async function liveWork(targets: readonly Target[], { plan, report, signal }: WorkOptions): Promise<LiveFigures[]> {
  const measured = targets.flatMap((target) =>
    target.live === undefined ? [] : [{ target, driver: target.live, rounds: [] as LiveRound[], nextNumber: 1 }],
  )
  for (let round = 1; round <= plan.rounds; round++) {
    for (const one of measured) {
      const rate = { count: Math.round((plan.liveMilliseconds / 1000) * plan.liveEventsPerSecond), perSecond: plan.liveEventsPerSecond }
      const result = await runLiveRound(one.driver, { ...rate, firstNumber: one.nextNumber, signal })
      one.nextNumber += rate.count
      one.rounds.push(result)
      report(`live, round ${round} of ${plan.rounds}: ${one.target.name} p99 ${result.p99Milliseconds.toFixed(2)} ms`)
    }
  }
  return measured.map(({ target: { key, name }, driver: { subscriber }, rounds }) => {
    const median = {
      p50Milliseconds: medianOf(rounds.map((round) => round.p50Milliseconds)),
      p99Milliseconds: medianOf(rounds.map((round) => round.p99Milliseconds)),
      eventsPerSecond: medianOf(rounds.map((round) => round.eventsPerSecond)),
    }
    return { store: key, name, subscriber, median, rounds }
  })
}

interface LiveRate extends Rate {
  /**
   * The number that identifies the first event of this round. Numbers are never reused, so that a late event from an
   * earlier round is not counted in this one.
   */
  readonly firstNumber: number
}

async function runLiveRound(driver: LiveDriver, { count, perSecond, firstNumber, signal }: LiveRate): Promise<LiveRound> {
  const microseconds = createHistogram({ figures: 3 })
  const sentAt = new Float64Array(count)
  const allArrived = Promise.withResolvers<void>()
  const subscription = await driver.subscribe((number) => {
    const index = number - firstNumber
    if (index < 0 || index >= count || sentAt[index] === 0) return
    microseconds.record(Math.max(1, Math.round((performance.now() - sentAt[index]!) * 1000)))
    sentAt[index] = 0 // ignore duplicates, so that they cannot hide a missing event
    if (microseconds.count === count) allArrived.resolve()
  }, signal)
  const startedAt = performance.now()
  await callAtRate({ perSecond, count, signal }, (index) => {
    sentAt[index] = performance.now()
    driver.publish(firstNumber + index).catch(() => {}) // the event will count as missing
  })
  const elapsed = performance.now() - startedAt
  await Promise.race([allArrived.promise, sleep(arrivalMillisecondsMax, undefined, { signal, ref: false })])
  await subscription.close()
  return {
    p50Milliseconds: microseconds.percentile(50) / 1000,
    p99Milliseconds: microseconds.percentile(99) / 1000,
    eventsPerSecond: (microseconds.count / elapsed) * 1000,
    missing: count - microseconds.count,
  }
}
