import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net'

/**
 * A proxy that can stop forwarding while its connections stay open. In that state, it reads nothing, so bytes pile up
 * at the sender. If one side closes its connection, the other side is not told.
 */
export class HalfOpenProxy {
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  #swallows = false

  private constructor(port: number) {
    this.#server = createServer((near) => {
      const far = connect(port, '127.0.0.1')
      for (const [from, to] of [
        [near, far],
        [far, near],
      ] as const) {
        this.#sockets.add(from)
        from.on('data', (chunk: Buffer) => to.write(chunk))
        if (this.#swallows) from.pause()
        from.on('error', () => this.#swallows || to.destroy())
        from.on('close', () => {
          this.#sockets.delete(from)
          if (!this.#swallows) to.destroy()
        })
      }
    })
  }

  static async to(port: number): Promise<HalfOpenProxy> {
    const proxy = new HalfOpenProxy(port)
    proxy.#server.listen(0, '127.0.0.1')
    await once(proxy.#server, 'listening')
    return proxy
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  get connections(): number {
    return this.#sockets.size
  }

  swallow(): void {
    this.#swallows = true
    for (const socket of this.#sockets) socket.pause()
  }

  /** Closes the existing connections, and forwards new ones. */
  heal(): void {
    this.#swallows = false
    for (const socket of this.#sockets) socket.destroy()
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy()
    this.#server.close()
  }
}
