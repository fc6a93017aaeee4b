/**
 * A subscriber that connects to any node and records what it receives. If the connection breaks, it resumes at a random
 * node, after its last event or from the last checkpoint.
 */
import { fingerprintOf, type EventFilter, type Fingerprinted } from '@synod/event-record'
import type { SubscribeOptions } from '@synod/events'
import type { SubscriptionHistory, SeenMessage } from '../checkers/subscriptions.ts'
import type { Violation } from '../checkers/violation.ts'
import type { Dice } from '../world/dice.ts'
import type { SimNode } from '../world/sim-node.ts'
import type { Tally } from '../world/tally.ts'
import type { World } from '../world/world.ts'
import { seen } from './sim-event.ts'
import { connectReader } from './connect-reader.ts'

export interface SubscriberOptions {
  readonly name: string
  readonly world: World
  readonly dice: Dice
  readonly stream: string | undefined
  /** The event filter. It applies only to a subscription to all streams. */
  readonly filter: EventFilter | undefined
  /** How long the subscriber waits after each message, on average. */
  readonly slowMs: number
  readonly nodes: () => readonly SimNode[]
  readonly tally: Tally
  readonly onViolation: (violation: Violation) => void
}

interface Resumption extends Fingerprinted {
  readonly position: number
}

export class Subscriber {
  readonly #options: SubscriberOptions
  readonly connections: SubscriptionHistory[] = []
  /** The last event that arrived. */
  #event: Resumption = { position: 0 }
  #checkpoint: Resumption = { position: 0 }
  #break: () => void = () => {}
  #isSlow = true

  constructor(options: SubscriberOptions) {
    this.#options = options
    void this.#live()
  }

  /** The subscriber has received everything up to this position. */
  get considered(): number {
    return Math.max(this.#event.position, this.#checkpoint.position)
  }

  get stream(): string | undefined {
    return this.#options.stream
  }

  /**
   * Disconnects from the current node, because that node may still be affected by faults. From now on, the subscriber
   * reads quickly, and no longer disconnects at random.
   */
  speedUp(): void {
    this.#isSlow = false
    this.#break()
  }

  async #live(): Promise<void> {
    const { world, dice, nodes } = this.#options
    for (;;) {
      await world.sleep(dice.exponential(this.#isSlow ? 200 : 50))
      await this.#connect(dice.pick(nodes()))
    }
  }

  async #connect(node: SimNode): Promise<void> {
    const { world, dice, stream, filter, name, tally } = this.#options
    const { serving } = node
    if (serving?.events === undefined || !serving.simProcess.isAlive) return
    const { simProcess, events } = serving
    const after = dice.chance(0.5) ? this.#event : this.#checkpoint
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
      messages,
    })
    tally.add('subscriptions')
    const onOther = (error: unknown): void =>
      this.#options.onViolation({ kind: 'subscription', message: `${name} at ${simProcess.name}: ${String(error)}` })
    await connectReader(
      { world, simProcess, expected: ['unavailable', 'busy', 'stream_tombstoned'], onOther },
      ({ signal, isOpen, leave }) => {
        this.#break = leave
        const take = (message: SeenMessage & Fingerprinted): void => {
          if (!isOpen()) return
          messages.push(message)
          tally.add('subscription messages')
          if (message.kind === 'event') this.#event = { position: message.event.position, fingerprint: message.fingerprint }
          else if (message.kind !== 'fellBehind') this.#checkpoint = { position: message.position, fingerprint: message.fingerprint }
          if (dice.chance(0.002) && this.#isSlow) leave()
        }
        return async () => {
          let arrival = 0
          for await (const message of events.subscribe({ ...options, signal })) {
            const delivered: readonly (SeenMessage & Fingerprinted)[] =
              message.kind === 'events'
                ? message.events.map((event) => ({ kind: 'event', event: seen(event), fingerprint: fingerprintOf(event.record) }))
                : [message]
            arrival = Math.max(arrival, world.now + dice.exponential(1))
            for (const one of delivered) world.at(arrival, () => take(one))
            if (this.#isSlow && this.#options.slowMs > 0) await simProcess.sleep(dice.exponential(this.#options.slowMs))
          }
        }
      },
    )
  }
}
