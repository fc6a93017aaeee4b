import { findEtcd, startEtcdCluster } from '@synod/local-servers'
import { afterEach, expect, it, vi } from 'vitest'
import { isRunning, killHard, runAsChild } from './processes.ts'

afterEach(() => vi.unstubAllEnvs())

it('an ETCD_SERVER that does not exist is refused', async () => {
  vi.stubEnv('ETCD_SERVER', '/does/not/exist')
  await expect(findEtcd()).rejects.toMatchObject({ code: 'etcd_not_found' })
})

it('three etcd servers start, agree on a leader, and leave nothing behind', { timeout: 180_000 }, async () => {
  const cluster = await startEtcdCluster()
  expect(cluster.version).toMatch(/^3\.\d+\.\d+/)
  expect(cluster.urls).toContain(cluster.leaderUrl)
  const put = { key: btoa('key'), value: btoa('value') }
  const answer = await fetch(`${cluster.urls[0]}/v3/kv/put`, { method: 'POST', body: JSON.stringify(put) })
  expect(await answer.json()).toMatchObject({ header: { revision: '2' } })
  const read = await fetch(`${cluster.urls[2]}/v3/kv/range`, { method: 'POST', body: JSON.stringify({ key: put.key }) })
  expect(await read.json()).toMatchObject({ kvs: [{ value: put.value }] })
  expect(cluster.pids.map(isRunning)).toEqual([true, true, true])
  await cluster.stop()
  expect(cluster.pids.map(isRunning)).toEqual([false, false, false])
})

it('the servers exit when the process that started them is killed', { timeout: 180_000 }, async () => {
  const { child, printed } = await runAsChild<{ pids: number[] }>(
    `import { startEtcdCluster } from '@synod/local-servers'; const { pids } = await startEtcdCluster(); console.log(JSON.stringify({ pids }))`,
  )
  expect(printed.pids.map(isRunning)).toEqual([true, true, true])
  await killHard(child)
  await vi.waitFor(() => expect(printed.pids.map(isRunning)).toEqual([false, false, false]), { timeout: 10_000, interval: 50 })
})
