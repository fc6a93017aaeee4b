/**
 * Asks individual nodes over HTTP for their state and their events. A client cannot do that, because it chooses the
 * node automatically.
 */
import { NoNodeError } from '../command-line/command-errors.ts'
import { describeCluster } from '../command-line/describe-cluster.ts'
import type { ClusterAnswer } from '../node/http/json/cluster-json.ts'
import { pageShape, type EventJson } from '../node/http/json/event-shapes.ts'
import { describeNode } from '../node/ask-node.ts'
import { DemoError } from './demo-error.ts'

const answerMillisecondsMax = 2_000
const readMillisecondsMax = 15_000
const pageEvents = 4096

export class ClusterView {
  readonly urls: readonly string[]
  readonly #signal: AbortSignal

  /** @param signal aborts reads, which then fail with the signal's reason */
  constructor(urls: readonly string[], signal: AbortSignal) {
    this.urls = urls
    this.#signal = signal
  }

  /** Returns the node's view of the cluster, or undefined if it does not answer. */
  async status(url: string): Promise<ClusterAnswer | undefined> {
    try {
      return await describeCluster([url], this.#signal)
    } catch (error) {
      if (!(error instanceof NoNodeError)) throw error
      return undefined
    }
  }

  /** Returns the position of the last event that this node has applied, or undefined if it does not answer. */
  async position(url: string): Promise<number | undefined> {
    return (await describeNode(url, answerMillisecondsMax))?.position
  }

  async isReady(url: string): Promise<boolean> {
    return (await describeNode(url, answerMillisecondsMax))?.state === 'serving'
  }

  /** Reads all events from the node's own store, page by page, until it gets an empty page. */
  async readAll(url: string): Promise<EventJson[]> {
    const all: EventJson[] = []
    for (;;) {
      this.#signal.throwIfAborted()
      const from = (all.at(-1)?.position ?? 0) + 1
      const path = `/events?consistency=local&direction=forward&limit=${pageEvents}&from=${from}`
      const response = await fetch(url + path, { signal: AbortSignal.timeout(readMillisecondsMax) })
      const text = await response.text()
      if (response.status !== 200) throw new DemoError(`GET ${url}${path} answered ${response.status} ${text}`)
      const { events } = pageShape.parse(JSON.parse(text))
      if (events.length === 0) return all
      for (const event of events) all.push(event)
    }
  }
}
