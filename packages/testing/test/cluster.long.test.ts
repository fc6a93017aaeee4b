/** Runs the client's tests on real nodes too, and checks that a test cluster leaves nothing behind. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { connect } from '@synod/client'
import { clientConformance } from '@synod/client/conformance'
import { startCluster, type RunningCluster } from '@synod/testing'

describe('on a cluster,', () => {
  let cluster: RunningCluster
  beforeAll(async () => void (cluster = await startCluster()), 180_000)
  afterAll(() => cluster?.stop())

  clientConformance(() => cluster.urls)

  test('an append succeeds although the leader was killed', async () => {
    await using client = connect({ nodes: cluster.urls })
    await client.append('survivor', { type: 'T', data: 1 })
    await cluster.killLeader()
    expect(await client.append('survivor', { type: 'T', data: 2 })).toMatchObject({ revision: 1n })
  })

  test('killLeader fails once the cluster has stopped, instead of waiting for a leader forever', async () => {
    await cluster.stop()
    await expect(cluster.killLeader()).rejects.toThrow('the cluster has stopped')
  })
})

test.for([0, 1.5, 16])('a cluster of %s nodes is refused before anything is started', async (nodes) => {
  await expect(startCluster({ nodes })).rejects.toThrow(`nodes must be a whole number from 1 to 15, not ${nodes}`)
})

test('a cluster starts in a test that runs with node --watch', { timeout: 180_000 }, async () => {
  vi.stubEnv('WATCH_REPORT_DEPENDENCIES', '1')
  await using cluster = await startCluster({ nodes: 1 }).finally(() => vi.unstubAllEnvs())
  expect(cluster.urls).toHaveLength(1)
})

test('a cluster starts in a test that runs in Bun or Deno, which cannot run its nodes', { timeout: 180_000 }, async () => {
  const code = `
    import { startCluster } from '@synod/testing'
    process.versions.bun = '1.5.0'
    process.execPath = '/usr/bin/false'
    await using cluster = await startCluster({ nodes: 1 })
    console.log(cluster.urls[0])`
  const env = { ...process.env, PATH: `${dirname(process.execPath)}${delimiter}${process.env['PATH']}` }
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], {
    cwd: import.meta.dirname,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  expect(await text(child.stdout)).toMatch(/^http:/)
})

test('a cluster ends with the process that started it, even if its whole process group is killed', { timeout: 180_000 }, async () => {
  const temporary = mkdtempSync(join(tmpdir(), 'synod-killed-'))
  chmodSync(temporary, 0o711) // if this is root, Postgres runs as another user
  const code = `
    import { startCluster } from '@synod/testing'
    console.log((await startCluster({ nodes: 1 })).urls[0])
    process.kill(-process.pid, 'SIGKILL')`
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], {
    cwd: import.meta.dirname,
    env: { ...process.env, TMPDIR: temporary },
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [stdout] = await Promise.all([text(child.stdout), once(child, 'exit')])
  expect(child.signalCode).toBe('SIGKILL')
  await vi.waitFor(() => expect(readdirSync(temporary).filter((name) => name.startsWith('synod-'))).toEqual([]), {
    timeout: 60_000,
    interval: 100,
  })
  await expect(fetch(stdout.trim())).rejects.toThrow()
  rmSync(temporary, { recursive: true })
})

test('a cluster ends if the test has ended while the modules of the cluster were still loading', { timeout: 60_000 }, async () => {
  // A loader in NODE_OPTIONS, such as tsx, lets events arrive before the cluster's own code runs. So does this pause.
  const code = `
    import { startCluster } from '@synod/testing'
    process.env.NODE_OPTIONS += ' "--import=data:text/javascript,await new Promise((resolve) => setTimeout(resolve, 200))"'
    startCluster({ nodes: 1 })
    process.exit()`
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], { cwd: import.meta.dirname })
  // The cluster's process inherits this stream, so the stream ends only when that process has ended.
  expect(await text(child.stderr)).toBe('')
})
