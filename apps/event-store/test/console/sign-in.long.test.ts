/** Tests the console on a node that requires users to sign in. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from '@synod/client'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { hashOfToken } from '../../src/node/access/token.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { openProxy } from '../fixtures/small-proxy.ts'
import { ConsoleBrowser } from './open-console.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-sign-in-'))
const file = join(folder, 'access.json')

function allow(tokens: Readonly<Record<string, object>>): void {
  const entries = Object.entries(tokens).map(([name, rights]) => [name, { ...rights, tokens: [hashOfToken(`of-${name}`)] }])
  writeFileSync(file, JSON.stringify({ names: Object.fromEntries(entries) }))
}

let node: SoloNode
let browser: ConsoleBrowser
beforeAll(async () => {
  allow({ admin: { read: [''], append: [''] }, orders: { read: ['order-'], append: ['order-'] } })
  node = await openSoloNode({ accessFile: file })
  await using client = connect({ nodes: [node.url], token: 'of-admin' })
  for (const stream of ['order-1', 'invoice-1']) await client.append(stream, { type: 'Added', data: {} })
  browser = await ConsoleBrowser.start()
}, 240_000)
afterAll(async () => {
  await browser?.[Symbol.asyncDispose]()
  await node?.close()
  rmSync(folder, { recursive: true })
})

test('the page asks for a token, shows only what the token allows, and forgets it on sign-out', async () => {
  const page = await browser.open(`${node.url}/#/events`)
  const signIn = async (token: string): Promise<void> => {
    await page.getByLabel('Token').fill(token)
    await page.getByRole('button', { name: 'Sign in' }).click()
  }
  await signIn('wrong')
  expect(await page.getByText('does not accept this token').innerText()).toContain('this node does not know the token')
  expect(await page.getByRole('banner').innerText()).not.toContain('does not answer')
  await signIn('long'.repeat(5000))
  await page.getByText('the headers together exceed').waitFor()
  await page.getByRole('button', { name: 'Sign out' }).click()
  await signIn('of-orders')
  await page.getByText('orders may only read streams that begin with order-.').waitFor()
  await page.getByRole('grid', { name: 'Events' }).getByText('order-1').waitFor()
  expect(await page.getByText('invoice-1').count()).toBe(0)

  await page.goto(`${node.url}/#/streams/invoice-1`)
  await page.getByText('orders may not read stream "invoice-1"').first().waitFor()
  await page.getByRole('link', { name: 'Groups' }).click()
  await page.getByText('orders may not use any consumer groups: ask an operator').waitFor()

  await page.reload()
  await page.getByRole('button', { name: 'Sign out orders' }).click()
  await signIn('of-admin')
  await page.getByRole('link', { name: 'Streams' }).click()
  await page.getByRole('link', { name: 'invoice-1' }).waitFor()

  allow({ orders: {} })
  await page.getByText('does not accept this token').waitFor()
  await page.close()
})

test('the page asks for no token if a proxy has authenticated the user', async () => {
  await using open = await openSoloNode()
  using proxy = await openProxy(open.port, ({ headers }) => (headers.cookie === 'user=ada' ? undefined : 401))
  const page = await browser.open('about:blank')
  await page.context().addCookies([{ name: 'user', value: 'ada', url: proxy.url }])
  const asked = page.waitForResponse(`${proxy.url}/cluster`)
  await page.goto(`${proxy.url}/#/cluster`)
  expect((await asked).status()).toBe(200)
  await page.getByRole('link', { name: 'See consensus work' }).waitFor()
  await page.close()
})

test('the list of streams continues after a page that is too short to scroll', async () => {
  // A node limits its work for each page. So in a large store, a user who may read only a few streams gets short pages.
  await using open = await openSoloNode()
  await using client = connect({ nodes: [open.url] })
  for (const stream of ['order-1', 'order-2', 'order-3']) await client.append(stream, { type: 'Added', data: {} })
  const storeOf = open.life.store.bind(open.life)
  vi.spyOn(open.life, 'store').mockImplementation((caller) => {
    const store = storeOf(caller)
    return { ...store, listStreams: (options) => store.listStreams({ ...options, limit: 1 }) }
  })
  const page = await browser.open(`${open.url}/#/streams`)
  await expect.poll(() => page.getByRole('link', { name: 'order-' }).allInnerTexts()).toEqual(['order-3', 'order-2', 'order-1'])
  await page.close()
})

test('while no node answers, the events are not labelled live, and the groups page says that it is waiting', async () => {
  await using open = await openSoloNode()
  const page = await browser.open(`${open.url}/#/events`)
  await page.getByText('live', { exact: true }).waitFor()
  await open.close()
  await page.getByText('connecting…').waitFor()
  await page.getByRole('link', { name: 'Groups' }).click()
  await page.getByText('Asking the nodes…').waitFor()
  await page.close()
})
