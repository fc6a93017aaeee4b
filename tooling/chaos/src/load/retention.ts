/**
 * A client with short-lived streams. It appends to them, and occasionally deletes a stream or limits it to its newest
 * events. So events disappear from the log while other clients read it.
 */
import { randomUUID } from 'node:crypto'
import { UnavailableError } from '@synod/client'
import type { Random } from '@synod/simulator/random'
import type { ChaosClient, History } from './history.ts'
import type { Pace } from './pace.ts'

const streams = 6

interface Cart {
  readonly stream: string
  /** The appends whose events must still be visible, oldest first. */
  readonly kept: string[]
  maxCount: number
}

/** Nobody else changes these streams, so this client knows which events are hidden. It records them in the history. */
export async function retain(name: string, client: ChaosClient, history: History, random: Random, pace: Pace): Promise<void> {
  const carts = new Map<number, Cart>()
  const hide = ({ kept }: Cart, keep: number, since: number, isCertain: boolean): void => {
    while (kept.length > keep) history.hidden.set(kept.shift()!, { since, isCertain })
  }
  for (let count = 1; await pace.next(); count++) {
    const number = random.integer(1, streams)
    const cart = carts.getOrInsertComputed(number, () => ({ stream: `cart-${count}`, kept: [], maxCount: Infinity }))
    const { stream } = cart
    const identity = `${name}.${count}`
    const call = performance.now()
    const event = { id: randomUUID(), type: 'Changed', data: { identity, ordinal: 0 } }
    const operation = { kind: 'append', client: name, identity, stream, expected: 'any', count: 1, call } as const
    const answer = await pace.untilKnown(() => client.append(stream, event))
    cart.kept.push(identity)
    hide(cart, cart.maxCount, call, answer !== undefined)
    if (answer === undefined) {
      history.appends.push({ ...operation, returned: Infinity, outcome: { kind: 'unknown' } })
      continue
    }
    const outcome = { kind: 'appended', revision: Number(answer.revision), position: Number(answer.position) } as const
    history.acknowledge(call, 1)
    history.appends.push({ ...operation, returned: performance.now(), outcome })
    const change = random.unit()
    if (change >= 0.1) continue
    const isDeletion = change < 0.05
    cart.maxCount = isDeletion ? Infinity : random.integer(1, 20)
    const since = performance.now()
    let isCertain = true
    try {
      await (isDeletion ? client.deleteStream(stream) : client.setStreamMetadata(stream, { maxCount: cart.maxCount }))
    } catch (error) {
      if (!(error instanceof UnavailableError)) throw error
      // The unanswered change may take effect at any later time, or never. Stop appending to this stream, because we
      // could not tell which of the new events would be hidden.
      isCertain = false
      carts.delete(number)
    }
    hide(cart, isDeletion ? 0 : cart.maxCount, since, isCertain)
  }
}
