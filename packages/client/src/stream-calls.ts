/**
 * The client's rarely used stream methods. Each method makes one call to the cluster. Nodes answer with JSON numbers,
 * which are converted to bigints here.
 */
import { parseJsonExactly } from '@synod/codec'
import { consistencies, streamOrders } from '@synod/event-record'
import type * as shared from '@synod/event-record'
import { abortable } from './abortable.ts'
import type { Call } from './call-request.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec, EventJson } from './event-codec.ts'
import { toChoice, toCount, toExpected, toNonEmptyText, toOptions, toPlace, toStream, toStrictObject, toText } from './arguments.ts'
import type { SignalOption } from './signal-option.ts'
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
  readonly #dispatcher: Dispatcher

  constructor(codec: EventCodec, dispatcher: Dispatcher) {
    this.codec = codec
    this.#dispatcher = dispatcher
  }

  async streamInfo(stream: string, options: StreamInfoOptions = {}): Promise<StreamInfo> {
    const { atLeast, signal } = toOptions(options, 'consistency', 'atLeast')
    const argument = { stream: toStream(stream), atLeast: toPlace(atLeast, 'atLeast') }
    const answer = await this.#read('streamInfo', argument, options)
    const { lastEvent, ...json } = parseJsonExactly(answer) as shared.StreamInfo<EventJson | null>
    return {
      stream,
      firstRevision: BigInt(json.firstRevision),
      lastRevision: BigInt(json.lastRevision),
      length: json.length,
      lastEvent: lastEvent ? (await abortable(this.codec.decodeJson(lastEvent), signal)).at(-1) : undefined,
    }
  }

  async listStreams(options: ListStreamsOptions = {}): Promise<StreamPage> {
    const { prefix, order, cursor, limit, atLeast } = toOptions(options, 'prefix', 'order', 'cursor', 'limit', 'consistency', 'atLeast')
    const argument = {
      prefix: prefix === undefined ? undefined : toText(prefix, 'prefix'),
      order: order === undefined ? undefined : toChoice(order, 'order', streamOrders),
      cursor: cursor === undefined ? undefined : toText(cursor, 'cursor'),
      limit: toCount(limit ?? listedStreamsDefault, 'limit'),
      atLeast: toPlace(atLeast, 'atLeast'),
    }
    const { streams, ...rest } = JSON.parse(await this.#read('listStreams', argument, options)) as shared.StreamPage<string>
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
    return toMetadataState(await this.#read('streamMetadata', { stream: toStream(stream) }, toOptions(options, 'consistency')))
  }

  async setStreamMetadata(stream: string, metadata: StreamMetadata, options: SignalOption = {}): Promise<StreamMetadataState> {
    const { signal } = toOptions(options)
    const { maxCount, maxAgeSeconds, truncateBefore, custom } = toStrictObject(metadata, 'metadata', [
      'maxCount',
      'maxAgeSeconds',
      'truncateBefore',
      'custom',
    ])
    const given = { maxCount, maxAgeSeconds, truncateBefore: toPlace(truncateBefore, 'truncateBefore'), custom }
    return this.#change('setStreamMetadata', stream, { metadata: given }, signal)
  }

  async forgetSubject(subject: string, options: SignalOption = {}): Promise<ForgottenSubject> {
    const { signal } = toOptions(options)
    const call: Call = { method: 'forgetSubject', argument: { subject: toNonEmptyText(subject, 'subject') }, effect: 'repeatable' }
    const { position } = JSON.parse(await this.#dispatcher.call(call, signal)) as { readonly position: number }
    return { subject, position: BigInt(position) }
  }

  async deleteStream(stream: string, options: DeleteStreamOptions = {}): Promise<StreamMetadataState> {
    const { isHard, expected, signal } = toOptions(options, 'isHard', 'expected')
    const argument = { ...(toChoice(isHard, 'isHard', [false, true]) && { hard: true }), expected: toExpected(expected) }
    return this.#change('deleteStream', stream, argument, signal)
  }

  /** Makes a call that changes nothing, with the consistency that the caller chose. */
  #read(method: string, argument: Call['argument'], options: MetadataOptions): Promise<string> {
    const consistency = toChoice(options.consistency, 'consistency', consistencies)
    return this.#dispatcher.call({ method, argument: { ...argument, consistency }, effect: 'none' }, options.signal)
  }

  /** Makes a call that changes a stream. It is retried only if it has certainly not been carried out. */
  async #change(method: string, stream: string, argument: Call['argument'], signal: AbortSignal | undefined): Promise<StreamMetadataState> {
    return toMetadataState(
      await this.#dispatcher.call({ method, argument: { stream: toStream(stream), ...argument }, effect: 'once' }, signal),
    )
  }
}

function toMetadataState(json: string): StreamMetadataState {
  const { stream, version, state, metadata } = JSON.parse(json) as shared.StreamMetadataState
  const { truncateBefore, ...rest } = metadata
  return { stream, version, state, metadata: { ...rest, ...(truncateBefore !== undefined && { truncateBefore: BigInt(truncateBefore) }) } }
}
