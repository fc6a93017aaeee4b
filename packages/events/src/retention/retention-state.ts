/**
 * The retention of a stream, as the machine stores it. The state is immutable, and is kept alongside the stream's
 * number and revision (stream-state.ts). All streams whose retention was never changed share one state object. Neither
 * an append nor a tick changes the state, because the effect of `maxCount` is computed from the last revision, and the
 * effect of `maxAge` from retention time.
 *
 * Hidden events never come back: when metadata is replaced, `belowRevision` and `throughPosition` record which events
 * the old metadata has hidden.
 *
 *   cell = version u53 · belowRevision u53 · throughPosition u53 · deletedRevision + 1 u53 · isTombstoned u8
 *          · metadata (stream-metadata.ts)
 */
import type { Bytes } from '@synod/codec'
import { decodeCell, encodeCell } from '../read-side/cells.ts'
import { noMetadata, readMetadata, writeMetadata, type StoredMetadata } from './stream-metadata.ts'

export interface RetentionState {
  readonly metadata: StoredMetadata
  /** How many times the metadata was changed or the stream was deleted. */
  readonly version: number
  readonly belowRevision: number
  readonly throughPosition: number
  /**
   * The stream's last revision at the time it was deleted, or -1 if it was never deleted. The stream counts as deleted
   * while this is still its last revision.
   */
  readonly deletedRevision: number
  readonly isTombstoned: boolean
}

export const keepsEverything: RetentionState = {
  metadata: noMetadata,
  version: 0,
  belowRevision: 0,
  throughPosition: 0,
  deletedRevision: -1,
  isTombstoned: false,
}

/** The key of a stream's cell. */
export function retentionCell(stream: string): string {
  return `stream/${stream}`
}

export function encodeRetentionState(state: RetentionState): Bytes {
  return encodeCell((writer) => {
    writer.u53(state.version).u53(state.belowRevision).u53(state.throughPosition)
    writer.u53(state.deletedRevision + 1).bool(state.isTombstoned)
    writeMetadata(writer, state.metadata)
  })
}

/** Decodes a stream's retention cell. Throws a ReadSideError if that fails. */
export function decodeRetentionState(stream: string, bytes: Bytes): RetentionState {
  return decodeCell(retentionCell(stream), bytes, (reader) => {
    const [version, belowRevision, throughPosition] = [reader.u53(), reader.u53(), reader.u53()]
    const deletedRevision = reader.u53() - 1
    // @fault tombstone-forgotten-at-a-restart
    const isTombstoned = reader.bool()
    return { metadata: readMetadata(reader), version, belowRevision, throughPosition, deletedRevision, isTombstoned }
  })
}
