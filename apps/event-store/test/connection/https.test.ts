/** Tests clients that use HTTPS, and trust the authority of the cluster. */
import { connect as connectTcp } from 'node:net'
import { connect as connectTls, getCACertificates, setDefaultCACertificates } from 'node:tls'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { TestCertificates } from '@synod/certificates/testing'
import { connect } from '@synod/client'
import { freePort } from '@synod/local-servers'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { runSynodHere } from '../command-line/run-synod-here.ts'
import { openSoloNode, type SoloNode } from './solo-node.ts'

const trusted = getCACertificates('default')
let certificates: TestCertificates
let node: SoloNode

beforeAll(async () => {
  certificates = await TestCertificates.create('n1')
  node = await openSoloNode({ certificates: certificates.of('n1') })
})
afterAll(async () => {
  setDefaultCACertificates(trusted)
  await node?.close()
  certificates?.remove()
})

async function serialNumber(): Promise<string> {
  const socket = connectTls({ host: '127.0.0.1', port: node.port, ca: certificates.of('n1').current().ca })
  await once(socket, 'secureConnect')
  const { serialNumber: number } = socket.getPeerCertificate()
  socket.destroy()
  return number
}

test('a client that trusts the authority can append and read over HTTPS, and plain HTTP is refused', async () => {
  await expect(fetch(`${node.url}/node`)).rejects.toThrow()
  setDefaultCACertificates([...trusted, certificates.of('n1').current().ca])
  expect(await (await fetch(`${node.url}/node`)).json()).toMatchObject({ id: 'n1', state: 'serving' })
  const client = connect({ nodes: [node.url] })
  await client.append('secret', { type: 'Told', data: 7 })
  const events = await Array.fromAsync(client.readStream('secret'))
  expect(events.map(({ data }) => data)).toEqual([7])
  await client.close()
  await expect(fetch(`${node.url.replace('https', 'http')}/node`)).rejects.toThrow()
})

test.each([['read', 'a'], ['status'], ['compare']])(
  'the command %s says what is wrong with TLS',
  { timeout: 30_000 },
  async (...command) => {
    const errorAt = async (url: string): Promise<string> =>
      (await runSynodHere([...command, ...(command[0] === 'compare' ? [url, url] : []), '--timeout', '0.5'], [url])).err
    // The test needs its own node, because this process may still have a connection to the shared one.
    await using secure = await openSoloNode({ certificates: certificates.of('n1') })
    setDefaultCACertificates(trusted)
    expect(await errorAt(secure.url)).toMatch(/its certificate is not trusted .*--config/)
    setDefaultCACertificates([...trusted, certificates.of('n1').current().ca])
    // This address leads to 127.0.0.1, but the certificate does not name it.
    expect(await errorAt(`https://[::ffff:7f00:1]:${secure.port}`)).toMatch(/its certificate is for another host .*127\.0\.0\.1/)
    expect(await errorAt(`http://127.0.0.1:${secure.port}`)).toContain('begin its URL with https://')
    await using plain = await openSoloNode()
    expect(await errorAt(`https://127.0.0.1:${plain.port}`)).toContain('it does not use HTTPS')
  },
)

test('a command does not suggest TLS if the connection is refused', async () => {
  const { err } = await runSynodHere(['read', 'a', '--timeout', '0.5'], [`http://127.0.0.1:${await freePort()}`])
  expect(err).toMatch(/it cannot be reached \(ECONNREFUSED\): is it running\?/)
})

test('a renewed certificate is used for new connections, without a restart', async () => {
  const former = await serialNumber()
  await certificates.renew('n1')
  await vi.waitFor(async () => expect(await serialNumber()).not.toBe(former), { timeout: 5000, interval: 200 })
})

test('a handshake may take more than three seconds', { timeout: 30_000 }, async () => {
  const slow = connectTcp(node.port, '127.0.0.1')
  await once(slow, 'connect')
  // Fake timers do not reach the timer of a TLS handshake.
  await sleep(3200)
  expect(slow.destroyed).toBe(false)
  const socket = connectTls({ socket: slow, host: '127.0.0.1', ca: certificates.of('n1').current().ca })
  await once(socket, 'secureConnect')
  socket.destroy()
})

test('a connection on which no handshake begins does not keep a node from stopping', async () => {
  const other = await openSoloNode({ certificates: certificates.of('n1') })
  const silent = connectTcp(other.port, '127.0.0.1').on('error', () => {})
  await once(silent, 'connect')
  const begun = performance.now()
  await other.close()
  expect(performance.now() - begun).toBeLessThan(5_000)
  silent.destroy()
})
