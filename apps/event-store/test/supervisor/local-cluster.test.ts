import { mkdirSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { getPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { isAlive } from '@synod/local-servers'
import { SupervisedNode } from '../../src/supervisor/supervised-node.ts'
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

test('a cluster starts even if it may not change the priority of Postgres', { timeout: 120_000 }, async () => {
  const refusing = `
    import { syncBuiltinESMExports } from 'node:module'
    import os from 'node:os'
    os.setPriority = () => { throw new Error('uv_os_setpriority returned EPERM') }
    syncBuiltinESMExports()`
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(refusing)}`
  await using cluster = await startCluster({ nodes: 1, environment: { NODE_OPTIONS } })
  expect(await cluster.isReady('n1')).toBe(true)
})

test('`start` stops the databases and fails when its last node has ended for good', { timeout: 120_000 }, async ({ onTestFinished }) => {
  await using cluster = await startCluster({ nodes: 1, arguments: ['--no-restart'] })
  const postgres = Number.parseInt(readFileSync(join(cluster.data, 'n1', 'postgres', 'postmaster.pid'), 'utf8'))
  onTestFinished(() => void (isAlive(postgres) && process.kill(postgres, 'SIGQUIT')))
  await cluster.kill('n1')
  await expect.poll(() => isAlive(cluster.pid)).toBe(false)
  expect(isAlive(postgres)).toBe(false)
  await expect.poll(() => cluster.printed).toContain('error: no node is running')
})

test('a node whose log cannot be opened says so, and can be stopped', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-supervised-'))
  mkdirSync(join(folder.path, 'node.log'))
  const unused = { configure: () => '', optionsOf: async () => undefined, report: () => {} }
  const node = new SupervisedNode({ id: 'n1', folder: folder.path, restarts: false, ...unused })
  try {
    node.run()
    await node.ended()
    expect(node.over).toMatch(/^cannot be started: EISDIR.*node\.log/)
    await node.stopProcess()
  } finally {
    await node.stopDatabase('immediate')
  }
})
