/**
 * A fourth node, started by hand as described in docs/reconfiguration.md, gets a vote. Then one of the first three is
 * removed.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { appendInBackground, readAll, readEverywhere, requireAcknowledged } from './client.ts'
import { startNodeByHand, type AddedNode } from './lost-and-added-nodes.ts'

let cluster: LocalCluster
let added: AddedNode | undefined
beforeAll(async () => void (cluster = await startCluster()), 120_000)
afterAll(async () => {
  await added?.stop()
  await cluster?.remove()
}, 60_000)

test('a fourth node is added, an original one is removed, and both requests can be repeated', { timeout: 480_000 }, async () => {
  const background = appendInBackground(cluster, 4, 'members')
  await cluster.until('some appends', 30_000, () => (background.acknowledged.length > 200 ? true : undefined))

  added = await startNodeByHand(cluster, 'n4')
  const { address, url } = added
  const add = ['members', 'add', 'n4', '--address', address, '--url', url]
  for (const wrongUrl of [cluster.url('n2'), cluster.url('n2').replace('127.0.0.1', 'localhost')]) {
    const mistyped = await runSynod([...add.slice(0, -1), wrongUrl], cluster.urls)
    expect(mistyped.err).toContain(`${wrongUrl} is the URL of n2`)
  }
  for (const given of [add, add]) {
    const { code, out, err } = await runSynod(given, cluster.urls)
    expect({ code, out, err }).toMatchObject({ code: 0, out: 'epoch 2 has the members n1, n2, n3, n4\n' })
  }
  expect(await (await fetch(`${url}/cluster`)).json()).toMatchObject({
    id: 'n4',
    epoch: 2,
    nodes: [{}, {}, {}, { id: 'n4', url, state: 'serving' }],
  })

  const remove = ['members', 'remove', 'n3', '--json']
  for (const given of [remove, remove]) {
    const removed = await runSynod(given, cluster.urls)
    expect(JSON.parse(removed.out)).toMatchObject({ epoch: 3, members: [{ id: 'n1' }, { id: 'n2' }, { id: 'n4', url }] })
  }
  await cluster.until('n3 to say what it is', 20_000, async () => {
    const answer = await fetch(`${cluster.url('n3')}/health/ready`)
    return answer.status === 503 && /not a member/.test(await answer.text()) ? true : undefined
  })
  // Two of the three remaining members are enough for a quorum, and n4 is one of them.
  await cluster.kill('n2')
  const before = background.acknowledged.length
  await cluster.until('appends to go on', 30_000, () => (background.acknowledged.length > before + 20 ? true : undefined))
  await cluster.waitReady(['n2'])
  await background.stop()
  const events = await readEverywhere(cluster, ['n1', 'n2'])
  requireAcknowledged(events, background.acknowledged)
  expect(await readAll(url, 'linearizable')).toEqual(events)

  // After a restart, n3 still has no vote, and `start` does not wait for it.
  await cluster.stop()
  await cluster.start()
  expect((await cluster.describe('n1')).nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n4'])
  const refused = await runSynod(['members', 'replace', 'n9'], cluster.urls)
  expect(refused).toMatchObject({ code: 3, err: expect.stringMatching(/n9 is not a member: add it/) as string })
  // An operator who is told that this worked goes on to empty the stores of a majority.
  for (const wish of [
    ['--without', 'n2', 'n4'],
    ['--consensus', '@synod/consensus-raft'],
  ]) {
    const needless = await runSynod(['members', 'force', 'n1', ...wish], cluster.urls)
    expect(needless).toMatchObject({ code: 3, err: expect.stringContaining('nothing was forced') as string })
  }
  // A request whose result is already in place succeeds, so that it can be repeated.
  expect(await runSynod(['members', 'force', 'n1', '--without', 'n3'], cluster.urls)).toMatchObject({ code: 0 })
})
