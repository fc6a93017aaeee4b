import { afterEach, describe, expect, test, vi } from 'vitest'
import { Cluster, counter, drainedMsMax, dropped } from './cluster.ts'
import { numberedFrame } from './frames.ts'
import { Inbox } from './inbox.ts'
import type { TransportConformance } from './transport-world.ts'

/** Tests what happens when a peer is down, starts late, restarts, is slow, or has two instances running. */
export function absenceCases(tested: TransportConformance): void {
  describe('peers that are down', () => {
    let cluster: Cluster
    afterEach(() => cluster.close())

    test('sending to a peer that is down neither throws nor waits, and every frame is counted as dropped', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const n1 = await cluster.open('n1')
      for (let number = 0; number < 1000; number++) n1.send('n2', numberedFrame(number, 1000))
      await vi.waitFor(() => expect(dropped(n1)).toBe(1000), { timeout: cluster.reachedMsMax })
    })

    test('a peer that starts later is reached, and gets no earlier frames', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const n1 = await cluster.open('n1')
      for (let number = 0; number < 100; number++) n1.send('n2', numberedFrame(number, 100))
      await vi.waitFor(() => expect(dropped(n1)).toBe(100), { timeout: cluster.reachedMsMax })
      const n2 = await cluster.open('n2')
      const inbox = new Inbox(n2)
      await cluster.connect(n1, 'n2', inbox)
      await cluster.connect(n2, 'n1', new Inbox(n1))
      expect(inbox.received.filter(({ frame }) => frame.length === 100)).toEqual([])
    })

    test('a peer that restarts is reached again in both directions, without any effect on a third node', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const [n1, n3] = [await cluster.open('n1'), await cluster.open('n3')]
      const [inbox1, inbox3] = [new Inbox(n1), new Inbox(n3)]
      for (let life = 0; life < 3; life++) {
        const n2 = await cluster.open('n2')
        await cluster.connect(n1, 'n2', new Inbox(n2))
        await cluster.connect(n2, 'n1', inbox1)
        await n2.close()
        n1.send('n2', numberedFrame(1, 100))
        await cluster.connect(n1, 'n3', inbox3)
      }
    })

    test('the queue for a peer is limited: when it is full, the newest frames are dropped and counted', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const [n1, n2, n3] = [await cluster.open('n1'), await cluster.open('n2'), await cluster.open('n3')]
      const [inbox2, inbox3] = [new Inbox(n2), new Inbox(n3)]
      await cluster.connect(n1, 'n2', inbox2)
      await cluster.connect(n1, 'n3', inbox3)
      inbox2.received.length = 0
      const [sentBefore, droppedBefore] = [counter(n1, 'framesSent'), dropped(n1)]
      const length = Math.min(n1.frameBytesMax, Math.ceil(tested.queueBytesMax / 16))
      const frame = numberedFrame(7, length)
      const count = Math.ceil((tested.queueBytesMax / length) * 3)
      // All frames are queued in one turn of the event loop, so that the queue cannot drain in the meantime.
      for (let number = 0; number < count; number++) n1.send('n2', frame)
      expect(dropped(n1) - droppedBefore).toBeGreaterThanOrEqual(Math.floor(count / 2))
      const taken = counter(n1, 'framesSent') - sentBefore
      expect(taken).toBeGreaterThan(0)
      expect(taken * length).toBeLessThanOrEqual(tested.queueBytesMax)
      expect(taken + dropped(n1) - droppedBefore).toBe(count)
      // The queue to n3 is not affected, and the queue to n2 drains.
      await cluster.connect(n1, 'n3', inbox3)
      await cluster.connect(n1, 'n2', inbox2, drainedMsMax)
    })

    test('a second instance of a node does not disturb the first one', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [first, n2] = [await cluster.open('n1'), await cluster.open('n2')]
      const [inboxFirst, inbox2] = [new Inbox(first), new Inbox(n2)]
      await cluster.connect(first, 'n2', inbox2)
      const second = await cluster.open('n1', { n1: cluster.spareAddress })
      new Inbox(second)
      for (let round = 0; round < 3; round++) {
        // The test does not check whether n2 receives these frames, because a transport may deliver or drop them.
        for (let number = 0; number < 10; number++) second.send('n2', numberedFrame(number, 10))
        await cluster.connect(first, 'n2', inbox2)
        await cluster.connect(n2, 'n1', inboxFirst)
      }
      await second.close()
      await cluster.connect(first, 'n2', inbox2)
      await cluster.connect(n2, 'n1', inboxFirst)
    })
  })
}
