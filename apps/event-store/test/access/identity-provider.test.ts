/**
 * Tests how people and services authenticate with JSON web tokens, such as those issued by Keycloak, Auth0 and
 * Kubernetes.
 */
import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { Socket, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { unauthenticatedCode } from '@synod/client-protocol'
import { exportJWK, generateKeyPair, SignJWT, type CryptoKey, type JWK, type JWTPayload } from 'jose'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { AccessFile } from '../../src/node/access/access-file.ts'
import { IdentityProvider, providerShape } from '../../src/node/access/identity-provider.ts'
import { FrameClient } from '../connection/frame-client.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { ask, post, type Answer } from '../http/served.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-jwt-'))
const accessFile = join(folder, 'access.json')
const keysFile = join(folder, 'keys.json')
const issuer = 'https://id.example/realms/shop'
const serviceAccount = 'system:serviceaccount:shop:orders'
const names = { developers: { read: [''] }, [serviceAccount]: { read: ['order-'], append: ['order-'] } }
const jwt = { issuer, audience: 'synod', keys: 'keys.json' }

let privateKey: CryptoKey
let publicJwk: JWK
let node: SoloNode
beforeAll(async () => {
  const pair = await generateKeyPair('RS256')
  privateKey = pair.privateKey
  publicJwk = { ...(await exportJWK(pair.publicKey)), kid: 'k1', alg: 'RS256' }
  writeFileSync(keysFile, JSON.stringify({ keys: [publicJwk] }))
  use(jwt)
  node = await openSoloNode({ accessFile })
})
afterAll(async () => {
  await node?.close()
  rmSync(folder, { recursive: true })
})

function use(provider: object): void {
  writeFileSync(accessFile, JSON.stringify({ jwt: provider, names }))
}

interface Drawn extends JWTPayload {
  readonly seconds?: number
  readonly key?: CryptoKey | Uint8Array
  readonly alg?: string
}

function token({ seconds = 60, key = privateKey, alg = 'RS256', ...claims }: Drawn = {}): Promise<string> {
  const now = Math.floor(Date.now() / 1000)
  return new SignJWT({ iss: issuer, aud: ['account', 'synod'], sub: serviceAccount, exp: now + seconds, ...claims })
    .setProtectedHeader({ alg, kid: 'k1' })
    .sign(key)
}

const asked = async (path: string, drawn?: Drawn): Promise<Answer> =>
  ask(node.url + path, { headers: { authorization: `Bearer ${await token(drawn)}` } })

test('a service has the rights of the name in its token, and that name is the principal of its events', async () => {
  const headers = { authorization: `Bearer ${await token()}` }
  expect(await post(`${node.url}/streams/order-1`, '[{"type":"Added","data":1}]', headers)).toMatchObject({ status: 201 })
  expect((await asked('/streams/order-1')).body.events).toMatchObject([{ principal: serviceAccount }])
  expect(await asked('/streams/invoice-1')).toMatchObject({ status: 403 })
})

test('an invalid token is refused with the reason', async () => {
  const refused = async (drawn: Drawn): Promise<unknown> => {
    const { status, body } = await asked('/events', drawn)
    expect(status).toBe(401)
    return body.message
  }
  expect(await refused({ seconds: -60 })).toContain('expired')
  expect(await refused({ nbf: Math.floor(Date.now() / 1000) + 600 })).toMatch(/not valid yet.*clocks/)
  expect(await refused({ iss: 'https://other.example' })).toContain('"iss" is "https://other.example", which is not the issuer')
  expect(await refused({ aud: 'account' })).toContain('"aud" is "account", which is not the audience')
  expect(await refused({ sub: '' })).toContain('no name in the claim "sub"')
  expect(await refused({ sub: 'stranger' })).toContain('none of its names is in the access file: stranger')
  expect(await refused({ key: (await generateKeyPair('RS256')).privateKey })).toContain('signature')
  // A token that was signed with the public key as a secret.
  expect(await refused({ key: new TextEncoder().encode(JSON.stringify(publicJwk)), alg: 'HS256' })).toContain('"alg"')
})

test('a connection ends when its token expires, or when the provider is no longer accepted', async () => {
  const soon = await FrameClient.connect(node.port, { token: await token({ seconds: -28 }) })
  expect(await soon.closed).toMatchObject({ code: unauthenticatedCode })
  const client = await FrameClient.connect(node.port, { token: await token() })
  use({ ...jwt, audience: 'others' })
  expect(await client.closed).toMatchObject({ code: unauthenticatedCode })
})

test('a node that cannot connect to the provider says why', async () => {
  const provider = createServer()
  await new Promise<void>((resolve) => provider.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void provider.close())
  // The provider does not speak TLS, so the handshake fails.
  use({ ...jwt, keys: `https://127.0.0.1:${(provider.address() as AddressInfo).port}/certs` })
  await vi.waitFor(async () => expect(await asked('/events', {})).toMatchObject({ status: 503 }), { timeout: 10_000 })
  expect((await asked('/events', {})).body.message).toContain('(ERR_SSL_')
})

test('people have the rights of their group, and their tokens are verified with keys that the node fetches', async () => {
  let fetched = 0
  let isDown = true
  const provider = createServer((_request, response) => {
    fetched++
    response.writeHead(isDown ? 500 : 200, { 'content-type': 'application/json' }).end(JSON.stringify({ keys: [publicJwk] }))
  })
  await new Promise<void>((resolve) => provider.listen(0, '127.0.0.1', resolve))
  use({ ...jwt, keys: `http://127.0.0.1:${(provider.address() as AddressInfo).port}/certs?key=hunter2`, claim: 'realm_access.roles' })
  const alice = { sub: 'alice', realm_access: { roles: ['offline_access', 'developers'] } }
  await vi.waitFor(async () => expect(await asked('/events', alice)).toMatchObject({ status: 503 }), { timeout: 10_000 })
  // Anybody can get this answer, without a valid token.
  expect((await asked('/events', alice)).body.message).not.toContain('hunter2')
  isDown = false
  await vi.waitFor(async () => expect(await asked('/events', alice)).toMatchObject({ status: 200 }), { timeout: 10_000 })
  expect(await asked('/events', { sub: 'developers', realm_access: { roles: [] } })).toMatchObject({ status: 401 })
  const before = fetched
  for (let more = 0; more < 5; more++) await asked('/events', { ...alice, jti: String(more) })
  expect(fetched).toBe(before)
  expect((await asked('/streams/order-2', alice)).body.message).toContain('no stream')
  expect(
    (await post(`${node.url}/streams/a`, '[{"type":"A","data":1}]', { authorization: `Bearer ${await token(alice)}` })).body.message,
  ).toContain('developers/alice may not append')
  provider.close()
  provider.closeAllConnections()
})

/** Returns a provider whose keys are fetched from a server that answers in this way. */
async function providerThat(answer: (response: ServerResponse) => void): Promise<IdentityProvider> {
  const server = createServer((_request, response) => answer(response.setHeader('connection', 'close')))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => server.close().closeAllConnections())
  return new IdentityProvider({ ...jwt, keys: `http://127.0.0.1:${(server.address() as AddressInfo).port}/certs`, claim: 'sub' }, folder)
}

