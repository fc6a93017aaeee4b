import type { EventStore, ReadOptions } from '@synod/events'
import type { Caller } from '../access/caller.ts'
import type { NodeView } from '../node-view.ts'
import { HttpError, notServing } from './http-error.ts'

/** A node, and the caller who is sending it a request. */
export interface RequestContext {
  readonly node: NodeView
  readonly caller: Caller
}

/** Returns the node's store, for appends and linearizable reads. @throws HttpError 503 if the node does not serve */
export function servingStore({ node, caller }: RequestContext): EventStore {
  const status = node.status()
  if (status.state !== 'serving') throw notServing(node.id, status)
  return node.store(caller)
}

/**
 * Returns the node's store, for a subscription. Normally, the node does not have to be serving. But if it has diverged
 * or the log is split, it may have events that the other nodes will never have. A subscriber must not get those events,
 * because it may later resume at another node.
 * @throws HttpError 503 if the node has diverged, or if the log is split and the node is not serving
 */
export function subscribedStore(context: RequestContext): EventStore {
  const { state, split } = context.node.status()
  return state === 'diverged' || split !== undefined ? servingStore(context) : context.node.store(context.caller)
}

/** @throws HttpError 409 `unknown_position` if the position was saved from another log */
export function requireLog(given: string | undefined, log: string): void {
  if (given === undefined || given === log) return
  throw new HttpError(
    409,
    'unknown_position',
    `the position belongs to log ${given}, but this is log ${log}: start again from the beginning, and rebuild whatever you derived from the events`,
  )
}

/** Returns the store for a read with this consistency. @throws HttpError 503 */
export function storeFor(context: RequestContext, { consistency }: Pick<ReadOptions, 'consistency'>): EventStore {
  return consistency === 'local' ? context.node.store(context.caller) : servingStore(context)
}
