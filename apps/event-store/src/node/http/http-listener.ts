/**
 * The parts that both HTTP listeners of a node share, built on fastify: general checks of requests, the form of errors,
 * and a shutdown that lets requests in progress finish. Each listener adds its own routes.
 */
import { constants } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { Readable } from 'node:stream'
import type { Server as TlsServer } from 'node:tls'
import {
  fastify,
  LogController,
  type FastifyBaseLogger,
  type FastifyInstance,
  type FastifyRequest,
  type FastifyTypeProvider,
  type RawReplyDefaultExpression,
  type RawRequestDefaultExpression,
  type RawServerDefault,
} from 'fastify'
import type { Credentials } from '@synod/transport'
import findMyWay from 'find-my-way'
import { renewing } from '@synod/transport/tls'
import { z } from 'zod'
import type { HttpLimits } from '../../config/node-config.ts'
import { openAccess, type Access } from '../access/access.ts'
import type { AuditedRequest, Audit } from '../access/audit.ts'
import { anyone, type Caller } from '../access/caller.ts'
import type { NodeMetrics } from '../metrics/node-metrics.ts'
import type { NodeView } from '../node-view.ts'
import { HttpError, internalError, invalidArgument, nodeStopping } from './http-error.ts'
import { checkShape } from './json/json-body.ts'
import { chunkBytes, chunksOf } from './chunks-of.ts'
import { limitPipelinedRequests } from './pipelined-requests.ts'
import { parseQuery } from './query.ts'
import { onClientError, onUnknownExpectation, sendError } from './send-error.ts'
import { toHttpError } from './to-http-error.ts'
import { UnreadAnswers } from './unread-answers.ts'
import { hasBody, hasContent } from './unread-body.ts'
import { hostRefusal, originRefusal } from './web-page-protection.ts'
import { withDeadline, type DeadlineOptions } from './with-deadline.ts'

/** Lets routes declare their parameters as zod shapes, in `schema.params` and `schema.querystring`. */
interface ZodTypes extends FastifyTypeProvider {
  readonly validator: this['schema'] extends z.ZodType ? z.output<this['schema']> : unknown
}

declare module 'fastify' {
  interface FastifyRequest {
    caller: Caller
  }
  interface FastifyReply {
    /** Calls `withDeadline` for this request, with `answerMillisecondsMax` as the time limit. */
    inTime<T>(run: (signal: AbortSignal) => Promise<T>, options?: DeadlineOptions): Promise<T>
  }

  interface FastifySchema {
    /** Whether the route answers without a credential. Set this only on routes that reveal nothing about events. */
    readonly isOpen?: boolean
    /** The right that the caller needs for any request to this route. */
    readonly right?: 'monitor' | 'operate'
  }
}

export type App = FastifyInstance<RawServerDefault, RawRequestDefaultExpression, RawReplyDefaultExpression, FastifyBaseLogger, ZodTypes>

export interface ListenerOptions {
  readonly host: string
  /** 0 means any free port. */
  readonly port: number
  /** If certificates are given, the listener uses HTTPS. */
  readonly certificates?: Pick<Credentials, 'current'> | undefined
  /** Whether clients may present a certificate instead of a token. Defaults to false. */
  readonly clientCertificates?: boolean | undefined
  readonly node: NodeView
  readonly limits: HttpLimits
  readonly logger: FastifyBaseLogger
  /** Access control. By default, every caller may do everything. */
  readonly access?: Access | undefined
  /** Logs who was denied a request, and who asked to change the cluster. By default, nothing is logged. */
  readonly audit?: Pick<Audit, 'denied' | 'operated'> | undefined
  /**
   * Additional origins whose web pages may send any request, for example `https://app.example`. The cluster's own
   * origins are always allowed. Defaults to none.
   */
  readonly origins?: readonly string[] | undefined
  /** Host names that requests may use, in addition to those in the members' URLs. Defaults to none. */
  readonly hosts?: readonly string[] | undefined
}

export interface HttpListener {
  /** The port that the listener uses. */
  readonly port: number
  /** The methods of each route, in alphabetical order. The keys are the URLs as they were declared. */
  readonly routes: ReadonlyMap<string, readonly string[]>
  /** Accepts no more connections and lets requests in progress finish. May be called repeatedly. */
  close(): Promise<void>
}

export interface ListenerParts {
  readonly metrics: NodeMetrics
  /** Declares the routes. */
  readonly register: (app: App) => void | Promise<void>
  /** Whether a valid request may be upgraded to another protocol. By default none may. */
  readonly accepts?: (request: IncomingMessage) => boolean
  /** Called when the listener closes, to end responses that would otherwise stay open forever. */
  readonly onClose?: () => Promise<void>
}

