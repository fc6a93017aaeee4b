/**
 * The state of a voter in an epoch that has lost its quorum. The voter sends it to the node that is ending the epoch by
 * force.
 */
import { hash } from 'node:crypto'
import { bool, bytes, bytesEqual, list, record, u53, type Bytes, type NodeId, hex } from '@synod/codec'
import type { OpenedStore } from '../log-store.ts'
import type { Configuration } from '../members/configuration.ts'
import { sha256Shape } from '../shapes.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import type { StoredHeader, SurvivorRules } from './survivors.ts'
import type { TakenVotes } from './taken-votes.ts'

export interface VoterState {
  readonly incarnation: string
  /** Whether the epoch still has a quorum, as far as this voter knows. */
  readonly isAvailable: boolean
  readonly applied: Slot
  /** The chain hash at the last applied slot. */
  readonly hash: Bytes
  /** The slots in the voter's store, starting at the requested index. */
  readonly stored: readonly StoredHeader[]
}

export const voterStateShape = record<VoterState>({
  incarnation: hex(16),
  isAvailable: bool,
  applied: u53,
  hash: sha256Shape,
  stored: list(record<StoredHeader>({ index: u53, header: bytes }), 12),
})

export async function storedHeaders(store: OpenedStore, epoch: Epoch, from: Index): Promise<readonly StoredHeader[]> {
  const headers: StoredHeader[] = []
  for await (const batch of store.read(epoch, Math.max(1, from), Number.MAX_SAFE_INTEGER))
    for (const { index, header } of batch) headers.push({ index, header })
  return headers
}

/**
 * Returns a digest of the votes in these slots. It changes if the node votes again in any of them. Slots with an empty
 * header hold no vote, and are skipped. A node writes such slots when it ends the epoch by force.
 */
export function digestVotes(stored: readonly StoredHeader[], rules: SurvivorRules, voters: readonly NodeId[]): Bytes {
  const votes = stored.flatMap(({ index, header }) => {
    const text = header.length === 0 ? undefined : rules.vote(header, voters)
    return text === undefined ? [] : [`${index} ${text}`]
  })
  return hash('sha256', votes.join('\n'), 'buffer')
}

/**
 * Whether a forced end took all of this voter's votes into account. `stored` must include the voter's slots from
 * `taken.from` onwards, and `configuration` is that of the ended epoch.
 */
export function coversVotes(
  taken: TakenVotes,
  voter: NodeId,
  stored: readonly StoredHeader[],
  rules: SurvivorRules,
  configuration: Configuration,
): boolean {
  const digest = taken.digests.get(voter)
  if (digest === undefined) return false
  const undecided = stored.filter(({ index }) => index >= taken.from)
  const voters = configuration.voters.map(({ node }) => node)
  // @fault voter-follows-though-it-has-voted-since
  return bytesEqual(digestVotes(undecided, rules, voters), digest)
}
