/** Changes the retention of streams: validates the caller's request, proposes it, and translates the verdict. */
import { whySystemName, type Consistency, type Expected, type StreamMetadata, type StreamMetadataState } from '@synod/event-record'
import { checkConsistency, checkExpected, checkStreamName, refuse } from '../check-arguments.ts'
import { EventStoreError, invalid, failRead, tombstoned, WrongExpectedRevisionError } from '../event-store-error.ts'
import type { ChangeOptions, StreamRetention } from '../event-store.ts'
import type { StoreParts } from '../open-event-store.ts'
import { checkMetadata, toStreamMetadata } from './stream-metadata.ts'
import { encodeRetentionCommand, type RetentionCommand, type RetentionVerdict } from './retention-command.ts'

type Changed = Extract<RetentionVerdict, { outcome: 'changed' }>

export class StoreRetention implements StreamRetention {
  readonly #parts: StoreParts

  constructor(parts: StoreParts) {
    this.#parts = parts
  }

  async setMetadata(stream: string, metadata: StreamMetadata, options: ChangeOptions = {}): Promise<StreamMetadataState> {
    this.#check(stream, options)
    const stored = checkMetadata(metadata, this.#parts.limits)
    const { version, state } = await this.#change({ op: 'setMetadata', stream, metadata: stored }, options)
    return { stream, metadata: toStreamMetadata(stored), version, state }
  }

  async metadata(
    stream: string,
    { consistency, signal }: { readonly consistency: Consistency; readonly signal?: AbortSignal },
  ): Promise<StreamMetadataState> {
    const { proposer, barrier, machine, limits } = this.#parts
    proposer.checkOpen()
    checkStreamName(stream, limits)
    checkConsistency(consistency)
    if (signal?.aborted === true) throw new EventStoreError('aborted', 'the read was aborted before it began')
    await barrier.linearize(consistency, signal)
    const state = await machine.index.streams.find(stream).catch(failRead)
    const { metadata, version } = state.retention
    return { stream, metadata: toStreamMetadata(metadata), version, state: state.status }
  }

  async delete(
    stream: string,
    { isHard = false, expected = 'any', ...options }: ChangeOptions & { readonly isHard?: boolean; readonly expected?: Expected } = {},
  ): Promise<StreamMetadataState> {
    this.#check(stream, options)
    checkExpected(expected)
    const { version, state } = await this.#change({ op: isHard ? 'tombstone' : 'delete', stream, expected }, options)
    return { stream, metadata: {}, version, state }
  }

  #check(stream: string, { signal }: ChangeOptions): void {
    checkStreamName(stream, this.#parts.limits)
    refuse(whySystemName('stream', stream))
    if (signal?.aborted === true) throw new EventStoreError('aborted', 'the change was aborted before it began: nothing was changed')
  }

  async #change(command: RetentionCommand, options: ChangeOptions): Promise<Changed> {
    const verdict = await this.#parts.proposer.change(encodeRetentionCommand(command), options)
    if (verdict.kind === 'malformed') throw invalid(`nothing was changed: ${verdict.why}`)
    if (verdict.kind !== 'retention') throw new Error(`a retention command was answered with ${verdict.kind}`)
    if (verdict.outcome !== 'changed') throw refusal(verdict, command)
    return verdict
  }
}

function refusal(verdict: Exclude<RetentionVerdict, Changed>, command: RetentionCommand): Error {
  const name = JSON.stringify(command.stream)
  switch (verdict.outcome) {
    case 'wrongExpectedRevision': {
      const expected = command.op === 'setMetadata' ? 'any' : command.expected
      return new WrongExpectedRevisionError(command.stream, expected, verdict.actual < 0 ? 'noStream' : verdict.actual)
    }
    case 'streamNotFound':
      return new EventStoreError('stream_not_found', `there is no stream ${name}: there is nothing to delete`)
    case 'streamTombstoned':
      return tombstoned(command.stream)
    case 'ticked':
      return new Error('a retention command was answered as a tick')
  }
}
