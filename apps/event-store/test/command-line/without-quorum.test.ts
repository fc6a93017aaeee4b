/** Tests commands against nodes that answer requests, but are not in the state `serving`. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { CommandError } from '../../src/command-line/command-errors.ts'
import { findNode } from '../../src/command-line/describe-cluster.ts'
import { runSynodHere } from './run-synod-here.ts'

/**
 * Opens a server that answers like a node in this state, after a delay. Its audit names the node as the principal, and
 * goes back to the slot `from`. A request for earlier slots loses its connection. Without a log, it refuses the audit.
 */
async function openNode(id: string, state: string, { delayMs = 0, from = 1, hasLog = true } = {}): Promise<string> {
  const unknown = { operating: null, appended: null, pid: null, decidedSlot: null, appliedSlot: null, position: null }
  const about = { cluster: '00', id, role: 'follower', leader: null, protocol: 'some', mode: 'some', transport: 'some', epoch: 1 }
  const cluster = { ...about, formats: { log: 1, commands: 1 }, nodes: [{ id, state, url: 'http://127.0.0.1:1', ...unknown }] }
  const audit = { changes: [{ slot: 7, principal: id, action: 'delete', names: ['s'] }], from, isReclaimed: false }
  const server = createServer(({ url }, response) => {
    if (url?.includes('before=') === true) return void response.destroy()
    if (url !== '/cluster' && !hasLog) return void response.writeHead(503).end(`${id} has no log`)
    void sleep(delayMs).then(() => response.end(JSON.stringify(url === '/cluster' ? cluster : audit)))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

test.each(['limits', 'limits reset', 'backup -'])('%j gives up after --timeout, and names the states', async (command) => {
  const { code, err } = await runSynodHere([...command.split(' '), '--timeout', '0.3'], [await openNode('n1', 'unavailable')])
  expect(err).toMatch(/error: no node is serving: n1 is unavailable\. Start the nodes that are down/)
  expect(code).toBe(69)
})

test('audit asks a node that is serving, even if another one answers first', async () => {
  const urls = [await openNode('n1', 'catchingUp'), await openNode('n2', 'serving', { delayMs: 100 })]
  expect(await runSynodHere(['audit'], urls)).toMatchObject({ code: 0, out: expect.stringContaining('n2 asked to delete s'), err: '' })
})

test.each(['wiped', 'diverged'])('if no node is serving, audit prefers one that is not %s, and warns', async (state) => {
  const urls = [await openNode('n1', state), await openNode('n2', 'unavailable', { delayMs: 100 })]
  expect((await runSynodHere(['audit', '--json'], urls)).err).toMatch(/^{"kind":"warning","message":"none of the nodes/)
  const { code, out, err } = await runSynodHere(['audit'], urls)
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('n2 asked to delete s') })
  expect(err).toContain('the newest changes may be missing')
})

test('if a recovering node cannot read its log, audit asks another recovering node', async () => {
  const urls = [await openNode('n1', 'recovering', { hasLog: false }), await openNode('n2', 'recovering', { delayMs: 100 })]
  const { code, out, err } = await runSynodHere(['audit'], urls)
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('n2 asked to delete s') })
  expect(err.match(/this is the log of \S+/g)).toEqual([`this is the log of ${urls[1]}:`])
})

test('audit does not warn about a log that it could not read', async () => {
  const { code, err } = await runSynodHere(['audit', '--timeout', '0.5'], [await openNode('n1', 'recovering', { hasLog: false })])
  expect({ code, err }).toEqual({ code: 69, err: expect.stringMatching(/error: .* n1 has no log/) })
  expect(err).not.toContain('this is the log of')
})

test('audit says so if the only node that answers has no log', async () => {
  const { code, err } = await runSynodHere(['audit', '--timeout', '0.3'], ['http://127.0.0.1:1', await openNode('n1', 'wiped')])
  expect({ code, err }).toEqual({ code: 69, err: expect.stringContaining('error: n1 is wiped: name other nodes with --nodes') })
})

test('audit keeps trying until --timeout if its node fails during the search', async () => {
  const { code, err } = await runSynodHere(['audit', '--timeout', '1'], [await openNode('n1', 'serving', { from: 5 })])
  expect({ code, err }).toEqual({ code: 69, err: expect.stringMatching(/Still trying\nerror: .* does not answer/) })
})

test('status shows what a serving node sees, even if a node that is cut off answers first', async () => {
  const urls = [await openNode('n1', 'unavailable'), await openNode('n2', 'serving', { delayMs: 100 })]
  const { out } = await runSynodHere(['status', '--once', '--json'], urls)
  expect(JSON.parse(out)).toMatchObject({ nodes: [{ id: 'n2', state: 'serving' }] })
})

test('a command for one particular node uses the view of that node', async ({ signal }) => {
  const urls = [await openNode('n1', 'serving'), await openNode('n2', 'recovering', { delayMs: 100 })]
  expect(await findNode(urls, signal, fetch, { preferred: 'n2' })).toMatchObject({ best: { url: urls[1] } })
})

test('the answer of a wiped node does not hide that the other nodes refuse the token', async ({ signal }) => {
  const wiped = await openNode('n1', 'wiped')
  const refusal = new CommandError('unauthenticated', 77, 'who are you?')
  const finding = findNode([wiped, 'http://n2'], signal, (url) => (url.startsWith(wiped) ? fetch(url) : Promise.reject(refusal)))
  await expect(finding).rejects.toBe(refusal)
})
