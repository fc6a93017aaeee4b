import { context, propagation, SpanKind, trace } from '@opentelemetry/api'
import type { preHandlerHookHandler } from 'fastify'

/**
 * Adds the request to its sender's trace, or begins a new trace. Everything that the request causes becomes part of
 * that trace.
 */
export const traceRequest: preHandlerHookHandler = ({ method, routeOptions, headers }, reply, done) => {
  const sender = propagation.extract(context.active(), headers)
  const span = trace.getTracer('shop').startSpan(`${method} ${routeOptions.url}`, { kind: SpanKind.SERVER }, sender)
  reply.raw.once('close', () => span.setAttribute('http.response.status_code', reply.statusCode).end())
  context.with(trace.setSpan(sender, span), done)
}
