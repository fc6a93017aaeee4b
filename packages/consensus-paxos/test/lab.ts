/** The test cluster of `@synod/consensus/lab`, set up with Paxos nodes. */
import { Lab as AnyLab, type LabNode as AnyNode, type Packet as AnyPacket } from '@synod/consensus/lab'
import { protocol, type PaxosMessage } from '@synod/consensus-paxos'
import { Oracle } from './oracle.ts'

export { among, name, noop, value } from '@synod/consensus/lab'
export type LabNode = AnyNode<PaxosMessage>
export type Packet = AnyPacket<PaxosMessage>

/** The header of a decided slot without a promise or a vote. */
const decidedHeader = new Uint8Array([1, 1, ...Array<number>(16).fill(0)])

export class Lab extends AnyLab<PaxosMessage, Oracle> {
  constructor(options: unknown, members: readonly string[] = ['n1', 'n2', 'n3'], through = 0) {
    const definition = protocol(options)
    super({
      definition,
      oracle: new Oracle(definition.quorums(members), definition.mode),
      members,
      prefix: { through, header: decidedHeader },
    })
  }
}
