import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startNats, type NatsServer } from '@synod/local-servers'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { LocalCluster } from '../fixtures/local-cluster.ts'
import { appendInBackground, readEverywhere, requireAcknowledged, type Acknowledged } from './client.ts'

const outageMilliseconds = 10_000

describe('nodes that communicate over NATS', { timeout: 180_000 }, () => {
  const acknowledged: Acknowledged[] = []
  let data: string
  let cluster: LocalCluster | undefined
  beforeAll(() => {
    data = mkdtempSync(join(tmpdir(), 'synod-nats-'))
  })
  afterEach(() => cluster?.remove(), 60_000)
  afterAll(() => rmSync(data, { recursive: true, force: true, maxRetries: 5 }))

  async function started(environment: NodeJS.ProcessEnv): Promise<LocalCluster> {
    cluster = new LocalCluster({ data, arguments: ['--transport', 'nats'], environment })
    await cluster.start()
    return cluster
  }

  test('an invalid or unreachable NATS_URL is refused, and nothing is left running', async () => {
    for (const [url, message] of [
      ['nats://127.0.0.1:1', /NATS_URL: no NATS server answers at 127\.0\.0\.1:1: start one there, or unset NATS_URL/],
      ['secret@host', /NATS_URL: it must be nats:\/\//],
      ['nats://a:secret@127.0.0.1:1,nats://b:secret@127.0.0.1:2', /NATS_URL: its servers have different users or passwords/],
    ] as const) {
      const refused = new LocalCluster({ data, arguments: ['--transport', 'nats'], environment: { NATS_URL: url } })
      await expect(refused.start()).rejects.toThrow(message)
      expect(refused.printed).not.toMatch(/secret/)
    }
    expect(readdirSync(data)).toEqual([])
  })

  test('when NATS is down for ten seconds under load, nothing is lost or duplicated, and no node restarts', async () => {
    const credentials = { user: 'synod', password: 'p@ss/word' }
    let nats: NatsServer = await startNats({ credentials })
    try {
      const who = `synod:${encodeURIComponent(credentials.password)}`
      // The first of the two servers never runs.
      const running = await started({ NATS_URL: `nats://${who}@127.0.0.1:1,nats://${who}@127.0.0.1:${nats.port}` })
      expect(readdirSync(data)).not.toContain('nats')
      expect(readFileSync(join(data, 'n1', 'node.log'), 'utf8') + running.printed).not.toMatch(/p@ss|p%40ss/)
      const readPids = () => Promise.all(['n1', 'n2', 'n3'].map(async (id) => (await running.node(id)).pid))
      const pids = await readPids()
      const background = appendInBackground(running, 8, 'outage')
      const more = async (count: number, milliseconds: number): Promise<void> => {
        const from = background.acknowledged.length
        await running.until('appends to go on', milliseconds, () => (background.acknowledged.length >= from + count ? true : undefined))
      }
      await more(100, 30_000)

      await nats.kill()
      // Check only new appends, because earlier ones may have been decided already.
      const during = appendInBackground(running, 3, 'during')
      await sleep(outageMilliseconds)
      expect(during.acknowledged).toEqual([])
      nats = await startNats({ port: nats.port, credentials })
      const backAt = performance.now()
      await more(1, 20_000)
      const pause = performance.now() - backAt
      process.stdout.write(`NATS back after ${outageMilliseconds} ms: the next append was acknowledged after ${Math.round(pause)} ms\n`)
      // On a quiet machine this should take at most 1.5 s. The measured time is printed.
      expect(pause).toBeLessThan(6000)
      await more(100, 30_000)

      await Promise.all([background.stop(), during.stop()])
      acknowledged.push(...background.acknowledged, ...during.acknowledged)
      requireAcknowledged(await readEverywhere(running), acknowledged)
      expect(await readPids()).toEqual(pids)
      expect(await running.stop()).toBe(0)
    } finally {
      await nats.stop()
    }
  })

  test('`start` restarts its NATS server if it is killed, and stops it on exit', async () => {
    const running = await started({ NATS_URL: '' })
    const background = appendInBackground(running, 4, 'own')
    const more = async (count: number): Promise<void> => {
      const from = background.acknowledged.length
      await running.until('appends to go on', 30_000, () => (background.acknowledged.length >= from + count ? true : undefined))
    }
    await more(20)
    const killed = await running.killNats()
    await more(20)
    expect(running.printed).toMatch(/NATS has exited; restarting it in 0\.2 s/)
    const stopped = await running.killNats('SIGSTOP')
    expect(stopped).not.toBe(killed)
    // Wait long enough for the paused server to miss two probes, so that every node disconnects from it.
    await sleep(4000)
    await running.killNats('SIGCONT')
    await more(20)
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(running), acknowledged)
    const last = await running.killNats('SIGCONT')
    expect(await running.stop()).toBe(0)
    expect(() => process.kill(last, 0)).toThrow(/ESRCH/)
  })
})
