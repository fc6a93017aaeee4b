import { connect } from '@synod/client'
import { appendFlights } from './append-flights.ts'
import { ClusterView } from './cluster-view.ts'
import type { TemporaryCluster } from '../supervisor/temporary-cluster.ts'
import { DemoError } from './demo-error.ts'
import { until } from './until.ts'
import type { DemoScreen } from './demo-screen.ts'
import { EventFollower } from './event-follower.ts'
import { flightStreams, loadFlights, type FlightEvent } from './flights.ts'
import { findLeader, killLeader, type LeaderKill } from './leader-kill.ts'
import { untilSamePosition, verifyCluster } from './verify-cluster.ts'

export interface DemoRun {
  readonly cluster: TemporaryCluster
  readonly flights: number
  readonly screen: DemoScreen
  /** Aborts the run, which then fails with the signal's reason. */
  readonly signal: AbortSignal
}

const writers = 16
/** The time limit for one append with all its retries. */
const appendMilliseconds = 60_000
const followMillisecondsMax = 60_000

/**
 * Runs the demo. Returns a description of each event that was lost, duplicated, reordered or altered, and of any other
 * discrepancy. The list is empty if all is well.
 * @throws DemoError if it cannot continue
 */
export async function runDemo({ cluster, flights, screen, signal }: DemoRun): Promise<string[]> {
  const input = flightStreams(loadFlights(flights))
  const startedAt = performance.now()
  await cluster.start()
  signal.throwIfAborted()
  const start = performance.now() - startedAt
  const view = new ClusterView(cluster.urls, signal)
  const client = connect<FlightEvent>({ nodes: cluster.urls, appendTimeout: appendMilliseconds })
  let following: EventFollower | undefined
  try {
    const leader = await findLeader(view, signal)
    // Start at the leader, which will be killed, so that the subscriber has to continue at another node.
    const follower = new EventFollower(leader.url, signal)
    following = follower
    screen.say(
      `${leader.id} is the leader; ${writers} writers append ${flights} flights to ${input.size} streams while a subscriber follows`,
    )
    const appendedFrom = performance.now()
    const kill = new ScheduledKill(async () => reportKill(await killLeader(cluster, view, signal), screen))
    const appends = await appendFlights({
      client,
      input,
      writers,
      signal,
      onProgress: (events, at) => {
        screen.progress(events, follower.events.length, flights)
        kill.onAcknowledged(at, events >= flights / 3)
      },
    })
    const append = performance.now() - appendedFrom
    const killed = await kill.done
    const [newLeader, back] = await Promise.all([killed.newLeader, killed.back])
    // If events are lost or duplicated, these waits fail. The comparison still runs, because it identifies those
    // events.
    const failedWaits: string[] = []
    const noteFailure = (error: unknown): void => {
      if (!(error instanceof DemoError)) throw error
      failedWaits.push(error.message)
    }
    await untilSamePosition(view, flights, signal).catch(noteFailure)
    const samePosition = performance.now() - appendedFrom - append
    await until(
      async () => follower.events.length >= flights || follower.problems.length > 0 || undefined,
      () => `the subscriber has only ${follower.events.length} of ${flights} events`,
      followMillisecondsMax,
      signal,
    ).catch(noteFailure)
    screen.progress(flights, follower.events.length, flights)
    screen.endProgress()
    await follower.stop()
    if (failedWaits.length > 0) return [...failedWaits, ...(await verifyCluster({ view, input, subscriber: follower }))]
    screen.say(`all nodes are at position ${flights}; comparing each with the input`)
    const verifiedFrom = performance.now()
    const differences = await verifyCluster({ view, input, subscriber: follower })
    const milliseconds = {
      start,
      append,
      longestPause: kill.longestPause,
      newLeader: newLeader.at - killed.killedAt,
      ready: back.readyAt - killed.killedAt,
      caughtUp: back.caughtUpAt - killed.killedAt,
      samePosition,
      verify: performance.now() - verifiedFrom,
    }
    const { retries } = client.status().counters
    const counts = { events: flights, streams: input.size, appends, retries }
    screen.print(demoReport({ ...counts, subscriptions: follower.subscriptions, killed: killed.id, newLeader: newLeader.id, milliseconds }))
    return differences
  } finally {
    await Promise.all([following?.stop(), client.close()])
  }
}

