/**
 * Records that this node has diverged: its history differs from another member's, and is not shared by a majority of
 * the voters. A diverged node stays out of the cluster until an operator either empties its store or confirms that its
 * history is the right one. The node's entries can still be read, so that the histories can be compared.
 */
import type { OpenedStore, Recovered } from '../log-store.ts'
import { logValue, writeLogValue } from '../store/log-values.ts'

/**
 * The key under which the store saves a description of how this node's history differs. An empty value means that an
 * operator has confirmed that this node's history is the right one.
 */
const divergedKey = 'diverged'

export function markDiverged(store: OpenedStore, what: string): Promise<void> {
  return writeLogValue(store, divergedKey, new TextEncoder().encode(what))
}

/**
 * Returns the reason why this node must not take part in the cluster, or undefined if it may. `keepsHistory` means that
 * an operator has confirmed the history of this node. The saved reason is then erased.
 */
export async function divergence(store: OpenedStore, recovered: Recovered, keepsHistory: boolean): Promise<string | undefined> {
  const saved = logValue(recovered, divergedKey)
  if (saved === undefined) return undefined
  if (keepsHistory) {
    await markDiverged(store, '')
    return undefined
  }
  return `${new TextDecoder().decode(saved)}. Compare them with "synod compare". Then empty the store of the wrong node and replace that node. If this node is the right one, stop the nodes that differ from it, and start it once with --keep-history`
}
