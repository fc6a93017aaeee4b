/**
 * The HTTP API for clients (docs/http.md). It listens from the moment the process starts, so that a node that is
 * starting, wiped or stopping can say so instead of refusing connections.
 */
import type { Server } from 'node:http'
import { openAccess } from '../access/access.ts'
import { anyone } from '../access/caller.ts'
import { ConnectionServer } from '../connection/connection-server.ts'
import { groupSizes } from '../metrics/metrics-source.ts'
import { NodeMetrics } from '../metrics/node-metrics.ts'
import type { NodeView } from '../node-view.ts'
import { appendAdmission } from './append-admission.ts'
import { appendRoutes } from './routes/append-routes.ts'
import { BytesInFlight } from './bytes-in-flight.ts'
import { clusterRoutes } from './routes/cluster-routes.ts'
import { consoleRoutes } from './routes/console-routes.ts'
import { groupRoutes } from './routes/group-routes.ts'
import { HttpError } from './http-error.ts'
import { openListener, type App, type HttpListener, type ListenerOptions } from './http-listener.ts'
import { OpenSubscriptions } from './open-subscriptions.ts'
import { openapiRoute } from './openapi.ts'
import { operatingRoutes } from './routes/operating-routes.ts'
import { BodyReader } from './read-body.ts'
import { readRoutes } from './routes/read-routes.ts'
import { streamRoutes } from './routes/stream-routes.ts'
import { subjectRoutes } from './routes/subject-routes.ts'
import { subscriptionRoutes } from './routes/subscription-routes.ts'

export interface HttpServer extends HttpListener {
  /** Counters of the client connections. The code in `node/metrics` depends on their names. */
  connections(): Readonly<Record<string, number>>
}

export interface HttpServerOptions extends ListenerOptions {
  /** By default, the server creates its own metrics. */
  readonly metrics?: NodeMetrics
}

/**
 * Creates the HTTP server with all its routes, and starts listening. Closing the server also ends its subscriptions.
 * @throws what `listen` throws: `EADDRINUSE`, `EACCES`…
 */
export async function openHttpServer(options: HttpServerOptions): Promise<HttpServer> {
  const { metrics = new NodeMetrics(options.node), node, access = openAccess, audit, limits, logger } = options
  const subscriptions = new OpenSubscriptions(limits.subscriptionsMax)
  const bytes = new BytesInFlight(limits.bodyBytesInFlightMax)
  const admitAppend = appendAdmission(node, () => metrics.appended('busy', 0))
  const onRefused = (code: string): void => metrics.refused(code)
  const connections = new ConnectionServer({ node, access, audit, limits, bytes, admitAppend, subscriptions, logger, onRefused })
  const listener = await openListener(options, {
    metrics,
    register,
    accepts: (request) => connections.accepts(request),
    async onClose() {
      subscriptions.endAll()
      await connections.close()
    },
  })
  return { ...listener, connections: () => connections.counters() }

  async function register(app: App): Promise<void> {
    app.server.on('upgrade', (request, socket, head) => connections.upgrade(request, socket, head))
    const bodies = new BodyReader(limits, bytes)
    const { bodyBytesInFlightMax, subscriptionsMax, connectionsMax } = limits
    metrics.watchServer(async () => ({
      http: {
        bodyBytes: bytes.bytes,
        bodyBytesInFlightMax,
        subscriptions: subscriptions.size,
        subscriptionsMax,
        connections: await connectionsOf(app.server),
        connectionsMax,
      },
      clients: connections.counters(),
      groups: await groupSizes(() => node.store(anyone)),
    }))
    openapiRoute(app)
    appendRoutes(app, node, limits, bodies, bytes, admitAppend)
    readRoutes(app, node)
    streamRoutes(app, node, bodies)
    subjectRoutes(app, node)
    groupRoutes(app, node, bodies)
    subscriptionRoutes(app, node, limits, subscriptions)
    connections.route(app)
    clusterRoutes(app, node, metrics)
    consoleRoutes(app, node)
    await app.register(async (operating: App) => {
      operating.addHook('onRoute', (route) => void (route.schema = { ...route.schema, isOperating: true }))
      operating.addHook('onRequest', (_request, _reply, done) => done(wrongListenerError(node)))
      operatingRoutes(operating, node, bodies, metrics)
    })
  }
}

/**
 * Returns the error for an operator's request that arrived at the client listener. The error says where to send the
 * request instead.
 */
function wrongListenerError({ id, operating }: NodeView): HttpError {
  return new HttpError(
    403,
    'operated_elsewhere',
    `${id} accepts operator requests at ${operating}, not here: send the request there. A loopback address can only be reached from the node's own machine; see operating.host in docs/config.md`,
    { operating },
  )
}

function connectionsOf(server: Server): Promise<number> {
  return new Promise((resolve, reject) => server.getConnections((error, count) => (error === null ? resolve(count) : reject(error))))
}

/**
 * Opens the listener for operators' requests, which is separate from the listener for clients. By default it listens on
 * loopback, because a node without an access file does not authenticate anyone.
 * @throws what `listen` throws
 */
export function openOperatingServer(options: ListenerOptions & { readonly metrics: NodeMetrics }): Promise<HttpListener> {
  const { node, limits, metrics } = options
  const bodies = new BodyReader(limits, new BytesInFlight(limits.bodyBytesInFlightMax))
  return openListener(options, {
    metrics,
    register(app) {
      operatingRoutes(app, node, bodies, metrics)
      clusterRoutes(app, node, metrics, { isOperating: true })
    },
  })
}
