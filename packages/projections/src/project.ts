import { setTimeout as sleep } from 'node:timers/promises'
import {
  handleEvent,
  InvalidArgumentError,
  SchemaError,
  UnknownPositionError,
  type Client,
  type EventFilter,
  type EventType,
  type RecordedEvent,
  type SubscriptionMessage,
} from '@synod/client'
import { abortable, messageOf, projectionKeys, toFilter, toStrictObject } from '@synod/client/internal'
import { BackgroundWork } from './background-work.ts'
import { LagMetric } from './lag-metric.ts'
import { MessageQueue } from './message-queue.ts'
import type { ProjectionLease, VersionState } from './projection-store.ts'
import type { Projection, ProjectionOptions, ProjectionProgress, ProjectionTarget } from './projection.ts'
import { outsideTransaction } from './sqlite-store.ts'

/**
 * The maximum number of messages that are handled in one transaction. It is exceeded only to keep together the events
 * that were upcast from one stored event.
 */
const batchMax = 500
/** The target for the duration of a transaction. If one takes longer, the batch size is halved. */
const batchMs = 250
/**
 * Events older than this are not traced, because rebuilding a projection processes a very large number of old events.
 */
const tracedMsMax = 60_000
const waitMsDefault = 30_000
/** How long `stop` waits. A statement cannot be interrupted, and may never end if the database hangs. */
const stopMsMax = 30_000
const pollMsMin = 2
const pollMsMax = 200

/** Defines a projection. It does nothing until you start it. */
export function project<In extends EventType, Out extends EventType, Db, const F extends EventFilter = EventFilter>(
  options: ProjectionOptions<In, Out, Db, F>,
): Projection {
  toStrictObject(options, 'options', projectionKeys)
  const { name, version = 1, leaseMs = 5000 } = options
  if (typeof name !== 'string' || !/^[a-z_]\w{0,40}$/i.test(name)) {
    throw new InvalidArgumentError(
      `the name of a projection must be a letter or _, followed by up to 40 letters, digits and _, not ${JSON.stringify(name)}`,
    )
  }
  for (const [option, value] of Object.entries({ version, leaseMs })) {
    if (!Number.isInteger(value) || value < 1 || value > 2 ** 31 - 1) throw new InvalidArgumentError(`${option} must be a positive integer`)
  }
  // `toFilter` makes a copy, because the caller may reuse the filter for another projection.
  const settings = { ...options, filter: toFilter(options.filter), version, leaseMs }
  // The cast is safe, because the client only delivers events that pass the filter.
  return new RunningProjection(settings as unknown as Settings<In, Out, Db>)
}

/** The options, with the defaults filled in. */
interface Settings<In extends EventType, Out extends EventType, Db> extends ProjectionOptions<In, Out, Db> {
  readonly version: number
  readonly leaseMs: number
}

class RunningProjection<In extends EventType, Out extends EventType, Db> implements Projection {
  readonly #options: Settings<In, Out, Db>
  readonly #work: BackgroundWork
  readonly #lag: LagMetric
  #isActive = false
  /** The functions that are called when this instance saves a position. They wake up pending `waitFor` calls. */
  readonly #onSaved = new Set<() => void>()

  constructor(options: Settings<In, Out, Db>) {
    this.#options = options
    const { name, version, onError } = options
    this.#work = new BackgroundWork(`version ${version} of the projection ${name}`, (...run) => this.#runWithLease(...run), onError)
    this.#lag = new LagMetric(this.#tableOf(version), async () => (await this.progress()).lag)
  }

  start(): void {
    outsideTransaction(() => this.#work.start())
    this.#lag.start()
  }

  stop(): Promise<void> {
    this.#lag.stop()
    const advice = 'check its database and its handlers, and call stop again'
    return this.#within(stopMsMax, 'stopped', advice, (timeout) => abortable(this.#work.stop(), timeout))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  waitFor(position: bigint, { signal }: { readonly signal?: AbortSignal } = {}): Promise<void> {
    if (signal !== undefined) return this.#waitFor(position, signal)
    const advice = 'check that an instance of its live version is running, and look at its progress() and its errors'
    return this.#within(waitMsDefault, `reached position ${position}`, advice, (timeout) => this.#waitFor(position, timeout))
  }

  /** Rejects with a TimeoutError that names the `goal` and gives the `advice` if `run` takes too long. */
  async #within(milliseconds: number, goal: string, advice: string, run: (timeout: AbortSignal) => Promise<void>): Promise<void> {
    const timeout = AbortSignal.timeout(milliseconds)
    try {
      await run(timeout)
    } catch (error) {
      if (error !== timeout.reason) throw error
      throw new DOMException(
        `the projection ${this.#options.name} has not ${goal} within ${milliseconds / 1000} s: ${advice}`,
        'TimeoutError',
      )
    }
  }

