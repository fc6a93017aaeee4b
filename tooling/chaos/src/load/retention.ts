/**
 * A client with short-lived streams. It appends to them, and occasionally deletes a stream or limits it to its newest
 * events. So events disappear from the log while other clients read it.
 */
import { randomUUID } from 'node:crypto'
import { StreamNotFoundError, UnavailableError } from '@synod/client'
import type { Dice } from '@synod/simulator/dice'
import type { ChaosClient, History } from './history.ts'
import type { Pace } from './pace.ts'

const prefix = 'cart-'
const streams = 6

/** Whether the events of a stream may be hidden. */
export function isShortLived(stream: string): boolean {
  return stream.startsWith(prefix)
}

export async function retain(name: string, client: ChaosClient, history: History, dice: Dice, pace: Pace): Promise<void> {
  for (let count = 1; await pace.next(); count++) {
    const stream = `${prefix}${dice.whole(1, streams)}`
    const identity = `${name}.${count}`
    const call = performance.now()
    const event = { id: randomUUID(), type: 'Changed', data: { identity, ordinal: 0 } }
    const operation = { kind: 'append', client: name, identity, stream, expected: 'any', count: 1, call } as const
    const answer = await pace.untilKnown(() => client.append(stream, event))
    if (answer === undefined) {
      history.appends.push({ ...operation, returned: Infinity, outcome: { kind: 'unknown' } })
      continue
    }
    const outcome = { kind: 'appended', revision: Number(answer.revision), position: Number(answer.position) } as const
    history.acknowledge(call, 1)
    history.appends.push({ ...operation, returned: performance.now(), outcome })
    const change = dice.unit()
    try {
      if (change < 0.05) await client.deleteStream(stream)
      else if (change < 0.1) await client.setStreamMetadata(stream, { maxCount: dice.whole(1, 20) })
    } catch (error) {
      // If the outcome is unknown, the stream may or may not have been deleted. Both are fine.
      if (!(error instanceof UnavailableError || error instanceof StreamNotFoundError)) throw error
    }
  }
}
