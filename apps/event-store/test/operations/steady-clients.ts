/**
 * Clients that append one event after the other and record the time of each answer, to measure pauses as a service
 * sees them.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'

export class SteadyClients {
  /** The times of the acknowledgements, in order. */
  readonly answeredAt: number[] = []
  readonly acknowledged: { readonly id: string; readonly position: number }[] = []
  /** Counts the failed attempts by error text. The append was retried after each of them. */
  readonly retried = new Map<string, number>()
  readonly #urls: readonly string[]
  readonly #thinkMs: number
  readonly #running: readonly Promise<void>[]
  #stopping = false

  /**
   * If there are several URLs, a client moves to the next one after each error. Each client waits for `thinkMs` after
   * an append, so that the clients do not use up all processors.
   */
  constructor(urls: readonly string[], clients: number, thinkMs = 20) {
    this.#urls = urls
    this.#thinkMs = thinkMs
    this.#running = Array.from({ length: clients }, (_, client) => this.#run(client))
  }

  /** The longest time without an acknowledged append, in milliseconds. */
  longestPause(from: number, to: number): number {
    const within = [from, ...this.answeredAt.filter((at) => at > from && at < to), to]
    return Math.max(...within.slice(1).map((at, index) => at - (within[index] ?? at)))
  }

  /** Rejects if a client gave up an append. */
  async stop(): Promise<void> {
    this.#stopping = true
    await Promise.all(this.#running)
  }

  async #run(client: number): Promise<void> {
    for (let n = 0; !this.#stopping; n++) {
      await this.#append(`client-${client}`, client, n)
      await sleep(this.#thinkMs)
    }
  }

  async #append(stream: string, client: number, n: number): Promise<void> {
    const id = randomUUID()
    const body = JSON.stringify([{ id, type: 'Steady', data: n }])
    const deadline = performance.now() + 20_000
    for (let attempt = 0; performance.now() < deadline; attempt++) {
      const url = this.#urls[(client + attempt) % this.#urls.length]
      let said: string
      try {
        const response = await fetch(`${url}/streams/${stream}`, { method: 'POST', body, signal: AbortSignal.timeout(10_000) })
        const answer = (await response.json()) as { position: number; code?: string }
        if (response.status === 201) {
          this.answeredAt.push(performance.now())
          this.acknowledged.push({ id, position: answer.position })
          return
        }
        said = String(answer.code)
      } catch {
        said = 'no answer' // the node has ended
      }
      this.retried.set(said, (this.retried.get(said) ?? 0) + 1)
      await sleep(10)
    }
    throw new Error(`an append was not acknowledged in 20 s: ${JSON.stringify([...this.retried])}`)
  }
}
