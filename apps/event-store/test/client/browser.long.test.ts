/**
 * Tests the client in a real browser. The page has the node's own origin, and it loads the packages' source files with
 * the types stripped. The test takes a few seconds. The first run on a machine downloads Chromium.
 */
import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { Browser, type PageFile } from './chromium-page.ts'

const clone = join(import.meta.dirname, '..', '..', '..', '..')
const telemetry = '/page/packages/client/node_modules/@opentelemetry/api/dist'
const packages = ['client', 'client-protocol', 'event-record', 'codec']

let cluster: LocalCluster
let browser: Browser
beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 })
  browser = await Browser.start()
}, 240_000)
afterAll(async () => {
  await browser?.[Symbol.asyncDispose]()
  await cluster?.remove()
}, 60_000)

/** Serves the test page at `/page`, and the repository's modules under `/page/`. */
function serve(path: string): PageFile | undefined {
  if (path === '/page') {
    const sources = Object.fromEntries(packages.map((name) => [`@synod/${name}`, `/page/packages/${name}/src/index.ts`]))
    const imports = { ...sources, '@opentelemetry/api': `${telemetry}/index.mjs` }
    const script = '/page/apps/event-store/test/client/browser-page.ts'
    const text = `<!doctype html><script type="importmap">${JSON.stringify({ imports })}</script><script type="module" src="${script}"></script>`
    return { type: 'text/html; charset=utf-8', text }
  }
  const type = 'text/javascript; charset=utf-8'
  const file = join(clone, path.slice('/page/'.length))
  if (path.startsWith(telemetry)) return { type, text: readFileSync(file, 'utf8') }
  return path.startsWith('/page/') && path.endsWith('.ts') ? { type, text: stripTypeScriptTypes(readFileSync(file, 'utf8')) } : undefined
}

/** Calls a function of browser-page.ts in the page. */
async function run(origin: string, name: string): Promise<unknown> {
  const page = await browser.open(`${origin}/page`, serve)
  await page.evaluate(`new Promise((resolve) => {
    const look = () => (globalThis.${name} === undefined ? setTimeout(look, 20) : resolve())
    look()
  })`)
  return page.evaluate(`${name}(${JSON.stringify(cluster.url('n1'))})`)
}

test('a page of the node’s origin can append, read and subscribe', { timeout: 60_000 }, async () => {
  const origin = cluster.url('n1')
  const upTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, n) => n)
  const answer = (await run(origin, 'appendReadAndFollow')) as { read: number[]; followed: number[]; frames: number }
  expect(answer).toMatchObject({
    origin,
    first: ['0', '1'],
    revisions: upTo(300).slice(1),
    conflict: '300',
    text: 'grüße 🎉',
    tags: ['page'],
    ended: 'enough',
  })
  expect(answer.read.toSorted((a, b) => a - b)).toEqual(upTo(300))
  expect(answer.followed).toEqual(answer.read)
  expect(answer.frames).toBeLessThan(30)
})

test('a page of another origin cannot reach the node', { timeout: 60_000 }, async () => {
  expect(await run('http://elsewhere.example', 'isRefused')).toEqual({ code: 'unavailable', outcomeUnknown: false })
})
