import type { Msg } from '@nats-io/transport-node'
import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import { LogletCluster } from '@synod/log/loglet-conformance'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'
import { refusalIn } from '../src/jetstream-sequencer.ts'
import { Publications } from '../src/publications.ts'
import type { Sequencer } from '../src/sequencer.ts'
import { decodeMessage } from '../src/stream-message.ts'

test.each([
  ['{"error":{"code":400,"err_code":10054,"description":"message size exceeds maximum allowed"}}', 'message size exceeds maximum allowed'],
  ['{"stream":"synod","seq":7}', undefined],
  ['{"error":null}', undefined],
  ['{"error":"unknown request"}', undefined],
])('only a JetStream error counts as a refusal of a published message: %s', (text, why) => {
  expect(refusalIn({ json: (): unknown => JSON.parse(text) } as Msg)).toBe(why)
})

test.each([
  { refused: 'an entry', roomBytes: 0, entryBytes: 10 },
  { refused: 'an entry, but has room for a smaller one', roomBytes: 500, entryBytes: 600 },
  { refused: 'one part of an entry', roomBytes: 500, entryBytes: 1000 },
  { refused: 'the marker of a read', roomBytes: 0, entryBytes: undefined },
])('an idle node is unavailable until there is room again, if the stream refuses $refused', async ({ roomBytes, entryBytes }) => {
  let stream!: SimulatedStream
  const cluster = new LogletCluster(
    (scheduler) => {
      stream = new SimulatedStream({ scheduler, seed: 'full', messageBytesMax: 1000 })
      return stream.loglet('external')
    },
    3,
    1,
  )
  await cluster.start()
  await cluster.ready()
  const { loglet, delivered } = cluster.node('n1')
  stream.roomBytes = roomBytes
  if (entryBytes === undefined) await expect(cluster.wait(loglet.barrier())).rejects.toThrow('there is no room')
  else expect(await cluster.wait(loglet.offer(new Uint8Array(entryBytes)))).toBe('abandoned')
  await cluster.scheduler.run(60_000)
  const refusing = { available: false, why: 'the stream refuses messages: there is no room' }
  expect(loglet.status()).toMatchObject(refusing)
  // Reconnecting does not prove that the stream has free space again.
  stream.stop()
  await cluster.scheduler.run(5000)
  expect(loglet.status().why).toBe(`${refusing.why}. Also, there is no connection to the stream`)
  stream.start()
  await cluster.scheduler.run(5000)
  expect(loglet.status()).toMatchObject(refusing)

  stream.roomBytes = Infinity
  const { length } = stream
  await cluster.scheduler.run(2000)
  expect(loglet.status().available).toBe(true)
  await cluster.scheduler.run(60_000)
  expect(stream.length).toBe(length + 1)
  expect(stream.from(length + 1)[0]!.data.length).toBeLessThanOrEqual(stream.messageBytesMax)
  expect(delivered).toEqual([])
  await cluster.decide('n1', new Uint8Array(1000))
  await cluster.close()
})

test('a large probe gets more time to pass through the stream', async () => {
  const scheduler = new VirtualScheduler()
  let isFull = true
  const publish: Sequencer['publish'] = ([message], onRefused) => {
    if (isFull) scheduler.defer(() => onRefused('there is no room'))
    else scheduler.at(scheduler.now() + 250, () => publications.onRead(decodeMessage(message!)!, 0, false))
    return true
  }
  const sequencer = { messageBytesMax: 2 ** 21, publish } as Sequencer
  const publications = new Publications({ sequencer, publisher: { from: 'n1', boot: 1, nonce: 1 }, scheduler, offerMsMax: 100 })
  void publications.offer(new Uint8Array(2 ** 20))
  await scheduler.run(1)
  expect(publications.refusal).toBe('there is no room')
  isFull = false
  publications.probe()
  await scheduler.run(1000)
  expect(publications.refusal).toBeUndefined()
})

test('the time after which a lost probe is repeated depends on the size of the probe, not of the refused entry', async () => {
  const scheduler = new VirtualScheduler()
  let published = 0
  const publish: Sequencer['publish'] = (_, onRefused) => {
    if (++published === 1) scheduler.defer(() => onRefused('there is no room'))
    return true
  }
  const sequencer = { messageBytesMax: 2 ** 16, publish } as Sequencer
  const publications = new Publications({ sequencer, publisher: { from: 'n1', boot: 1, nonce: 1 }, scheduler, offerMsMax: 100 })
  void publications.offer(new Uint8Array(2 ** 23))
  await scheduler.run(1)
  publications.probe()
  await scheduler.run(1000)
  expect(published).toBe(2)
  publications.probe()
  expect(published).toBe(3)
})
