import { afterEach, describe, expect, test, vi } from 'vitest'
import type { NodeId } from '@synod/codec'
import type { Transport } from '../transport.ts'
import { Cluster, counter, dropped } from './cluster.ts'
import { numberedFrame } from './frames.ts'
import { Inbox } from './inbox.ts'
import type { TransportConformance } from './transport-world.ts'

const unknownPeer = expect.objectContaining({ code: 'unknown_peer' })

/** Tests what happens when peers are added, removed and moved while the transport is open. */
export function membershipCases(tested: TransportConformance): void {
  describe('changes of the peers', () => {
    let cluster: Cluster
    afterEach(() => cluster.close())

    test('a node is only reachable, in both directions, after it has been connected', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const [n1, n2] = [await cluster.openWithPeers('n1', ['n2']), await cluster.openWithPeers('n2', ['n1'])]
      const n3 = await cluster.openWithPeers('n3', [])
      const [inbox1, inbox2, inbox3] = [new Inbox(n1), new Inbox(n2), new Inbox(n3)]
      expect(() => n1.send('n3', numberedFrame(1, 10))).toThrow(unknownPeer)
      n3.connect('n1', [cluster.addressOf('n1')])
      await keepSending(n3, 'n1')
      expect(inbox1.received).toEqual([])
      n1.connect('n3', [cluster.addressOf('n3')])
      await cluster.connect(n1, 'n3', inbox3)
      await cluster.connect(n3, 'n1', inbox1)
      if (n1.peerCounters !== undefined) expect(n1.peerCounters().get('n3')).toMatchObject({ linked: 1 })
      await cluster.connect(n1, 'n2', inbox2)
      expect(() => n2.send('n3', numberedFrame(1, 10))).toThrow(unknownPeer)
    })

    test('a disconnected node can neither send nor receive, until it is connected again', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const [n1, n2, n3] = [await cluster.open('n1'), await cluster.open('n2'), await cluster.open('n3')]
      const [inbox1, inbox2, inbox3] = [new Inbox(n1), new Inbox(n2), new Inbox(n3)]
      for (let time = 0; time < 2; time++) {
        await cluster.connect(n1, 'n2', inbox2)
        await cluster.connect(n2, 'n1', inbox1)
        const sent = counter(n1, 'framesSent')
        inbox1.received.length = 0
        n1.disconnect('n2')
        expect(() => n1.send('n2', numberedFrame(1, 10))).toThrow(unknownPeer)
        expect(counter(n1, 'framesSent')).toBe(sent)
        expect(n1.peerCounters?.().has('n2') ?? false).toBe(false)
        await keepSending(n2, 'n1')
        expect(inbox1.received.filter(({ from }) => from === 'n2')).toEqual([])
        await cluster.connect(n1, 'n3', inbox3)
        await cluster.connect(n3, 'n1', inbox1)
        n1.connect('n2', [cluster.addressOf('n2')])
      }
      await cluster.connect(n1, 'n2', inbox2)
      await cluster.connect(n2, 'n1', inbox1)
    })

    test('a listener may disconnect the sender, and gets no more frames from it', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, n2] = [await cluster.open('n1'), await cluster.open('n2')]
      let heard = 0
      n2.onFrame((from) => {
        heard++
        n2.disconnect(from)
      })
      await vi.waitFor(
        () => {
          for (let number = 0; number < 20; number++) n1.send('n2', numberedFrame(number, 10))
          expect(heard).toBe(1)
        },
        { timeout: cluster.reachedMsMax },
      )
      await keepSending(n1, 'n2')
      expect(heard).toBe(1)
    })

    test('a peer that moved is reached at its new address, and no longer at the old one', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, before] = [await cluster.open('n1'), await cluster.open('n2')]
      const after = await cluster.open('n2', { n2: cluster.spareAddress })
      const [inbox1, inboxBefore, inboxAfter] = [new Inbox(n1), new Inbox(before), new Inbox(after)]
      await cluster.connect(n1, 'n2', inboxBefore)
      n1.connect('n2', [cluster.spareAddress])
      await cluster.connect(n1, 'n2', inboxAfter)
      await cluster.connect(after, 'n1', inbox1)
      await keepSending(n1, 'n2')
      expect(inboxBefore.received.filter(({ frame }) => frame.length === keptFrameBytes)).toEqual([])
    })

    test('connecting a peer again at the same address has no effect', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, n2] = [await cluster.open('n1'), await cluster.open('n2')]
      await cluster.connect(n1, 'n2', new Inbox(n2))
      const [sent, lost] = [counter(n1, 'framesSent'), dropped(n1)]
      n1.send('n2', numberedFrame(1, 10))
      n1.connect('n2', [cluster.addressOf('n2')])
      n1.send('n2', numberedFrame(2, 10))
      expect({ sent: counter(n1, 'framesSent'), lost: dropped(n1) }).toEqual({ sent: sent + 2, lost })
    })

    test('a node is never its own peer, and disconnecting an unknown node has no effect', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, n2] = [await cluster.open('n1'), await cluster.open('n2')]
      for (const address of [cluster.addressOf('n1'), cluster.spareAddress]) n1.connect('n1', [address])
      expect(() => n1.send('n1', numberedFrame(1, 10))).toThrow(unknownPeer)
      for (const node of ['n1', 'n9', '__proto__']) n1.disconnect(node)
      await cluster.connect(n1, 'n2', new Inbox(n2))
      await cluster.connect(n2, 'n1', new Inbox(n1))
    })

    test('onLink, if the transport calls it, reports when a peer becomes reachable and unreachable', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const reported: string[] = []
      const n1 = await cluster.openWithPeers('n1', ['n3'], (peer, state) => reported.push(`${peer} ${state}`))
      const n2 = await cluster.open('n2')
      const inbox2 = new Inbox(n2)
      const leave = [() => n1.disconnect('n2'), () => n1.connect('n2', [cluster.spareAddress]), () => n1.disconnect('n2')]
      for (const [at, end] of leave.entries()) {
        n1.connect('n2', [cluster.addressOf('n2')])
        await cluster.connect(n1, 'n2', inbox2)
        end()
        // `reported` may be empty, because a transport that has no links never reports a peer as up or down.
        expect(reported).toEqual(reported.length === 0 ? [] : Array.from({ length: at + 1 }, () => ['n2 up', 'n2 down']).flat())
      }
    })

    test('onLink does not report a peer as unreachable because the transport itself is closed', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const reported: string[] = []
      const n1 = await cluster.openWithPeers('n1', ['n2'], (peer, state) => reported.push(`${peer} ${state}`))
      await cluster.connect(n1, 'n2', new Inbox(await cluster.open('n2')))
      reported.length = 0
      await n1.close()
      expect(reported).toEqual([])
    })

    test('connect and disconnect do nothing after closing', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const n1 = await cluster.openWithPeers('n1', [])
      const closed = n1.close()
      n1.connect('n2', [cluster.addressOf('n2')])
      n1.disconnect('n2')
      await closed
      n1.connect('n2', [cluster.addressOf('n2')])
      const n2 = await cluster.open('n2')
      const inbox = new Inbox(n2)
      n1.send('n2', numberedFrame(1, 10))
      await cluster.connect(await cluster.open('n1'), 'n2', inbox)
      expect(inbox.received.filter(({ frame }) => frame.length === 10)).toEqual([])
    })

    test.each((tested.invalidAddresses ?? []).map((address) => ({ address })))(
      'the address $address is refused with invalid_options, and the peer keeps its old address',
      async ({ address }) => {
        cluster = await Cluster.create(tested, ['n1', 'n2'])
        const [n1, n2] = [await cluster.open('n1'), await cluster.open('n2')]
        for (const peer of ['n1', 'n2', 'n3'])
          expect(() => n1.connect(peer, [address])).toThrow(expect.objectContaining({ name: 'TransportError', code: 'invalid_options' }))
        expect(() => n1.send('n3', numberedFrame(1, 10))).toThrow(unknownPeer)
        await cluster.connect(n1, 'n2', new Inbox(n2))
      },
    )

    // A peer can have an address that is meant for another transport: the log keeps the address with which a member was
    // added, even after the cluster has changed its transport.
    test.each((tested.invalidAddresses ?? []).slice(0, 1))('an invalid address is skipped if the peer has a valid one', async (address) => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, n2] = [await cluster.openWithPeers('n1', []), await cluster.open('n2')]
      n1.connect('n2', [address, cluster.addressOf('n2')])
      await cluster.connect(n1, 'n2', new Inbox(n2))
    })
  })
}

/** The length of the frames that `keepSending` sends. No other frame has this length. */
const keptFrameBytes = 11

/** Keeps sending frames for long enough that one will arrive if delivery is possible at all. */
async function keepSending(sender: Transport, to: NodeId): Promise<void> {
  for (let number = 0; number < 20; number++) {
    sender.send(to, numberedFrame(number, keptFrameBytes))
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
}
