/**
 * The incarnation of a node's storage. A node has a vote only in the incarnation in which it made its promises. A store
 * that was set back may have forgotten some of its promises, so it begins a new incarnation, which has promised
 * nothing. Its decided slots remain valid.
 */
import { hash } from 'node:crypto'
import { record, type NodeId, decode, encode, hex } from '@synod/codec'
import type { Genesis, Voter } from './configuration.ts'
import type { OpenedStore, Recovered } from '../log-store.ts'
import { logValue, writeLogValue } from '../store/log-values.ts'
import { text } from '../shapes.ts'

interface CurrentIncarnation {
  /** The genesis record, but with the current incarnation. */
  readonly genesis: Genesis
  /**
   * Why the store was set back and had to begin a new incarnation. Absent if it is still in its first incarnation, or
   * if an operator has vouched for the store at this start (`keepsHistory`).
   */
  readonly setBack?: string
}

/** The number of leading hexadecimal digits that all incarnations of the same store share. */
const storeDigits = 16
/**
 * The key under which the store saves its current incarnation. The key has no value while the store is in its first
 * incarnation.
 */
const incarnationKey = 'life'
const savedShape = record<{ readonly incarnation: string; readonly why: string }>({ incarnation: hex(16), why: text })

/**
 * Resolves with the current incarnation once it is durable. A store that was set back begins a new incarnation.
 * However, if an operator has vouched for the store (the option `keepsHistory`), the store continues in the incarnation
 * `trusted`.
 */
export async function currentIncarnation(
  store: OpenedStore,
  genesis: Genesis,
  recovered: Recovered,
  nonce: number,
  trusted: string | undefined,
): Promise<CurrentIncarnation> {
  const { boot, setBack } = recovered
  const last = lastIncarnation(genesis, recovered)
  if (trusted !== undefined && (setBack ?? last.setBack) !== undefined) {
    if (trusted === genesis.incarnation) await writeLogValue(store, incarnationKey, new Uint8Array(0))
    else await beginIncarnation(store, trusted, 'an operator has vouched for it')
    return { genesis: { ...genesis, incarnation: trusted } }
  }
  // @fault set-back-store-votes-incarnation
  if (setBack !== undefined) {
    const incarnation = nextIncarnation(genesis.node, genesis.incarnation, boot, nonce)
    await beginIncarnation(store, incarnation, setBack)
    return { genesis: { ...genesis, incarnation }, setBack }
  }
  return last
}

/** Returns the incarnation that the store was in when it was opened. */
export function lastIncarnation(genesis: Genesis, recovered: Recovered): CurrentIncarnation {
  const saved = logValue(recovered, incarnationKey)
  if (saved === undefined) return { genesis }
  const { incarnation, why } = decode(savedShape, saved)
  return { genesis: { ...genesis, incarnation }, setBack: why }
}

/** Saves a new incarnation. It takes effect the next time the store is opened. */
export function beginIncarnation(store: OpenedStore, incarnation: string, setBack: string): Promise<void> {
  return writeLogValue(store, incarnationKey, encode(savedShape, { incarnation, why: setBack }))
}

/** Returns 32 hexadecimal digits that are unique to this opening of this store. */
export function drawIncarnation(self: NodeId, salt: string, boot: number, nonce: number): string {
  return hash('sha256', `${self} ${salt} ${boot} ${nonce}`).slice(0, 32)
}

/** Returns a new incarnation for the store that has or had the incarnation `former`. */
export function nextIncarnation(self: NodeId, former: string, boot: number, nonce: number): string {
  return storeOf(former) + drawIncarnation(self, former, boot, nonce).slice(storeDigits)
}

/**
 * Returns the incarnation in which a store continues if an operator vouches for it. Normally, this is the node's
 * incarnation in `voters`. But that incarnation may belong to another store of the same node, and two stores must never
 * share a vote. If it does belong to another store, the result is the incarnation in this store's genesis record.
 */
export function trustedIncarnation({ node, incarnation: first }: Genesis, voters: readonly Voter[]): string {
  return voters.find((voter) => voter.node === node && storeOf(voter.incarnation) === storeOf(first))?.incarnation ?? first
}

function storeOf(incarnation: string): string {
  return incarnation.slice(0, storeDigits)
}
