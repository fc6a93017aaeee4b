import { execFile } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { grant, revoke } from '../../src/command-line/access/access.ts'
import { hashOfToken } from '../../src/node/access/token.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { runSynodHere } from './run-synod-here.ts'
import { jsonLines, main, SynodProcess, type SynodResult } from './run-synod.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-access-command-'))
const config = join(folder, 'node.json')
const file = join(folder, 'access.json')

/** Runs a command with these variables in its environment. */
async function synod(given: readonly string[], environment: NodeJS.ProcessEnv = {}, input = ''): Promise<SynodResult> {
  const running = new SynodProcess(given, { SYNOD_TOKEN: '', ...environment })
  running.child.stdin.end(input)
  return running.ended
}

function access(...given: readonly string[]): Promise<SynodResult> {
  return synod(['access', ...given, '--config', config])
}

let node: SoloNode
let admin: string
let orders: string
let sensor: string
beforeAll(async () => {
  const deployed = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), 'utf8')) as object
  writeFileSync(config, JSON.stringify({ ...deployed, id: 'n1', cluster: '5e'.repeat(16), access: undefined }))
  const granted = await access('grant', 'admin', '--all')
  expect(granted).toMatchObject({
    code: 0,
    err: expect.stringMatching(/copy it to the machines of the other nodes \(n2, n3\); to use it, add "access": "access.json" to /),
  })
  expect(granted.out).toMatch(/^[\w-]{43}\n$/)
  admin = granted.out.trim()
  orders = (await access('grant', 'orders', '--read', 'order-', '--append', 'order-')).out.trim()
  sensor = (await access('grant', 'sensor', '--append', 'reading-')).out.trim()
  node = await openSoloNode({ accessFile: file })
})
afterAll(async () => {
  await node?.close()
  rmSync(folder, { recursive: true })
})

test('the file has only the hashes of the tokens, and only its owner can read it', () => {
  const text = readFileSync(file, 'utf8')
  expect(text).toMatch(/sha256:[0-9a-f]{64}/)
  expect(text).not.toContain(admin)
  expect(statSync(file).mode & 0o777).toBe(0o600)
})

test('every command needs the token, from the environment or a file', async () => {
  const nodes = ['--nodes', node.url]
  const append = ['append', 'order-1', 'Added', ...nodes]
  const tokenFile = join(folder, 'orders.token')
  writeFileSync(tokenFile, `${orders}\n`)
  await using other = await openSoloNode({ accessFile: file, cluster: '3b8f60d1c47e4a929d05e7a1f26c84b3' })
  for (const command of [append, ['status', '--once', ...nodes], ['members', ...nodes], ['compare', node.url, other.url]]) {
    expect(await synod(command)).toMatchObject({
      code: 77,
      err: expect.stringContaining('put your token into the environment variable SYNOD_TOKEN'),
    })
    expect(await synod([...command, '--token-file', tokenFile])).toMatchObject({ code: 0, err: '' })
  }
  expect(await synod(append, { SYNOD_TOKEN: orders })).toMatchObject({ code: 0 })
  expect(await synod(append, { SYNOD_TOKEN: 'wrong' })).toMatchObject({
    code: 77,
    err: expect.stringContaining('do not accept your token'),
  })
  expect(await synod([...append, '--token-file', file])).toMatchObject({
    code: 1,
    err: expect.stringContaining('must contain a token, and nothing else'),
  })
  expect(await synod(['append', 'invoice-1', 'Added', ...nodes], { SYNOD_TOKEN: orders })).toMatchObject({
    code: 77,
    err: expect.stringContaining('orders may not append to stream "invoice-1"'),
  })
})

test('the token file may be a pipe, which can be read only once', () => {
  const piped = '"$0" "$1" members --nodes "$2" --token-file <(echo "$3")'
  const running = promisify(execFile)('bash', ['-c', piped, process.execPath, main, node.url, orders])
  return expect(running).resolves.toMatchObject({ stderr: '' })
})

