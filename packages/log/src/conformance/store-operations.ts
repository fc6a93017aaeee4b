/**
 * Helpers for the test cases of the LogStore suite. They build the operations to write, and the slots that a store is
 * expected to return.
 */
import type { Bytes } from '@synod/codec'
import type { Genesis } from '../members/configuration.ts'
import type { StoreOperation } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'
import { plain } from './plain.ts'

export const genesis: Genesis = {
  node: 'n1',
  incarnation: '0123456789abcdef0123456789abcdef',
  configuration: {
    cluster: 'c'.repeat(32),
    epoch: 1,
    protocol: '@synod/consensus-paxos',
    protocolOptions: '{"mode":"multi"}',
    voters: [{ node: 'n1', incarnation: '0123456789abcdef0123456789abcdef' }],
  },
}

export const bytes = (text: string): Bytes => new TextEncoder().encode(text)
export const slot = (epoch: Epoch, index: Index, text = `entry ${epoch}/${index}`): StoreOperation => {
  return { op: 'slot', epoch, index, header: bytes(`header of ${text}`), entry: bytes(text) }
}
export const stored = (epoch: Epoch, index: Index, text = `entry ${epoch}/${index}`): unknown => {
  return plain({ index, header: bytes(`header of ${text}`), entry: bytes(text) })
}
export const decidedThrough = (epoch: Epoch, index: Index): StoreOperation => ({ op: 'decidedThrough', epoch, index })
export const truncateFrom = (epoch: Epoch, index: Index): StoreOperation => ({ op: 'truncateFrom', epoch, index })
export const meta = (epoch: Epoch, key: string, text: string): StoreOperation => ({ op: 'meta', epoch, key, value: bytes(text) })
