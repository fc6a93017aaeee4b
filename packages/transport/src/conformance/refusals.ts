import { afterEach, describe, expect, test } from 'vitest'
import { TransportError } from '../transport.ts'
import { Cluster } from './cluster.ts'
import { Inbox } from './inbox.ts'
import type { TransportConformance } from './transport-world.ts'

export function addressCases(tested: TransportConformance): void {
  if (tested.exclusiveAddresses) exclusiveAddressCases(tested)
  else sharedAddressCases(tested)
}

/** Tests that a transport refuses bad input, with the right error. */
export function refusalCases(tested: TransportConformance): void {
  describe('refusals', () => {
    let cluster: Cluster
    afterEach(() => cluster.close())

    test('a frame above frameBytesMax is refused with a TransportError, and the link still works', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const [n1, n2] = [await cluster.open('n1'), await cluster.open('n2')]
      const inbox = new Inbox(n2)
      await cluster.connect(n1, 'n2', inbox)
      const frame = new Uint8Array(n1.frameBytesMax + 1)
      expect(() => n1.send('n2', frame)).toThrow(expect.objectContaining({ code: 'frame_too_large' }))
      expect(() => n1.send('n2', frame)).toThrow(TransportError)
      await cluster.connect(n1, 'n2', inbox)
    })

    test('a frame to a node that is not a peer, such as the sender itself, is refused with a TransportError that names it', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const n1 = await cluster.open('n1')
      for (const to of ['n9', '', 'n1', '__proto__']) {
        expect(() => n1.send(to, Uint8Array.of(1))).toThrow(TransportError)
        expect(() => n1.send(to, Uint8Array.of(1))).toThrow(expect.objectContaining({ code: 'unknown_peer' }))
      }
      expect(() => n1.send('n9', Uint8Array.of(1))).toThrow(/n9/)
    })

    test.each(tested.invalidOptions.map((options) => ({ options })))(
      'the options $options are refused with invalid_options, and the address stays free',
      async ({ options }) => {
        cluster = await Cluster.create(tested, ['n1', 'n2'])
        expect(await cluster.refusal('n1', {}, options)).toMatchObject({ code: 'invalid_options' })
        await cluster.open('n1')
      },
    )

    test('a node without its own address is refused with invalid_options, and the message names it', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const refusal = await cluster.refusal('n9', {})
      expect(refusal).toMatchObject({ code: 'invalid_options' })
      expect(refusal.message).toContain('n9')
    })
  })
}

/** The tests for transports that allow only one listener per address. */
function exclusiveAddressCases(tested: TransportConformance): void {
  describe('an address with one listener', () => {
    let cluster: Cluster
    afterEach(() => cluster.close())

    test('an address in use is refused with address_in_use, and the message names it', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      const n1 = await cluster.open('n1')
      const refusal = await cluster.refusal('n1', {})
      expect(refusal).toMatchObject({ code: 'address_in_use' })
      expect(refusal.message).toContain(cluster.addresses.get('n1'))
      await n1.close()
      await cluster.open('n1')
    })

    test('a frame is not delivered to another node at the same address', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2', 'n3'])
      const n1 = await cluster.open('n1', { n2: cluster.addresses.get('n3')! })
      const n3 = await cluster.open('n3')
      const inbox = new Inbox(n3)
      const forN2 = new TextEncoder().encode('for n2')
      await expect(
        inbox.first(
          ({ frame }) => Buffer.from(frame).equals(forN2),
          () => n1.send('n2', forN2),
          300,
        ),
      ).rejects.toThrow()
      await cluster.connect(n1, 'n3', inbox)
      expect(inbox.received.every(({ frame }) => !Buffer.from(frame).equals(forN2))).toBe(true)
    })
  })
}

/** The tests for transports that allow several listeners on the same address. */
function sharedAddressCases(tested: TransportConformance): void {
  describe('an address that can be shared', () => {
    let cluster: Cluster
    afterEach(() => cluster.close())

    test('an address may be used twice', async () => {
      cluster = await Cluster.create(tested, ['n1', 'n2'])
      await cluster.open('n1')
      await cluster.open('n1')
    })
  })
}
