/** Measures the speed of the console in a real browser, on a cluster of three nodes that is under load. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { startCluster } from '../fixtures/local-cluster.ts'
import { appendSteadily } from './append-steadily.ts'
import { ConsoleBrowser } from './open-console.ts'

interface Visit {
  /** The time until the browser painted the first content, in milliseconds. */
  readonly firstContent: number
  /** The duration of the longest task after the list had gone live, in milliseconds. Tasks below 50 ms count as 0. */
  readonly longestTask: number
  /** The number of events that arrived in the list during the visit. */
  readonly received: number
}

const isQuick = ({ firstContent, longestTask, received }: Visit): boolean => firstContent < 1_000 && longestTask < 200 && received > 2_000

test('the page stays quick while 1,000 events a second come in', { timeout: 240_000 }, async () => {
  await using cluster = await startCluster()
  await using client = connect({ nodes: cluster.urls })
  await using browser = await ConsoleBrowser.start()
  const url = `${cluster.url('n1')}/#/events`
  const stopping = new AbortController()
  const load = appendSteadily(client, 1_000, stopping.signal)
  // The browser shares the cores with the nodes, which are still warming up. So one good visit of five is enough.
  const visits: Visit[] = []
  while (visits.length < 5 && !visits.some(isQuick)) visits.push(await visit(await browser.open(url), 3_000))
  stopping.abort()
  await load
  const figures = JSON.stringify(visits)
  console.info(`console at 1,000 events/s: ${figures}`)
  expect(visits.some(isQuick), `no visit was quick: ${figures}`).toBe(true)
  expect(browser.problems).toEqual([])
})

async function visit(page: Page, milliseconds: number): Promise<Visit> {
  await page.locator('.feed-state.live').waitFor()
  const newest = async (): Promise<number> => Number(await page.locator('[data-position]').first().getAttribute('data-position'))
  const first = await newest()
  const times = await page.evaluate(async (duration) => {
    const tasks: number[] = []
    const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries().map((task) => task.duration)))
    // The cast is needed because tests are type-checked with Node's types, which have no `longtask` entry type.
    observer.observe({ type: 'longtask' as 'measure' })
    await new Promise((resolve) => setTimeout(resolve, duration))
    const [paint] = performance.getEntriesByName('first-contentful-paint')
    return { firstContent: Math.round(paint?.startTime ?? Infinity), longestTask: Math.max(0, ...tasks) }
  }, milliseconds)
  const received = (await newest()) - first
  await page.close()
  return { ...times, received }
}
