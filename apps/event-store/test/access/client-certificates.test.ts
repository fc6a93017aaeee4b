/** Tests clients that prove who they are with a certificate signed by the cluster's authority. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { request, type RequestOptions } from 'node:https'
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { TestCertificates } from '@synod/certificates/testing'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { FrameClient } from '../connection/frame-client.ts'
import { call } from '../connection/records.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'

let certificates: TestCertificates
let node: SoloNode
let accessFile: string
beforeAll(async () => {
  certificates = await TestCertificates.create('n1', 'n2')
  accessFile = join(certificates.folder, 'access.json')
  writeFileSync(accessFile, JSON.stringify({ names: { 'order service': { read: ['order-'] } } }))
  node = await openSoloNode({ accessFile, certificates: certificates.of('n1'), clientCertificates: true })
})
afterAll(async () => {
  await node?.close()
  certificates?.remove()
})

async function asked(
  path: string,
  options: RequestOptions = {},
): Promise<{ readonly status: number | undefined; readonly message: string }> {
  const { ca } = certificates.of('n1').current()
  return new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port: node.port, path, ca, agent: false, ...options }, (response) => {
      text(response).then((message) => resolve({ status: response.statusCode, message }), reject)
    })
      .on('error', reject)
      .end()
  })
}

async function shown(client: string, of = certificates): Promise<{ readonly cert: string; readonly key: string }> {
  const pem = readFileSync(await of.issueToClient(client), 'utf8')
  return { cert: pem, key: pem }
}

test('a client has the rights of the name in its certificate', async () => {
  const certificate = await shown('order service')
  expect(await asked('/events', certificate)).toMatchObject({ status: 200 })
  expect(await asked('/streams/invoice-1', certificate)).toMatchObject({
    status: 403,
    message: expect.stringContaining('order service may not'),
  })
  const { ca } = certificates.of('n1').current()
  const client = await FrameClient.connect(node.port, { ...certificate, ca, isSecure: true })
  client.send(call(1, 'streamInfo', { stream: 'invoice-1', consistency: 'local' }))
  expect(await client.next('refused')).toMatchObject({ code: 'forbidden' })
  await client.close()
})

test('a certificate is refused if it is missing, has an unknown name, is from another authority, or belongs to a node', async () => {
  expect(await asked('/events')).toMatchObject({ status: 401, message: expect.stringContaining('requires authentication') })
  expect(await asked('/events', await shown('stranger'))).toMatchObject({
    status: 401,
    message: expect.stringContaining('is for stranger'),
  })
  const strangers = await TestCertificates.create()
  expect(await asked('/events', await shown('order service', strangers))).toMatchObject({
    status: 401,
    message: expect.stringContaining("not from the cluster's authority"),
  })
  strangers.remove()
  const { cert, key } = certificates.of('n2').current()
  expect(await asked('/events', { cert, key })).toMatchObject({ status: 401, message: expect.stringContaining('not a client certificate') })
})

test('a client cannot renegotiate, which would let it replace its verified certificate with a forged one', async () => {
  const { ca } = certificates.of('n1').current()
  const socket = connect({ host: '127.0.0.1', port: node.port, ca, maxVersion: 'TLSv1.2', ...(await shown('order service')) })
  await once(socket.resume(), 'secureConnect')
  const outcome = await new Promise((resolve) => socket.on('error', resolve).renegotiate({}, () => resolve('renegotiated')))
  socket.destroy()
  expect(outcome).toMatchObject({ code: 'ERR_SSL_NO_RENEGOTIATION' })
})

test('a node does not ask for certificates unless its config says so', async () => {
  await using other = await openSoloNode({ accessFile, certificates: certificates.of('n1') })
  const certificate = await shown('order service')
  expect(await asked('/events', { ...certificate, port: other.port })).toMatchObject({
    status: 401,
    message: expect.stringContaining('requires authentication') as string,
  })
})
