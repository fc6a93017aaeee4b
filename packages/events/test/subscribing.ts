/** Helpers that the tests of subscriptions share. */
import type { SubscriptionMessage } from '@synod/events'
import { appendEvents, event, eventsOf, type TestNode } from './node.ts'

/** Appends events one by one. The data of each event is its number. */
export async function append(node: TestNode, stream: string, count = 1): Promise<void> {
  for (let at = 0; at < count; at++) await appendEvents(node.store, { stream, events: [event('x', at)], expected: 'any' })
}

export const isCaughtUp = ({ kind }: SubscriptionMessage): boolean => kind === 'caughtUp'
export const positionsOf = (messages: readonly SubscriptionMessage[]): number[] => eventsOf(messages).map(({ position }) => position)

/** Waits for some turns of the event loop, so that a subscription can send all messages that are due. */
export async function turns(): Promise<void> {
  for (let at = 0; at < 20; at++) await new Promise((resolve) => setImmediate(resolve))
}
