import { VirtualScheduler } from '@synod/scheduler/virtual'
import { Faults, memoryNetwork } from '@synod/transport/memory'
import { openLogPeers } from '../../src/peers/log-peers.ts'

/** Connects n1, which asks, with n2, which answers. They run in virtual time. */
export function openExchanges(transport: { readonly frameBytesMax?: number } = {}) {
  const scheduler = new VirtualScheduler()
  const faults = new Faults()
  const network = memoryNetwork({ scheduler, faults, ...transport })
  const peers = ['n1', 'n2']
  const open = (self: string) => {
    const options = { self, transport: network.transport(self, peers), scheduler, nonce: 1, peers }
    return openLogPeers(options as unknown as Parameters<typeof openLogPeers>[0], new Uint8Array(16), 'ab'.repeat(16), 1).exchange
  }
  return { scheduler, faults, asker: open('n1'), handler: open('n2') }
}
