import type { Client, EventFilter, EventType, NewEvent, RecordedEvent } from '@synod/client'
import { backOff, messageOf, reactorKeys, toFilter, toStrictObject } from '@synod/client/internal'
import { BackgroundWork, toReporter } from './background-work.ts'
import { FollowUps, isBookkeeping } from './follow-ups.ts'
import { idempotencyKey } from './idempotency-key.ts'
import { LagMetric } from './lag-metric.ts'
import type { FollowUpOptions, Reaction, Reactor, ReactorOptions, ReactorProgress } from './reactor.ts'

/** With this default and the retry delays below, an event is retried for about 45 minutes before it is parked. */
const attemptsMaxDefault = 20
const retryMsMin = 1000
const retryMsMax = 5 * 60_000

/** Defines a reactor. It does nothing until you start it. */
export function react<In extends EventType, Out extends EventType, const F extends EventFilter = EventFilter>(
  options: ReactorOptions<In, Out, F>,
): Reactor {
  toStrictObject(options, 'options', reactorKeys)
  // Copy the options, because the caller may reuse them for another reactor.
  const copy = { ...options, filter: toFilter(options.filter), partitionBy: structuredClone(options.partitionBy) }
  // The cast is safe, because the client only delivers events that pass the filter.
  return new RunningReactor(copy as unknown as ReactorOptions<In, Out>)
}

class RunningReactor<In extends EventType, Out extends EventType> implements Reactor {
  readonly #options: ReactorOptions<In, Out>
  readonly #followUps: FollowUps
  readonly #works: readonly BackgroundWork[]
  readonly #lag: LagMetric

  constructor(options: ReactorOptions<In, Out>) {
    this.#options = options
    const { client, name, onError } = options
    // The cast is needed because follow-ups, and the events that schedule them, may have types that the caller did not
    // declare.
    const followUps = new FollowUps(client as unknown as Client, name, onError)
    this.#followUps = followUps
    this.#works = [
      new BackgroundWork(`the reactor ${name}`, (...run) => this.#consume(...run), onError),
      new BackgroundWork(`the follow-up scheduler of the reactor ${name}`, (...run) => followUps.run(...run), onError),
    ]
    this.#lag = new LagMetric(name, async () => (await this.progress()).lag)
  }

  start(): void {
    for (const work of this.#works) work.start()
    this.#lag.start()
  }

  async stop(): Promise<void> {
    this.#lag.stop()
    await Promise.all(this.#works.map((work) => work.stop()))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  async progress(): Promise<ReactorProgress> {
    const { lag, parked } = await this.#options.client.groups.get(this.#options.name)
    return { lag: Number(lag), parked }
  }

  async #consume(signal: AbortSignal, succeeded: () => void): Promise<void> {
    const { client, name, handle, concurrencyMax = 1, onError, ...definition } = this.#options
    const report = toReporter(onError)
    await client.groups.put(name, { ...definition, attemptsMax: definition.attemptsMax ?? attemptsMaxDefault }, { signal })
    await client.groups.handle(
      name,
      async (event, { attempt }) => {
        // A handler that schedules a follow-up for every event would otherwise keep triggering itself.
        if (!isBookkeeping(event)) await handle(event, this.#toReaction(event, attempt))
        succeeded()
      },
      {
        signal,
        concurrencyMax,
        retryDelay: (failures) => backOff(failures, retryMsMin, retryMsMax),
        onFailure: (error, { event, attempt }) => {
          const reason = messageOf(error)
          const what = `position ${event.position} (${event.type} in ${event.stream}), attempt ${attempt}`
          report(new Error(`the reactor ${name} failed at ${what}: ${reason}`, { cause: error }))
          return 'retry'
        },
      },
    )
  }

  #toReaction({ id, stream, recordedAt }: RecordedEvent<Out>, attempt: number): Reaction<In> {
    const { name } = this.#options
    let count = 0
    return {
      key: idempotencyKey(id, name, stream),
      attempt,
      followUp: (to: string, event: NewEvent<In>, options: FollowUpOptions) => {
        const due = 'at' in options ? options.at : new Date(recordedAt.getTime() + options.after)
        const which = options.name === undefined ? [`follow-up ${++count}`] : ['follow-up', options.name]
        return this.#followUps.schedule(idempotencyKey(id, name, stream, ...which), due, to, event as NewEvent)
      },
    }
  }
}
