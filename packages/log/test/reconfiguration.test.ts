import { memoryLogStore } from '@synod/log/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { firstFormats } from '../src/formats.ts'
import { Reconfiguration } from '../src/members/reconfiguration.ts'
import { emptyDisks, genesis, openNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

it.each([{ kind: 'raiseFormats' }, { kind: 'replace', node: 'n2' }] as const)(
  'an answer that this build cannot read counts as lost ($kind)',
  async (change) => {
    const scheduler = new VirtualScheduler()
    const voters = ['n1', 'n2'].map((node) => ({ ...genesis.configuration.voters[0]!, node }))
    const record = { configuration: { ...genesis.configuration, voters } }
    const options = {
      self: 'n1',
      known: firstFormats,
      scheduler,
      epochs: { running: { record }, chain: { first: record } },
      exchange: { answer() {}, ask: () => Promise.resolve(Uint8Array.of(1)) },
      hasEnded: () => scheduler.now() > 500,
    }
    let failure: unknown
    new Reconfiguration(options as never).apply(change).catch((error: unknown) => (failure = error))
    await scheduler.runUntil(() => failure !== undefined, 1000)
    expect(failure).toMatchObject({ name: 'LogError', code: 'unavailable' })
  },
)

it('a change is refused when the cluster has reached the last epoch', async () => {
  const disks = emptyDisks()
  await memoryLogStore(disks.log).writeGenesis({ ...genesis, configuration: { ...genesis.configuration, epoch: 524_288 } })
  const { log } = await openNode(new Sequencer(), disks, { founded: false })
  const changing = log.reconfigure({ kind: 'switch', protocol: 'another', protocolOptions: '{}', acceptDurability: 'external' })
  await expect(changing).rejects.toMatchObject({ code: 'refused', message: expect.stringContaining('524288 epochs') as string })
  await log.close()
})