test('keys that are due to be fetched again stay in use for ten minutes, but only if the provider is down', async () => {
  let keys: JWK[] | undefined = [publicJwk]
  const provider = await providerThat((response) => response.writeHead(keys ? 200 : 500).end(JSON.stringify({ keys })))
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const verifiedAfter = async (minutes: number): Promise<unknown> => {
    vi.setSystemTime(Date.now() + minutes * 60_000)
    return provider.verify(await token())
  }
  await verifiedAfter(0)
  keys = undefined
  await verifiedAfter(10)
  await verifiedAfter(9)
  await expect(verifiedAfter(1)).rejects.toMatchObject({ status: 503 })
  keys = [publicJwk]
  await verifiedAfter(0)
  keys = [{ ...publicJwk, kid: 'k2' }]
  await expect(verifiedAfter(10)).rejects.toMatchObject({ status: 401 })
})

test('once a fetch has failed, new tokens do not wait for the provider while the old keys are in use', async () => {
  let fetches = 0
  const provider = await providerThat((response) => {
    if (++fetches < 3) response.writeHead(fetches === 1 ? 200 : 500).end(JSON.stringify({ keys: [publicJwk] }))
  })
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  await provider.verify(await token())
  vi.setSystemTime(Date.now() + 11 * 60_000)
  await provider.verify(await token())
  // The third fetch hangs, and never times out.
  using _timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal)
  await provider.verify(await token())
  await vi.waitFor(() => expect(fetches).toBe(3), 10_000)
})

test('a node says so if the provider does not answer in time', async () => {
  const provider = await providerThat(() => undefined)
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.timeout(50))
  onTestFinished(() => timeout.mockRestore())
  await expect(provider.verify(await token())).rejects.toThrow('(request timed out)')
})

test('a token that names a key which is too short is refused with the reason', async () => {
  const short = { ...(await exportJWK(generateKeyPairSync('rsa', { modulusLength: 1024 }).publicKey)), kid: 'k1' }
  const provider = await providerThat((response) => response.end(JSON.stringify({ keys: [short] })))
  await expect(provider.verify(await token())).rejects.toMatchObject({ status: 401, message: expect.stringContaining('2048 bits') })
})

