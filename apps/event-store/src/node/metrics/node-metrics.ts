/**
 * The metrics of one node in the Prometheus text format. Some are computed at scrape time (see sampled-metrics.ts). The
 * ones defined here are updated as things happen: once per operation or batch, never once per event.
 */
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from '@prometheus-io/client'
import { takeSample, type MetricsSource, type Sample, type ServerCounters } from './metrics-source.ts'
import type { SampledMetric } from './sampled-metric.ts'
import { sampledMetrics } from './sampled-metrics.ts'

export interface NodeMetricsOptions {
  /**
   * Whether to include the metrics of the process: memory, CPU, event loop, garbage collection. Set this only once per
   * process, because it starts monitors that are never stopped.
   */
  readonly process?: boolean
}

const answerSeconds = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 4]
const commitSeconds = [0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5]
const batchCommands = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024]
const batchBytes = [256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304, 12_582_912]

export class NodeMetrics {
  readonly contentType: string
  readonly #source: MetricsSource
  readonly #registry = new Registry()
  #server: () => Promise<ServerCounters> = () => Promise.resolve({ http: {}, clients: {}, groups: [] })
  #sample: Sample | undefined
  #appendsAcknowledged = 0
  /**
   * Caches the observer for each histogram and set of label values, because looking an observer up in its histogram
   * costs more than recording a value.
   */
  readonly #observers = new Map<string, { observe(value: number): void }>()
  readonly #appends = new Histogram({
    name: 'synod_append_seconds',
    help: 'Seconds from an append’s arrival at the store until its answer. outcome is appended, aborted or the error code.',
    labelNames: ['outcome'],
    buckets: answerSeconds,
    registers: [this.#registry],
  })
  readonly #reads = new Histogram({
    name: 'synod_read_seconds',
    help: 'Seconds from a read’s arrival at the store until its page is ready. what is stream or all; outcome is ok, aborted or the error code.',
    labelNames: ['what', 'consistency', 'outcome'],
    buckets: answerSeconds,
    registers: [this.#registry],
  })
  readonly #batchCommands = new Histogram({
    name: 'synod_batch_commands',
    help: 'Commands in an entry that this node offered to the log. An entry fills one slot.',
    buckets: batchCommands,
    registers: [this.#registry],
  })
  readonly #batchBytes = new Histogram({
    name: 'synod_batch_bytes',
    help: 'Bytes in an entry that this node offered to the log.',
    buckets: batchBytes,
    registers: [this.#registry],
  })
  readonly #commits = new Histogram({
    name: 'synod_store_commit_seconds',
    help: 'Seconds that the store (the journal, by default) takes to make a write durable, including the fsync.',
    buckets: commitSeconds,
    registers: [this.#registry],
  })
  readonly #answers = new Counter({
    name: 'synod_http_answers_total',
    help: 'HTTP responses. A subscription is counted when it ends.',
    labelNames: ['method', 'route', 'status'],
    registers: [this.#registry],
  })
  readonly #refused = new Counter({
    name: 'synod_refused_total',
    help: 'Refused requests, by error code (see docs/http.md), such as busy, unavailable or too_large.',
    labelNames: ['code'],
    registers: [this.#registry],
  })
  readonly #conditions = new Counter({
    name: 'synod_conditional_appends_total',
    help: 'Appends with a condition. outcome is appended, condition_failed or another error code. They are also included in synod_append_seconds.',
    labelNames: ['outcome'],
    registers: [this.#registry],
  })
  readonly #leaderChanges = new Counter({
    name: 'synod_leader_changes_total',
    help: 'How often this node saw a new leader, including the first one.',
    registers: [this.#registry],
  })

  constructor(source: MetricsSource, { process = false }: NodeMetricsOptions = {}) {
    this.#source = source
    this.contentType = this.#registry.contentType
    for (const metric of sampledMetrics) this.#register(metric)
    // Prometheus does not count the first value of a series as an increase. If these series did not begin at 0, the
    // alert SynodAppendsRefused and the dashboard would miss the first burst of failures after each start.
    for (const outcome of ['appended', 'busy', 'unavailable', 'aborted']) this.#appends.zero({ outcome })
    for (const code of ['busy', 'unavailable']) this.#refused.inc({ code }, 0)
    if (process) collectDefaultMetrics({ register: this.#registry })
  }

  async text(): Promise<string> {
    this.#sample = takeSample(this.#source, await this.#server())
    return this.#registry.metrics()
  }

  /** Sets the source of the HTTP server's counters. */
  watchServer(counters: () => Promise<ServerCounters>): void {
    this.#server = counters
  }

  /** The number of appends that this process has acknowledged so far. */
  get appendsAcknowledged(): number {
    return this.#appendsAcknowledged
  }

  appended(outcome: string, milliseconds: number): void {
    if (outcome === 'appended') this.#appendsAcknowledged++
    this.#observer(outcome, () => this.#appends.labels({ outcome })).observe(milliseconds / 1000)
  }

  appendedConditionally(outcome: string): void {
    this.#conditions.inc({ outcome })
  }

  read(what: 'stream' | 'all', consistency: string, outcome: string, milliseconds: number): void {
    const key = `${what} ${consistency} ${outcome}`
    this.#observer(key, () => this.#reads.labels({ what, consistency, outcome })).observe(milliseconds / 1000)
  }

  batch({ commands, bytes }: { readonly commands: number; readonly bytes: number }): void {
    this.#batchCommands.observe(commands)
    this.#batchBytes.observe(bytes)
  }

  committed({ milliseconds }: { readonly milliseconds: number }): void {
    this.#commits.observe(milliseconds / 1000)
  }

  /**
   * Counts an answered request. `route` is the declared path pattern, not the requested path, which keeps the number of
   * label values small.
   */
  answered(method: string, route: string, status: number): void {
    this.#answers.inc({ method, route, status })
  }

  refused(code: string): void {
    this.#refused.inc({ code })
  }

  leaderChanged(): void {
    this.#leaderChanges.inc()
  }

  #observer(key: string, make: () => { observe(value: number): void }): { observe(value: number): void } {
    return this.#observers.getOrInsertComputed(key, make)
  }

  #register({ name, help, type, labels, read }: SampledMetric): void {
    const metric: Counter<string> | Gauge<string> = new (type === 'counter' ? Counter : Gauge)({
      name,
      help,
      labelNames: labels,
      registers: [this.#registry],
      collect: () => {
        metric.reset()
        if (labels.length === 0) metric.remove({})
        if (this.#sample !== undefined) for (const [labelValues, value] of read(this.#sample)) metric.inc(labelValues, value)
      },
    })
  }
}
