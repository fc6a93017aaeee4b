/**
 * `GET /openapi.json` describes the API in OpenAPI 3.1. It is generated from what the routes declare in `schema`: the
 * zod shapes of parameters, bodies and answers, and the status codes of refusals. A test compares the generated
 * document with real answers. For a human-readable description of the API, see docs/http.md.
 */
import { httpErrorCodes } from './http-error.ts'
import type { AppendViolation } from '@synod/event-record'
import type { FastifySchema, RouteOptions } from 'fastify'
import { z } from 'zod'
import type { App } from './http-listener.ts'
import { expectedShape, positionShape, revisionShape } from './json/json-shapes.ts'
import { version } from '../../version.ts'

declare module 'fastify' {
  interface FastifySchema {
    readonly operationId?: string
    readonly summary?: string
    /** Only used for the OpenAPI document. The route reads the headers itself. */
    readonly requestHeaders?: z.ZodObject
    /** Only used for the OpenAPI document. The route parses the body itself, because it needs the original bytes. */
    readonly requestBody?: z.ZodType
    readonly answers?: Readonly<Record<number, Answer>>
    /** The status codes of errors, in addition to 400 and 403, which every route can return. */
    readonly refusals?: readonly number[]
    /** Set for the routes that only the operating listener serves. */
    readonly isOperating?: boolean
  }
}

interface Answer {
  readonly description: string
  /** The shape of a JSON answer. */
  readonly json?: z.ZodType
  /** The media type of an answer that is not JSON. */
  readonly type?: string
}

const errorShape = z
  .looseObject({
    code: z.enum(httpErrorCodes).describe('The error code. Codes do not change.'),
    message: z.string().describe('A human-readable explanation of what is wrong and what to do.'),
  })
  .meta({ id: 'Error' })

const violatedShape = z
  .looseObject({
    code: z.enum(['wrong_expected_revision', 'condition_failed']),
    message: z.string(),
    violations: z
      .array(
        z.union([
          z.object({
            kind: z.literal('revision'),
            stream: z.string(),
            expected: expectedShape,
            actual: z.union([z.literal('noStream'), revisionShape]).describe('The last revision of the stream.'),
          }),
          z.object({ kind: z.literal('condition'), position: positionShape.describe('The position of the newest matching event.') }),
        ]) satisfies z.ZodType<AppendViolation>,
      )
      .min(1)
      .describe('Every requirement that was not met.'),
  })
  .meta({ id: 'Violated' })

const refusalDescriptions: Readonly<Record<number, string>> = {
  400: 'The request is invalid. The message says which parameter, header, event or field is wrong, and what is allowed.',
  403: 'The caller lacks a right (`forbidden`), the `Host` header does not name this cluster (`http.hosts`), the page’s origin is not allowed (`http.origins`), or the operation is only available at the operating address.',
  404: 'The stream or the group does not exist.',
  408: 'The request did not arrive in time.',
  409: 'Nothing was changed. A stream is not at the expected revision, an event matches the condition, the event ids or the idempotency key were used for another append, a group with another definition exists, or the cluster cannot make this change.',
  410: 'The stream was deleted permanently (`stream_tombstoned`).',
  413: 'The request exceeds a limit (docs/limits.md).',
  415: '`content-encoding` is not `identity`.',
  426: 'The request is not a WebSocket upgrade.',
  503: 'Try again after `Retry-After` seconds. There is no quorum, the node is not ready, or it is busy. If an append is answered with `unavailable`, it may still have been written. It is safe to retry it with the same event ids or idempotency key.',
}

/** The default address of the operating listener, which only the node's own machine can reach. */
const operatingServers = [
  { url: 'http://127.0.0.1:2213', description: 'The default operating address. `operating` in `GET /node` has the actual one.' },
]

/**
 * Declares `GET /openapi.json`. Call this before declaring any other route, because the document only lists routes that
 * are declared afterwards.
 */
