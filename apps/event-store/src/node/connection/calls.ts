/**
 * Implements calls: rarely used methods that all share one kind of message, which holds a method name and a JSON
 * argument. Each method does the same as an HTTP route and uses the same parsers and error texts.
 * docs/client-protocol.md lists the methods.
 */
import type { Bytes } from '@synod/codec'
import { consistencies, streamOrders } from '@synod/event-record'
import { z } from 'zod'
import { encodeList } from '../http/json/event-json.ts'
import { encodeParked, groupShape, parkedMax, replayShape, withoutPartitions } from '../http/json/group-json.ts'
import { invalidArgument, tooLarge } from '../http/http-error.ts'
import { checkObject, parseRequest } from '../http/json/json-body.ts'
import { expectedShape as expected, integerFrom } from '../http/json/json-shapes.ts'
import { servingStore, storeFor, type RequestContext } from '../http/serving.ts'
import { encodeStreamInfo, metadataShape, toStreamPageJson } from '../http/json/stream-json.ts'

const name = z.string('must be a string')
const count = integerFrom(0)
const consistency = z.literal(consistencies, `must be ${consistencies.join(' or ')}`)

/** Checks the shape of its argument, and returns its result as JSON text. @throws HttpError, EventStoreError */
type Method = (context: RequestContext, argument: unknown, text: Bytes, signal: AbortSignal) => Promise<string>

const methods: Readonly<Record<string, Method>> = {
  streamInfo: method(z.strictObject({ stream: name, consistency, atLeast: count.exactOptional() }), async (context, asked, signal) => {
    const { stream, ...options } = asked
    return String(encodeStreamInfo(await storeFor(context, options).streamInfo(stream, { ...options, signal })))
  }),
  listStreams: method(
    z.strictObject({
      prefix: name.exactOptional(),
      order: z.literal(streamOrders, `must be ${streamOrders.join(' or ')}`).exactOptional(),
      cursor: name.exactOptional(),
      limit: count,
      consistency,
      atLeast: count.exactOptional(),
    }),
    async (context, { prefix, ...asked }, signal) => {
      const options = { ...asked, ...(prefix !== undefined && { prefixes: [prefix] }), signal }
      return JSON.stringify(toStreamPageJson(await storeFor(context, options).listStreams(options)))
    },
  ),
  streamMetadata: method(z.strictObject({ stream: name, consistency }), async (context, { stream, ...options }, signal) =>
    JSON.stringify(await storeFor(context, options).retention.metadata(stream, { ...options, signal })),
  ),
  setStreamMetadata: method(z.strictObject({ stream: name, metadata: metadataShape }), async (context, { stream, metadata }, signal) =>
    JSON.stringify(await servingStore(context).retention.setMetadata(stream, metadata, { signal })),
  ),
  deleteStream: method(
    z.strictObject({ stream: name, hard: z.boolean('must be true or false').exactOptional(), expected: expected.exactOptional() }),
    async (context, { stream, hard = false, expected: asked = 'any' }, signal) =>
      JSON.stringify(await servingStore(context).retention.delete(stream, { isHard: hard, expected: asked, signal })),
  ),
  forgetSubject: method(z.strictObject({ subject: name }), async (context, { subject }, signal) =>
    JSON.stringify(await servingStore(context).subjects.forget(subject, { signal })),
  ),
  putGroup: method(z.strictObject({ group: name, definition: groupShape }), async (context, { group, definition }) =>
    JSON.stringify(await servingStore(context).groups.put(group, definition)),
  ),
  getGroup: method(z.strictObject({ group: name }), async (context, { group }) =>
    JSON.stringify(await servingStore(context).groups.get(group)),
  ),
  listGroups: method(z.strictObject({}), async (context) =>
    JSON.stringify((await servingStore(context).groups.list()).map(withoutPartitions)),
  ),
  deleteGroup: method(z.strictObject({ group: name }), async (context, { group }) => {
    await servingStore(context).groups.delete(group)
    return 'null'
  }),
  parkedEvents: method(
    z.strictObject({
      group: name,
      after: count.exactOptional(),
      limit: integerFrom(1).max(parkedMax, `must be at most ${parkedMax}`),
    }),
    async (context, { group, ...page }) =>
      String(encodeList('[', encodeParked(await servingStore(context).groups.parked(group, page)), ']')),
  ),
  replayParked: method(z.strictObject({ group: name, ...replayShape.shape }), async (context, { group, ...asked }) =>
    JSON.stringify(await servingStore(context).groups.replay(group, asked)),
  ),
}

/** The largest result of a call. It has to fit into a frame of 16 MiB. */
const resultBytesMax = 12_582_912

/** Runs a call and returns its result as JSON text. @throws HttpError, EventStoreError */
export async function call(
  context: RequestContext,
  { method: methodName, argument }: CallRequest,
  jsonDepthMax: number,
  signal: AbortSignal,
): Promise<string> {
  const found = Object.hasOwn(methods, methodName) ? methods[methodName] : undefined
  if (found === undefined) {
    const known = Object.keys(methods).join(', ')
    throw invalidArgument(`unknown method ${JSON.stringify(methodName.slice(0, 64))}: the methods are ${known}`)
  }
  const text = Buffer.from(argument)
  const parsed = parseRequest(text, jsonDepthMax, (what) => invalidArgument(`the argument ${what}`))
  const result = await found(context, parsed, text, signal)
  // Only read-only methods can return such a large result, so the failed call has not changed anything.
  if (Buffer.byteLength(result) > resultBytesMax)
    throw tooLarge(`the result is larger than ${resultBytesMax} bytes: request less data, or use HTTP`)
  return result
}

interface CallRequest {
  readonly method: string
  readonly argument: string
}

function method<T>(shape: z.ZodType<T>, run: (context: RequestContext, argument: T, signal: AbortSignal) => Promise<string>): Method {
  return (context, argument, text, signal) => run(context, checkObject(shape, argument, text, 'argument'), signal)
}
