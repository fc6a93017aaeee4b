/** Tests that nodes with access control show their state to each other, but not to strangers. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TestCertificates } from '@synod/certificates/testing'
import { SignJWT } from 'jose'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { hashOfToken } from '../../src/node/access/token.ts'
import { NodePasses } from '../../src/node/access/node-passes.ts'
import { askNode } from '../../src/node/ask-node.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { ask } from '../http/served.ts'

let certificates: TestCertificates
let node: SoloNode
beforeAll(async () => {
  certificates = await TestCertificates.create('n1', 'n2')
  const accessFile = join(certificates.folder, 'access.json')
  const tokens = [hashOfToken('of-orders')]
  writeFileSync(accessFile, JSON.stringify({ names: { orders: { tokens, read: ['order-'] } } }))
  node = await openSoloNode({ accessFile, passes: new NodePasses('n1', certificates.of('n1')) })
})
afterAll(async () => {
  await node?.close()
  certificates?.remove()
})

const asked = async (token: string, path = '/node'): Promise<number> =>
  (await ask(node.url + path, { headers: { authorization: `Bearer ${token}` } })).status

test('reading the state of a node requires a token or the pass of a node', async () => {
  expect(await ask(`${node.url}/node`)).toMatchObject({ status: 401, body: { code: 'unauthenticated' } })
  expect(await asked('of-orders')).toBe(200)
  const member = { id: 'n1', url: node.url }
  const token = await new NodePasses('n2', certificates.of('n2')).issue('n1')
  expect(await askNode(member, node.life.cluster, { token })).toMatchObject({ state: 'serving' })
  expect(await askNode(member, node.life.cluster)).toBeUndefined()
})

test('a pass does not allow reading streams or the checkup', async () => {
  const pass = await new NodePasses('n2', certificates.of('n2')).issue('n1')
  expect(await asked(pass, '/streams/order-1')).toBe(403)
  expect(await asked(pass, '/node/checkup')).toBe(403)
})

test('a pass is refused if it is for another node, comes from another authority, or has the certificate of a different node', async () => {
  const n2 = certificates.of('n2')
  expect(await asked(await new NodePasses('n2', n2).issue('n3'))).toBe(401)
  expect(await asked(await new NodePasses('n3', n2).issue('n1'))).toBe(401)
  const strangers = await TestCertificates.create('n2')
  expect(await asked(await new NodePasses('n2', strangers.of('n2')).issue('n1'))).toBe(401)
  strangers.remove()
})

test('a pass with a copied certificate is refused, because it is not signed with the matching key', async () => {
  const [header = '', payload = ''] = (await new NodePasses('n2', certificates.of('n2')).issue('n1')).split('.')
  const { x5c } = JSON.parse(Buffer.from(header, 'base64url').toString()) as { readonly x5c: string[] }
  const { privateKey } = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign'])
  const claims = JSON.parse(Buffer.from(payload, 'base64url').toString()) as Record<string, unknown>
  expect(await asked(await new SignJWT(claims).setProtectedHeader({ alg: 'ES256', x5c }).sign(privateKey))).toBe(401)
  for (const alg of ['none', 'HS256']) {
    const forged = Buffer.from(JSON.stringify({ alg, x5c })).toString('base64url')
    expect(await asked(`${forged}.${payload}.`)).toBe(401)
    expect(await asked(`${forged}.${payload}.${'A'.repeat(43)}`)).toBe(401)
  }
})

test.each([-3, 3])('a pass from a node whose clock is %i days off is refused with advice on clocks', async (days) => {
  const passes = new NodePasses('n2', certificates.of('n2'))
  vi.useFakeTimers({ now: Date.now() + days * 86_400_000, toFake: ['Date'] })
  const pass = await passes.issue('n1').finally(() => vi.useRealTimers())
  expect(await ask(`${node.url}/node`, { headers: { authorization: `Bearer ${pass}` } })).toMatchObject({
    status: 401,
    body: { message: expect.stringContaining('synchronize the clocks') },
  })
})