export function openapiRoute(app: App): void {
  const routes: RouteOptions[] = []
  app.addHook('onRoute', (route) => void routes.push(route))
  let bytes: Buffer | undefined
  app.get(
    '/openapi.json',
    {
      schema: {
        operationId: 'openapi',
        isOpen: true,
        summary: 'This document',
        answers: { 200: { description: 'An OpenAPI 3.1 document.', json: z.looseObject({}) } },
      },
    },
    (_request, reply) => reply.type('application/json; charset=utf-8').send((bytes ??= Buffer.from(documentOf(routes)))),
  )
}

function documentOf(routes: readonly RouteOptions[]): string {
  const schemas: Record<string, object> = {}
  const toSchema = (shape: z.ZodType): object => {
    const { $schema: _schema, $defs = {}, ...schema } = z.toJSONSchema(shape)
    Object.assign(schemas, $defs)
    return schema
  }
  const paths: Record<string, Record<string, object>> = {}
  for (const { method, url, schema } of routes) {
    if (schema?.operationId === undefined || method === 'HEAD') continue
    const path = (paths[url.replaceAll(/:(\w+)/g, '{$1}')] ??= {})
    path[String(method).toLowerCase()] = operationOf(schema, toSchema)
    if (schema.isOperating) path.servers = operatingServers
  }
  const document = {
    openapi: '3.1.1',
    info: {
      title: 'Synod',
      version,
      summary: 'A replicated, append-only event store.',
      description:
        'You can send any request to any node. HEAD works wherever GET does, except on subscriptions. HEAD on a stream answers with the headers ' +
        'Synod-First-Revision, Synod-Last-Revision, Synod-Length and Synod-Last-Position (absent if no event is visible). An unknown path ' +
        'is answered with 404, a wrong method with 405, and an unknown query parameter with 400.',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: '/', description: 'This node.' }],
    paths,
    // The empty alternative makes the token optional, because a node without an access file needs none.
    security: [{ token: [] }, {}],
    components: { schemas, securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
  }
  return JSON.stringify(document).replaceAll('"#/$defs/', '"#/components/schemas/')
}

function operationOf(schema: FastifySchema, toSchema: (shape: z.ZodType) => object): object {
  const { operationId, summary, params, querystring, requestHeaders, requestBody, answers = {}, refusals = [] } = schema
  const parametersIn = (location: 'path' | 'query' | 'header', shape: unknown): object[] =>
    Object.entries(shape instanceof z.ZodObject ? shape.shape : {}).map(([name, field]) => {
      const { description, ...fieldSchema } = toSchema(field as z.ZodType) as { readonly description?: string }
      // The values of a list are separated by commas.
      const isList = 'type' in fieldSchema && fieldSchema.type === 'array'
      return { name, in: location, required: location === 'path', description, schema: fieldSchema, ...(isList && { explode: false }) }
    })
  const answered = Object.entries(answers).map(([status, { description, json, type }]) => {
    const content =
      json === undefined ? type && { [type]: { schema: { type: 'string' } } } : { 'application/json': { schema: toSchema(json) } }
    return [status, { description, ...(content && { content }) }]
  })
  const refused = [400, 403, ...refusals].map((status) => [
    status,
    {
      description: refusalDescriptions[status],
      ...(status === 503 && { headers: { 'Retry-After': { description: 'Seconds to wait.', schema: { type: 'integer' } } } }),
      content: { 'application/json': { schema: toSchema(status === 409 ? z.union([violatedShape, errorShape]) : errorShape) } },
    },
  ])
  return {
    operationId,
    summary,
    parameters: [...parametersIn('path', params), ...parametersIn('query', querystring), ...parametersIn('header', requestHeaders)],
    ...(requestBody !== undefined && {
      requestBody: {
        required: !requestBody.isOptional(),
        description: 'JSON, whatever `content-type` says.',
        content: { 'application/json': { schema: toSchema(requestBody) } },
      },
    }),
    responses: {
      ...Object.fromEntries([...answered, ...refused]),
      default: {
        description: 'Any other error, such as 401 if the node asks for a token.',
        content: { 'application/json': { schema: toSchema(errorShape) } },
      },
    },
  }
}
