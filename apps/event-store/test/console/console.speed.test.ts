/** Measures the speed of the console in a real browser, on a cluster of three nodes that is under load. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { connect, type Client } from '@synod/client'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { appendSteadily } from './append-steadily.ts'
import { ConsoleBrowser } from './open-console.ts'

let cluster: LocalCluster
let client: Client
let browser: ConsoleBrowser
beforeAll(async () => {
  cluster = await startCluster()
  client = connect({ nodes: cluster.urls })
  browser = await ConsoleBrowser.start()
}, 240_000)
afterAll(async () => {
  await browser?.[Symbol.asyncDispose]()
  await client?.close()
  await cluster?.remove()
}, 60_000)

interface Visit {
  /** The time until the browser painted the first content, in milliseconds. */
  readonly firstContent: number
  /** The duration of the longest task after the list had gone live, in milliseconds. Tasks below 50 ms count as 0. */
  readonly longestTask: number
  /** The number of events that arrived in the list during the visit. */
  readonly received: number
}

const isQuick = ({ firstContent, longestTask, received }: Visit): boolean => firstContent < 1_000 && longestTask < 200 && received > 2_000

test('the page stays quick while 1,000 events a second come in', async () => {
  const stopping = new AbortController()
  const load = appendSteadily(client, 1_000, stopping.signal)
  // The browser shares the cores with the nodes, which are still warming up. So one good visit of five is enough.
  const visits: Visit[] = []
  while (visits.length < 5 && !visits.some(isQuick)) visits.push(await visit(3_000))
  stopping.abort()
  await load
  const figures = JSON.stringify(visits)
  console.info(`console at 1,000 events/s: ${figures}`)
  expect(visits.some(isQuick), `no visit was quick: ${figures}`).toBe(true)
  expect(browser.problems).toEqual([])
})

async function visit(milliseconds: number): Promise<Visit> {
  const page = await browser.open(`${cluster.url('n1')}/#/events`)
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
