/**
 * A network within one process. The scheduler delivers frames in a later turn, in the order in which they were sent. So
 * with a virtual scheduler, a run depends only on its seed. The layers above see the same behaviour as with TCP: an
 * address has one listener, a frame is dropped and counted unless the right node is listening at the address that it
 * was sent to, each queue has a limit, and a closed transport sends and delivers nothing.
 *
 * Frames are not copied, so a sender must not change one after sending it.
 */
import type { NodeId } from '@synod/codec'
import { type Scheduler, systemScheduler } from '@synod/scheduler'
import { TransportError, type Transport, type TransportFactory, type TransportOptions } from '../transport.ts'
import { Faults } from './faults.ts'
import { faultyTransport } from './faulty-transport.ts'
import { MemoryTransport, type QueuedFrame } from './memory-transport.ts'

export interface MemoryNetworkOptions {
  /** Defaults to the system's clock and timers. */
  readonly scheduler?: Scheduler
  /** The seed of the faults, unless `faults` is given. Default 1. */
  readonly seed?: number | string
  /** The faults of the links, which can also be set later. Default: none. */
  readonly faults?: Faults
  /** Default 4 MiB. */
  readonly frameBytesMax?: number
  /**
   * The maximum number of bytes that may wait on one link, counting an overhead of 64 bytes per frame. Beyond this, new
   * frames are dropped. Default 32 MiB.
   */
  readonly queueBytesMax?: number
}

export interface MemoryNetwork {
  readonly faults: Faults
  /** Opens the transport of a member. The member's id serves as its address. Throws a TransportError. */
  transport(self: NodeId, members: Iterable<NodeId>): Transport
  /** Opens transports. Any text can be an address. There are no options. */
  readonly factory: TransportFactory
}

export function memoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  const scheduler = options.scheduler ?? systemScheduler
  const faults = options.faults ?? new Faults({ seed: options.seed ?? 1 })
  const transports = new Map<string, MemoryTransport>()
  let onTheWay: QueuedFrame[] = []

  /**
   * Delivers the frames that are in transit. Frames sent during this call are delivered in the next turn. If a listener
   * throws, the other frames are still delivered.
   */
  function deliver(): void {
    const arriving = onTheWay
    onTheWay = []
    let delivered = 0
    try {
      for (const queuedFrame of arriving) {
        delivered++
        queuedFrame.from.arrived(
          queuedFrame,
          queuedFrame.addresses.flatMap((address) => transports.get(address) ?? []),
        )
      }
    } finally {
      if (delivered < arriving.length) {
        if (onTheWay.length === 0) scheduler.defer(deliver)
        onTheWay = [...arriving.slice(delivered), ...onTheWay]
      }
    }
  }

  function open({ self, addresses, options: own }: TransportOptions): Transport {
    if (own !== undefined && (typeof own !== 'object' || own === null || Object.keys(own).length > 0))
      throw new TransportError('invalid_options', 'the memory transport has no options: remove transport.options')
    const address = addresses.get(self)
    if (address === undefined) throw TransportError.noOwnAddress(self)
    if (transports.has(address))
      throw new TransportError('address_in_use', `${address} is in use: close the other transport of ${self} first`)
    const transport = new MemoryTransport({
      self,
      addresses,
      frameBytesMax: options.frameBytesMax ?? 4 * 1024 * 1024,
      queueBytesMax: options.queueBytesMax ?? 32 * 1024 * 1024,
      post(queuedFrame) {
        if (onTheWay.push(queuedFrame) === 1) scheduler.defer(deliver)
      },
      leave: () => transports.delete(address),
    })
    transports.set(address, transport)
    const peers = new Set(addresses.keys())
    peers.delete(self)
    return faultyTransport(transport, { self, faults, peers, scheduler })
  }

  return {
    faults,
    transport: (self, members) => open({ self, addresses: new Map([...members].map((member) => [member, member])) }),
    factory: { open: async (given) => open(given) },
  }
}
