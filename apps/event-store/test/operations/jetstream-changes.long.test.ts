// Tests that a change to a cluster on JetStream is not made if the next epoch could not serve.
import { freePort, startNats } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { main, ThreeMachines } from './three-machines.ts'

const toJetstream = ['switch', '--consensus', '@synod/consensus-jetstream', '--options']

/** Starts a cluster in which each node has its own `NATS_URL`. */
async function startCluster(natsUrlOf: (id: string) => string): Promise<ThreeMachines> {
  const machines = await ThreeMachines.prepare()
  machines.drawIds()
  for (const id of machines.ids)
    machines.install(id, '--import', `data:text/javascript,process.env.NATS_URL=${JSON.stringify(natsUrlOf(id))}`, main)
  await Promise.all(machines.ids.map((id) => machines.init(id)))
  for (const id of machines.ids) machines.start(id)
  await machines.ready(...machines.ids)
  return machines
}

test('a switch is refused if only one node can reach NATS', { timeout: 120_000 }, async () => {
  await using nats = await startNats({ jetstream: true })
  const nowhere = `nats://127.0.0.1:${await freePort()}`
  await using machines = await startCluster((id) => (id === 'n1' ? nats.url : nowhere))
  const { code, printed } = await machines.run('n1', ...toJetstream, '{"replicas":1}', '--wait', '60')
  expect(printed).toMatch(/n[23] cannot .* @synod\/consensus-jetstream: this node cannot connect to any of the NATS servers/)
  expect(code).not.toBe(0)
  expect(await machines.run('n1', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })
})

test('with external durability, a member is not removed if only one node would be serving', { timeout: 120_000 }, async () => {
  await using nats = await startNats({ jetstream: true })
  await using machines = await startCluster(() => nats.url)
  await machines.run('n1', ...toJetstream, '{"replicas":1,"durability":"external"}', '--accept-durability', 'external')
  await machines.ready(...machines.ids)
  await Promise.all([machines.stop('n2'), machines.stop('n3')])
  const { printed } = await machines.run('n1', 'members', 'remove', 'n2', '--wait', '8')
  expect(printed).toContain('without n2, the cluster would have no quorum')
  expect(await machines.run('n1', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })
})
