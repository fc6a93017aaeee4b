/** A command must not send its token to an address that the user has not chosen, unless the connection has TLS. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { defaultNodes } from '../../src/command-line/command-parts.ts'
import { Credentials } from '../../src/command-line/credentials.ts'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import { soloConfig } from '../fixtures/solo-config.ts'
import { ask, serve } from '../http/served.ts'
import { runSynodHere } from './run-synod-here.ts'

test('the default addresses get no token, and the error says how to name the nodes', async () => {
  vi.stubEnv('SYNOD_TOKEN', 'secret')
  onTestFinished(() => void vi.unstubAllEnvs())
  const refusal = Response.json({ code: 'unauthenticated', message: 'who are you?' }, { status: 401 })
  using sent = vi.spyOn(globalThis, 'fetch').mockResolvedValue(refusal)
  const asking = new Credentials({ nodes: defaultNodes }).ask(`${defaultNodes[0]}/cluster`)
  await expect(asking).rejects.toThrow(/name the nodes with --config or --nodes/)
  expect(JSON.stringify(sent.mock.calls)).not.toContain('secret')
})

test('the doctor does not follow an http:// URL with a token, if it was given only https:// URLs', async () => {
  await using node = await serve({})
  const { body } = await ask(`${node.url}/cluster`)
  using sent = vi.spyOn(globalThis, 'fetch').mockImplementation(async () => Response.json(body))
  vi.stubEnv('SYNOD_TOKEN', 'secret')
  const { err } = await runSynodHere(['doctor'], ['https://n1.example'])
  expect(new Set(sent.mock.calls.map(([url]) => url))).toEqual(new Set(['https://n1.example/cluster']))
  expect(err).toMatch(/warning: .*unencrypted.*members add/)
})

test('a node on HTTPS does not ask a member over plain HTTP, because a forged answer could name any operating address', async () => {
  using sent = vi.spyOn(globalThis, 'fetch')
  const config = nodeConfigSchema.parse(soloConfig('unused'))
  const node = new NodeFacade({ ...config, http: { ...config.http, tls: true } })
  expect(await node.ask({ id: 'n2', url: 'http://127.0.0.1:1' })).toBeUndefined()
  expect(sent).not.toHaveBeenCalled()
})
