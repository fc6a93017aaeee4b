/**
 * Clients that compete for names. Each name may be claimed once. An append condition enforces this: the append fails if
 * an event in any stream already has the name's tag.
 */
import { randomUUID } from 'node:crypto'
import { ConditionFailedError } from '@synod/client'
import type { Random } from '@synod/simulator/random'
import type { ChaosClient, History } from './history.ts'
import type { Pace } from './pace.ts'

export const claimed = 'NameClaimed'

/**
 * Runs one client that competes for names. The names are numbers. All competing clients share the counter `names`,
 * which says which name to claim next.
 */
export async function claim(
  name: string,
  client: ChaosClient,
  history: History,
  random: Random,
  pace: Pace,
  names: { next: number },
): Promise<void> {
  for (let count = 1; await pace.next(); count++) {
    if (random.chance(0.4)) names.next++
    const identity = `${name}.${count}`
    const tags = [`name:${names.next}`]
    const stream = `names-${random.integer(0, 3)}`
    const call = performance.now()
    const event = { id: randomUUID(), type: claimed, data: { identity: `${identity}/0`, ordinal: 0 }, tags }
    const operation = { client: name, call, identity, writes: [{ stream, expected: 'any', count: 1 }] } as const
    const request = { writes: [{ stream, events: event }], condition: { failIfEventsMatch: { items: [{ types: [claimed], tags }] } } }
    try {
      const answer = await pace.untilKnown(() => client.append(request))
      if (answer === undefined) {
        history.claims.push({ ...operation, returned: Infinity, outcome: { kind: 'unknown' }, mayFollowRefusal: true })
        continue
      }
      const outcome = { kind: 'appended', position: Number(answer.position), revisions: [Number(answer.revision)] } as const
      history.acknowledge(call, 1)
      history.claims.push({ ...operation, returned: performance.now(), outcome, mayFollowRefusal: false })
    } catch (error) {
      if (!(error instanceof ConditionFailedError)) throw error
      history.claims.push({ ...operation, returned: performance.now(), outcome: { kind: 'refused' }, mayFollowRefusal: true })
    }
  }
}
