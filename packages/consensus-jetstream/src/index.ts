import type { LogletFactory } from '@synod/log'
import { parseNatsUrl } from '@synod/nats-dial/nats-url'
import { jetstreamSequencers } from './jetstream-sequencer.ts'
import { parseOptions } from './options.ts'
import { sequencedLoglet } from './sequenced-factory.ts'

/**
 * Creates the factory for JetStream loglets. The servers are read from the environment variable `NATS_URL`. Throws a
 * RangeError if this variable or an option is invalid.
 */
export function loglet(options: unknown): LogletFactory {
  const parsed = parseOptions(options)
  const { durability, offerMsMax } = parsed
  const { NATS_URL } = process.env
  if (!NATS_URL) throw new RangeError('NATS_URL is not set: set this environment variable on every node to the NATS servers with JetStream')
  return sequencedLoglet({
    name: '@synod/consensus-jetstream',
    sequencers: jetstreamSequencers(parsed, parseNatsUrl(NATS_URL)),
    durability,
    offerMsMax,
  })
}
