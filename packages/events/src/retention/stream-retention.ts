/**
 * The API for the retention of streams. Each change is a command in the log, and has the same outcome on every node.
 */
import type { StreamMetadata, StreamMetadataState } from '@synod/event-record'
import type { Consistency, Expected } from '../event-store.ts'

export type { StreamMetadata, StreamMetadataState } from '@synod/event-record'

export interface ChangeOptions {
  readonly signal?: AbortSignal
  readonly principal?: string
}

/** All methods report failure by rejecting with an EventStoreError. */
export interface StreamRetention {
  /**
   * Replaces all of the metadata. The stream need not exist yet. Hidden events stay hidden. Rejects with
   * `stream_tombstoned` if the stream is tombstoned.
   */
  setMetadata(stream: string, metadata: StreamMetadata, options?: ChangeOptions): Promise<StreamMetadataState>
  metadata(stream: string, options: { readonly consistency: Consistency; readonly signal?: AbortSignal }): Promise<StreamMetadataState>
  /**
   * Hides all events of the stream and, with `isHard`, leaves a tombstone. Repeating the call gives the same result.
   * Rejects with `stream_not_found` if there is no such stream, and with `wrong_expected_revision` if the stream does
   * not match `expected`, which is checked in the same way as for an append.
   */
  delete(stream: string, options: ChangeOptions & { readonly isHard?: boolean; readonly expected?: Expected }): Promise<StreamMetadataState>
}
