import type { EventStore, QueryOptions, QueryPage, ReadOptions } from '@synod/events'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { z } from 'zod'
import type { HttpLimits } from '../../config/node-config.ts'
import type { NodeView } from '../node-view.ts'
import { encodePage, encodeQueryPage } from './event-json.ts'
import { pageShape } from './event-shapes.ts'
import { HttpError } from './http-error.ts'
import type { App } from './http-listener.ts'
import { positionShape } from './json-shapes.ts'
import { filterParameters, fromPosition, pageParameters, streamPageQuery, streamPath, toFilter } from './parameters.ts'
import { storeFor } from './serving.ts'
import { withDeadline } from './with-deadline.ts'

const filteredPageShape = pageShape
  .extend({
    considered: positionShape.describe('All events up to this position were considered. In a backward read, all events down to it.'),
    isEnd: z.boolean().describe('Whether there were no more events in this direction at the time of the read.'),
  })
  .meta({ id: 'FilteredPage', description: 'Only an empty page means that there are no more events.' })

/** `GET /streams/{stream}` and `GET /events`. */
export function readRoutes(app: App, node: NodeView, limits: HttpLimits): void {
  const answer = async (
    { caller }: FastifyRequest,
    reply: FastifyReply,
    options: ReadOptions,
    read: (store: EventStore, options: ReadOptions & { readonly signal: AbortSignal }) => Promise<Buffer>,
  ): Promise<void> => {
    const store = storeFor({ node, caller }, options)
    const page = await withDeadline(reply.raw, limits.answerMillisecondsMax, (signal) => read(store, { ...options, signal }))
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
        refusals: [400, 404, 409, 410, 413, 503],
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
        refusals: [400, 409, 413, 503],
      },
    },
    (request, reply) => {
      const { query } = request
      const filter = toFilter(query)
      return answer(request, reply, query, async (store, options) =>
        filter === undefined
          ? encodePage(await store.readAll(options))
          : encodeQueryPage(await filteredPage(store, { ...options, filter }, options.signal)),
      )
    },
  )
}

/**
 * Reads a page of filtered events. In the HTTP API, only an empty page marks the end. The store searches for rare
 * events in steps of limited length, so a step may find nothing. In that case, this function continues with the next
 * step. If it has found nothing by the deadline, the answer is a 503 that says how far the search got and where to
 * continue, never an empty page that looks like the end.
 * @throws HttpError 503 `unavailable` or `busy` with `considered`, and whatever the store throws
 */
async function filteredPage(store: EventStore, options: QueryOptions, signal: AbortSignal): Promise<QueryPage> {
  const isBackward = options.direction === 'backward'
  let asked = { ...options, signal }
  for (let considered: number | undefined; ;) {
    let page: QueryPage
    try {
      page = await store.query(asked)
    } catch (error) {
      if (considered === undefined) throw error
      if (signal.aborted) throw continueFrom(considered, isBackward)
      // Each step counts against the caller's rate limit, so a search that began again would stop at the same place.
      if (error instanceof HttpError && error.code === 'busy') throw new HttpError(503, 'busy', error.message, { considered })
      throw error
    }
    if (page.events.length > 0 || page.isEnd) return page
    ;({ considered } = page)
    if (signal.aborted) throw continueFrom(considered, isBackward)
    // The first step made sure that this node has applied every event that a linearizable read must see. So the
    // remaining steps can read locally.
    asked = { ...asked, from: isBackward ? considered - 1 : considered + 1, consistency: 'local' }
  }
}

function continueFrom(considered: number, isBackward: boolean): HttpError {
  const [side, from] = isBackward ? ['above', considered - 1] : ['below', considered + 1]
  return new HttpError(
    503,
    'unavailable',
    `no event at or ${side} position ${considered} passes the filter, and there was no time to look further: continue with from=${from}`,
    { considered },
  )
}
