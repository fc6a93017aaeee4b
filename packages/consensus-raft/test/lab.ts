/** The `Lab` and `World` test clusters of `@synod/consensus/lab`, set up with Raft nodes. */
import { Lab as AnyLab, World, type Packet as AnyPacket } from '@synod/consensus/lab'
import { protocol, type RaftMessage } from '@synod/consensus-raft'
import { Oracle } from './oracle.ts'

export { among, name, noop, value } from '@synod/consensus/lab'
export type Packet = AnyPacket<RaftMessage>

export class Lab extends AnyLab<RaftMessage, Oracle> {
  constructor(options: unknown = {}, members: readonly string[] = ['n1', 'n2', 'n3']) {
    const definition = protocol(options)
    super({ definition, oracle: new Oracle(definition.quorums(members)), members })
  }
}

export class RaftWorld extends World<RaftMessage> {
  constructor(seed: number, count = 3) {
    const members = Array.from({ length: count }, (_, at) => `n${at + 1}`)
    super({ definition: protocol({}), members, seed, oracle: (quorums) => new Oracle(quorums) })
  }
}
