/**
 * Subscriptions as server-sent events. The next message is taken from the store only when the socket has room for more.
 * A slow reader therefore takes no more memory than two pages and the buffers of its socket. A client that reads
 * nothing is disconnected after a while, and can resume with Last-Event-ID.
 */
import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { z } from 'zod'
import { checkpointText, parseCheckpoint, type Checkpoint } from '@synod/client-protocol'
import { fingerprintOf } from '@synod/event-record'
import type { SubscribeOptions, SubscriptionMessage } from '@synod/events'
import { atMost, systemScheduler } from '@synod/scheduler'
import type { HttpLimits } from '../../../config/node-config.ts'
import type { NodeView } from '../../node-view.ts'
import { encodeEvent } from '../json/event-json.ts'
import { invalidArgument, type HttpError } from '../http-error.ts'
import type { App } from '../http-listener.ts'
import { subscriptionEnded, type OpenSubscriptions } from '../open-subscriptions.ts'
import { filterParameters, fromPosition, fromRevision, streamPath, toFilter } from './parameters.ts'
import { chunksOf } from '../chunks-of.ts'
import { requireLog, subscribedStore } from '../serving.ts'
import { toHttpError } from '../to-http-error.ts'

/**
 * A keep-alive comment is sent after this long without a message. This way, the client receives at least one line every
 * second.
 */
const commentMilliseconds = 800
/**
 * How long to wait for the first message before sending the HTTP status. If the store refuses a subscription, it
 * usually does so within this time. The refusal can then be sent as a status code instead of as a message in the
 * stream.
 */
const refusalMilliseconds = 250
/**
 * How many bytes of records are taken from the store at once. Subscribers take turns, so taking only one event per turn
 * would be slow.
 */
const batchBytes = 16_384

const common = {
  requestHeaders: z.object({
    'Last-Event-ID': z.string().describe('Resume after the message with this id, or after this position. It takes precedence over `from`.'),
  }),
  answers: {
    200: {
      description:
        'Server-sent events. `id:` is a checkpoint, which begins with a position and `@`. `event:` is event, caughtUp, fellBehind or checkpoint. `data:` is one line of JSON, which is a RecordedEvent for `event: event`. The last message of a subscription that fails is `event: refused`. It has an Error and no id.',
      type: 'text/event-stream',
    },
  },
}

/** `GET /streams/{stream}/subscription` and `GET /events/subscription`. */
export function subscriptionRoutes(app: App, node: NodeView, limits: HttpLimits, subscriptions: OpenSubscriptions): void {
  const follow = async (request: FastifyRequest, reply: FastifyReply, given: SubscribeOptions): Promise<void> => {
    // Ask for the store before the checkpoint is checked. A node without a store does not know its log's identity.
    const store = subscribedStore({ node, caller: request.caller })
    const { from: _from, ...followed } = given
    const after = resumption(request, node.log)
    const options = after === undefined ? given : { ...followed, after }
    const controller = subscriptions.open()
    reply.raw.once('close', () => subscriptions.close(controller))
    const messages = store.subscribe({ ...options, room: () => batchBytes, signal: controller.signal })[Symbol.asyncIterator]()
    try {
      const first = messages.next()
      await atMost(systemScheduler, refusalMilliseconds, first)
      reply.hijack()
      await write(reply.raw, { messages, first, log: node.log }, controller, limits.subscriberStallMillisecondsMax)
    } catch (error) {
      if (!reply.sent) throw error
      if (controller.signal.aborted) return
      // The HTTP status has already been sent, so report the error as a message in the stream. The client can resume
      // with Last-Event-ID.
      const known = toHttpError(error)
      if (known === undefined) request.log.warn({ event: 'subscriptionFailed', err: error }, 'a subscription ended with an error')
      else reply.raw.write(encodeRefusal(known))
    } finally {
      controller.abort(subscriptionEnded)
      await messages.return?.()
      if (reply.sent) reply.raw.end()
    }
  }
  app.get(
    '/streams/:stream/subscription',
    {
      // HEAD is not possible for an answer that never ends.
      exposeHeadRoute: false,
      schema: {
        operationId: 'subscribeToStream',
        summary: 'Subscribes to a stream',
        params: streamPath,
        querystring: z.object({ from: fromRevision }),
        ...common,
        refusals: [409, 410, 413, 503],
      },
    },
    (request, reply) => follow(request, reply, { ...request.params, ...request.query }),
  )
  app.get(
    '/events/subscription',
    {
      exposeHeadRoute: false,
      schema: {
        operationId: 'subscribeToAll',
        summary: 'Subscribes to all events, or to those that match a filter',
        querystring: z.object({ from: fromPosition, ...filterParameters }),
        ...common,
        refusals: [409, 413, 503],
      },
    },
    (request, reply) => {
      const { from, ...filters } = request.query
      const filter = toFilter(filters)
      return follow(request, reply, { ...(from !== undefined && { from }), ...(filter !== undefined && { filter }) })
    },
  )
}

