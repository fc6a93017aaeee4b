import type { NodeView } from '../node-view.ts'
import { busy } from './http-error.ts'

/**
 * Refuses an append if the node is overloaded. Call it just before the events are parsed or checked. If the node did
 * that work first, it would have no time left for the appends that it has accepted.
 * @throws HttpError 503 `busy`
 */
export type AdmitAppend = (via: 'http' | 'connection') => void

export function appendAdmission(node: Pick<NodeView, 'bottleneck'>, onRefused?: () => void): AdmitAppend {
  return (via) => {
    const bottleneck = node.bottleneck()
    // If only the log is slow, still accept appends on client connections, because Synod's client limits how many it
    // sends. Letting them wait is cheaper than having the client send them again.
    if (bottleneck === undefined || (bottleneck === 'log' && via === 'connection')) return
    onRefused?.()
    throw busy('this node is too busy to check the append: nothing was written; try again in a moment')
  }
}
