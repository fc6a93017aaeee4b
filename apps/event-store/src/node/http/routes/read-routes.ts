import type { EventStore, ReadOptions } from '@synod/events'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import { encodePage, encodeQueryPage } from '../json/event-json.ts'
import { pageShape } from '../json/event-shapes.ts'
import { filteredPage } from '../filtered-page.ts'
import type { App } from '../http-listener.ts'
import { positionShape } from '../json/json-shapes.ts'
import { filterParameters, fromPosition, pageParameters, streamPageQuery, streamPath, toFilter } from './parameters.ts'
import { storeFor } from '../serving.ts'

const filteredPageShape = pageShape
  .extend({
    considered: positionShape.describe('All events up to this position were considered. In a backward read, all events down to it.'),
    isEnd: z.boolean().describe('Whether there were no more events in this direction at the time of the read.'),
  })
  .meta({ id: 'FilteredPage', description: 'Only an empty page means that there are no more events.' })

/** `GET /streams/{stream}` and `GET /events`. */
export function readRoutes(app: App, node: NodeView): void {
  const answer = async (
    { caller }: FastifyRequest,
    reply: FastifyReply,
    options: ReadOptions,
    read: (store: EventStore, options: ReadOptions) => Promise<Buffer>,
  ): Promise<void> => {
    const store = storeFor({ node, caller }, options)
    const page = await reply.inTime((signal) => read(store, { ...options, signal }))
    await reply.type('application/json; charset=utf-8').send(page)
  }
  app.get(
    '/streams/:stream',
    {
      exposeHeadRoute: false,
      schema: {
        operationId: 'readStream',
        summary: 'Reads a stream',
        params: streamPath,
        querystring: streamPageQuery,
        answers: { 200: { description: 'A page of events.', json: pageShape } },
        refusals: [404, 409, 410, 413, 503],
      },
    },
    (request, reply) =>
      answer(request, reply, request.query, async (store, options) => encodePage(await store.readStream(request.params.stream, options))),
  )
  app.get(
    '/events',
    {
      schema: {
        operationId: 'readAll',
        summary: 'Reads all events in order, or those that match a filter',
        querystring: z.object({ from: fromPosition, ...pageParameters, ...filterParameters }),
        answers: {
          200: {
            description: 'A page of events. The page of a filtered read also has `considered` and `isEnd`.',
            json: z.union([pageShape, filteredPageShape]),
          },
        },
        refusals: [409, 413, 503],
      },
    },
    (request, reply) => {
      const { query } = request
      const filter = toFilter(query)
      return answer(request, reply, query, async (store, options) =>
        filter === undefined
          ? encodePage(await store.readAll(options))
          : encodeQueryPage(await filteredPage(store, { ...options, filter })),
      )
    },
  )
}
