/**
 * The client's rarely used stream methods. Each method makes one call to the cluster. Nodes answer with JSON numbers,
 * which are converted to bigints here.
 */
import { parseJsonExactly } from '@synod/codec'
import { streamOrders } from '@synod/event-record'
import type * as shared from '@synod/event-record'
import type { Call } from './call-request.ts'
import { InvalidArgumentError } from './client-error.ts'
import type { EventCodec, EventJson } from './event-codec.ts'
import { requireNothingElse, toChoice, toExpected, toLimit, toObject, toPlace, toStream, toText } from './arguments.ts'
import type {
  DeleteStreamOptions,
  ForgottenSubject,
  ListStreamsOptions,
  MetadataOptions,
  StreamInfo,
  StreamInfoOptions,
  StreamMetadata,
  StreamMetadataState,
  StreamPage,
} from './stream-facts.ts'

const listedStreamsDefault = 256

export abstract class StreamCalls {
  protected readonly codec: EventCodec

  constructor(codec: EventCodec) {
    this.codec = codec
  }

  /** Sends a call to the cluster and returns the answer as JSON text. */
  protected abstract ask(call: Call, signal: AbortSignal | undefined): Promise<string>

  async streamInfo(stream: string, options: StreamInfoOptions = {}): Promise<StreamInfo> {
    toStream(stream)
    const consistency = toChoice(options.consistency, 'consistency', ['linearizable', 'local'])
    const atLeast = toPlace(options.atLeast, 'atLeast')
    const argument = { stream, consistency, ...(atLeast !== undefined && { atLeast }) }
    const call = { method: 'streamInfo', argument, subject: { stream }, isRepeatable: true, isLocal: consistency === 'local' }
    const { lastEvent, ...json } = parseJsonExactly(await this.ask(call, options.signal)) as shared.StreamInfo<EventJson | null>
    return {
      stream,
      firstRevision: BigInt(json.firstRevision),
      lastRevision: BigInt(json.lastRevision),
      length: json.length,
      lastEvent: lastEvent === undefined || lastEvent === null ? undefined : (await this.codec.decodeJson(lastEvent)).at(-1),
    }
  }

  async listStreams(options: ListStreamsOptions = {}): Promise<StreamPage> {
    const { prefix, order, cursor, limit } = options
    const consistency = toChoice(options.consistency, 'consistency', ['linearizable', 'local'])
    const atLeast = toPlace(options.atLeast, 'atLeast')
    const argument = {
      ...(prefix !== undefined && { prefix: toText(prefix, 'prefix') }),
      ...(order !== undefined && { order: toChoice(order, 'order', streamOrders) }),
      ...(cursor !== undefined && { cursor: toText(cursor, 'cursor') }),
      limit: toLimit(limit ?? listedStreamsDefault),
      consistency,
      ...(atLeast !== undefined && { atLeast }),
    }
    const call = { method: 'listStreams', argument, subject: {}, isRepeatable: true, isLocal: consistency === 'local' }
    const { streams, ...rest } = JSON.parse(await this.ask(call, options.signal)) as shared.StreamPage<string>
    return {
      streams: streams.map(({ stream, revision, position, recordedAt }) => ({
        stream,
        revision: BigInt(revision),
        position: BigInt(position),
        recordedAt: new Date(recordedAt),
      })),
      ...rest,
    }
  }

  async streamMetadata(stream: string, options: MetadataOptions = {}): Promise<StreamMetadataState> {
    toStream(stream)
    const consistency = toChoice(options.consistency, 'consistency', ['linearizable', 'local'])
    const call = {
      method: 'streamMetadata',
      argument: { stream, consistency },
      subject: { stream },
      isRepeatable: true,
      isLocal: consistency === 'local',
    }
    return toMetadataState(await this.ask(call, options.signal))
  }

  async setStreamMetadata(
    stream: string,
    metadata: StreamMetadata,
    { signal }: { readonly signal?: AbortSignal } = {},
  ): Promise<StreamMetadataState> {
    toStream(stream)
    const { maxCount, maxAgeSeconds, truncateBefore, custom, ...rest } = toObject(metadata, 'metadata', '{ maxCount: 100 }')
    requireNothingElse(rest, 'metadata', 'maxCount, maxAgeSeconds, truncateBefore and custom')
    const before = toPlace(truncateBefore, 'truncateBefore')
    const given = {
      ...(maxCount !== undefined && { maxCount }),
      ...(maxAgeSeconds !== undefined && { maxAgeSeconds }),
      ...(before !== undefined && { truncateBefore: before }),
      ...(custom !== undefined && { custom }),
    }
    const argument = { stream, metadata: given }
    return toMetadataState(await this.ask({ method: 'setStreamMetadata', argument, subject: { stream }, isRepeatable: false }, signal))
  }

  async forgetSubject(subject: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<ForgottenSubject> {
    if (toText(subject, 'subject') === '') throw new InvalidArgumentError('subject must not be empty')
    const call = { method: 'forgetSubject', argument: { subject }, subject: {}, isRepeatable: true }
    const { position } = JSON.parse(await this.ask(call, signal)) as { readonly position: number }
    return { subject, position: BigInt(position) }
  }

  async deleteStream(stream: string, options: DeleteStreamOptions = {}): Promise<StreamMetadataState> {
    toStream(stream)
    const expected = toExpected(options.expected)
    const argument = { stream, ...(options.isHard === true && { hard: true }), expected }
    const call = { method: 'deleteStream', argument, subject: { stream }, isRepeatable: false }
    return toMetadataState(await this.ask(call, options.signal))
  }
}

function toMetadataState(json: string): StreamMetadataState {
  const { stream, version, state, metadata } = JSON.parse(json) as shared.StreamMetadataState
  const { truncateBefore, ...rest } = metadata
  return { stream, version, state, metadata: { ...rest, ...(truncateBefore !== undefined && { truncateBefore: BigInt(truncateBefore) }) } }
}
