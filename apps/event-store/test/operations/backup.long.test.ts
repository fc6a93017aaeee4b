/** Takes backups of a running cluster, and restores one as a new cluster beside it, as docs/backups.md describes. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from '@synod/client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ScheduledBackups } from '../../src/node/scheduled-backups.ts'
import { runSynod } from '../command-line/run-synod.ts'
import { readAll } from '../e2e/client.ts'
import { appendSamples, sampleSettings } from './sample-history.ts'
import { main, ThreeMachines } from './three-machines.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod backups-'))
let original: ThreeMachines
let restored: ThreeMachines
const urlsOf = (machines: ThreeMachines): string[] => machines.ids.map((id) => machines.url(id))

beforeAll(async () => {
  original = await ThreeMachines.prepare()
  restored = await ThreeMachines.prepare()
  original.drawIds()
  for (const id of original.ids) {
    expect(await original.init(id)).toMatchObject({ code: 0 })
    original.start(id)
  }
  await original.ready(...original.ids)
}, 120_000)
afterAll(async () => {
  await original?.[Symbol.asyncDispose]()
  await restored?.[Symbol.asyncDispose]()
  rmSync(folder, { recursive: true, force: true })
}, 60_000)

/** Returns everything that can be read from a cluster, except for addresses. */
async function contents(machines: ThreeMachines, id: string): Promise<object> {
  const url = machines.url(id)
  const streams = await (await fetch(`${url}/streams?limit=1000`)).json()
  return { events: await readAll(url, 'linearizable'), streams, ...(await sampleSettings(url)) }
}

test('a new cluster has the events, streams and groups that the old one had at an earlier position', { timeout: 180_000 }, async () => {
  await using client = connect({ nodes: urlsOf(original) })
  await appendSamples(client)
  const saved = await contents(original, 'n1')
  await client.deleteStream('order-2')
  await client.append('later', { type: 'After', data: 1 })
  expect(await runSynod(['backup', folder], urlsOf(original))).toMatchObject({
    code: 0,
    out: expect.stringMatching(/has all events up to position 303: \d+ (bytes|MiB) added in/) as string,
  })

  {
    using _ = restored.shareReadSide('n1', original)
    expect(await restored.run('n1', 'restore', folder, '--new', '--to-position', '302')).toMatchObject({
      code: 1,
      printed: expect.stringMatching(/belongs to n1 of cluster \w+, but this is n1 of cluster/) as string,
    })
  }

  // The original cluster keeps running, and the new one must not connect to it.
  expect(await restored.run('n1', 'restore', folder, '--new', '--to-position', '302')).toMatchObject({
    code: 0,
    printed: expect.stringMatching(
      /whose members are n1, n2, n3[^]*run "synod restore '.*' --backup .* --to-position 302 --config <file>" there/,
    ) as string,
  })
  restored.copyIds('n1')
  {
    using _ = restored.shareReadSide('n1', original)
    restored.start('n1')
    expect(await restored.ended('n1')).toBe(78)
    expect(restored.log('n1')).toContainEqual(expect.objectContaining({ code: 'other_node' }))
  }
  expect(await restored.run('n2', 'restore', folder, '--to-position', '302')).toMatchObject({ code: 0 })
  // A complete restore can be repeated.
  expect(await restored.run('n2', 'restore', folder, '--to-position', '302')).toMatchObject({ code: 0 })
  // A folder can be packed into one file at any time.
  const file = `${folder}.tar.gz`
  execFileSync('tar', ['-czf', file, '-C', folder, '.'])
  expect(await restored.run('n3', 'restore', file, '--to-position', '302')).toMatchObject({ code: 0 })
  rmSync(file)
  // The original node continues, although somebody tries to restore the backup over it.
  expect(await original.run('n1', 'restore', folder)).toMatchObject({
    code: 1,
    // If the node is too busy to answer, the old ids in its config still prevent the restore.
    printed: expect.stringMatching(/n1 is running at|needs new ones/) as string,
  })
  await expect.poll(() => original.seen('n1', 'n2')).toMatchObject({ state: 'serving' })
  for (const id of restored.ids) restored.start(id)
  await restored.ready(...restored.ids)
  for (const id of restored.ids) expect(await contents(restored, id)).toEqual(saved)

  await using newClient = connect({ nodes: urlsOf(restored) })
  expect(await newClient.append('order-1', { type: 'Placed', data: 'new' }, { expected: 15n })).toMatchObject({
    position: 303n,
    revision: 16n,
  })
  expect(await client.append('order-1', { type: 'Placed', data: 'old' }, { expected: 15n })).toMatchObject({
    position: 304n,
    revision: 16n,
  })
})

