import { metrics, type ObservableResult } from '@opentelemetry/api'

/**
 * Reports a consumer's lag to OpenTelemetry between `start` and `stop`. `lag` is only called when the process has an
 * SDK that collects metrics.
 */
export class LagMetric {
  readonly #observe: (result: ObservableResult) => Promise<void>
  #end: (() => void) | undefined

  constructor(consumer: string, lag: () => Promise<number>) {
    const attributes = { 'messaging.system': 'synod', 'messaging.consumer.group.name': consumer }
    this.#observe = async (result) => result.observe(await lag(), attributes)
  }

  start(): void {
    if (this.#end !== undefined) return
    const gauge = metrics.getMeter('@synod/projections').createObservableGauge('synod.consumer.lag', {
      description: 'Events that a projection or reactor has not handled yet',
      unit: '{event}',
    })
    gauge.addCallback(this.#observe)
    this.#end = () => gauge.removeCallback(this.#observe)
  }

  stop(): void {
    this.#end?.()
    this.#end = undefined
  }
}
