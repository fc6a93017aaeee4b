/** Appends continuously through one client, and checks the result at the end. */
import { expect } from 'vitest'
import type { Appended, Client, SubscriptionMessage } from '@synod/client'
import type { LocalCluster } from '../fixtures/local-cluster.ts'

export interface Written {
  readonly type: 'Written'
  readonly data: { readonly lane: number; readonly n: number }
}

interface Acknowledged {
  readonly key: string
  readonly revision: bigint
  readonly position: bigint
}

export interface Load {
  asked: number
  longestGap: number
  readonly acknowledged: readonly Acknowledged[]
  stop(): Promise<readonly Acknowledged[]>
}

/**
 * Starts `lanes` concurrent loops, each of which appends one event after another. Half of the lanes have their own
 * stream and set an expected revision. The others share streams and set none. `client` is called for each append.
 */
export function startLoad(cluster: Pick<LocalCluster, 'ease'>, client: () => Client<Written>, lanes: number): Load {
  const acknowledged: Acknowledged[] = []
  let isStopped = false
  let lastAt = performance.now()
  const load: Load = {
    asked: 0,
    longestGap: 0,
    acknowledged,
    async stop() {
      isStopped = true
      await all
      return acknowledged
    },
  }
  const running = Array.from({ length: lanes }, async (_, lane) => {
    const [stream, isOwn] = lane % 2 === 0 ? [`own-${lane}`, true] : [`shared-${lane % 7}`, false]
    let expected: bigint | 'noStream' = 'noStream'
    for (let n = 0; !isStopped; n++) {
      load.asked++
      const answer: Appended = await client().append(stream, { type: 'Written', data: { lane, n } }, isOwn ? { expected } : {})
      expected = answer.revision
      acknowledged.push({ key: `${lane}/${n}`, revision: answer.revision, position: answer.position })
      const now = performance.now()
      load.longestGap = Math.max(load.longestGap, now - lastAt)
      lastAt = now
      await cluster.ease()
    }
  })
  const all = Promise.all(running)
  all.catch(() => undefined) // `stop` reports the error
  return load
}

/**
 * Checks that each append was answered, and was stored exactly once at the acknowledged position. Returns the last
 * position.
 */
export async function requireStoredOnce(client: Client<Written>, load: Load, acknowledged: readonly Acknowledged[]): Promise<bigint> {
  expect(load.asked).toBe(acknowledged.length)
  const stored = new Map<string, { revision: bigint; position: bigint; stream: string }>()
  let last = 0n
  for await (const { stream, revision, position, data } of client.readAll()) {
    const key = `${data.lane}/${data.n}`
    if (stored.has(key)) throw new Error(`append ${key} stands at position ${stored.get(key)?.position} and again at ${position}`)
    if (position !== ++last) throw new Error(`position ${position} stands at place ${last}`)
    stored.set(key, { stream, revision, position })
  }
  expect(stored.size).toBe(acknowledged.length)
  for (const { key, ...at } of acknowledged) {
    const found = stored.get(key)
    if (found?.position !== at.position || found.revision !== at.revision) {
      throw new Error(
        `append ${key} was acknowledged at ${JSON.stringify(at, bigintText)} and stands at ${JSON.stringify(found, bigintText)}`,
      )
    }
  }
  return last
}

/** Throws if the position does not directly follow the previous one. */
export function requireDense(message: SubscriptionMessage, taken: bigint): bigint {
  if (message.kind !== 'event') return taken
  const { position } = message.event
  if (position !== taken + 1n) throw new Error(`position ${position} came after ${taken}`)
  return position
}

function bigintText(_: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value
}