/** How often connections are checked for requests that arrive too slowly. Node's own default is half a minute. */
const connectionsCheckMilliseconds = 2_000
const headersMillisecondsMax = 10_000

/**
 * The maximum length of a URL parameter. A cluster may allow stream names of 2,048 bytes, and a percent-encoded byte
 * takes three characters. The limit is well above that, so a name that is too long gets an error about the name instead
 * of "no such route".
 */
const paramLengthMax = 16_384

/** When the listener closes, requests in progress have this long to finish. Then their connections are closed. */
const closeMillisecondsMax = 5_000
/** The time limit for a TLS handshake. It is as long as the client's longest attempt to connect. */
const handshakeMillisecondsMax = 12_000

/** @throws what `listen` throws: `EADDRINUSE`, `EACCES`… */
export async function openListener(options: ListenerOptions, parts: ListenerParts): Promise<HttpListener> {
  const { certificates, access = openAccess, audit, origins = [], hosts = [], node, limits } = options
  const { metrics, register, accepts = () => false, onClose = () => Promise.resolve() } = parts
  const answers = new UnreadAnswers(limits)
  /** The responses whose routes have been started. */
  const running = new WeakSet<ServerResponse>()
  let closing = false
  const refusalOf = (request: IncomingMessage): HttpError | undefined =>
    commonRefusal(request, closing) ??
    /* @fault any-host-answered */ hostRefusal(request, hosts, node) ??
    originRefusal(request, origins, node)
  const app = createApp(options, {
    // Upgrade only valid requests that `accepts` allows. All other requests are handled as plain HTTP, even if they ask
    // for an upgrade.
    shouldUpgrade: (request) => refusalOf(request) === undefined && accepts(request),
    refuse,
    isRunning: (response) => running.has(response),
  })
  const handshakes = certificates === undefined ? undefined : watchHandshakes(app.server)
  app.setErrorHandler((error, request, reply) => {
    const refusal = toHttpError(error)
    if (refusal?.code === 'unauthenticated' || refusal?.code === 'forbidden') {
      // Leave out the query, because the client may have tried to send its token there.
      audit?.denied(toAuditedRequest(request, request.url.replace(/\?.*/, '')), refusal.message)
    }
    if (refusal === undefined) request.log.error({ event: 'requestFailed', err: error, url: request.url }, 'a request failed unexpectedly')
    refuse(request, reply.hijack().raw, refusal ?? internalError())
  })
  app.setNotFoundHandler((request) => {
    throw noRouteError(request, allowedAt(request.url))
  })
  app.decorateRequest('caller')
  app.decorateReply('inTime', function (run, deadline) {
    return withDeadline(this.raw, limits.answerMillisecondsMax, run, deadline)
  })
  app.addHook('onRequest', async (request, reply) => {
    const { url = 'none', schema: { isOpen = false, right } = {} } = request.routeOptions
    // Do not use fastify's `onResponse` hook. It is skipped if the client disconnects, and most subscriptions end that
    // way.
    reply.raw.once('close', () => {
      if (reply.raw.headersSent) metrics.answered(request.method, url, reply.raw.statusCode)
    })
    // Close the connection after a GET or HEAD request that has a body. No route reads that body. If the connection
    // stayed open, Node.js would read all of it after the answer, however long it is.
    if (/^(GET|HEAD)$/.test(request.method) && hasBody(request.raw)) reply.raw.setHeader('connection', 'close')
    const refusal = refusalOf(request.raw)
    if (refusal !== undefined) throw refusal
    request.caller = isOpen ? anyone : await access.identify(request.raw)
    if (right !== undefined) request.caller.require(right)
    // Refuse a DELETE that has a body. If the body were ignored, a stream would be deleted without the check that the
    // body asks for. Await `hasContent` only if the headers announce a body. Otherwise, the next request on the
    // connection could overtake this one.
    if (request.method === 'DELETE' && !request.is404 && hasBody(request.raw) && (await hasContent(request.raw)))
      throw invalidArgument('DELETE takes no body: put any options into the URL, for example ?hard=true&expected=7')
    // Skip the route if the connection has ended. Either the client has disconnected, and the route would never notice
    // because 'close' was already emitted. Or `onClientError` has ended the connection, and the route might carry out a
    // request that the client believes was refused.
    if (reply.raw.destroyed || !request.raw.socket.writable) return void reply.hijack()
    running.add(reply.raw)
  })
  app.addHook('preHandler', (request, _reply, done) => {
    // The request is logged before it runs, because a change may complete after a 503, or after its client has gone.
    if (request.routeOptions.schema?.right === 'operate') audit?.operated(toAuditedRequest(request, request.url))
    done()
  })
  app.addHook('onSend', (request, reply, payload: string | Buffer | undefined, done) => {
    answers.add(reply.raw, isAnonymous(request) ? 0 : (payload?.length ?? 0))
    // Send a large answer as a stream of chunks. Do not use a stream if the client has gone, because fastify would then
    // report a failed request.
    if (payload === undefined || payload.length <= chunkBytes || reply.raw.destroyed) return done()
    const bytes = typeof payload === 'string' ? Buffer.from(payload) : payload
    reply.header('content-length', bytes.length)
    done(null, Readable.from(chunksOf(bytes)))
  })
  const routes = await registerAll(app, register)
  const allowedAt = methodFinder(routes)
  try {
    // Replace `localhost` with an IP address. Otherwise, fastify would open a second server, which would have neither
    // the certificate nor the limits.
    await app.listen({ host: options.host === 'localhost' ? '127.0.0.1' : options.host, port: options.port, backlog: 1024 })
  } catch (error) {
    await Promise.all([onClose(), app.close()])
    throw error
  }
  return { port: (app.server.address() as AddressInfo).port, routes, close }

  function refuse(request: FastifyRequest, response: ServerResponse, refusal: HttpError): void {
    metrics.refused(refusal.code)
    sendError(response, refusal)
    answers.add(response, isAnonymous(request) ? 0 : response.writableLength)
  }

  async function close(): Promise<void> {
    closing = true
    await Promise.all([onClose(), closeAll(app, handshakes)])
  }
}

