import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'
import { chainStart, encodeHeader } from '../src/entry-header.ts'
import { EntryOrder } from '../src/entry-order.ts'
import { SequencerError, type Sequencer } from '../src/sequencer.ts'
import { StreamFollower } from '../src/stream-follower.ts'

test('a late answer describes the length of the stream at the time of the question', async () => {
  const scheduler = new VirtualScheduler()
  const answers: ((newest: number) => void)[] = []
  const sequencer: Sequencer = {
    messageBytesMax: 1024,
    deliveryMsMax: 1250,
    publish: () => false,
    newest: () => new Promise((resolve) => answers.push(resolve)),
    read: () => {
      throw new SequencerError('unavailable', 'it is not read here')
    },
    counters: () => ({}),
    close: () => Promise.resolve(),
  }
  const header = encodeHeader({ sequence: 5, readFrom: 5, digest: chainStart, chain: chainStart })
  const broken: string[] = []
  const follower = new StreamFollower({
    sequencer,
    order: new EntryOrder(['n1'], 1, header),
    scheduler,
    onTaken: () => undefined,
    onChange: () => undefined,
    onBroken: (why) => broken.push(why),
    onFailure: (error) => broken.push(String(error)),
  })
  // Two requests are sent at the same time, and the node is suspended between their answers.
  answers[0]!(4)
  scheduler.at(11_000, () => answers[1]!(4))
  await scheduler.run(12_000)
  expect(broken).toEqual([])
  follower.stop()
})

test('an empty stream that cannot be read never counts as usable', async () => {
  const scheduler = new VirtualScheduler()
  const sequencer: Sequencer = {
    messageBytesMax: 1024,
    deliveryMsMax: 1250,
    publish: () => false,
    newest: () => Promise.resolve(0),
    read: () => {
      throw new SequencerError('unavailable', 'there are too many consumers')
    },
    counters: () => ({}),
    close: () => Promise.resolve(),
  }
  const reasons: (string | undefined)[] = []
  const follower: StreamFollower = new StreamFollower({
    sequencer,
    order: new EntryOrder(['n1'], 0, undefined),
    scheduler,
    onTaken: () => undefined,
    onChange: () => reasons.push(follower.why),
    onBroken: (why) => reasons.push(why),
    onFailure: (error) => reasons.push(String(error)),
  })
  await scheduler.run(3000)
  follower.stop()
  expect(new Set(reasons.slice(2))).toEqual(new Set(['there are too many consumers']))
  expect(reasons).not.toContain(undefined)
})
