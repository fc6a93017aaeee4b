/** Tests how the files of the console are served. test/console has tests of the page itself. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { serve, type Served } from './served.ts'

let served: Served
beforeAll(async () => void (served = await serve({}, { otherMember: 'https://node-two:8443/synod' })))
afterAll(() => served?.close())

test('the page is checked for a new version each time, and may only load its own files and connect to the nodes', async () => {
  const answer = await fetch(served.url)
  expect(answer.status).toBe(200)
  expect(answer.headers.get('content-type')).toMatch('text/html')
  expect(answer.headers.get('cache-control')).toBe('public, max-age=0')
  const policy = answer.headers.get('content-security-policy') ?? ''
  expect(policy).toMatch(/^default-src 'none'; script-src 'self'; style-src 'self'; /)
  expect(policy).toMatch(/connect-src 'self' [^;]*wss:\/\/node-two:8443;/)
  expect(policy).not.toMatch(/unsafe|\*/)
  // Set `cache-control` explicitly. Otherwise, `fetch` would ask for a fresh copy.
  const headers = { 'if-none-match': answer.headers.get('etag') ?? '', 'cache-control': 'max-age=0' }
  const again = await fetch(served.url, { headers })
  expect(again.status).toBe(304)
})

test('the files of the console are cached as immutable', async () => {
  const page = await (await fetch(served.url)).text()
  const files = [...page.matchAll(/(?:src|href)="\.(\/assets\/[^"]+)"/g)].map(([, path]) => path)
  expect(files.length).toBeGreaterThanOrEqual(3)
  for (const path of files) {
    const answer = await fetch(served.url + path)
    expect(answer.headers.get('cache-control')).toBe('public, max-age=31536000, immutable')
  }
})

test('no other files can be read through /assets, and pages of other sites cannot load the console', async () => {
  const { status } = await fetch(`${served.url}/assets/..%2f..%2fpackage.json`)
  expect(status).toBeGreaterThanOrEqual(400)
  expect((await fetch(`${served.url}/assets/`)).status).toBeGreaterThanOrEqual(400)
  expect((await fetch(`${served.url}/assets/`)).status).toBeLessThan(500)
  const absent = await fetch(`${served.url}/assets/absent.js`)
  expect([absent.status, await absent.json()]).toMatchObject([404, { code: 'not_found' }])
  expect((await fetch(`${served.url}/assets/${'long'.repeat(100)}.js`)).status).toBe(404)
  const foreign = await fetch(served.url, { headers: { origin: 'https://elsewhere.example' } })
  expect(foreign.status).toBe(403)
})
