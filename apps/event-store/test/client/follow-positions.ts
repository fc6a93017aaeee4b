/** A subscription to all events that runs beside a test. */
import type { Client, SubscriptionMessage } from '@synod/client'

export interface Following {
  /** Resolves when the subscription has reached `last`. Rejects with the error that `take` threw, or after 60 s. */
  upTo(last: bigint): Promise<bigint>
}

const upToMsMax = 60_000

/**
 * Subscribes to all events, and calls `take` with each message and the position reached so far. `take` returns the new
 * position, or throws if the message is wrong.
 */
export function followPositions(client: Client, take: (message: SubscriptionMessage, taken: bigint) => bigint): Following {
  const controller = new AbortController()
  let taken = 0n
  let end: bigint | undefined
  const following = (async () => {
    for await (const message of client.subscribe({ signal: controller.signal })) {
      taken = take(message, taken)
      if (end !== undefined && taken >= end) return
    }
  })()
  following.catch(() => undefined) // `upTo` reports the error
  return {
    async upTo(last) {
      end = last
      const timer = setTimeout(() => controller.abort(new Error(`the subscription stands at ${taken} of ${last}`)), upToMsMax)
      if (taken < last) await following
      clearTimeout(timer)
      controller.abort()
      await following.catch((error: unknown) => {
        if (error !== controller.signal.reason) throw error
      })
      return taken
    },
  }
}
