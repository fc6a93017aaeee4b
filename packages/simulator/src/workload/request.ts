/**
 * A client's request to a node, and the node's answer. The network can lose either of them. If the node dies, the
 * connection breaks. A client that has waited too long gives up, and sometimes tells the node.
 */
import { EventStoreError, ReadSideError, type EventStore } from '@synod/events'
import { StoreError } from '@synod/log'
import type { Random } from '../world/random.ts'
import type { SimNode } from '../world/sim-node.ts'
import type { World } from '../world/world.ts'

export type Reply<T> =
  /** `session` identifies the process that answered. */
  | { readonly kind: 'answer'; readonly value: T; readonly session: string }
  | { readonly kind: 'error'; readonly error: unknown; readonly session: string }
  /** There is no answer: the node was down, the connection broke, or time ran out. See also `lacksHiddenEvent`. */
  | { readonly kind: 'none' }

/** The part of a request that runs in the node's process. */
export type Work<T> = (events: EventStore, signal: AbortSignal) => Promise<T>

export interface RequestOptions {
  readonly world: World
  readonly random: Random
  readonly node: SimNode
  readonly withinMs: number
  readonly lossRate: number
}

const transitMsMean = 1

/** Errors that a node may return at any time. They do not say whether an append has taken effect. */
export const temporaryCodes: readonly string[] = ['unavailable', 'busy', 'aborted']

/**
 * Returns the code of an EventStoreError, or an empty string for any other error. A node also answers `unavailable` if
 * its read side does not match its log, or if it cannot decrypt an event. No simulated fault should cause either of
 * these errors, so this function returns an empty string for them too, and the caller reports a violation.
 */
export function codeOf(error: unknown): string {
  if (!(error instanceof EventStoreError)) return ''
  const { code, cause, message } = error
  const isMismatch = cause instanceof StoreError ? cause.code === 'missing' : cause instanceof ReadSideError && cause.code === 'damaged'
  return isMismatch || message.includes('cannot decrypt') ? '' : code
}

export function isTemporary(error: unknown): boolean {
  return temporaryCodes.includes(codeOf(error))
}

export function request<T>(options: RequestOptions, work: Work<T>): Promise<Reply<T>> {
  const { world, random, node, withinMs, lossRate } = options
  const isLost = random.chance(lossRate)
  const isAnswerLost = random.chance(lossRate)
  const sendsAbort = random.chance(0.7)
  const thereMs = random.exponential(transitMsMean)
  const backMs = random.exponential(transitMsMean)
  return new Promise((resolve) => {
    const aborting = world.request()
    let forget = (): void => {}
    const settle = (reply: Reply<T>): void => {
      cancel()
      forget()
      resolve(reply)
    }
    const cancel = world.after(withinMs, () => {
      const { simProcess } = node
      if (sendsAbort && simProcess !== undefined) world.after(thereMs, () => aborting.abort(), simProcess)
      settle({ kind: 'none' })
    })
    if (isLost) return
    world.after(thereMs, () => {
      const { serving } = node
      const { events, simProcess } = serving ?? {}
      const none = (): void => void world.after(backMs, () => settle({ kind: 'none' }))
      if (events === undefined || simProcess === undefined) return none()
      forget = simProcess.onDeath(none)
      const back = (reply: Reply<T>): void => {
        world.forget(aborting)
        if (!simProcess.isAlive || isAnswerLost) return
        forget()
        world.after(backMs, () => settle(reply))
      }
      world.defer(() => {
        work(events, aborting.signal).then(
          (value) => back({ kind: 'answer', value, session: simProcess.name }),
          (error: unknown) => back(node.lacksHiddenEvent(error) ? { kind: 'none' } : { kind: 'error', error, session: simProcess.name }),
        )
      }, simProcess)
    })
  })
}
