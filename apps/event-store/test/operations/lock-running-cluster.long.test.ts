/**
 * Secures an open cluster while services append. It follows the steps in docs/security.md: certificates for the nodes,
 * HTTPS, and an access file. Then it renews all certificates. No append may fail.
 */
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect as connectTls } from 'node:tls'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, type Client, type ConnectOptions } from '@synod/client'
import { expect, test } from 'vitest'
import { trustAuthority } from '../../src/config/trust-authority.ts'
import { requireStoredOnce, startLoad, type Written } from '../client/append-load.ts'
import { ThreeMachines } from './three-machines.ts'

const lanes = 8
/** The clients pause between appends, so that the nodes have enough processor time to start. */
const thinkMs = 100
const yearSeconds = 365 * 86_400

test('an open cluster is secured and gets new certificates under load, without a failed append', { timeout: 600_000 }, async () => {
  await using machines = await ThreeMachines.prepare()
  machines.drawIds()
  for (const id of machines.ids) {
    expect(await machines.init(id)).toMatchObject({ code: 0 })
    machines.start(id)
  }
  await machines.ready(...machines.ids)

  const urls = (): string[] => machines.ids.map((id) => machines.url(id))
  const plainUrls = urls()
  let client: Client<Written> = connect({ nodes: plainUrls })
  const load = startLoad({ ease: () => sleep(thinkMs) }, () => client, lanes)
  const goOn = async (): Promise<void> => {
    const { length } = load.acknowledged
    await machines.until('appends to go on', () => load.acknowledged.length > length + 10 * lanes)
  }
  /** Replaces the service with one that has other options. The previous service first finishes its appends. */
  const deploy = async (options: ConnectOptions): Promise<void> => {
    const former = client
    client = connect(options)
    await former.close()
    expect(former.status().counters.appendsFailed).toBe(0)
    await goOn()
  }
  const restartAll = async (): Promise<void> => {
    const { leader } = client.status()
    for (const id of machines.ids.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
      expect(await machines.stop(id)).toBe(0)
      machines.start(id)
      await machines.ready(id)
      await goOn()
    }
  }
  /** Runs a command on the first machine. The other machines share that machine's files. */
  const run = async (...given: readonly string[]): Promise<string> => {
    const ended = await machines.run('n1', ...given)
    expect(ended).toMatchObject({ code: 0 })
    return ended.printed
  }
  let adminToken = ''
  const metrics = async (id: string): Promise<string> =>
    (await fetch(`${machines.operatingUrl(id)}/metrics`, { headers: { authorization: `Bearer ${adminToken}` } })).text()
  const requireProven = async (): Promise<void> => {
    for (const id of machines.ids)
      await machines.until(
        `the others to prove to ${id} who they are`,
        async () => (await metrics(id)).match(/^synod_transport_proven\{.*\} 1$/gm)?.length === 2,
      )
  }

  // The steps of "Turn certificates on in a running cluster"
  const authority = /^created (.+authority\.pem)/m.exec(await run('certificates', 'authority'))?.[1] ?? ''
  await run('certificates', 'node')
  machines.setTls('permit')
  await restartAll()
  await requireProven()
  machines.setTls('require')
  await restartAll()

  // HTTPS for clients
  machines.useHttps()
  await run('certificates', 'node')
  trustAuthority(readFileSync(authority, 'utf8'))
  await deploy({ nodes: [...urls(), ...plainUrls] })
  await restartAll()
  await deploy({ nodes: urls() })

  // Tokens and rights
  const tokenOf = async (...given: readonly string[]): Promise<string> =>
    /^[\w-]{43}$/m.exec(await run('access', 'grant', ...given))?.[0] ?? ''
  adminToken = await tokenOf('admin', '--all')
  const token = await tokenOf('orders', '--append', 'own-', '--append', 'shared-')
  await deploy({ nodes: urls(), token })
  machines.useAccess()
  await restartAll()
  const { length: beforeAccess } = load.acknowledged
  const lastWithoutAccess = load.acknowledged.reduce((last, { position }) => (position > last ? position : last), 0n)
  for (const url of urls()) expect((await fetch(`${url}/events`)).status).toBe(401)

  // Renew certificates
  const { connectionsLost } = client.status().counters
  const files = [...(await run('certificates', 'node', '--days', '700')).matchAll(/^created (.+\.pem), which/gm)].map(
    ([, file = '']) => file,
  )
  expect(files).toHaveLength(3)
  for (const [index, id] of machines.ids.entries()) {
    await machines.until(
      `${id} to notice its new certificate`,
      async () => Number(/^synod_certificate_expires_seconds (\S+)/m.exec(await metrics(id))?.[1]) > yearSeconds + 1,
    )
    const { fingerprint256 } = new X509Certificate(readFileSync(files[index] ?? ''))
    for (const address of [new URL(machines.url(id)).host, machines.address(id)]) expect(await shownAt(address)).toBe(fingerprint256)
  }
  await goOn()
  expect(client.status().counters.connectionsLost).toBe(connectionsLost)
  await restartAll()
  await requireProven()

  const acknowledged = await load.stop()
  await client.close()
  expect(client.status().counters.appendsFailed).toBe(0)
  await using admin = connect<Written>({ nodes: urls(), token: adminToken })
  await requireStoredOnce(admin, load, acknowledged)
  const principals = new Set<string | undefined>()
  for await (const { principal } of admin.readAll({ from: lastWithoutAccess + 1n })) principals.add(principal)
  expect([...principals]).toEqual(['orders'])
  console.log(`${acknowledged.length} appends, ${acknowledged.length - beforeAccess} of them with the access file at all nodes`)
})

/** Returns the fingerprint of the certificate that a new connection to this address gets. */
async function shownAt(address: string): Promise<string> {
  const { hostname, port } = new URL(`tcp://${address}`)
  const socket = connectTls({ host: hostname, port: Number(port), rejectUnauthorized: false })
  await once(socket, 'secureConnect')
  const { fingerprint256 } = socket.getPeerCertificate()
  socket.on('error', () => undefined).destroy()
  return fingerprint256
}
