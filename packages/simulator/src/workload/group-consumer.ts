/**
 * A consumer in a group. It connects to any node and handles events: it acknowledges them, rejects them, or ignores
 * them until their deadline passes. If the connection breaks, it connects to a random node again. It records which
 * events were delivered, and which were reported as settled.
 */
import type { GroupDefinition, Rejection } from '@synod/event-record'
import type { GroupConsumer as Consumer } from '@synod/events'
import type { GroupDelivery, GroupHistory } from '../checkers/groups.ts'
import type { SeenEvent } from '../checkers/history.ts'
import type { Random } from '../world/random.ts'
import { temporaryCodes } from './request.ts'
import { seen } from './sim-event.ts'
import { Reader, type ReaderConnection } from './reader.ts'
import type { ClientOptions } from './workload-client.ts'

/** A consumer group, and what its consumers saw. */
export interface WatchedGroup {
  readonly group: string
  readonly definition: GroupDefinition
  readonly history: GroupHistory
}

export type GroupConsumerOptions = ClientOptions & WatchedGroup

const reconnectMsMean = 300
const handleMsMean = 5
/**
 * The mean time to handle an event once `speedUp` has been called. Some simulations append thousands of events with the
 * same key in their last seconds. The consumers must be fast to get through these events in time.
 */
const fastHandleMsMean = 0.5

/** A value for `parkedMax` that is higher than the number of events that any seed parks. */
export const parkedMaxWide = 10_000

export function drawGroup(random: Random): WatchedGroup {
  const parkedMax = random.named('parked').integer(1, 20)
  return {
    group: 'g',
    definition: {
      ...(random.chance(0.6) ? { filter: { categories: random.chance(0.5) ? ['room'] : ['room', 'desk'] } } : {}),
      ...(random.chance(0.4) ? { partitionBy: { tagPrefix: 'a:' } } : {}),
      partitions: random.integer(1, 8),
      ackDeadlineMs: Math.round(random.logUniform(300, 5_000)),
      attemptsMax: random.integer(2, 6),
      // The group parks at most this many events. If a partition needs to park another event, it stops until
      // `liveness.ts` raises the limit.
      parkedMax: parkedMax <= 8 ? parkedMax : parkedMaxWide,
    },
    history: { deliveries: [], begun: new Set(), acknowledgements: [], unanswered: new Set(), rejections: [], settled: [] },
  }
}

/**
 * Returns the event's key: the tag by which the group is partitioned, or the stream. Events with the same key stay in
 * order.
 */
export function keyOf({ partitionBy = 'stream' }: GroupDefinition, { stream, tags = [] }: SeenEvent): string {
  return (partitionBy === 'stream' ? undefined : tags.find((tag) => tag.startsWith(partitionBy.tagPrefix))) ?? stream
}

export class GroupConsumer extends Reader<GroupConsumerOptions> {
  protected readonly expectedCodes = [...temporaryCodes, 'group_not_found']
  protected readonly violationKind = 'group'

  constructor(options: GroupConsumerOptions) {
    super(options, reconnectMsMean)
  }

  protected onConnected(opened: ReaderConnection): () => Promise<void> {
    const { name, group, definition, tally } = this.options
    const { events, signal, isOpen } = opened
    const reached = events.position()
    tally.add('group connections')
    return async () => {
      await events.groups.put(group, definition)
      if (!isOpen()) return
      const consumer = events.groups.consume(group, { consumer: name, signal })
      for await (const message of consumer.messages()) {
        if (!isOpen()) return
        if (message.kind === 'events')
          for (const event of message.events) this.#take(consumer, { ...event, generation: message.generation, reached }, opened)
        else if (message.kind === 'settled') this.#onSettled(message.generation, message.positions)
      }
    }
  }

  #take(
    consumer: Consumer,
    event: Parameters<typeof seen>[0] & Required<Pick<GroupDelivery, 'partition' | 'attempt' | 'generation' | 'reached'>>,
    { isOpen, leave }: ReaderConnection,
  ): void {
    const { world, random, name, history, tally } = this.options
    const { generation, partition, attempt, position, reached } = event
    const delivery: GroupDelivery = { consumer: name, event: seen(event), generation, partition, attempt, reached, at: world.stamp() }
    history.deliveries.push(delivery)
    history.unanswered.add(position)
    tally.add('group deliveries')
    const reaction = this.isSlow
      ? random.pick(['acknowledge', 'acknowledge', 'acknowledge', 'acknowledge', 'retry', 'park', 'skip', 'nothing', 'break'])
      : 'acknowledge'
    const milliseconds = random.exponential(this.isSlow ? handleMsMean : fastHandleMsMean)
    world.after(milliseconds / 2, () => {
      if (!isOpen()) return
      history.begun.add(position)
      consumer.begin(generation, [position])
    })
    world.after(milliseconds, () => {
      if (!isOpen()) return
      if (reaction === 'break' && random.chance(0.1)) return leave()
      if (reaction === 'acknowledge' || reaction === 'break') {
        history.acknowledgements.push({ position, generation })
        // If the event has been redelivered in a newer generation, this acknowledgement has no effect, and the event
        // remains unanswered.
        const isStale = history.deliveries.some((other) => other.event.position === position && other.generation > generation)
        if (!isStale) history.unanswered.delete(position)
        consumer.acknowledge(generation, [position])
      } else if (reaction !== 'nothing') {
        history.rejections.push({ position, generation, rejection: reaction as Rejection })
        consumer.reject(generation, position, reaction as Rejection, 'drawn')
      }
    })
  }

  #onSettled(generation: number, positions: readonly number[]): void {
    const { history, world } = this.options
    for (const position of positions) history.settled.push({ position, generation, at: world.stamp() })
  }
}
