/** A node in a process of its own, started like in production. Only its disk is in memory. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'

const main = join(import.meta.dirname, '../../src/main.ts')

export interface TracedNode {
  readonly url: string
  /** Stops the node, which makes it send its remaining spans. */
  stop(): Promise<void>
}

/** Starts a node that sends its spans to `collector`. Resolves when the node is serving. */
export async function startTracedNode(collector: string): Promise<TracedNode> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-traced-'))
  const { file, port } = await writeSoloConfig(folder, { tracing: { url: collector } })
  const url = `http://127.0.0.1:${port}`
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
