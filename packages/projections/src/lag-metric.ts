import { setTimeout as sleep } from 'node:timers/promises'
import { metrics, type ObservableResult } from '@opentelemetry/api'

/**
 * The lag is not reported if measuring it takes longer than this. The SDK holds back all metrics of the service while
 * it waits, and Prometheus abandons a scrape after ten seconds.
 */
const answerMillisecondsMax = 2_000

/**
 * Reports a consumer's lag to OpenTelemetry between `start` and `stop`. `lag` is only called when the process has an
 * SDK that collects metrics.
 */
export class LagMetric {
  readonly #observe: (result: ObservableResult) => Promise<void>
  #end: (() => void) | undefined

  constructor(consumer: string, lag: () => Promise<number>) {
    const attributes = { 'messaging.system': 'synod', 'messaging.consumer.group.name': consumer }
    this.#observe = async (result) => {
      const events = await Promise.race([lag(), sleep(answerMillisecondsMax, undefined, { ref: false })])
      if (events !== undefined) result.observe(events, attributes)
    }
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