/** Returns the checkpoint after which to resume, if the client named one. @throws HttpError 400, 409 */
function resumption({ headers }: FastifyRequest, log: string): Checkpoint | undefined {
  const last = headers['last-event-id']
  if (last === undefined || last === '') return undefined
  const checkpoint = typeof last === 'string' ? parseCheckpoint(last) : undefined
  if (checkpoint === undefined)
    throw invalidArgument('Last-Event-ID must be the id of a message, or a position from 0 to 2^53 - 1', { parameter: 'Last-Event-ID' })
  requireLog(checkpoint.log, log)
  return checkpoint
}

interface Feed {
  readonly messages: AsyncIterator<SubscriptionMessage>
  /** The first message, which has already been requested from `messages`. */
  readonly first: Promise<IteratorResult<SubscriptionMessage>>
  /** The identity of the log that the positions belong to. */
  readonly log: string
}

async function write(
  response: ServerResponse,
  { messages, first, log }: Feed,
  controller: AbortController,
  stallMilliseconds: number,
): Promise<void> {
  response.writeHead(200, { 'content-type': 'text/event-stream; charset=utf-8', 'cache-control': 'no-store', 'x-accel-buffering': 'no' })
  response.write(': subscribed\n\n')
  // Skip the keep-alive comment while the socket is full, because the comments would pile up. This also keeps a comment
  // out of the middle of a message: the loop below only pauses within a message when the socket is full.
  const comments = setInterval(() => response.writableNeedDrain || response.write(':\n\n'), commentMilliseconds)
  try {
    for (let result = await first; result.done !== true; result = await messages.next()) {
      if (controller.signal.aborted) return
      comments.refresh()
      for (const chunk of chunksOf(encodeMessage(result.value, log)))
        if (!response.write(chunk)) await drained(response, controller, stallMilliseconds)
    }
  } finally {
    clearInterval(comments)
  }
}

/**
 * Waits for room in the socket, and closes the connection if there is still none after `milliseconds`. If the
 * subscription ends, returns at once instead of throwing, so that the caller still writes the rest of the current
 * message.
 */
async function drained(response: ServerResponse, controller: AbortController, milliseconds: number): Promise<void> {
  const timer = setTimeout(() => response.destroy(), milliseconds)
  try {
    await once(response, 'drain', { signal: controller.signal })
  } catch (error) {
    if (!controller.signal.aborted) throw error
  } finally {
    clearTimeout(timer)
  }
}

/**
 * Encodes a refusal as a server-sent event. It has no id, so the client resumes from the id of the previous message.
 */
function encodeRefusal({ body }: HttpError): string {
  return `event: refused\ndata: ${body}\n\n`
}

function encodeMessage(message: SubscriptionMessage, log: string): Buffer {
  if (message.kind === 'events') {
    return Buffer.concat(
      message.events.flatMap((event) => [
        Buffer.from(fieldsBeforeData('event', { position: event.position, log, fingerprint: fingerprintOf(event.record) })),
        encodeEvent(event),
        Buffer.from('\n\n'),
      ]),
    )
  }
  const { kind, fingerprint, ...data } = message
  return Buffer.from(`${fieldsBeforeData(kind, { position: data.position, log, fingerprint })}${JSON.stringify(data)}\n\n`)
}

function fieldsBeforeData(kind: string, checkpoint: Checkpoint): string {
  return `id: ${checkpointText(checkpoint)}\nevent: ${kind}\ndata: `
}
