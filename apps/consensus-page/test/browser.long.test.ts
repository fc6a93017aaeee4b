/** Builds the page, and uses it in a real browser as a visitor would. The first run on a machine downloads Chromium. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findChromium } from '@synod/local-servers'
import { chromium, type Browser, type Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'

/**
 * The page's URL. There is no server behind it: requests are answered from the build folder. The build has to work
 * under any path.
 */
const address = 'http://page.example/docs/any/path/'

let folder: string
let browser: Browser
/** Requests for anything outside the folder. */
const strayed: string[] = []

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'synod-consensus-page-'))
  const vite = join(import.meta.dirname, '..', 'node_modules', '.bin', 'vite')
  await promisify(execFile)(vite, ['build', '--outDir', folder, '--emptyOutDir'], {
    cwd: join(import.meta.dirname, '..'),
    env: { ...process.env, NODE_ENV: 'production' },
  })
  const { path, environment } = await findChromium()
  browser = await chromium.launch({ executablePath: path, env: { ...process.env, ...environment } as Record<string, string> })
}, 240_000)

afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true, force: true })
})

async function open(scene: string, size = { width: 1280, height: 800 }): Promise<Page> {
  const page = await browser.newPage({ viewport: size })
  page.on('pageerror', (error) => strayed.push(String(error)))
  await page.route('**/*', (route) => {
    const url = route.request().url().split('#', 1)[0]!
    if (url.startsWith(address)) return route.fulfill({ path: join(folder, url.slice(address.length) || 'index.html') })
    strayed.push(url)
    return route.abort()
  })
  await page.goto(`${address}#${scene}`)
  return page
}

/** Returns the decided entries of a node, as the page shows them. */
const decided = (page: Page, node: string): Promise<string[]> => page.locator(`[data-node=${node}] .decided .word`).allTextContents()

test('a visitor kills the leader and sees how the others repair the log', async () => {
  const page = await open('leader-dies/3')
  await page.getByLabel('Speed').selectOption('4')
  // n2 has accepted plum. The answer is on the way to n1, and nobody knows that plum is chosen.
  await expect.poll(() => page.locator('[data-node=n2] .accepted .word').allTextContents()).toEqual(['plum'])
  await page.getByRole('button', { name: 'Play' }).waitFor()
  await page.locator('.stage').getByRole('button', { name: 'Crash n1' }).click()
  await page.getByRole('button', { name: 'Play' }).click()
  await expect.poll(() => decided(page, 'n2')).toEqual(['tea', 'rice', 'plum'])
  await expect.poll(() => decided(page, 'n3')).toEqual(['tea', 'rice', 'plum'])
  expect(await page.locator('.node.leader .name').textContent()).toMatch(/n[23]/)
  await page.locator('[data-node=n1]').getByRole('button', { name: 'Restart' }).click()
  await page.locator('.stage').getByRole('button', { name: 'Restore the link between n1 and n3' }).click()
  await expect.poll(() => decided(page, 'n1')).toEqual(['tea', 'rice', 'plum'])
  expect(strayed).toEqual([])
  await page.close()
})

test('the keyboard plays, pauses and steps in both directions', async () => {
  const page = await open('free-raft-3')
  const time = async (): Promise<number> => Number.parseInt((await page.locator('output').textContent()) ?? '', 10)
  await page.locator('[data-node=n2]').getByRole('button', { name: 'Propose' }).click()
  await page.keyboard.press('Space')
  await page.getByRole('button', { name: 'Play' }).waitFor()
  const paused = await time()
  // Step several times so that the displayed time changes: two consecutive steps may be less than a millisecond apart.
  for (let steps = 0; steps < 6; steps++) await page.keyboard.press('ArrowRight')
  await expect.poll(time).toBeGreaterThan(paused)
  await page.getByRole('button', { name: 'Play' }).waitFor()
  const stepped = await time()
  for (let steps = 0; steps < 6; steps++) await page.keyboard.press('ArrowLeft')
  await expect.poll(time).toBeLessThan(stepped)
  await page.keyboard.press('Space')
  await expect.poll(() => decided(page, 'n3')).toContain('tea')
  expect(strayed).toEqual([])
  await page.close()
})

test('the space bar opens the list of terms if its heading is focused', async () => {
  const page = await open('free-raft-3')
  await page.getByText('What do these words mean?').press('Space')
  expect(await page.locator('details[open]').count()).toBe(1)
  await page.close()
})

test.for(['repair', 'free-fast-5'])('%s fits on a phone', async (scene) => {
  const page = await open(scene, { width: 360, height: 740 })
  await page.locator('.stage').waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  await page.close()
})
