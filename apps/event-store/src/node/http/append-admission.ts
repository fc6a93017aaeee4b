import type { NodeView } from '../node-view.ts'
import { busy } from './http-error.ts'

/**
 * A node refuses appends while this many of its events are waiting for the log. A client connection has no such limit,
 * because Synod's client limits its own appends, and its retries would have to compete with its newer appends.
 */
const pendingEventsMax = { http: 65_536, connection: Infinity }

/**
 * Refuses an append if the node is overloaded. Call it just before the events are parsed or checked. If the node did
 * that work first, it would have no time left for the appends that it has accepted.
 * @throws HttpError 503 `busy`
 */
export type AdmitAppend = (via: keyof typeof pendingEventsMax) => void

export function appendAdmission(node: Pick<NodeView, 'isOverloaded'>, onRefused?: () => void): AdmitAppend {
  return (via) => {
    if (!node.isOverloaded(pendingEventsMax[via])) return
    onRefused?.()
    throw busy('this node is too busy to check the append: nothing was written; try again in a moment')
  }
}
