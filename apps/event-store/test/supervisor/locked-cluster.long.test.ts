import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { trustAuthority } from '../../src/config/trust-authority.ts'
import { exitCodes } from '../../src/exit-codes.ts'
import { explainClientFiles } from '../../src/supervisor/start.ts'
import { SynodProcess } from '../command-line/run-synod.ts'
import { startCluster } from '../fixtures/local-cluster.ts'
import { ask, post } from '../http/served.ts'

test('`start --host` admits only clients that have the token that it generated', { timeout: 180_000 }, async () => {
  await using cluster = await startCluster({ nodes: 3, arguments: ['--host', '0.0.0.0'] })
  await cluster.until('start to say what clients need', 10_000, () => cluster.printed.includes('NODE_EXTRA_CA_CERTS=') || undefined)
  const path = (variable: string): string => new RegExp(`${variable}=(?:\\$\\(cat )?([^\\n)]+)`).exec(cluster.printed)?.[1] ?? ''
  trustAuthority(readFileSync(path('NODE_EXTRA_CA_CERTS'), 'utf8'))
  const headers = { authorization: `Bearer ${readFileSync(path('SYNOD_TOKEN'), 'utf8')}` }
  const [url = ''] = cluster.urls
  expect(url).toMatch(/^https:/)
  expect(url).not.toContain('0.0.0.0')
  for (const open of ['/events', '/node', '/cluster']) expect(await ask(url + open)).toMatchObject({ status: 401 })
  expect(await post(`${url}/streams/a`, '[{"type":"A","data":1}]', headers)).toMatchObject({ status: 201 })
  // The nodes must authenticate too. Check that they can still see each other's state.
  await cluster.until('the nodes to see each other', 30_000, async () => {
    const { nodes } = (await ask(`${url}/cluster`, { headers })).body as { readonly nodes: readonly { readonly state: string }[] }
    return nodes.every(({ state }) => state === 'serving') || undefined
  })
  expect(readFileSync(join(cluster.data, 'n1', 'node.log'), 'utf8')).not.toContain('"event":"exposed"')
  // Commands that use the operating ports need the token, too.
  const environment = { SYNOD_NODES: url, NODE_EXTRA_CA_CERTS: path('NODE_EXTRA_CA_CERTS') }
  const run = async (token: string, ...given: readonly string[]) => {
    const { code, out, err } = await new SynodProcess(given, { ...environment, SYNOD_TOKEN: token }).ended
    return { code, text: out + err }
  }
  const token = readFileSync(path('SYNOD_TOKEN'), 'utf8')
  const folder = join(cluster.data, 'backups')
  expect(await run('', 'backup', folder)).toEqual({ code: exitCodes.noPermission, text: expect.stringContaining('SYNOD_TOKEN') as string })
  expect(await run(token, 'backup', folder)).toEqual({ code: 0, text: expect.stringContaining('all events up to position 1') as string })
  expect(await run(token, 'switch', '--consensus', '@synod/consensus-raft')).toMatchObject({ code: 0 })
  expect((await ask(`${url}/cluster`, { headers })).body).toMatchObject({ protocol: '@synod/consensus-raft' })
})

test('the commands that `start --host` prints work if the path of the data folder has a space', () => {
  const text = explainClientFiles({ tokenFile: '/my data/admin-token', authority: '/my data/authority.pem' })
  expect(text).toContain("SYNOD_TOKEN=$(cat '/my data/admin-token')")
  expect(text).toContain("NODE_EXTRA_CA_CERTS='/my data/authority.pem'")
})
