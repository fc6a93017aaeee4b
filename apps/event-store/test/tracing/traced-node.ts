/** A node in a process of its own, started like in production. Only its disk is in memory. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '@synod/local-servers'

const main = join(import.meta.dirname, '../../src/main.ts')
const adapters = join(import.meta.dirname, '../fixtures/memory-adapters.ts')

export interface TracedNode {
  readonly url: string
  /** Stops the node, which makes it send its remaining spans. */
  stop(): Promise<void>
}

/** Starts a node that sends its spans to `collector`. Resolves when the node is serving. */
export async function startTracedNode(collector: string): Promise<TracedNode> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-traced-'))
  const [port, operatingPort] = [await freePort(), await freePort()]
  const url = `http://127.0.0.1:${port}`
  const config = {
    id: 'n1',
    cluster: '7c1e94b0d25f4a6f8e03b9a17d64c258',
    peers: { n1: { address: 'n1', url, incarnation: 'e86a30d7195b4c0fa2f8c35b6e9d1740' } },
    http: { port },
    operating: { port: operatingPort },
    journal: 'none',
    transport: { package: adapters },
    store: { package: adapters, options: { disk: 'n1' } },
    readSide: { package: adapters },
    tracing: { url: collector },
  }
  const file = join(folder, 'n1.json')
  writeFileSync(file, JSON.stringify(config))
  const node = spawn(process.execPath, [main, 'node', '--config', file, '--found'], {
    // The node ends when the channel to this process closes.
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    env: { ...process.env, SYNOD_LOG: 'fatal' },
  })
  const ended = once(node, 'exit').then(() => rmSync(folder, { recursive: true }))
  while (node.exitCode === null && !(await fetch(`${url}/health/ready`).catch(() => undefined))?.ok) await sleep(50)
  return {
    url,
    async stop() {
      node.kill()
      await ended
    },
  }
}
