import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findNats, natsNameAt, startNats, startNatsCluster } from '@synod/local-servers'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { isRunning, killHard, runAsChild } from './processes.ts'

afterEach(() => vi.unstubAllEnvs())

it('a NATS_SERVER that does not exist is refused', async () => {
  vi.stubEnv('NATS_SERVER', '/does/not/exist')
  await expect(findNats()).rejects.toMatchObject({ code: 'nats_not_found' })
})

it('a server starts with JetStream, and leaves nothing behind', { timeout: 180_000 }, async () => {
  const server = await startNats({ jetstream: true })
  expect((await fetch(`http://127.0.0.1:${server.monitorPort}/healthz`)).status).toBe(200)
  expect(isRunning(server.pid)).toBe(true)
  await server.stop()
  expect(isRunning(server.pid)).toBe(false)
  expect(existsSync(server.dataDir)).toBe(false)
})

it('a given data folder is kept, even after a kill', { timeout: 180_000 }, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'synod-nats-test-'))
  const first = await startNats({ dataDir, jetstream: true })
  await first.kill()
  expect(existsSync(join(dataDir, 'jetstream'))).toBe(true)
  const second = await startNats({ dataDir, jetstream: true, port: first.port })
  expect(second.url).toBe(first.url)
  await second.stop()
  rmSync(dataDir, { recursive: true })
})

it('another server on the same port is not mistaken for the one being started', { timeout: 180_000 }, async () => {
  await using first = await startNats({ name: 'first' })
  await expect(startNats({ port: first.port })).rejects.toMatchObject({ code: 'server_did_not_start' })
  expect(await natsNameAt(first.host, first.port)).toBe('first')
  expect(readFileSync(first.pidFile, 'utf8')).toBe(String(first.pid))
})

it('a NATS server is recognised by its greeting', async () => {
  const greetings = ['HTTP/1.1 400 Bad Request\r\n\r\n', 'INFO {"server_name":\r\n', 'INFO {}', '']
  for (const greeting of greetings) {
    // On a busy machine, the other side may give up before it has read the greeting.
    const server = createServer((socket) => socket.on('error', () => {}).end(greeting)).listen({ port: 0, host: '127.0.0.1' })
    await once(server, 'listening')
    expect(await natsNameAt('127.0.0.1', (server.address() as AddressInfo).port)).toBeUndefined()
    server.close()
  }
  expect(await natsNameAt('127.0.0.1', 1)).toBeUndefined()
})

it('the check gives up on a server that never finishes its greeting', async () => {
  // The server can only be disposed of after its client has closed the connection.
  await using server = createServer((socket) => socket.on('error', () => {}).write('INFO {')).listen({ port: 0, host: '127.0.0.1' })
  await once(server, 'listening')
  expect(await natsNameAt('127.0.0.1', (server.address() as AddressInfo).port)).toBeUndefined()
})

it('three servers start and share JetStream', { timeout: 180_000 }, async () => {
  const cluster = await startNatsCluster()
  const pages = await Promise.all(
    cluster.servers.map(
      async (server) =>
        (await (await fetch(`http://127.0.0.1:${server.monitorPort}/jsz`)).json()) as {
          meta_cluster: { leader: string; cluster_size: number }
        },
    ),
  )
  expect(new Set(pages.map((page) => page.meta_cluster.leader)).size).toBe(1)
  expect(pages.map((page) => page.meta_cluster.cluster_size)).toEqual([3, 3, 3])
  await cluster.stop()
})

it('a server exits when the process that started it is killed', { timeout: 180_000 }, async () => {
  const { child, printed } = await runAsChild<{ pid: number; dataDir: string }>(
    `import { startNats } from '@synod/local-servers'; const { pid, dataDir } = await startNats(); console.log(JSON.stringify({ pid, dataDir }))`,
  )
  await killHard(child)
  await vi.waitFor(() => expect(existsSync(printed.dataDir)).toBe(false), { timeout: 10_000, interval: 50 })
  expect(isRunning(printed.pid)).toBe(false)
})

/** Makes the next server wait before it accepts clients, as it does while JetStream recovers its streams. */
async function delayStart(): Promise<{ readonly begun: () => Promise<void>; readonly finish: () => void }> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-nats-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const wait = `cd ${folder}; touch begun; until [ -e finished ]; do sleep 0.05; done`
  const script = `#!/bin/sh\nif [ "$1" != --version ]; then ${wait}; fi\nexec ${await findNats()} "$@"\n`
  writeFileSync(join(folder, 'nats-server'), script, { mode: 0o755 })
  vi.stubEnv('NATS_SERVER', join(folder, 'nats-server'))
  return {
    async begun() {
      await expect.poll(() => existsSync(join(folder, 'begun'))).toBe(true)
    },
    finish: () => writeFileSync(join(folder, 'finished'), ''),
  }
}

it('a slow start is reported, but not cut short', { timeout: 180_000 }, async () => {
  const { begun, finish } = await delayStart()
  const reports: string[] = []
  const starting = startNats({ report: (message) => void reports.push(message) })
  starting.catch(() => {}) // the test gets the error
  await begun()
  const now = performance.now.bind(performance)
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 3_600_000)
  onTestFinished(() => clock.mockRestore())
  await sleep(200)
  finish()
  await (await starting).stop()
  expect(reports).toEqual([expect.stringMatching(/is still starting.*nats\.log/)])
})

it('a slow start does not delay an owner that is stopping', { timeout: 180_000 }, async () => {
  const { begun } = await delayStart()
  const stopping = new AbortController()
  const starting = startNats({ signal: stopping.signal })
  await begun()
  stopping.abort(new Error('stopping'))
  await expect(starting).rejects.toThrow('stopping')
})