/**
 * Kills the leader as soon as enough events have been acknowledged, and only once. After the kill, measures the pauses
 * between acknowledgements.
 */
class ScheduledKill {
  readonly #kill: () => Promise<LeaderKill>
  #killing: Promise<LeaderKill> | undefined
  #killedAt = Infinity
  #lastAt = Infinity
  #longestPause = 0

  constructor(kill: () => Promise<LeaderKill>) {
    this.#kill = kill
  }

  /** The longest time between two successive acknowledgements after the kill, in milliseconds. */
  get longestPause(): number {
    return this.#longestPause
  }

  /** Resolves when the leader has been killed. */
  get done(): Promise<LeaderKill> {
    return this.#killing ?? Promise.reject(new DemoError('all appends were done before the leader was killed'))
  }

  onAcknowledged(at: number, isTime: boolean): void {
    if (at > this.#killedAt) this.#longestPause = Math.max(this.#longestPause, at - this.#lastAt)
    this.#lastAt = at
    if (!isTime || this.#killing !== undefined) return
    this.#killing = this.#kill()
    this.#killing.then(
      ({ killedAt }) => (this.#killedAt = killedAt),
      () => undefined, // the code that awaits `done` gets the error
    )
  }
}

/** Reports the kill of the leader, and then each step of the recovery as it happens. */
function reportKill(killed: LeaderKill, screen: DemoScreen): LeaderKill {
  const after = (at: number): string => `${((at - killed.killedAt) / 1000).toFixed(2)} s after the kill`
  screen.say(`kill -9 of the leader ${killed.id}, process ${killed.pid}`)
  void killed.newLeader.then(
    ({ id, at }) => screen.say(`${id} is the new leader, ${after(at)}`),
    () => undefined, // `runDemo` awaits this promise too, and handles its error
  )
  void killed.back.then(
    ({ readyAt, caughtUpAt }) => screen.say(`${killed.id} is ready again ${after(readyAt)}, caught up ${after(caughtUpAt)}`),
    () => undefined,
  )
  return killed
}

/** The summary of the demo: how long each step took, and what it did. */
interface DemoReport {
  readonly events: number
  readonly streams: number
  readonly appends: number
  /** How many times the client had to send an append again. */
  readonly retries: number
  /** How many times the subscriber has subscribed. */
  readonly subscriptions: number
  readonly killed: string
  readonly newLeader: string
  readonly milliseconds: {
    readonly start: number
    readonly append: number
    /** The longest time between two successive acknowledgements after the kill. */
    readonly longestPause: number
    /** The time from the kill until there is a new leader. `ready` and `caughtUp` are also measured from the kill. */
    readonly newLeader: number
    readonly ready: number
    readonly caughtUp: number
    /** The time from the last acknowledgement until all nodes are at the same position. */
    readonly samePosition: number
    readonly verify: number
  }
}

/** Formats the report as a small, human-readable table. */
function demoReport(report: DemoReport): string {
  const { milliseconds, events, appends, killed } = report
  const perSecond = (count: number): string => Math.round((count / milliseconds.append) * 1000).toLocaleString('en')
  const rows: readonly (readonly [string, number, string])[] = [
    ['cluster start', milliseconds.start, 'three nodes with their Postgres servers, from nothing to ready'],
    [
      'appending',
      milliseconds.append,
      `${perSecond(appends)} appends/s, ${perSecond(events)} events/s; ${events} events into ${report.streams} streams`,
    ],
    [
      'longest pause in appends',
      milliseconds.longestPause,
      `after kill -9 of ${killed}; ${report.retries} appends were retried at other nodes`,
    ],
    ['kill to new leader', milliseconds.newLeader, `${report.newLeader} is the new leader`],
    ['kill to node ready again', milliseconds.ready, `${killed} was restarted after a second`],
    ['kill to caught up', milliseconds.caughtUp, `${killed} had everything that the others had when it became ready`],
    ['all at the same position', milliseconds.samePosition, `position ${events} at every node, after the last append`],
    ['verify', milliseconds.verify, `every node and the subscriber (${report.subscriptions} subscriptions) against the input`],
  ]
  const width = Math.max(...rows.map(([name]) => name.length))
  return ['', ...rows.map(([name, time, what]) => `  ${name.padEnd(width)}  ${(time / 1000).toFixed(2).padStart(7)} s  ${what}`), ''].join(
    '\n',
  )
}