test.each([
  ['has too many bytes', '山'.repeat(100), '山'.repeat(81)],
  ['has a character that lies across the limit', `${'a'.repeat(127)}${'😀'.repeat(40)}`, `${'a'.repeat(127)}${'😀'.repeat(29)}`],
])('the principal is shortened to what the log accepts if the name of the person %s', async (_, sub, kept) => {
  const path = join(folder, 'people.json')
  writeFileSync(path, JSON.stringify({ jwt: { ...jwt, claim: 'groups' }, names }))
  const access = new AccessFile({ path, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined })
  onTestFinished(() => access.close())
  const authorization = `Bearer ${await token({ sub, groups: ['developers'] })}`
  expect((await access.identify({ headers: { authorization }, socket: new Socket() })).name).toBe(`developers/${kept}`)
})

test.for(['https://ada:hunter2@id', 'https://ada:hunter/2@id', 'https:/ada:hunter2@id', 'HTTPS://ada:hunter2@id'])(
  'the keys cannot be at %s',
  (keys) => {
    expect(() => providerShape.parse({ ...jwt, keys })).toThrow('no user name or password')
  },
)

test('a discovery document is not mistaken for the keys', () => {
  expect(() => providerShape.parse({ ...jwt, keys: `${issuer}/.well-known/openid-configuration` })).toThrow('jwks_uri')
})

test.for(['hunter2', '{"keys":[{"kty":"oct","k":hunter2}]}'])('the error for the key file %s does not quote it', (text) => {
  const path = join(folder, 'damaged.json')
  writeFileSync(path, JSON.stringify({ jwt: { ...jwt, keys: 'secret.json' }, names }))
  writeFileSync(join(folder, 'secret.json'), text)
  const open = () => new AccessFile({ path, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined })
  expect(open).not.toThrow('hunter2')
  expect(open).toThrow('secret.json is not JSON')
})

test('a token is refused if its provider is removed while the keys are being fetched', async () => {
  const fetching = Promise.withResolvers<ServerResponse>()
  const provider = createServer((_request, response) => fetching.resolve(response.setHeader('connection', 'close')))
  await new Promise<void>((resolve) => provider.listen(0, '127.0.0.1', resolve))
  const path = join(folder, 'slow.json')
  const keys = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/certs`
  writeFileSync(path, JSON.stringify({ jwt: { ...jwt, keys }, names }))
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const access = new AccessFile({ path, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined })
  onTestFinished(() => {
    access.close()
    provider.close()
    vi.useRealTimers()
  })
  const identified = access.identify({ headers: { authorization: `Bearer ${await token()}` }, socket: new Socket() })
  const response = await fetching.promise
  writeFileSync(path, JSON.stringify({ names }))
  vi.advanceTimersByTime(1000)
  response.end(JSON.stringify({ keys: [publicJwk] }))
  await expect(identified).rejects.toMatchObject({ status: 401 })
})

/**
 * Opens an access file with these names, and returns a function that replaces them. None of the names has any rights.
 */
function openWithNames(first: readonly string[]): { readonly access: AccessFile; readonly change: (names: readonly string[]) => void } {
  const path = join(folder, 'groups.json')
  const provider = JSON.stringify({ ...jwt, claim: 'groups' })
  const write = (listed: readonly string[]): void =>
    writeFileSync(path, `{ "jwt": ${provider}, "names": { ${listed.map((name) => `"${name}": {}`).join(', ')} } }`)
  write(first)
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const access = new AccessFile({ path, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined })
  onTestFinished(() => {
    access.close()
    vi.useRealTimers()
  })
  const change = (listed: readonly string[]): void => {
    write(listed)
    vi.advanceTimersByTime(1000)
  }
  return { access, change }
}

async function memberOf(...groups: string[]): Promise<Parameters<AccessFile['identify']>[0]> {
  return { headers: { authorization: `Bearer ${await token({ sub: 'ada', groups })}` }, socket: new Socket() }
}

test('a token that expires after the last date that JavaScript can represent stays valid', async () => {
  const { access } = openWithNames(['guests'])
  const authorization = `Bearer ${await token({ groups: ['guests'], exp: 9_999_999_999_999 })}`
  const caller = await access.identify({ headers: { authorization }, socket: new Socket() })
  await sleep(20)
  expect(caller.ended.aborted).toBe(false)
})

test('the name that comes first in the file is used, even if names are numbers', async () => {
  const { access } = openWithNames(['guests', '20', '10'])
  expect(await access.identify(await memberOf('10', '20', 'guests'))).toMatchObject({ name: 'guests/ada' })
  expect(await access.identify(await memberOf('10', '20'))).toMatchObject({ name: '20/ada' })
})

test('a token in use switches to another matching name as soon as that name comes first in the file', async () => {
  const { access, change } = openWithNames(['developers'])
  const [suspended, other] = [await memberOf('developers', 'suspended'), await memberOf('developers')]
  const callers = [await access.identify(suspended), await access.identify(other)]
  change(['suspended', 'developers'])
  expect(await access.identify(suspended)).toMatchObject({ name: 'suspended/ada' })
  expect(callers.map(({ ended }) => ended.aborted)).toEqual([true, false])
})
