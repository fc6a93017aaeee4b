import { majority, type ProtocolFactory } from '@synod/consensus'
import { longestStore } from '@synod/log'
import { Chair } from './chair.ts'
import type { ChairMessage } from './messages.ts'

export type { ChairMessage } from './messages.ts'

/**
 * A protocol in which the first member decides the order of entries. It has no options, so passing any option throws a
 * RangeError.
 */
export const protocol: ProtocolFactory<ChairMessage> = (options) => {
  if (Object.keys(options ?? {}).length > 0) throw new RangeError(`a chair has no options, but got ${JSON.stringify(options)}`)
  return {
    name: '@synod/example-consensus-chair',
    mode: 'chair',
    capabilities: { leader: true, fixedLeader: true, durability: 'quorumDisk' },
    quorums: majority,
    survivors: longestStore,
    open: (opened) => new Chair(opened),
  }
}
