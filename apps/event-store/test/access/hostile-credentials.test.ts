/**
 * Sends damaged versions of every kind of token to a node: random tokens, the passes that nodes present to each other,
 * and tokens from an identity provider. Each must either be refused with a 401, or identify the same caller as the
 * undamaged token. To try more of them:
 *
 *   SYNOD_HOSTILE_INPUTS=300000 npx -y pnpm@12 test apps/event-store/test/access/hostile-credentials.test.ts
 */
import { writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { TestCertificates } from '@synod/certificates/testing'
import { hostileBytes } from '@synod/codec/fuzz'
import { tokenSubprotocol } from '@synod/client-protocol'
import { exportJWK, generateKeyPair, SignJWT } from 'jose'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { hashOfToken } from '../../src/node/access/token.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import { NodePasses } from '../../src/node/access/node-passes.ts'
import { HttpError } from '../../src/node/http/http-error.ts'

const inputs = Number(process.env.SYNOD_HOSTILE_INPUTS ?? 10_000)
const grownBytesMax = 20_000_000

let certificates: TestCertificates
let access: AccessFile
/** The valid credentials, by the name of their caller. */
const valid = new Map<string, string>()
beforeAll(async () => {
  certificates = await TestCertificates.create('n1', 'n2')
  const { privateKey, publicKey } = await generateKeyPair('ES256')
  writeFileSync(join(certificates.folder, 'keys.json'), JSON.stringify({ keys: [await exportJWK(publicKey)] }))
  const token = 'a'.repeat(43)
  const tokens = [hashOfToken(token)]
  const path = join(certificates.folder, 'access.json')
  writeFileSync(path, JSON.stringify({ jwt: { issuer: 'i', audience: 'a', keys: 'keys.json' }, names: { orders: { tokens }, alice: {} } }))
  access = new AccessFile({ path, cluster: '', passes: new NodePasses('n1', certificates.of('n1')), warn: () => undefined })
  valid.set('orders', token)
  valid.set('node n2', await new NodePasses('n2', certificates.of('n2')).issue('n1'))
  const claims = new SignJWT({ iss: 'i', aud: 'a', sub: 'alice' }).setProtectedHeader({ alg: 'ES256' }).setExpirationTime('1 hour')
  valid.set('alice', await claims.sign(privateKey))
})
afterAll(() => {
  access?.close()
  certificates?.remove()
})

const socket = new Socket()

/** Returns the name of the caller, or `refused`. */
async function identified(headers: IncomingMessage['headers']): Promise<string> {
  try {
    return (await access.identify({ headers, socket })).name
  } catch (error) {
    if (error instanceof HttpError && error.status === 401) return 'refused'
    throw error
  }
}

function usedBytes(): number {
  gc!()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

test(`${inputs} damaged credentials never authenticate as another name`, { timeout: 60_000 + inputs * 5 }, async () => {
  for (const [name, token] of valid) expect(await identified({ authorization: `Bearer ${token}` })).toBe(name)
  const round = async (count: number, seed: number): Promise<number> => {
    let refused = 0
    for (const [name, token] of valid) {
      const basic = Buffer.from(`x:${token}`).toString('base64')
      const samples = [`Bearer ${token}`, `Basic ${basic}`, tokenSubprotocol + token].map((text) => Buffer.from(text))
      for (const bytes of hostileBytes(samples, Math.ceil(count / valid.size), seed)) {
        const text = Buffer.from(bytes).toString('latin1')
        const headers = text.startsWith('synod') ? { 'sec-websocket-protocol': text } : { authorization: text }
        const found = await identified(headers)
        if (found === 'refused') refused++
        else if (found !== name) expect.fail(`${text} was taken for ${found}`)
      }
    }
    return refused
  }
  await round(inputs / 10, 1)
  const before = usedBytes()
  expect(await round(inputs, 2)).toBeGreaterThan(inputs / 2)
  expect(usedBytes() - before).toBeLessThan(grownBytesMax)
})
