import { UnavailableError, type GroupDefinition } from '@synod/client'
import type { Random } from '@synod/simulator/random'
import { seen, type ChaosClient, type History } from './history.ts'

export const group = 'readers'
/** The consumers never reject an event, and the limit on attempts is so high that no event is ever parked. */
export const definition: GroupDefinition = { partitions: 4, attemptsMax: 1_000_000 }

/** Consumes from a group for the whole run, and sometimes leaves the group for a moment. */
export async function consume(
  name: string,
  client: ChaosClient,
  { group: seenBy }: History,
  random: Random,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    try {
      for await (const delivery of client.groups.consume(group, { consumer: name, signal })) {
        const { event, generation, partition, attempt } = delivery
        const position = Number(event.position)
        seenBy.deliveries.push({ consumer: name, event: seen(event), generation, partition, attempt, at: performance.now() })
        seenBy.begun.add(position)
        seenBy.acknowledgements.push({ position, generation })
        void delivery.ack().then((isSettled) => {
          if (!isSettled) return void seenBy.unanswered.add(position)
          seenBy.unanswered.delete(position)
          seenBy.settled.push({ position, generation, at: performance.now() })
        })
        if (random.chance(0.0005)) break
      }
    } catch (error) {
      if (!signal.aborted && !(error instanceof UnavailableError)) throw error
    }
  }
}
