/**
 * The table of contents of a snapshot. A page is identified by its number in the manifest, and is valid only if it has
 * the hash that the manifest lists for that number. The hash of the manifest is the name of the snapshot. A manifest
 * has about 70 bytes per page, which is 70 MB for a log of a terabyte.
 */
import { hash } from 'node:crypto'
import { bytes, bytesEqual, bytesToHex, list, MalformedError, record, u53, type Bytes, hex, decode, encode } from '@synod/codec'
import { EpochChain } from '../epochs/epoch-chain.ts'
import { chainKey } from '../store/log-values.ts'
import { map, sha256Shape, text, versioned } from '../shapes.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { SnapshotError } from './snapshot-error.ts'

const version = 1

/** The slots of one epoch, from index 1 to `through`. */
export interface ManifestEpoch {
  readonly epoch: Epoch
  readonly through: Index
  /**
   * The slots from this index onwards must not be reclaimed, because a node that starts from this snapshot needs them
   * in full.
   */
  readonly wholeFrom: Index
}

export interface PageDigest {
  /** The size in bytes. */
  readonly size: number
  readonly sha256: Bytes
}

/**
 * A page with the slots `from` to `to` of one epoch, both inclusive. The pages of an epoch follow one another without
 * gaps or overlaps.
 */
export interface LogPageDigest extends PageDigest {
  readonly epoch: Epoch
  readonly from: Index
  readonly to: Index
}

export interface Manifest {
  /** The identity of the log: 32 hexadecimal digits. */
  readonly logIdentity: string
  /** The slot at which the machine's state was copied. */
  readonly slot: Slot
  /**
   * The slot at which the log last saved its own state, and the chain hash at that slot. This slot is never later than
   * the slot at which the machine's state was copied. Both fields are zero if the log has not saved its state yet, or
   * if the saved state is newer than the machine's copy.
   */
  readonly saved: { readonly slot: Slot; readonly hash: Bytes }
  /** The chain of epochs, and the log's saved state if there is any. The keys are defined in log-values.ts. */
  readonly meta: ReadonlyMap<string, Bytes>
  readonly epochs: readonly ManifestEpoch[]
  /** The header of the state machine's snapshot, whose pages are listed in `machinePages`. */
  readonly header: Bytes
  readonly logPages: readonly LogPageDigest[]
  readonly machinePages: readonly PageDigest[]
}

export function digestOf(page: Bytes): PageDigest {
  return { size: page.length, sha256: hash('sha256', page, 'buffer') }
}

/** Whether the page has the hash that its digest lists. */
export function hasHash(page: Bytes, { sha256 }: PageDigest): boolean {
  return bytesEqual(digestOf(page).sha256, sha256)
}

/** Returns the name of a snapshot: 64 hexadecimal digits. */
export function nameOf(manifest: Bytes): string {
  return bytesToHex(digestOf(manifest).sha256)
}

const digestFields = { size: u53, sha256: sha256Shape }

const contentShape = record<Manifest>({
  logIdentity: hex(16),
  slot: u53,
  saved: record<Manifest['saved']>({ slot: u53, hash: sha256Shape }),
  meta: map(text, bytes, 8),
  epochs: list(record<ManifestEpoch>({ epoch: u53, through: u53, wholeFrom: u53 }), 24),
  header: bytes,
  logPages: list(record<LogPageDigest>({ epoch: u53, from: u53, to: u53, ...digestFields }), 64),
  machinePages: list(record<PageDigest>(digestFields), 40),
})

const manifestShape = versioned(
  version,
  contentShape,
  (found) =>
    new SnapshotError(
      'unknown_version',
      `the snapshot has version ${found}, but this build only knows version ${version}: run the same build on both nodes`,
    ),
)

export function encodeManifest(manifest: Manifest): Bytes {
  return encode(manifestShape, manifest)
}

/**
 * Decodes a manifest. Throws a SnapshotError `unknown_version` if its version is not supported. Throws a MalformedError
 * if the bytes are invalid. They also count as invalid if the chain of epochs is invalid, or if the log pages do not
 * cover all slots of every epoch.
 */
export function decodeManifest(encoded: Bytes): Manifest {
  const manifest = decode(manifestShape, encoded)
  checkCoverage(manifest)
  return manifest
}

/** Returns the chain of epochs in a snapshot or a backup. Throws a SnapshotError `damaged` if there is none. */
export function chainOf({ meta }: Manifest): EpochChain {
  const chain = meta.get(chainKey)
  if (chain === undefined) throw new SnapshotError('damaged', 'the manifest has no chain of epochs')
  return EpochChain.decode(chain)
}

function checkCoverage({ epochs, logPages, meta }: Manifest): void {
  const chain = meta.get(chainKey)
  if (chain !== undefined) EpochChain.decode(chain)
  let at = 0
  for (const [nth, { epoch, through }] of epochs.entries()) {
    if (epoch <= (epochs[nth - 1]?.epoch ?? 0)) throw new MalformedError(`epoch ${epoch} is out of order`)
    let next = 1
    for (; next <= through; at++) {
      const page = logPages[at]
      if (page?.epoch !== epoch || page.from !== next || page.to < next || page.to > through)
        throw new MalformedError(`no page begins at slot ${next} of epoch ${epoch}`)
      next = page.to + 1
    }
  }
  if (at !== logPages.length) throw new MalformedError(`the manifest has ${logPages.length - at} more log pages than its epochs need`)
}
