/** The `World` test cluster of `@synod/consensus/lab`, set up with Paxos nodes. */
import { World } from '@synod/consensus/lab'
import { protocol, type PaxosMessage } from '@synod/consensus-paxos'
import { Oracle } from './oracle.ts'

export class PaxosWorld extends World<PaxosMessage> {
  constructor(seed: number, options: unknown, count = 3) {
    const definition = protocol(options)
    const members = Array.from({ length: count }, (_, at) => `n${at + 1}`)
    super({ definition, members, seed, oracle: (quorums) => new Oracle(quorums, definition.mode) })
  }
}
