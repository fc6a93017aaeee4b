import { readFileSync } from 'node:fs'
import { getPriority } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { startCluster } from '../fixtures/local-cluster.ts'

test('while `start` waits for a node that hangs, it says which one', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const hung = await cluster.kill('n1', 'SIGSTOP')
  process.kill(cluster.pid, 'SIGTERM')
  await vi.waitFor(() => expect(cluster.printed).toContain('waiting for n1 to stop'), { timeout: 30_000 })
  process.kill(hung, 'SIGCONT')
})

test('a node has a higher priority than its Postgres', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const pidIn = (file: string): number => Number.parseInt(readFileSync(join(cluster.data, 'n1', file), 'utf8'))
  expect(getPriority(pidIn('node.lock'))).toBeLessThan(getPriority(pidIn('postgres/postmaster.pid')))
})
