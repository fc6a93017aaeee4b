import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort, startNats, type NatsServer } from '@synod/local-servers'
import { expect, vi } from 'vitest'

interface Place {
  readonly name: string
  readonly port: number
  readonly routePort: number
  readonly dataDir: string
}

/** A NATS cluster with JetStream. Its servers can be killed and started again at the same addresses. */
export class RestartableNats {
  readonly #folder = mkdtempSync(join(tmpdir(), 'synod-jetstream-'))
  #places: readonly Place[] = []
  readonly #running = new Map<number, NatsServer>()

  static async start(size: number): Promise<RestartableNats> {
    const nats = new RestartableNats()
    const free = await Promise.all(Array.from({ length: size * 2 }, freePort))
    nats.#places = Array.from({ length: size }, (_, at) => {
      const name = `nats-${at + 1}`
      return { name, port: free[at]!, routePort: free[size + at]!, dataDir: join(nats.#folder, name) }
    })
    await Promise.all(nats.#places.map((_, at) => nats.startOne(at)))
    await nats.healthy()
    return nats
  }

  /** Each server as `host:port`. */
  get servers(): readonly string[] {
    return this.#places.map(({ port }) => `127.0.0.1:${port}`)
  }

  get names(): readonly string[] {
    return this.#places.map(({ name }) => name)
  }

  get size(): number {
    return this.#places.length
  }

  /** Starts a server. If it is cut off, clients can reach it, but it has no connection to the other servers. */
  async startOne(at: number, { isCutOff = false } = {}): Promise<void> {
    const { name, port, dataDir } = this.#places[at]!
    const routePort = isCutOff ? await freePort() : this.#places[at]!.routePort
    const routes = (isCutOff ? [{ routePort }] : this.#places).map((place) => `nats://127.0.0.1:${place.routePort}`)
    const cluster = { name: 'synod', port: routePort, routes }
    this.#running.set(at, await startNats({ name, port, dataDir, jetstream: true, ...(this.size > 1 && { cluster }) }))
  }

  /**
   * Waits until all running servers have caught up and JetStream has a leader. Before that, streams cannot be created
   * or read.
   */
  async healthy(): Promise<void> {
    const check = async (): Promise<void> => {
      for (const { host, monitorPort } of this.#running.values()) {
        const [health, jetstream] = await Promise.all(['healthz', 'jsz'].map((page) => fetch(`http://${host}:${monitorPort}/${page}`)))
        expect(health!.status).toBe(200)
        if (this.size > 1) expect(await jetstream!.json()).toMatchObject({ meta_cluster: { leader: expect.any(String) } })
      }
    }
    await vi.waitFor(check, { timeout: 60_000, interval: 50 })
  }

  async kill(at: number): Promise<void> {
    await this.#running.get(at)?.kill()
    this.#running.delete(at)
  }

  signal(at: number, signal: 'SIGSTOP' | 'SIGCONT'): void {
    process.kill(this.#running.get(at)!.pid, signal)
  }

  /** Deletes the data of a server that is down. */
  wipe(at: number): void {
    if (this.#running.has(at)) throw new Error('it runs')
    rmSync(this.#places[at]!.dataDir, { recursive: true, force: true })
  }

  /** Makes a server that is down unable to open its copy of a stream: a file takes the place of the stream's folder. */
  damage(at: number, stream: string): void {
    const folder = join(this.#places[at]!.dataDir, 'jetstream', '$G', 'streams', stream)
    rmSync(folder, { recursive: true })
    writeFileSync(folder, '')
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#running.values()].map((server) => server.kill()))
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
