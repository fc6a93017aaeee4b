// Tests that a change to a cluster on JetStream is not made if the next epoch could not serve.
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { freePort, startNats } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { main, ThreeMachines } from './three-machines.ts'

const toJetstream = ['switch', '--consensus', '@synod/consensus-jetstream', '--options']
const forSlowLinks = '{"replicas":1,"answerMsMax":20000,"offerMsMax":60000}'

function setNatsUrl(machines: ThreeMachines, id: string, url: string): void {
  machines.install(id, '--import', `data:text/javascript,process.env.NATS_URL=${JSON.stringify(url)}`, main)
}

/** Starts a cluster in which each node has its own `NATS_URL`. */
async function startCluster(natsUrlOf: (id: string) => string): Promise<ThreeMachines> {
  const machines = await ThreeMachines.prepare()
  machines.drawIds()
  for (const id of machines.ids) setNatsUrl(machines, id, natsUrlOf(id))
  await Promise.all(machines.ids.map((id) => machines.init(id)))
  for (const id of machines.ids) machines.start(id)
  await machines.ready(...machines.ids)
  return machines
}

/** Starts a proxy that adds `roundTripMs` of round-trip delay. */
async function slowLink(url: string, roundTripMs: number): Promise<{ roundTripMs: number; readonly url: string } & Disposable> {
  const sockets: Socket[] = []
  const forward = (from: Socket, to: Socket): void => {
    sockets.push(from.on('error', () => {}))
    from.on('data', (chunk) => setTimeout(() => to.write(chunk), link.roundTripMs / 2))
    from.on('close', () => setTimeout(() => to.destroy(), link.roundTripMs / 2))
  }
  const proxy = createServer((client) => {
    const server = connect(Number(new URL(url).port), '127.0.0.1')
    forward(client, server)
    forward(server, client)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const link = {
    roundTripMs,
    url: `nats://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  }
  return link
}

test('a switch is refused if a node cannot reach NATS, even if the others are slow to reach it', { timeout: 120_000 }, async () => {
  await using nats = await startNats({ jetstream: true })
  using link = await slowLink(nats.url, 400)
  const nowhere = `nats://127.0.0.1:${await freePort()}`
  await using machines = await startCluster((id) => (id === 'n3' ? nowhere : link.url))
  const { code, printed } = await machines.run('n1', ...toJetstream, forSlowLinks, '--wait', '60')
  expect(printed).toMatch(/n3 cannot run @synod\/consensus-jetstream: this node cannot connect to any of the NATS servers/)
  expect(code).not.toBe(0)
  expect(await machines.run('n1', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })
})

test('a switch is refused if a node uses an unrelated NATS server', { timeout: 120_000 }, async () => {
  await using nats = await startNats({ jetstream: true })
  await using other = await startNats({ jetstream: true })
  await using machines = await startCluster((id) => (id === 'n3' ? other.url : nats.url))
  const { code, printed } = await machines.run('n1', ...toJetstream, '{"replicas":1}', '--wait', '60')
  expect(printed).toMatch(/n3 cannot run .* the same NATS cluster/)
  expect(code).not.toBe(0)
})

test('a member can be added if the link to NATS is slow', { timeout: 180_000 }, async () => {
  await using nats = await startNats({ jetstream: true })
  using link = await slowLink(nats.url, 0)
  await using machines = await startCluster(() => link.url)
  await machines.run('n1', 'members', 'remove', 'n3')
  await machines.run('n1', ...toJetstream, forSlowLinks)
  link.roundTripMs = 1300
  const addresses = ['--address', machines.address('n3'), '--url', machines.url('n3')]
  expect(await machines.run('n1', 'members', 'add', 'n3', ...addresses, '--wait', '55')).toMatchObject({ code: 0 })
})

test(
  'with external durability, a lone node cannot remove a member, but can replace one that uses its stream',
  { timeout: 180_000 },
  async () => {
    await using nats = await startNats({ jetstream: true })
    await using machines = await startCluster(() => nats.url)
    await machines.run('n1', ...toJetstream, '{"replicas":1,"durability":"external"}', '--accept-durability', 'external')
    await machines.ready(...machines.ids)
    await Promise.all([machines.stop('n2'), machines.stop('n3')])
    const hasReason = (text: string): boolean => text.includes('no quorum')
    const { printed } = await machines.runUntil(hasReason, 'n1', 'members', 'remove', 'n2', '--wait', '60')
    expect(printed).toContain('without n2, the cluster would have no quorum')
    expect(printed).toContain('restart n1, and run synod members force n1 --without n2 n3')
    expect(await machines.run('n1', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })

    await using other = await startNats({ jetstream: true })
    await machines.loseDatabase('n3')
    setNatsUrl(machines, 'n3', other.url)
    machines.start('n3')
    expect((await machines.run('n1', 'members', 'replace', 'n3', '--wait', '40')).printed).toMatch(/n3 says: .* the same NATS cluster/)
    expect(await machines.run('n1', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })

    await machines.stop('n3')
    setNatsUrl(machines, 'n3', nats.url)
    machines.start('n3')
    expect(await machines.run('n1', 'members', 'replace', 'n3', '--wait', '60')).toMatchObject({ code: 0 })
    expect(await machines.run('n3', 'append', 's', 'E', '{}')).toMatchObject({ code: 0 })
  },
)
