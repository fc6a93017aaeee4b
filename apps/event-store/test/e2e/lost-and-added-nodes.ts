/**
 * Helpers for membership changes, as described in docs/reconfiguration.md. One replaces a node that loses its database
 * while running, and the other starts a new node by hand.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { freePort, testDatabase } from '@synod/local-servers'
import { main, runSynod } from '../command-line/run-synod.ts'
import type { LocalCluster } from '../fixtures/local-cluster.ts'

interface NodeFile {
  readonly peers: Readonly<Record<string, object>>
}

export interface AddedNode {
  readonly address: string
  readonly url: string
  stop(): Promise<void>
}

/** Starts a node with an empty database. It becomes a member only when it is added. */
export async function startNodeByHand(cluster: LocalCluster, id: string): Promise<AddedNode> {
  const [address, port] = [`127.0.0.1:${await freePort()}`, await freePort()]
  const url = `http://127.0.0.1:${port}`
  const { connectionString } = await testDatabase()
  const other = JSON.parse(readFileSync(join(cluster.data, 'n1', 'config.json'), 'utf8')) as NodeFile
  const database = { options: { connectionString } }
  const file = join(cluster.data, `${id}.json`)
  const peers = { ...other.peers, [id]: { address, url } }
  const packages = { store: { package: '@synod/log-postgres', ...database }, readSide: { package: '@synod/events-postgres', ...database } }
  writeFileSync(
    file,
    JSON.stringify({ ...other, ...packages, id, peers, http: { host: '127.0.0.1', port }, operating: { port: await freePort() } }),
  )
  const child = spawn(process.execPath, [main, 'node', '--config', file], { stdio: 'ignore' })
  return {
    address,
    url,
    async stop() {
      if (child.exitCode !== null || child.signalCode !== null) return
      child.kill('SIGTERM')
      await once(child, 'exit')
    },
  }
}

/** Takes the database away from a running node, and then runs `synod members replace` for it. */
export async function replaceWithoutStore(cluster: LocalCluster, id: string): Promise<void> {
  const folder = join(cluster.data, id, 'postgres')
  const aside = join(cluster.data, `${id}-lost`)
  const postmaster = Number(readFileSync(join(folder, 'postmaster.pid'), 'utf8').split('\n')[0])
  renameSync(folder, aside)
  process.kill(postmaster, 'SIGKILL')
  await cluster.kill(id)
  await cluster.until(`${id} to be wiped`, 60_000, async () => ((await cluster.node(id)).state === 'wiped' ? true : undefined))
  const { code, out, err } = await runSynod(['members', 'replace', id], cluster.urls)
  expect({ code, out, err }).toMatchObject({ code: 0, out: expect.stringMatching(/has the members n1, n2, n3/) as string })
  await cluster.waitReady([id])
  rmSync(aside, { recursive: true, force: true, maxRetries: 5 })
}