test('the right to append is enough to append JSON lines', async () => {
  const asSensor = { SYNOD_TOKEN: sensor, SYNOD_NODES: node.url }
  expect(await synod(['append'], asSensor, '{"stream":"reading-1","type":"Measured","data":19}\n')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^appended 1 event /),
  })
})

test('read prints who appended an event, as the HTTP API does, and append accepts that line', async () => {
  const asAdmin = { SYNOD_TOKEN: admin, SYNOD_NODES: node.url }
  await synod(['append', 'letter-1', 'Sent'], asAdmin)
  const { out } = await synod(['read', 'letter-1', '--json'], asAdmin)
  expect(jsonLines(out)).toMatchObject([{ principal: 'admin' }])
  const page = await fetch(`${node.url}/streams/letter-1`, { headers: { authorization: `Bearer ${admin}` } })
  expect(await page.text()).toBe(`{"events":[${out.trimEnd()}]}`)
  expect(await synod(['append'], { ...asAdmin, SYNOD_TOKEN: orders }, out.replace('letter-1', 'order-2'))).toMatchObject({ code: 0 })
  expect(jsonLines((await synod(['read', 'order-2', '--json'], asAdmin)).out)).toMatchObject([{ principal: 'orders' }])
})

test('the audit shows who asked for what', async () => {
  const asAdmin = { SYNOD_TOKEN: admin, SYNOD_NODES: node.url }
  await synod(['append', 'parcel-1', 'Sent'], asAdmin)
  await synod(['streams', 'delete', 'parcel-1'], asAdmin)
  await synod(['groups', 'create', 'mailer'], asAdmin)
  const { out } = await synod(['audit'], asAdmin)
  expect(out).toMatch(
    /^not before \d{4}-\d\d-\d\dT.*Z {2}slot \d+ {2}admin asked to create or change group mailer\n.* admin asked to delete parcel-1\n$/,
  )
  vi.stubEnv('SYNOD_TOKEN', admin)
  expect((await runSynodHere(['audit', 'parcel-1'], [node.url])).out).toMatch(
    /^not before .* delete parcel-1\n {11}\d{4}-.* append to parcel-1\n$/,
  )
  const changes = jsonLines((await synod(['audit', 'parcel-1', '--json'], asAdmin)).out)
  expect(changes).toMatchObject([
    { principal: 'admin', action: 'delete', names: ['parcel-1'] },
    { principal: 'admin', action: 'append' },
  ])
  expect(await synod(['audit'], { ...asAdmin, SYNOD_TOKEN: orders })).toMatchObject({ code: 77 })
})

test('adding rights, replacing tokens and removing names leaves the rest of the file unchanged', async () => {
  const read = (): { names: Record<string, Record<string, unknown>> } => JSON.parse(readFileSync(file, 'utf8')) as ReturnType<typeof read>
  const before = read()
  before.names.orders!.requestsPerSecond = 500
  writeFileSync(file, JSON.stringify(before))
  expect(await access('grant', 'orders', '--read', 'invoice-', '--monitor')).toMatchObject({
    code: 0,
    out: '',
    err: expect.stringContaining(`synod access token --config ${config} orders`),
  })
  const second = await access('token', 'orders')
  expect(read().names.orders).toMatchObject({ read: ['order-', 'invoice-'], append: ['order-'], monitor: true, requestsPerSecond: 500 })
  expect(read().names.orders!.tokens).toHaveLength(2)
  await access('revoke', 'orders', '--old-tokens')
  expect(read().names.orders!.tokens).toEqual([hashOfToken(second.out.trim())])
  expect(second.out.trim()).not.toBe(orders)
  expect((await access('list')).out).toBe(
    'admin  1 token  read [""]  append [""]  manage [""]  groups [""]  monitor true  operate true\n' +
      'orders  1 token  read ["order-","invoice-"]  append ["order-"]  requestsPerSecond 500  monitor true\n' +
      'sensor  1 token  append ["reading-"]\n',
  )
  expect(await access('revoke', 'orders')).toMatchObject({ code: 0 })
  expect(await access('token', 'orders')).toMatchObject({
    code: 1,
    err: expect.stringContaining('does not contain the name "orders", only admin, sensor: create it'),
  })
})

