/**
 * Tests personal data on real nodes: what is on their disks, and what a node shows if it was down when a subject was
 * forgotten.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from '@synod/client'
import { expect, onTestFinished, test } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { startCluster } from '../fixtures/local-cluster.ts'

/** Returns the files below a folder that contain the text. */
function filesWith(text: string, folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => readFileSync(path).includes(text))
}

test('a forgotten subject is forgotten on every node, and its data was never on a disk', { timeout: 240_000 }, async () => {
  await using cluster = await startCluster({ arguments: ['--no-restart'] })
  const backups = mkdtempSync(join(tmpdir(), 'synod-backups-'))
  onTestFinished(() => rmSync(backups, { recursive: true }))
  await using client = connect({ nodes: cluster.urls })
  await client.append('customer-7', { type: 'Registered', data: { name: 'Lovelace' }, subject: 'customer-7', tags: ['vip'] })
  await client.append('customer-8', { type: 'Registered', data: { name: 'Babbage' }, subject: 'customer-8' })
  await client.append('orders', { type: 'Placed', data: { article: 'Difference-Engine' }, tags: ['customer-7'] })

  /** Returns the data of the events that a node shows in a local read. */
  const seen = (id: string): Promise<unknown> =>
    cluster.until(`${id} to have all events`, 30_000, async () => {
      const { events } = (await (await fetch(`${cluster.url(id)}/events?consistency=local`)).json()) as {
        events: readonly { readonly data?: unknown; readonly forgotten?: true }[]
      }
      return events.length < 3 ? undefined : events.map(({ data, forgotten }) => (forgotten ? 'forgotten' : data))
    })
  const whole = [{ name: 'Lovelace' }, { name: 'Babbage' }, { article: 'Difference-Engine' }]
  for (const id of ['n1', 'n2', 'n3']) expect(await seen(id)).toEqual(whole)

  await cluster.kill('n2')
  expect(await runSynod(['subjects', 'forget', 'customer-7'], cluster.urls)).toMatchObject({
    code: 0,
    out: 'the data of customer-7 is forgotten, up to position 3\n',
  })
  const forgotten = ['forgotten', ...whole.slice(1)]
  expect(await runSynod(['read', 'customer-7', '--json'], cluster.urls)).toMatchObject({
    out: expect.stringMatching(/"forgotten":true.*"tags":\["customer-7","vip"\],"subject":"customer-7"/) as string,
  })
  for (const id of ['n1', 'n3']) await expect.poll(() => seen(id)).toEqual(forgotten)
  expect(await runSynod(['backup', backups], cluster.urls)).toMatchObject({ code: 0 })

  await cluster.stop()
  await cluster.start()
  await client.append('customer-7', { type: 'Registered', data: { name: 'Countess' }, subject: 'customer-7' })
  for (const id of ['n1', 'n2', 'n3']) await expect.poll(() => seen(id)).toEqual([...forgotten, { name: 'Countess' }])

  await cluster.stop()
  for (const folder of [cluster.data, backups]) {
    expect(filesWith('Difference-Engine', folder)).not.toEqual([])
    for (const name of ['Lovelace', 'Babbage', 'Countess']) expect(filesWith(name, folder)).toEqual([])
  }
  for (const id of ['n1', 'n2', 'n3'])
    for (const part of ['journal', 'postgres'])
      expect(filesWith('Difference-Engine', join(cluster.data, id)).some((path) => path.includes(part))).toBe(true)
})
