/** Routes for the list of streams, and for a stream as a whole: its properties, its metadata and its deletion. */
import { streamOrders } from '@synod/event-record'
import type { StreamInfo } from '@synod/events'
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import type { App } from '../http-listener.ts'
import { atLeastParameter, consistencyParameter, expectedParameter, streamPageQuery, streamPath } from './parameters.ts'
import { decoded, integerParameter, wordParameter } from '../query.ts'
import type { BodyReader } from '../read-body.ts'
import { servingStore, storeFor } from '../serving.ts'
import {
  encodeStreamInfo,
  metadataShape,
  metadataStateShape,
  streamInfoShape,
  streamPageShape,
  toStreamPageJson,
} from '../json/stream-json.ts'

const answers = { 200: { description: 'The metadata and the state of the stream.', json: metadataStateShape } }

export function streamRoutes(app: App, node: NodeView, bodies: BodyReader): void {
  listRoute(app, node)
  infoRoutes(app, node)
  app.get(
    '/streams/:stream/metadata',
    {
      schema: {
        operationId: 'readStreamMetadata',
        summary: 'Reads the metadata of a stream',
        params: streamPath,
        querystring: z.object({ consistency: consistencyParameter }),
        answers,
        refusals: [413, 503],
      },
    },
    ({ params, query, caller }, reply) => {
      const { retention } = storeFor({ node, caller }, query)
      return reply.inTime((signal) => retention.metadata(params.stream, { ...query, signal }))
    },
  )
  app.put(
    '/streams/:stream/metadata',
    {
      schema: {
        operationId: 'setStreamMetadata',
        summary: 'Replaces all metadata of a stream. The stream need not exist yet',
        params: streamPath,
        requestBody: metadataShape,
        answers,
        refusals: [408, 410, 413, 415, 503],
      },
    },
    ({ raw, params, caller }, reply) => {
      const { retention } = servingStore({ node, caller })
      return bodies.withObject(raw, metadataShape, (metadata) =>
        reply.inTime((signal) => retention.setMetadata(params.stream, metadata, { signal })),
      )
    },
  )
  app.delete(
    '/streams/:stream',
    {
      schema: {
        operationId: 'deleteStream',
        summary: 'Deletes a stream by hiding all its events. The name can be used again unless `hard` is set',
        params: streamPath,
        querystring: z.object({
          hard: wordParameter('false', 'true')
            .default('false')
            .describe('Delete the stream permanently. Its name can never be used again.'),
          expected: expectedParameter,
        }),
        answers,
        refusals: [404, 409, 410, 413, 503],
      },
    },
    ({ params, query: { hard, expected }, caller }, reply) => {
      const { retention } = servingStore({ node, caller })
      return reply.inTime((signal) => retention.delete(params.stream, { isHard: hard === 'true', expected, signal }))
    },
  )
}

function listRoute(app: App, node: NodeView): void {
  app.get(
    '/streams',
    {
      schema: {
        operationId: 'listStreams',
        summary: 'Lists the streams that have visible events, by their last change or by name',
        querystring: z.object({
          prefix: decoded(z.string()).exactOptional().describe('The name of the stream begins with this.'),
          order: wordParameter(...streamOrders)
            .exactOptional()
            .describe(
              '`lastChange` begins with the stream that has the newest event. The default is `name` with a prefix, and `lastChange` without.',
            ),
          cursor: decoded(z.string()).exactOptional().describe('The `cursor` of the previous page. Keep `prefix` and `order` the same.'),
          limit: integerParameter(1, 1024).default(256).describe('The maximum number of streams.'),
          consistency: consistencyParameter,
          atLeast: atLeastParameter,
        }),
        answers: { 200: { description: 'A page of the list.', json: streamPageShape } },
        refusals: [409, 413, 503],
      },
    },
    ({ query: { prefix, ...query }, caller }, reply) => {
      const store = storeFor({ node, caller }, query)
      return reply.inTime(async (signal) =>
        toStreamPageJson(await store.listStreams({ ...query, ...(prefix !== undefined && { prefixes: [prefix] }), signal })),
      )
    },
  )
}

/**
 * `GET /streams/{stream}/info`. `HEAD /streams/{stream}` returns the same information in its headers, except that it
 * gives the last event's position instead of the whole event. HEAD ignores the paging parameters of the request.
 */
function infoRoutes(app: App, node: NodeView): void {
  app.get(
    '/streams/:stream/info',
    {
      schema: {
        operationId: 'describeStream',
        summary: 'Describes a stream: its revisions, its length and its last event',
        params: streamPath,
        querystring: z.object({ consistency: consistencyParameter, atLeast: atLeastParameter }),
        answers: { 200: { description: 'The stream.', json: streamInfoShape } },
        refusals: [404, 409, 410, 413, 503],
      },
    },
    async ({ params, query, caller }, reply) => {
      const store = storeFor({ node, caller }, query)
      const info = await reply.inTime((signal) => store.streamInfo(params.stream, { ...query, signal }))
      return reply.type('application/json; charset=utf-8').send(encodeStreamInfo(info))
    },
  )
  app.head(
    '/streams/:stream',
    { schema: { params: streamPath, querystring: streamPageQuery } },
    async ({ params, query: { consistency, atLeast }, caller }, reply) => {
      const reading = { consistency, ...(atLeast !== undefined && { atLeast }) }
      const store = storeFor({ node, caller }, reading)
      const info = await reply.inTime((signal) => store.streamInfo(params.stream, { ...reading, signal }))
      return reply.headers(headersOf(info)).type('application/json; charset=utf-8').send()
    },
  )
}

function headersOf({ firstRevision, lastRevision, length, lastEvent }: StreamInfo): Record<string, string> {
  return {
    'synod-first-revision': String(firstRevision),
    'synod-last-revision': String(lastRevision),
    'synod-length': String(length),
    ...(lastEvent !== undefined && { 'synod-last-position': String(lastEvent.position) }),
  }
}