test('a change that no node would accept leaves the file as it is', async () => {
  const before = readFileSync(file, 'utf8')
  expect(await access('grant', 'x'.repeat(65), '--all')).toMatchObject({
    code: 1,
    err: expect.stringContaining('must have 1 to 64 characters'),
  })
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test('two commands that run at the same time both take effect, so a grant cannot undo a revocation', async () => {
  const muted = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true))
  onTestFinished(() => muted.forEach((spy) => spy.mockRestore()))
  await grant('leaving', { config, all: true })
  expect(await Promise.all([revoke('leaving', { config }), grant('joining', { config, monitor: true })])).toEqual([0, 0])
  const { names } = JSON.parse(readFileSync(file, 'utf8')) as { names: object }
  expect(['leaving' in names, 'joining' in names]).toEqual([false, true])
})

test('the names keep their order, even if they are numbers, because the order decides the rights of people', async () => {
  const muted = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true))
  onTestFinished(() => muted.forEach((spy) => spy.mockRestore()))
  for (const name of ['guests', '20', '10']) await grant(name, { config, monitor: true })
  expect(readFileSync(file, 'utf8')).toMatch(/"guests": .*"20": .*"10": /s)
})

test('a file that everybody may read stays readable, because the nodes may depend on that', async () => {
  chmodSync(file, 0o644)
  onTestFinished(() => chmodSync(file, 0o600))
  expect(await runSynodHere(['access', 'grant', 'reader', '--monitor', '--config', config], [])).toMatchObject({ code: 0 })
  expect(statSync(file).mode & 0o777).toBe(0o644)
})

test("a change warns that the nodes will ignore it while the provider's key file is missing", async () => {
  const own = mkdtempSync(join(folder, 'provider-'))
  writeFileSync(join(own, 'node.json'), readFileSync(config))
  const jwt = { issuer: 'https://example.com', audience: 'synod', keys: 'missing.json' }
  writeFileSync(join(own, 'access.json'), JSON.stringify({ jwt, names: { leaving: {} } }))
  const { code, err } = await runSynodHere(['access', 'revoke', 'leaving', '--config', join(own, 'node.json')], [])
  expect([code, err]).toEqual([0, expect.stringMatching(/warning: .*missing\.json cannot be used/)])
})

test('the name __proto__ is refused, because the nodes would ignore it', async () => {
  const before = readFileSync(file, 'utf8')
  const refused = await runSynodHere(['access', 'grant', '__proto__', '--all', '--config', config], [])
  expect(refused).toMatchObject({ code: 1, out: '', err: expect.stringContaining('would ignore the name __proto__') as string })
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test('an invalid change is refused with the name of the access file, not of a temporary file', async () => {
  const before = readFileSync(file, 'utf8')
  const refused = await runSynodHere(['access', 'grant', '', '--all', '--config', config], [])
  expect(refused).toMatchObject({ code: 1, out: '', err: expect.stringMatching(/was not changed.*access\.json: .*1 to 64 characters/s) })
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test('list fails if the access file is missing, because running nodes may still accept its tokens', async () => {
  const elsewhere = join(mkdtempSync(join(folder, 'elsewhere-')), 'node.json')
  writeFileSync(elsewhere, readFileSync(config))
  const listed = await runSynodHere(['access', 'list', '--config', elsewhere], [])
  expect(listed).toMatchObject({ code: 1, out: '', err: expect.stringContaining('access.json does not exist') })
})

test.for(['billing', "-it's me"])('the command that grant suggests for another token of %s works in a shell', async (name) => {
  const given = ['access', 'grant', '--monitor', '--config', config, '--', name]
  await runSynodHere(given, [])
  const [, suggested] = (await runSynodHere(given, [])).err.match(/run: synod (.*)/) ?? []
  const { stdout } = await promisify(execFile)('sh', ['-c', `printf '%s\\n' ${suggested}`])
  expect(await runSynodHere(stdout.trimEnd().split('\n'), [])).toMatchObject({ code: 0, out: expect.stringMatching(/^[\w-]{43}\n$/) })
})
