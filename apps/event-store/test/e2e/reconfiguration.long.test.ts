/**
 * Changes a cluster of real processes while clients append continuously and a subscriber follows: the protocol is
 * switched, a node loses its database and is replaced, and the leader is killed during a switch. To run several rounds
 * and print measurements:
 *
 *   SYNOD_SWITCH_ROUNDS=10 npx -y pnpm@12 test:long apps/event-store/test/e2e/reconfiguration.long.test.ts
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { requireDense, requireStoredOnce, startLoad, type Load, type Written } from '../client/append-load.ts'
import { followPositions } from '../client/follow-positions.ts'
import { runSynod } from '../command-line/run-synod.ts'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { replaceWithoutStore } from './lost-and-added-nodes.ts'

const rounds = Number(process.env.SYNOD_SWITCH_ROUNDS ?? 1)
const lanes = 64
const appendsBetween = 512
const paxos = '@synod/consensus-paxos'
/** The protocols to switch to, in this order. */
const targets: readonly (readonly [consensus: string, options?: object])[] = [
  [paxos, { mode: 'basic' }],
  ['@synod/consensus-raft'],
  ['@synod/consensus-fast-paxos'],
  ['@synod/consensus-jetstream'],
  [paxos, { mode: 'multi' }],
]

test(`${rounds} rounds of switches, a replaced node and a killed leader`, { timeout: 120_000 + rounds * 180_000 }, async () => {
  await using cluster = await startCluster({ environment: { NATS_URL: '' } })
  await using client = connect<Written>({ nodes: cluster.urls })
  const load = startLoad(cluster, () => client, lanes)
  const follower = followPositions(client, requireDense)
  const pauses: Record<string, number[]> = {}
  const notYet: string[] = []
  /**
   * Makes a change, and records the longest pause in appends. The measurement continues after the change, until many
   * more appends have been acknowledged.
   */
  const measured = async (what: string, change: () => Promise<void>): Promise<void> => {
    await progress(cluster, load)
    load.longestGap = 0
    await change()
    await progress(cluster, load)
    ;(pauses[what] ??= []).push(Math.round(load.longestGap))
  }
  for (let round = 0; round < rounds; round++) {
    for (const [consensus, options] of targets)
      await measured(`switch to ${consensus} ${JSON.stringify(options ?? {})}`, async () => {
        const answer = await cluster.until(`a switch to ${consensus}`, 60_000, async () => {
          const { status, ...rest } = await switchAt(cluster.operatingUrl('n2'), consensus, options)
          // On a busy machine, the request can time out before the change is complete. The change continues anyway, so
          // repeat the request until the change is done.
          if (status === 503) notYet.push(JSON.stringify(rest))
          return status === 503 ? undefined : { status, ...rest }
        })
        expect(answer).toMatchObject({ status: 200, protocol: consensus })
      })
    const lost = `n${(round % 3) + 1}`
    await measured('replace a node', () => replaceWithoutStore(cluster, lost))
    await measured('switch, leader killed in it', () => switchThroughKill(cluster, round))
  }
  const acknowledged = await load.stop()
  const last = await requireStoredOnce(client, load, acknowledged)
  expect(await follower.upTo(last)).toBe(last)
  const { epoch, nodes } = await cluster.describe()
  // Each change begins an epoch. There may be more epochs, because an interrupted change may have been decided before
  // it was requested again.
  expect(epoch).toBeGreaterThan(rounds * (targets.length + 2))
  expect(nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3'])
  console.log(JSON.stringify({ rounds, lanes, appended: acknowledged.length, epoch, notYet, longestPausesMs: pauses }))

  // `start` finds out on its own which protocol the cluster uses now.
  await cluster.stop()
  await cluster.start()
  expect((await cluster.describe()).epoch).toBe(epoch)
})

async function progress(cluster: LocalCluster, load: Load): Promise<void> {
  const enough = load.acknowledged.length + appendsBetween
  await cluster.until(`${appendsBetween} appends`, 60_000, () => (load.acknowledged.length >= enough ? true : undefined))
}

async function switchAt(url: string, consensus: string, options?: object): Promise<Record<string, unknown>> {
  const body = JSON.stringify({ consensus, ...(options && { options }) })
  const response = await fetch(`${url}/cluster/switch`, { method: 'POST', body })
  return { status: response.status, ...((await response.json()) as object) }
}

/**
 * Requests a consensus switch at a follower, and kills the leader a few milliseconds later. The delay varies from round
 * to round.
 */
async function switchThroughKill(cluster: LocalCluster, round: number): Promise<void> {
  const options = { mode: 'multi', heartbeatMs: 101 + round }
  const leader = await cluster.leader()
  const { pid } = await cluster.node(leader)
  const asked = switchAt(cluster.operatingUrl(leader === 'n1' ? 'n2' : 'n1'), paxos, options)
  await sleep(5 + ((round * 17) % 100))
  if (pid === null) throw new Error(`${leader} leads and cannot be reached`)
  process.kill(pid, 'SIGKILL')
  expect([200, 503]).toContain((await asked).status)
  expect(await runSynod(['switch', '--consensus', paxos, '--options', JSON.stringify(options)], cluster.urls)).toMatchObject({ code: 0 })
  await cluster.waitReady([leader])
}
