import { randomBytes } from 'node:crypto'
import type { NodeId } from '@synod/codec'
import type { Configuration, Genesis } from './configuration.ts'

/**
 * Generates the ids for a new cluster, and returns each member's genesis record. Write each record into the empty store
 * of its node, with `LogStore.writeGenesis`, before the node is opened. `protocol` names the consensus package.
 */
export function foundCluster(members: readonly NodeId[], protocol: string, protocolOptions: object = {}): ReadonlyMap<NodeId, Genesis> {
  const drawId = (): string => randomBytes(16).toString('hex')
  const voters = members.toSorted().map((node) => ({ node, incarnation: drawId() }))
  const configuration: Configuration = {
    cluster: drawId(),
    epoch: 1,
    protocol,
    protocolOptions: JSON.stringify(protocolOptions),
    voters,
  }
  return new Map(voters.map(({ node, incarnation }) => [node, { node, incarnation, configuration }]))
}
