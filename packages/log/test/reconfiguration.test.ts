import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { firstFormats } from '../src/formats.ts'
import { Reconfiguration } from '../src/members/reconfiguration.ts'
import { genesis } from './support/open-node.ts'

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
      connectMembers() {},
      disconnectStranger() {},
    }
    let failure: unknown
    new Reconfiguration(options as never).apply(change).catch((error: unknown) => (failure = error))
    await scheduler.runUntil(() => failure !== undefined, 1000)
    expect(failure).toMatchObject({ name: 'LogError', code: 'unavailable' })
  },
)
