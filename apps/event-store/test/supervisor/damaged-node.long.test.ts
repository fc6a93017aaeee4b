import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runStatement } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { runSynodHere } from '../command-line/run-synod-here.ts'
import { startCluster } from '../fixtures/local-cluster.ts'

test('`start` gives up on a node with damaged data, runs the others, and says how to fix it', { timeout: 180_000 }, async () => {
  await using cluster = await startCluster()
  const folder = join(cluster.data, 'n3')
  const { store } = JSON.parse(readFileSync(join(folder, 'config.json'), 'utf8')) as { store: { options: { connectionString: string } } }
  await runStatement(store.options.connectionString, 'update synod_log.genesis set checksum = checksum # 1')
  await cluster.kill('n3')
  await expect.poll(() => cluster.printed, { timeout: 40_000 }).toMatch(/n3: .*wrong checksum.*it will not be restarted/)
  // Some damage is repaired by a restart, so the first failure is not final.
  expect(cluster.printed).toMatch(/n3: .*wrong checksum.*restarting it/)
  await cluster.stop()

  writeFileSync(join(folder, 'postgres', 'synod-server.json'), '')
  await cluster.start()
  await expect.poll(() => cluster.printed).toMatch(/synod-server.json.*it will not be restarted\n.*synod members replace n3/)
  await cluster.stop()

  renameSync(folder, `${folder}-damaged`)
  await cluster.start()
  expect(await runSynodHere(['members', 'replace', 'n3'], cluster.urls)).toMatchObject({ code: 0 })
  await cluster.waitReady()
})