interface AppCallbacks {
  readonly shouldUpgrade: (request: IncomingMessage) => boolean
  readonly refuse: (request: FastifyRequest, response: ServerResponse, refusal: HttpError) => void
  readonly isRunning: (response: ServerResponse) => boolean
}

/** Creates the fastify instance and its server, with their timeouts, limits, TLS settings and parsers. */
function createApp(options: ListenerOptions, { shouldUpgrade, refuse, isRunning }: AppCallbacks): App {
  const { certificates, clientCertificates = false, access = openAccess, limits, logger } = options
  const serverOptions = {
    connectionsCheckingInterval: connectionsCheckMilliseconds,
    headersTimeout: Math.min(headersMillisecondsMax, limits.requestMillisecondsMax),
    requireHostHeader: false,
    shouldUpgradeCallback: shouldUpgrade,
  }
  // If client certificates are enabled, ask clients for one, but do not require it, because a client may use a token.
  const asksForCertificate = clientCertificates && access !== openAccess
  // A certificate is verified only in the first full handshake. With a session ticket, a client could skip that
  // handshake. With a renegotiation, it could swap in a forged certificate, and the socket would stay `authorized`.
  const secureOptions = constants.SSL_OP_NO_RENEGOTIATION | (asksForCertificate ? constants.SSL_OP_NO_TICKET : 0)
  const tlsOptions = {
    handshakeTimeout: handshakeMillisecondsMax,
    ...(asksForCertificate && { requestCert: true, rejectUnauthorized: false }),
  }
  const app = fastify({
    loggerInstance: logger,
    // Requests are not logged, so they do not need a logger of their own that adds a request id.
    childLoggerFactory: () => logger,
    logController: new LogController({ disableRequestLogging: true }),
    exposeHeadRoutes: true,
    forceCloseConnections: 'idle',
    // Turn off fastify's own 503. While the server closes, `refusalOf` refuses new requests with an error in this API's
    // format.
    return503OnClosing: false,
    requestTimeout: limits.requestMillisecondsMax,
    // An HTTPS server is used in the same way as an HTTP server, but has a different TypeScript type.
    ...(certificates === undefined ? { http: serverOptions } : ({ https: { ...serverOptions, ...tlsOptions } } as object)),
    routerOptions: { maxParamLength: paramLengthMax, querystringParser: (text) => ({ text }) },
    // Without this, fastify loads compilers for JSON Schema, which takes a tenth of a node's start-up time.
    schemaController: { compilersFactory: { buildValidator: unused, buildSerializer: unused } },
    frameworkErrors: (error, request, reply) => refuse(request, reply.raw, toHttpError(error) ?? invalidArgument(error.message)),
    clientErrorHandler: (error, socket): void => onClientError(error, socket, unansweredOn(socket).filter(isRunning)),
  }).withTypeProvider<ZodTypes>()
  if (certificates !== undefined)
    app.server.prependListener('connection', renewing(app.server as unknown as TlsServer, certificates, { secureOptions }))
  app.server.maxConnections = limits.connectionsMax
  const unansweredOn = limitPipelinedRequests(app.server)
  app.server.on('checkExpectation', onUnknownExpectation)
  app.removeAllContentTypeParsers()
  // A body is treated as JSON whatever its content type says. The route reads it, and limits its size.
  app.addContentTypeParser('*', (_request, _payload, done) => done(null))
  app.setValidatorCompiler<z.ZodObject>(({ schema, httpPart }) => (given: unknown) => ({
    value: httpPart === 'querystring' ? parseQuery((given as { readonly text: string }).text, schema) : checkShape(schema, given, ''),
  }))
  return app
}

