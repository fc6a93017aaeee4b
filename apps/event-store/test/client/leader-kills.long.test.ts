/**
 * A client has 256 appends in flight while leaders are killed (kill -9), and while one leader is stopped normally. Each
 * kill takes five to fifteen seconds, mostly spent waiting for the node to come back, so there are only two kills by
 * default. To run ten and print measurements:
 *
 *   SYNOD_LEADER_KILLS=10 npx -y pnpm@12 test:long apps/event-store/test/client/leader-kills.long.test.ts
 */
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { requireDense, requireStoredOnce, startLoad, type Load, type Written } from './append-load.ts'
import { followPositions } from './follow-positions.ts'

const kills = Number(process.env.SYNOD_LEADER_KILLS ?? 2)
const lanes = 256
/** How many appends must be acknowledged between two kills, so that all lanes have resumed. */
const appendsBetweenKills = 1024

test(`no append is lost or duplicated while ${kills} leaders are killed`, { timeout: 60_000 + kills * 60_000 }, async () => {
  await using cluster = await startCluster()
  await using client = connect<Written>({ nodes: [cluster.url('n2')] })
  await using other = connect<Written>({ nodes: cluster.urls })
  const load = startLoad(cluster, () => client, lanes)
  const follower = followPositions(client, requireDense)
  const gaps: number[] = []
  for (let kill = 0; kill < kills; kill++) {
    await progress(cluster, load, appendsBetweenKills)
    const leader = await cluster.leader()
    await cluster.kill(leader)
    load.longestGap = 0
    await progress(cluster, load, appendsBetweenKills)
    gaps.push(Math.round(load.longestGap))
    await cluster.waitReady([leader])
  }
  await cluster.kill(await cluster.leader(), 'SIGTERM')
  await progress(cluster, load, appendsBetweenKills)
  const acknowledged = await load.stop()

  const last = await requireStoredOnce(other, load, acknowledged)
  // The subscription has received all events in order.
  expect(await follower.upTo(last)).toBe(last)
  const { counters } = client.status()
  expect(counters.appended).toBe(acknowledged.length)
  // Clients connect to the leader, if there is one. So each kill has closed a connection.
  if ((await cluster.describe()).leader !== null) expect(counters.connectionsLost).toBeGreaterThanOrEqual(kills)
  if (process.env.SYNOD_LEADER_KILLS !== undefined) {
    const { appended, retries, resumptions, connectionsOpened, connectionsLost, connectionsFailed } = counters
    console.log(
      JSON.stringify({
        kills,
        lanes,
        appended,
        retries,
        resumptions,
        connectionsOpened,
        connectionsLost,
        connectionsFailed,
        longestGapsMs: gaps,
      }),
    )
  }
})

async function progress(cluster: LocalCluster, load: Load, appends: number): Promise<void> {
  const enough = load.acknowledged.length + appends
  await cluster.until(`${appends} appends`, 60_000, () => (load.acknowledged.length >= enough ? true : undefined))
}
