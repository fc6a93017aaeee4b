import type { Bytes } from '@synod/codec'
import type { Appended } from '@synod/event-record'
import type { AppendRequest } from '@synod/events'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { z } from 'zod'
import type { HttpLimits } from '../../../config/node-config.ts'
import type { NodeView } from '../../node-view.ts'
import type { AdmitAppend } from '../append-admission.ts'
import type { BytesInFlight } from '../bytes-in-flight.ts'
import { invalidArgument } from '../http-error.ts'
import type { App } from '../http-listener.ts'
import { positionShape, revisionShape } from '../json/json-shapes.ts'
import { appendDeadlineExtender } from '../append-deadline-extender.ts'
import { expectedParameter, streamPath } from './parameters.ts'
import { appendShape, eventsShape, parseAppend, parseEvents } from '../json/parse-append.ts'
import type { BodyReader } from '../read-body.ts'
import { servingStore } from '../serving.ts'

const appendedShape = z.object({ position: positionShape, revision: revisionShape, revisions: z.array(revisionShape).min(1) }).meta({
  id: 'Appended',
  description: '`position` and `revision` are those of the last event. `revisions` has the revision of the last event of each write.',
}) satisfies z.ZodType<Appended>

const idempotencyKey = z.object({
  'Idempotency-Key': z.string().min(1).describe('A retry with the same key writes nothing and gets the original answer.'),
})

const common = {
  requestHeaders: idempotencyKey,
  answers: { 201: { description: 'Appended.', json: appendedShape } },
  refusals: [408, 409, 410, 413, 415, 503],
}

/** `POST /append` takes a whole append. `POST /streams/{stream}` is shorthand for an append with one write. */
export function appendRoutes(
  app: App,
  node: NodeView,
  limits: HttpLimits,
  bodies: BodyReader,
  inFlight: BytesInFlight,
  admitAppend: AdmitAppend,
): void {
  const append = async (request: FastifyRequest, reply: FastifyReply, parse: (body: Bytes) => AppendRequest): Promise<FastifyReply> => {
    const key = idempotencyKeyOf(request)
    const store = servingStore({ node, caller: request.caller })
    const appended = await bodies.withBody(request.raw, async (body) => {
      admitAppend('http')
      const asked = { ...parse(body), ...(key !== undefined && { idempotencyKey: key }) }
      const extendsDeadline = appendDeadlineExtender(node, inFlight, body.length)
      return reply.inTime((signal) => store.append(asked, { signal }), { extendsDeadline })
    })
    return reply.code(201).send(appended)
  }
  app.post(
    '/append',
    {
      schema: {
        operationId: 'append',
        summary: 'Appends to one stream or to several, all or nothing, with optional checks of streams and a condition',
        requestBody: appendShape,
        ...common,
      },
    },
    (request, reply) => append(request, reply, (body) => parseAppend(body, limits.jsonDepthMax)),
  )
  app.post(
    '/streams/:stream',
    {
      schema: {
        operationId: 'appendToStream',
        summary: 'Appends events to a stream, all or nothing',
        params: streamPath,
        querystring: z.object({ expected: expectedParameter }),
        requestBody: eventsShape,
        ...common,
      },
    },
    (request, reply) =>
      append(request, reply, (body) => ({
        writes: [{ ...request.params, ...request.query, records: parseEvents(body, limits.jsonDepthMax) }],
      })),
  )
}

/**
 * Returns the idempotency key, if there is one. Repeated headers are refused, because Node joins them into "a, b",
 * which would look like a valid key.
 * @throws HttpError 400
 */
function idempotencyKeyOf({ raw }: FastifyRequest): string | undefined {
  const key = raw.headers['idempotency-key']
  if (key === undefined) return undefined
  const given = raw.headersDistinct['idempotency-key']?.length ?? 0
  if (typeof key !== 'string' || key === '' || given !== 1) {
    throw invalidArgument(`Idempotency-Key must be one value that is not empty${given > 1 ? `: there are ${given}` : ''}`)
  }
  return key
}
