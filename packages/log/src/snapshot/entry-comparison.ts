/**
 * Compares a node's decided entries with those in a peer's snapshot, before the installation begins. Without this
 * check, the installation would keep wrong entries but overwrite the log's hash, and the difference could no longer be
 * detected.
 */
import { bytesEqual, bytesToHex, hasAt } from '@synod/codec'
import { noopEntry } from '../entries/entry-codec.ts'
import { LogState } from '../entries/log-state.ts'
import { storedEpoch } from '../epochs/recover-epoch.ts'
import { isDamage, type LogStore, type Recovered, type StoredSlot } from '../log-store.ts'
import { LogError } from '../ordered-log.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { logValue, savedChain, stateKey } from '../store/log-values.ts'
import type { LogPage } from './log-page.ts'
import { chainOf, type Manifest } from './manifest.ts'
import type { PeerSnapshot } from './peer-snapshot.ts'

interface EntryComparisonOptions {
  readonly store: LogStore
  readonly recovered: Recovered
  readonly signal?: AbortSignal
}

export class EntryComparison {
  readonly #options: EntryComparisonOptions
  /**
   * The pages in which no difference was found. Each is identified by its hash and the last index that was compared. A
   * later attempt does not fetch these pages again.
   */
  readonly #compared = new Set<string>()

  constructor(options: EntryComparisonOptions) {
    this.#options = options
  }

  get pagesCompared(): number {
    return this.#compared.size
  }

  /**
   * Rejects with a LogError if the entries differ, and with a SnapshotError if a page cannot be fetched.
   *
   * The comparison goes backward from the newest page. It stops at the first matching entry that is at or before the
   * slot of the log's saved state. It assumes that two histories that share such an entry also share all earlier ones.
   */
  async requireSameEntries(peer: PeerSnapshot, manifest: Manifest): Promise<void> {
    const { slot, logPages } = manifest
    const { store, recovered, signal } = this.#options
    const saved = logValue(recovered, stateKey)
    const savedSlot = Math.min(slot, saved === undefined ? 0 : LogState.decode(saved).slot)
    const chain = chainOf(manifest)
    // In the snapshot, the last epoch has no seal up to `slot`. If this node has sealed that epoch at or before `slot`,
    // the logs differ, even if the peer has kept nothing of the seal's slot.
    const sealSlot = savedChain(recovered)?.endOf(chain.current.configuration.epoch)
    if (sealSlot !== undefined && sealSlot <= slot) throw differenceAt(sealSlot)
    for (const [pageNumber, digest] of [...logPages.entries()].toReversed()) {
      const { base = 0 } = chain.of(digest.epoch) ?? {}
      const { decidedThrough, reclaimedThrough = 0 } = storedEpoch(recovered, digest.epoch)
      const [from, to] = [Math.max(digest.from, reclaimedThrough + 1), Math.min(digest.to, decidedThrough)]
      const compared = `${bytesToHex(digest.sha256)} ${to}`
      if (from > to || this.#compared.has(compared)) continue
      signal?.throwIfAborted()
      const page = await peer.logPage(pageNumber, digest)
      const { firstMatch, firstDifference } = await comparePage(store, page, from, to)
      if (firstDifference !== undefined) throw differenceAt(base + firstDifference)
      if (firstMatch !== undefined && base + firstMatch <= savedSlot) return
      this.#compared.add(compared)
    }
  }
}

function differenceAt(slot: Slot): LogError {
  return new LogError(
    'invalid_configuration',
    `this node needs a snapshot, but its entry in slot ${slot} differs from its peer's: empty its store, and replace the node`,
  )
}

/**
 * Compares the stored slots from `from` to `to` with a page. A slot is skipped if the peer has kept nothing of it.
 * Two no-ops do not count as a match, because any two histories can have a no-op in the same slot. A damaged slot is
 * skipped too.
 */
async function comparePage(
  store: LogStore,
  page: LogPage,
  from: Index,
  to: Index,
): Promise<{ readonly firstMatch?: Index | undefined; readonly firstDifference?: Index }> {
  const given =
    page.kind === 'whole' ? page.slots.map(({ index, entry }) => ({ index, parts: [{ offset: 0, bytes: entry }] })) : page.entries
  if (given.length === 0) return {}
  const partsAt = new Map(given.map(({ index, parts }) => [index, parts]))
  let firstMatch: Index | undefined
  for await (const batch of undamagedSlots(store, page.epoch, from, to))
    for (const { index, entry } of batch)
      for (const { offset, bytes } of partsAt.get(index) ?? []) {
        if (!hasAt(entry, offset, bytes)) return { firstDifference: index }
        if (!bytesEqual(entry, noopEntry)) firstMatch ??= index
      }
  return { firstMatch }
}

/** Reads the slots from `from` to `to`, and leaves out the damaged ones. A slot may be yielded more than once. */
async function* undamagedSlots(store: LogStore, epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
  try {
    yield* store.read(epoch, from, to)
  } catch (error) {
    if (!isDamage(error)) throw error
    if (from === to) return
    // The error does not say which slot is damaged, so read each half separately.
    const middle = Math.floor((from + to) / 2)
    yield* undamagedSlots(store, epoch, from, middle)
    yield* undamagedSlots(store, epoch, middle + 1, to)
  }
}
