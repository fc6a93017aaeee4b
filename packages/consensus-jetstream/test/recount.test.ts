import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import type { LogletFactory, RecoveredEpoch } from '@synod/log'
import { LogletCluster } from '@synod/log/loglet-conformance'
import { expect, test } from 'vitest'

/** Makes the store appear to have a decided index but no entries, as it does after a snapshot. */
function withoutHeaders(factory: LogletFactory): LogletFactory {
  return {
    ...factory,
    open: (options) => {
      const { epoch, meta, decidedThrough } = options.recovered
      const recovered: RecoveredEpoch = { epoch, meta, decidedThrough, window: [] }
      return factory.open({ ...options, recovered })
    },
  }
}

test.each(['quorumDisk', 'external'] as const)('entries without headers are counted from the first message (%s)', async (durability) => {
  const create = (scheduler: ConstructorParameters<typeof SimulatedStream>[0]['scheduler']): LogletFactory =>
    withoutHeaders(new SimulatedStream({ scheduler, seed: 'recount', messageBytesMax: 150 }).loglet(durability))
  const cluster = new LogletCluster(create, 3, 1)
  await cluster.start()
  await cluster.ready()
  const entries = Array.from({ length: 30 }, (_, at) => new Uint8Array(10 + at * 20).fill(at))
  for (const entry of entries.slice(0, 20)) await cluster.decide('n1', entry)
  await cluster.scheduler.run(3000)
  for (const id of cluster.members) await cluster.crash(id)
  await cluster.start()
  await cluster.ready()
  for (const entry of entries.slice(20)) await cluster.decide('n2', entry)
  await cluster.until(() => [...cluster.nodes.values()].every(({ delivered }) => delivered.length >= 30))
  for (const { delivered, failures } of cluster.nodes.values()) {
    expect(failures).toEqual([])
    expect(delivered.map(({ entry }) => Buffer.from(entry))).toEqual(entries.map((entry) => Buffer.from(entry)))
  }
  await cluster.close()
})
