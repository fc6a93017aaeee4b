/**
 * A subscriber that connects to any node and records what it receives. If the connection breaks, it resumes at a random
 * node, after its last event or from the last checkpoint.
 */
import { fingerprintOf, type EventFilter, type Fingerprinted } from '@synod/event-record'
import type { SubscribeOptions } from '@synod/events'
import type { SubscriptionHistory, SeenMessage } from '../checkers/subscriptions.ts'
import { seen } from './sim-event.ts'
import { Reader, type ReaderConnection } from './reader.ts'
import type { ClientOptions } from './workload-client.ts'

export interface SubscriberOptions extends ClientOptions {
  readonly stream: string | undefined
  /** The event filter. It applies only to a subscription to all streams. */
  readonly filter: EventFilter | undefined
}

interface Resumption extends Fingerprinted {
  readonly position: number
}

const reconnectMsMean = 200

export class Subscriber extends Reader<SubscriberOptions> {
  protected readonly expectedCodes = ['unavailable', 'busy', 'stream_tombstoned']
  protected readonly violationKind = 'subscription'
  readonly connections: SubscriptionHistory[] = []
  /** The last event that arrived. */
  #event: Resumption = { position: 0 }
  #checkpoint: Resumption = { position: 0 }

  constructor(options: SubscriberOptions) {
    super(options, reconnectMsMean)
  }

  /** The subscriber has received everything up to this position. */
  get considered(): number {
    return Math.max(this.#event.position, this.#checkpoint.position)
  }

  get stream(): string | undefined {
    return this.options.stream
  }

  protected onConnected({ simProcess, events, signal, isOpen, leave }: ReaderConnection): () => Promise<void> {
    const { world, random, plan, stream, filter, name, tally } = this.options
    const after = random.chance(0.5) ? this.#event : this.#checkpoint
    const options: SubscribeOptions = {
      ...(stream === undefined ? {} : { stream }),
      ...(filter === undefined ? {} : { filter }),
      ...(after.position === 0 ? { from: 0 } : { after }),
    }
    const messages: SeenMessage[] = []
    this.connections.push({
      subscriber: `${name} at ${simProcess.name}`,
      ...(stream === undefined ? {} : { stream }),
      ...(filter === undefined ? {} : { filter }),
      from: 0,
      afterPosition: after.position,
      reached: events.position(),
      messages,
    })
    tally.add('subscriptions')
    const take = (message: SeenMessage & Fingerprinted): void => {
      if (!isOpen()) return
      messages.push(message)
      tally.add('subscription messages')
      if (message.kind === 'event') this.#event = { position: message.event.position, fingerprint: message.fingerprint }
      else if (message.kind !== 'fellBehind') this.#checkpoint = { position: message.position, fingerprint: message.fingerprint }
      if (random.chance(0.002) && this.isSlow) leave()
    }
    return async () => {
      let arrival = 0
      for await (const message of events.subscribe({ ...options, signal })) {
        const delivered: readonly (SeenMessage & Fingerprinted)[] =
          message.kind === 'events'
            ? message.events.map((event) => ({ kind: 'event', event: seen(event), fingerprint: fingerprintOf(event.record) }))
            : [message]
        arrival = Math.max(arrival, world.now + random.exponential(1))
        for (const one of delivered) world.at(arrival, () => take(one))
        if (this.isSlow && plan.slowSubscriberMs > 0) await simProcess.sleep(random.exponential(plan.slowSubscriberMs))
      }
    }
  }
}
