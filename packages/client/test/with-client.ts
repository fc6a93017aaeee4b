import { test, vi } from 'vitest'
import { connect, type Client, type ConnectOptions } from '@synod/client'
import { startNodes, type ScriptedNode } from './scripted/scripted-node.ts'

export { all, takeEvents } from '@synod/client/conformance'

/** The nodes and clients of one test. Each test has its own `World`, because tests run concurrently. */
export class World {
  readonly #nodes: ScriptedNode[] = []
  readonly #clients: Client[] = []

  /** Starts nodes that share one store. The first one is the leader. */
  async nodes(count: number): Promise<[ScriptedNode, ...ScriptedNode[]]> {
    const nodes = await startNodes(count)
    this.#nodes.push(...nodes)
    return nodes as [ScriptedNode, ...ScriptedNode[]]
  }

  client(nodes: readonly ScriptedNode[], options: Partial<ConnectOptions> = {}): Client {
    const client = connect({ nodes: nodes.map(({ url }) => url), ...options })
    this.#clients.push(client)
    return client
  }

  async end(): Promise<void> {
    // Do not wait for the clients to close, because a test may leave appends unanswered.
    for (const client of this.#clients) void client.close()
    await Promise.all(this.#nodes.map((node) => node.end()))
  }
}

export const it = test.extend<{ world: World }>({
  world: async ({ onTestFinished }, use) => {
    const world = new World()
    onTestFinished(() => world.end())
    await use(world)
  },
})

/** Returns the error with which a promise is rejected. */
export async function rejection(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    (value) => {
      throw new Error(`it was not rejected, but is ${String(value)}`)
    },
    (error: unknown) => error,
  )
}

/** Waits until the check no longer throws, even on a busy machine. */
export function until<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 30_000, interval: 10 })
}