/** Returns the error for a request that matches no route. `allowed` lists the methods that its URL has routes for. */
function noRouteError({ method, url }: FastifyRequest, allowed: readonly string[] | undefined): HttpError {
  if (allowed !== undefined)
    return new HttpError(405, 'method_not_allowed', `${method} is not allowed here: use ${allowed.join(', ')}`, { allow: allowed })
  const advice = /^\/(streams|groups)\/[^/?]+\/[^?]/.test(url) ? 'write a / in a name as %2F, or see' : 'see'
  return new HttpError(404, 'not_found', `there is no ${method} ${url.slice(0, 200)}: ${advice} docs/http.md`)
}

/**
 * Whether the request is answered without its caller having been identified. Such answers are small or cached, and do
 * not count against `sendBytesMax`. If they counted, anyone could use up the limit, and the node would close other
 * clients' connections.
 */
function isAnonymous(request: FastifyRequest): boolean {
  return (request.caller as Caller | undefined) === undefined || request.routeOptions.schema?.isOpen === true
}

function toAuditedRequest({ caller, ip, method }: FastifyRequest, url: string): AuditedRequest {
  return { name: (caller as Caller | undefined)?.name ?? '', address: ip, what: `${method} ${url.slice(0, 256)}` }
}

/** Makes the checks that apply to all routes. Returns the error to answer with, or undefined if the request passes. */
function commonRefusal({ headers, httpVersion }: IncomingMessage, closing: boolean): HttpError | undefined {
  if (closing) return nodeStopping()
  if (headers.host === undefined && httpVersion === '1.1') return invalidArgument('the Host header is missing: HTTP/1.1 requires it')
  return undefined
}

function unused(): never {
  throw new Error('routes must declare zod schemas, and no response schemas')
}

const noParameters = z.strictObject({})

/** Declares the routes. Returns the HTTP methods of each route, by URL. */
async function registerAll(app: App, register: ListenerParts['register']): Promise<ReadonlyMap<string, readonly string[]>> {
  const routes = new Map<string, readonly string[]>()
  app.addHook('onRoute', (route) => {
    route.schema = { querystring: noParameters, ...route.schema }
    routes.set(route.url, [...(routes.get(route.url) ?? []), ...[route.method].flat()].toSorted())
  })
  await register(app)
  return routes
}

/**
 * Returns a function that finds the HTTP methods allowed at a URL. Fastify cannot provide this list, because it only
 * looks for a route that matches the request's method. The alternative is to declare routes that refuse all other
 * methods, but that would take a twentieth of a node's start-up time.
 */
function methodFinder(routes: ReadonlyMap<string, readonly string[]>): (url: string) => readonly string[] | undefined {
  const router = findMyWay({ maxParamLength: paramLengthMax })
  for (const [url, allowed] of routes) router.on('GET', url, () => undefined, allowed)
  return (url) => router.find('GET', url)?.store as readonly string[] | undefined
}

/**
 * Tracks the connections that are still in their TLS handshake, and returns them as a live map. When the HTTP server
 * closes, it waits for these connections, but cannot close them itself. The map's keys are made of a connection's
 * addresses, because Node.js offers no other way to match a TLS socket with its TCP socket.
 */
function watchHandshakes(server: App['server']): ReadonlyMap<string, Socket> {
  const handshakes = new Map<string, Socket>()
  const keyOf = ({ localAddress, remoteAddress, remotePort }: Socket): string => `${localAddress} ${remoteAddress} ${remotePort}`
  server.on('connection', (socket: Socket) => {
    const key = keyOf(socket)
    handshakes.set(key, socket)
    socket.once('close', () => handshakes.get(key) === socket && handshakes.delete(key))
  })
  server.on('secureConnection', (socket: Socket) => handshakes.delete(keyOf(socket)))
  return handshakes
}

async function closeAll(app: App, handshakes: ReadonlyMap<string, Socket> | undefined): Promise<void> {
  // Close each connection as soon as it becomes idle. Otherwise it would stay open until its keep-alive timeout.
  const idle = setInterval(() => {
    app.server.closeIdleConnections()
    for (const socket of handshakes?.values() ?? []) socket.destroy()
  }, 20)
  const cut = setTimeout(() => app.server.closeAllConnections(), closeMillisecondsMax)
  try {
    await app.close()
  } finally {
    clearInterval(idle)
    clearTimeout(cut)
  }
}
