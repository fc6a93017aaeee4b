/** The loglet that reads from a NATS JetStream stream. The stream itself is simulated too. */
import type { LogletOptions } from '@synod/log'
import type { Core, CoreOptions } from './core.ts'
import type { Random } from '../world/random.ts'

export const jetstream: Core<'jetstream'> = {
  name: 'jetstream',
  package: '@synod/consensus-jetstream',
  isReplayed: false,
  drawOptions,
  load: async () => {
    const { SimulatedStream } = await import('@synod/consensus-jetstream/simulated')
    return (options, environment) => {
      if (environment === undefined) throw new RangeError('JetStream cannot be explored, because the stream decides the order')
      const { offerMsMax, messageBytesMax } = options as { readonly offerMsMax: number; readonly messageBytesMax: number }
      const streamOf = (epoch: number) =>
        environment.streams.of(epoch, (scheduler, seed) => new SimulatedStream({ scheduler, seed, messageBytesMax }))
      return {
        ...streamOf(0).loglet('quorumDisk', offerMsMax),
        open: (opened: LogletOptions) => streamOf(opened.configuration.epoch).loglet('quorumDisk', offerMsMax).open(opened),
      }
    }
  },
}

function drawOptions(random: Random): CoreOptions {
  return { offerMsMax: random.integer(300, 5_000), messageBytesMax: random.chance(0.5) ? random.integer(200, 2_000) : 1024 * 1024 }
}
