/** The test cluster of `@synod/consensus/lab`, set up with Fast Paxos nodes. */
import { Lab, type Packet } from '@synod/consensus/lab'
import { protocol, type FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { Oracle } from './oracle.ts'

export class FastLab extends Lab<FastPaxosMessage, Oracle> {
  constructor(members: readonly string[] = ['n1', 'n2', 'n3'], options: unknown = {}) {
    super({ definition: protocol(options), oracle: new Oracle(members), members })
    // Let each node hear from all others, because fast rounds require that.
    this.flow()
  }

  /** Selects packets of one kind from one node to some others. */
  static of(kind: FastPaxosMessage['kind'], from: string, to: readonly string[]): (packet: Packet<FastPaxosMessage>) => boolean {
    return (packet) => packet.message.kind === kind && packet.from === from && to.includes(packet.to)
  }
}
