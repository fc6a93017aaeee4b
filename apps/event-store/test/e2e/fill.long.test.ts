/**
 * Two nodes start from a snapshot while appends continue: one lost its database, the other never had one. There are
 * only a few events by default. To use many events and print measurements:
 *
 *   SYNOD_FILL_EVENTS=1000000 npx -y pnpm@12 test:long apps/event-store/test/e2e/fill.long.test.ts
 */
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { requireDense, requireStoredOnce, startLoad, type Written } from '../client/append-load.ts'
import { followPositions } from '../client/follow-positions.ts'
import { runSynod } from '../command-line/run-synod.ts'
import { startCluster } from '../fixtures/local-cluster.ts'
import { parseMetrics, valueOf } from '../metrics/prometheus-text.ts'
import { replaceWithoutStore, startNodeByHand } from './lost-and-added-nodes.ts'

const events = Number(process.env.SYNOD_FILL_EVENTS ?? 3_000)
const mebibyte = 1024 * 1024

test(`a wiped node and a new one copy ${events} events`, { timeout: 240_000 + events }, async () => {
  await using cluster = await startCluster()
  await using client = connect<Written>({ nodes: cluster.urls })
  const load = startLoad(cluster, () => client, 64)
  const follower = followPositions(client, requireDense)
  await cluster.until(`${events} events`, 60_000 + events, () => (load.acknowledged.length >= events ? true : undefined))

  const taken: Record<string, object> = {}
  const measured = async (what: string, fill: () => Promise<string>): Promise<void> => {
    const [begun, before] = [performance.now(), load.acknowledged.length]
    load.longestGap = 0
    const url = await fill()
    const seconds = (performance.now() - begun) / 1000
    const appended = load.acknowledged.length - before
    expect(appended).toBeGreaterThan(0)
    taken[what] = {
      seconds: Math.round(seconds),
      appended,
      longestPauseMs: Math.round(load.longestGap),
      residentMiB: await residentMiB(url),
    }
  }
  const lost = (await cluster.leader()) === 'n3' ? 'n2' : 'n3'
  await measured(`${lost}, wiped`, async () => {
    await replaceWithoutStore(cluster, lost)
    return cluster.url(lost)
  })
  const added = await startNodeByHand(cluster, 'n4')
  try {
    await measured('n4, new', async () => {
      const add = ['members', 'add', 'n4', '--address', added.address, '--url', added.url]
      expect(await runSynod(add, cluster.urls)).toMatchObject({ code: 0, out: expect.stringMatching(/n1, n2, n3, n4/) as string })
      return added.url
    })
    const acknowledged = await load.stop()
    const last = await requireStoredOnce(client, load, acknowledged)
    expect(await follower.upTo(last)).toBe(last)
    for (const url of [cluster.url(lost), added.url]) {
      const newest = await fetch(`${url}/events?direction=backward&limit=1`)
      expect(await newest.json()).toMatchObject({ events: [{ position: Number(last) }] })
    }
    const members = await Promise.all(cluster.urls.map(residentMiB))
    console.log(JSON.stringify({ events: Number(last), taken, membersResidentMiB: members }))
  } finally {
    await added.stop()
  }
})

async function residentMiB(url: string): Promise<number> {
  const { operating } = (await (await fetch(`${url}/node`)).json()) as { readonly operating: string }
  const metrics = parseMetrics(await (await fetch(`${operating}/metrics`)).text())
  return Math.round((valueOf(metrics, 'process_resident_memory_bytes') ?? 0) / mebibyte)
}
