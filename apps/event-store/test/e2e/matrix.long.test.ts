/**
 * Runs a short end-to-end test: append, conflict, read, subscribe, kill, catch up. Every protocol runs over TCP, and
 * the two Paxos modes also run over NATS. One cluster is switched from protocol to protocol. The choice of transport is
 * not stored, so a restart is enough to change it.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { LocalCluster } from '../fixtures/local-cluster.ts'
import {
  append,
  appendInBackground,
  appendOnce,
  follow,
  readAll,
  readEverywhere,
  requireAcknowledged,
  type Acknowledged,
} from './client.ts'

const ids = ['n1', 'n2', 'n3']

const paxos = '@synod/consensus-paxos'

interface Case {
  readonly transport: 'tcp' | 'nats'
  readonly consensus: string
  readonly options: object
}

const cases: readonly Case[] = [
  { transport: 'tcp', consensus: paxos, options: { mode: 'multi' } },
  { transport: 'tcp', consensus: paxos, options: { mode: 'basic' } },
  { transport: 'tcp', consensus: '@synod/consensus-raft', options: {} },
  { transport: 'tcp', consensus: '@synod/consensus-fast-paxos', options: {} },
  { transport: 'tcp', consensus: '@synod/consensus-jetstream', options: {} },
  { transport: 'nats', consensus: paxos, options: { mode: 'basic' } },
  { transport: 'nats', consensus: paxos, options: { mode: 'multi' } },
]

describe('every protocol', () => {
  const acknowledged: Acknowledged[] = []
  let data: string
  let cluster: LocalCluster | undefined
  let running = ''
  beforeAll(() => {
    data = mkdtempSync(join(tmpdir(), 'synod-matrix-'))
  })
  afterAll(async () => {
    await cluster?.remove()
    rmSync(data, { recursive: true, force: true, maxRetries: 5 })
  }, 60_000)

  /** Returns a cluster with the protocol and the transport of this case. */
  const prepare = async ({ transport, consensus, options }: Case): Promise<LocalCluster> => {
    if (cluster === undefined || running !== transport) {
      if (cluster !== undefined) expect(await cluster.stop()).toBe(0)
      cluster = new LocalCluster({ data, arguments: ['--transport', transport], environment: { NATS_URL: '' } })
      await cluster.start()
      running = transport
    }
    const chosen = Object.keys(options).length === 0 ? [] : ['--options', JSON.stringify(options)]
    expect(await runSynod(['switch', '--consensus', consensus, ...chosen], cluster.urls)).toMatchObject({ code: 0 })
    await cluster.waitReady(ids)
    return cluster
  }

  test.each(cases)('$consensus $options over $transport', { timeout: 180_000 }, async (wanted) => {
    const { transport, consensus, options } = wanted
    const cluster = await prepare(wanted)
    expect(await cluster.describe()).toMatchObject({ protocol: consensus, ...options, transport: `@synod/transport-${transport}` })
    const stream = (name: string): string => `${transport}-${consensus}-${JSON.stringify(options)}-${name}`

    for (const id of ids) {
      const response = await appendOnce(cluster.url(id), stream(id), { from: id })
      expect(response.status).toBe(201)
      const again = await fetch(`${cluster.url('n2')}/streams/${encodeURIComponent(stream(id))}?expected=noStream`, {
        method: 'POST',
        body: '[{"type":"A","data":1}]',
      })
      expect({ status: again.status, body: await again.json() }).toMatchObject({
        status: 409,
        body: { code: 'wrong_expected_revision', violations: [{ actual: 0 }] },
      })
      for (const reader of ids) {
        const read = (await (await fetch(`${cluster.url(reader)}/streams/${encodeURIComponent(stream(id))}`)).json()) as {
          events: unknown[]
        }
        expect(read.events).toEqual([expect.objectContaining({ stream: stream(id), revision: 0, data: { from: id } })])
      }
    }

    const following = follow(
      `${cluster.url('n3')}/streams/${encodeURIComponent(stream('live'))}/subscription`,
      (seen) => seen.filter(({ event }) => event === 'event').length === 5,
    )
    for (let n = 0; n < 5; n++) acknowledged.push(await append(cluster, stream('live'), { n }))
    const followed = (await following).filter(({ event }) => event === 'event')
    expect(followed.map(({ data: event }) => event)).toMatchObject(
      [0, 1, 2, 3, 4].map((revision) => ({ stream: stream('live'), revision })),
    )

    const background = appendInBackground(cluster, 4, stream('background'))
    const more = (count: number): Promise<true> => {
      const from = background.acknowledged.length
      return cluster.until('appends to go on', 30_000, () => (background.acknowledged.length >= from + count ? true : undefined))
    }
    await more(20)
    const victim = (await cluster.describe()).leader ?? 'n1'
    await cluster.kill(victim)
    await more(20)
    await cluster.waitReady([victim])
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
    expect(await readAll(cluster.url(victim), 'linearizable')).toHaveLength((await cluster.node(victim)).position ?? -1)
  })
})