  async #waitFor(position: bigint, signal: AbortSignal): Promise<void> {
    let seen = -1n
    for (let pause = pollMsMin; ; pause = Math.min(pause * 2, pollMsMax)) {
      const saved = Promise.withResolvers<void>()
      this.#onSaved.add(saved.resolve)
      try {
        // Until the first version has created its table, no position counts as reached, not even 0.
        const { version, position: reached = -1n } = (await abortable(this.#live(), signal)) ?? {}
        if (reached >= position) return
        // As long as no new event passes the filter, the projection saves its position only occasionally. Do not wait
        // for the next save: return now if none of the events from `reached + 1` to `position` passes the filter. This
        // shortcut works only while our own version is live, because another version may have another filter.
        if (version === this.#options.version && reached > seen && !(await this.#hasMatch(reached + 1n, position, signal))) return
        seen = reached
        await abortable(Promise.race([saved.promise, sleep(pause, undefined, { signal })]), signal)
      } finally {
        this.#onSaved.delete(saved.resolve)
      }
    }
  }

  async table(): Promise<string> {
    return this.#tableOf((await this.#live())?.version ?? this.#options.version)
  }

  async progress(): Promise<ProjectionProgress> {
    const { client, store, name, version } = this.#options
    const [states, head] = await Promise.all([store.versions(name), lastPosition(client)])
    const state = states.find((each) => each.version === version)
    const position = Number(state?.position ?? 0)
    return {
      position,
      lag: Math.max(0, head - position),
      active: Number(this.#isActive),
      live: Number(states.find(({ isLive }) => isLive)?.version === version),
      failures: this.#work.failures,
    }
  }

  #tableOf(version: number): string {
    return `${this.#options.name}_v${version}`
  }

  async #live(): Promise<VersionState | undefined> {
    return (await this.#options.store.versions(this.#options.name)).find(({ isLive }) => isLive)
  }

  /** Whether an event between these positions, both inclusive, passes the filter. */
  async #hasMatch(from: bigint, to: bigint, signal: AbortSignal): Promise<boolean> {
    const { client, filter } = this.#options
    const range = { from, limit: 1, consistency: 'local', atLeast: to, signal } as const
    try {
      for await (const event of client.readAll({ ...range, ...(filter !== undefined && { filter }) })) return event.position <= to
      return false
    } catch (error) {
      // An event that this instance cannot decode still counts as a match. The active instance may run a newer release
      // that can decode it.
      if (error instanceof SchemaError && error.at !== undefined) return error.at.position <= to
      throw error
    }
  }

  /** Handles events while this instance has the lease. If another instance has it, waits a moment. */
  async #runWithLease(signal: AbortSignal, succeeded: () => void): Promise<void> {
    const { store, create, leaseMs, name, version } = this.#options
    const table = this.#tableOf(version)
    const lease = await store.acquire({
      name,
      version,
      leaseMs,
      create: async (db) => {
        await create?.({ db, table })
      },
    })
    if (lease === undefined) {
      succeeded()
      return sleep((leaseMs / 4) * (0.5 + Math.random()), undefined, { signal })
    }
    this.#isActive = true
    try {
      await this.#follow(lease, signal, succeeded)
    } finally {
      this.#isActive = false
      // If the database cannot be reached, the lease expires on its own.
      await lease.release().catch(() => undefined)
    }
  }

