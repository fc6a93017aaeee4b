/**
 * Connects events with traces. The JSON metadata of an event may have a `traceparent`, in the form of the HTTP header
 * of the same name (W3C Trace Context). It names the span in which the event was appended.
 */

/** A span, as OpenTelemetry identifies it. */
export interface TraceContext {
  readonly traceId: string
  readonly spanId: string
  readonly traceFlags: number
}

const form = /^00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})$/

export function toTraceparent({ traceId, spanId, traceFlags }: TraceContext): string {
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`
}

/** Reads the trace context from an event's metadata. Returns undefined if the metadata has no valid `traceparent`. */
export function readTraceparent(metadata: unknown): TraceContext | undefined {
  const { traceparent } = (metadata ?? {}) as { readonly traceparent?: unknown }
  const [, traceId, spanId, flags] = (typeof traceparent === 'string' && form.exec(traceparent)) || []
  if (traceId === undefined || spanId === undefined || flags === undefined) return undefined
  return { traceId, spanId, traceFlags: Number.parseInt(flags, 16) }
}
