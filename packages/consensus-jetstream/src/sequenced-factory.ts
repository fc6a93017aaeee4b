import type { Capabilities, LogletFactory } from '@synod/log'
import type { SequencerFactory } from './sequencer.ts'
import { SequencedLoglet } from './sequenced-loglet.ts'
import { survivors } from './survivors.ts'

export interface SequencedOptions {
  readonly name: string
  readonly sequencers: SequencerFactory
  readonly durability: Capabilities['durability']
  readonly offerMsMax: number
}

/** Builds a loglet on top of any engine that numbers and stores messages. */
export function sequencedLoglet({ name, sequencers, durability, offerMsMax }: SequencedOptions): LogletFactory {
  const capabilities: Capabilities = { leader: false, durability }
  return {
    name,
    mode: durability === 'external' ? `${sequencers.mode}, durability external` : sequencers.mode,
    capabilities,
    survivors,
    prepare: (configuration, signal) => sequencers.prepare(configuration, signal),
    verify: (configuration) => sequencers.verify(configuration),
    open: (options) => new SequencedLoglet({ ...options, capabilities, sequencers, offerMsMax }),
  }
}