  /**
   * Handles events until the signal aborts. Each transaction handles the events that have arrived: a single event if
   * the projection is up to date, and up to `batchMax` if it is behind. After each start or restart, the batch size
   * begins at 1 and then grows. So if one event keeps failing, the events before it still get saved.
   */
  async #follow(lease: ProjectionLease<Db>, signal: AbortSignal, succeeded: () => void): Promise<void> {
    const { leaseMs } = this.#options
    const { position, checkpoint } = lease.start
    if (checkpoint === lostAt(position))
      throw new UnknownPositionError(
        `the log has lost events that this projection had handled, up to position ${position}: rebuild the read model (docs/projections.md)`,
      )
    const queue = new MessageQueue(this.#subscribe(checkpoint, signal), batchMax)
    let hasSaved = false
    let hasCaughtUp = false
    for (let size = 1; !signal.aborted;) {
      const messages = await queue.take(size, leaseMs / 3).catch(async (error: unknown) => {
        if (error instanceof UnknownPositionError && !hasSaved) await this.#markAsLost(lease, signal)
        throw error
      })
      hasSaved ||= messages.length > 0
      // If one stored event was upcast to several events, they are all saved together.
      while (isPartial(messages.at(-1))) messages.push(...(await queue.take(1, leaseMs)))
      const begun = performance.now()
      hasCaughtUp ||= messages.some(({ kind }) => kind === 'caughtUp')
      if (messages.length === 0) await lease.renew()
      else await this.#save(lease, messages, hasCaughtUp)
      succeeded()
      const isSlow = performance.now() - begun > batchMs
      if (isSlow) size = Math.ceil(size / 2)
      else if (messages.length >= size) size = Math.min(size * 2, batchMax)
    }
  }

  #subscribe(after: string | undefined, signal: AbortSignal): AsyncIterable<SubscriptionMessage<Out>> {
    const { client, filter } = this.#options
    return client.subscribe({ after, signal, ...(filter !== undefined && { filter }) })
  }

  /**
   * Called when the log has refused the saved checkpoint. Overwrites it with a checkpoint that no log accepts, so that
   * the refusal is permanent.
   *
   * Otherwise, the old checkpoint could be accepted again later. After the log loses its last events, a new event
   * reuses the checkpoint's position. The node detects this from that event's fingerprint, but only until the event is
   * reclaimed.
   */
  async #markAsLost(lease: ProjectionLease<Db>, signal: AbortSignal): Promise<void> {
    const { position, checkpoint } = lease.start
    // Check that the checkpoint is from this log, by subscribing with its position set to 0. This throws if the
    // checkpoint is from another log. In that case, the checkpoint is not replaced, because the client may just be
    // connected to the wrong cluster.
    for await (const _ of this.#subscribe(checkpoint?.replace(/^\d+/, '0'), signal)) break
    await lease.save({ position, checkpoint: lostAt(position) }, false, () => Promise.resolve())
  }

  async #save(lease: ProjectionLease<Db>, messages: readonly SubscriptionMessage<Out>[], hasCaughtUp: boolean): Promise<void> {
    await lease.save(messages.at(-1)!, hasCaughtUp, async (db) => {
      for (const message of messages) if (message.kind === 'event' && !message.event.forgotten) await this.#handle(message.event, db)
    })
    for (const wake of this.#onSaved) wake()
  }

  async #handle(event: RecordedEvent<Out>, db: Db): Promise<void> {
    const { handle, version } = this.#options
    const target: ProjectionTarget<Db> = { db, table: this.#tableOf(version) }
    try {
      const isTraced = Date.now() - event.recordedAt.getTime() < tracedMsMax
      await (isTraced ? handleEvent(target.table, event, () => handle(event, target)) : handle(event, target))
    } catch (error) {
      throw new Error(`position ${event.position} (${event.type} in ${event.stream}): ${messageOf(error)}`, { cause: error })
    }
  }
}

/** Returns the checkpoint that is saved in place of a refused one. It matches no log, because none has identity 0. */
function lostAt(position: bigint): string {
  return `${position}@0`
}

/** Upcasting can split a stored event into several events. Returns true for all but the last of them. */
function isPartial(message: SubscriptionMessage | undefined): boolean {
  return message?.kind === 'event' && message.position < message.event.position
}

/**
 * Returns the position of the last event, or 0. It runs a query that matches nothing, which still reports how far it
 * has searched. Reading the last event instead would be unreliable: the client might throw on that event or skip it.
 */
async function lastPosition<In extends EventType, Out extends EventType>(client: Client<In, Out>): Promise<number> {
  const { position } = await client.query({ items: [{ tags: ['no event has this tag'] }] }, { consistency: 'local' })
  return Number(position)
}