test('a node takes backups on its own when they are due, and reports how old the newest one is', async () => {
  const lines: string[] = []
  const log = { event: (event: string, fields: object) => void lines.push(`${event} ${JSON.stringify(fields)}`) }
  const [path, url] = [join(folder, 'scheduled'), original.operatingUrl('n1')]
  const answerSnapshot = async (request: Uint8Array): Promise<Uint8Array | undefined> => {
    const answer = await fetch(`${url}/cluster/snapshot/${Buffer.from(request).toString('hex')}`)
    return answer.ok ? new Uint8Array(await answer.arrayBuffer()) : undefined
  }
  const { cluster } = (await (await fetch(`${url}/node`)).json()) as { readonly cluster: string }
  const options = { folder: path, everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 }
  const backups = new ScheduledBackups(options, '/node.json', { id: 'n1', cluster, answerSnapshot }, log, 0)
  await expect.poll(() => lines).toEqual([expect.stringMatching(/^backupTaken .*"position":304,/)])
  await expect.poll(() => backups.status.ageSeconds).toBeLessThan(60)
  await backups.stop()

  const silent = { id: 'n2', cluster, answerSnapshot: () => Promise.resolve(undefined) }
  const failing = new ScheduledBackups({ ...options, folder: `${path}-2` }, '/node.json', silent, log, 0)
  await expect.poll(() => lines.at(-1)).toMatch(/^backupFailed .*n2 is not taking part in the cluster, or is busy/)
  expect(failing.status).toEqual({
    folder: `${path}-2`,
    everyMinutes: 60,
    failure: expect.stringMatching(/n2 is not taking part in the cluster, or is busy/) as string,
  })
  await failing.stop()
})

test('a later backup replaces the older one, and a damaged page is detected before it is restored', { timeout: 120_000 }, async () => {
  expect(await runSynod(['backup', folder, '--keep', '1'], urlsOf(original))).toMatchObject({
    code: 0,
    out: expect.stringMatching(/deleted 1 older/) as string,
  })
  expect(await runSynod(['verify', folder], [])).toMatchObject({
    code: 0,
    out: expect.stringMatching(/is complete, up to position 304\n$/) as string,
  })
  const piped = `"${process.execPath}" "${main}" backup - | gzip | "${process.execPath}" "${main}" verify -`
  expect(execFileSync('sh', ['-c', piped], { env: { ...process.env, SYNOD_NODES: urlsOf(original).join() }, encoding: 'utf8' })).toMatch(
    /is complete, up to position 304\n$/,
  )
  const pages = readdirSync(join(folder, 'pages'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const page = join(pages[0]!.parentPath, pages[0]!.name)
  const bytes = readFileSync(page)
  bytes[bytes.length >> 1]! ^= 1
  writeFileSync(page, bytes)
  expect(await runSynod(['verify', folder], [])).toMatchObject({
    code: 1,
    out: expect.stringMatching(/is damaged: .* has changed since/) as string,
  })
  await using other = await ThreeMachines.prepare()
  expect(await other.run('n1', 'restore', folder, '--new')).toMatchObject({
    code: 1,
    printed: expect.stringMatching(/has changed since/) as string,
  })
})
