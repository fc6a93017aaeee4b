/**
 * Runs a cluster with a consensus package and a transport that are installed beside its data: the examples of
 * docs/write-a-protocol.md and docs/write-a-transport.md. The cluster starts with them, switches to another protocol,
 * and switches back.
 */
import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { LocalCluster } from '../fixtures/local-cluster.ts'
import { appendInBackground, readEverywhere, requireAcknowledged } from './client.ts'

const name = '@synod/example-consensus-chair'
const transport = '@synod/example-transport-tls'

let data: string
let cluster: LocalCluster | undefined
beforeAll(() => {
  data = mkdtempSync(join(tmpdir(), 'synod-outside-packages-'))
  const folder = join(data, 'node_modules', '@synod')
  mkdirSync(folder, { recursive: true })
  // This is what `npm link` does.
  for (const example of ['consensus-chair', 'transport-tls'])
    symlinkSync(join(import.meta.dirname, '../../../../examples', example), join(folder, `example-${example}`))
})
afterAll(async () => {
  await cluster?.remove()
  rmSync(data, { recursive: true, force: true, maxRetries: 5 })
}, 60_000)

test('third-party packages can be used with --consensus, --transport and synod switch', { timeout: 240_000 }, async () => {
  const given = ['--consensus', name, '--transport', transport]
  const started = new LocalCluster({
    data,
    arguments: given,
    environment: { SYNOD_TRANSPORT_OPTIONS: JSON.stringify({ secret: randomBytes(32).toString('hex') }) },
  })
  cluster = started
  await started.start()
  expect(await started.describe()).toMatchObject({ protocol: name, mode: 'chair', leader: 'n1', epoch: 1, transport })
  const background = appendInBackground(started, 4, 'outside')
  const more = (count: number): Promise<true> => {
    const enough = background.acknowledged.length + count
    return started.until('appends to go on', 30_000, () => (background.acknowledged.length >= enough ? true : undefined))
  }
  const switchTo = async (consensus: string): Promise<void> => {
    const { code, out, err } = await runSynod(['switch', '--consensus', consensus, '--json'], started.urls)
    expect({ code, err, protocol: (JSON.parse(out || '{}') as { protocol?: string }).protocol }).toEqual({
      code: 0,
      err: '',
      protocol: consensus,
    })
  }
  await more(20)
  await started.kill('n3')
  await more(20)
  await started.waitReady(['n3'])
  await switchTo('@synod/consensus-paxos')
  // Unlike the example protocol, Paxos keeps working without the first member.
  await started.kill('n1')
  await more(20)
  await started.waitReady(['n1'])
  await switchTo(name)
  await more(20)
  await background.stop()
  requireAcknowledged(await readEverywhere(started), background.acknowledged)

  // `start` without options continues with the current protocol. If `--consensus` names a different protocol, `start`
  // fails and reports the current one.
  await started.stop()
  given[1] = '@synod/consensus-raft'
  await expect(started.start()).rejects.toThrow(/--consensus.*use synod switch/)
  await started.stop()
})
