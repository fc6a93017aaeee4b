import { hash } from 'node:crypto'
import { checked, list, optional, record, u53, type Bytes, type NodeId, type Shape, encode, hex } from '@synod/codec'
import { formatsShape, type Formats } from '../formats.ts'
import { text } from '../shapes.ts'
import type { Epoch } from '../slot.ts'

/**
 * A node, paired with a particular incarnation of its storage. If a node's store is wiped, the node counts as a
 * different voter, which has to be admitted first.
 */
export interface Voter {
  readonly node: NodeId
  /** 32 hexadecimal digits, generated when this incarnation began. */
  readonly incarnation: string
  /**
   * The node's address, in the form that its transport uses. Absent for a founding member, because every config file
   * has that member's address. If that address is changed later, the new one is recorded here.
   */
  readonly address?: string
  /** The URL for clients. Absent in the same cases as `address`. */
  readonly url?: string
}

/** The voters of an epoch, and the protocol by which they order entries. */
export interface Configuration {
  /** The id of the cluster: 32 hexadecimal digits. */
  readonly cluster: string
  readonly epoch: Epoch
  /** The name of the consensus package. */
  readonly protocol: string
  /** The options of the consensus package as JSON text. All voters use the same options. */
  readonly protocolOptions: string
  /** Sorted by name, so that every node numbers the voters in the same way. */
  readonly voters: readonly Voter[]
  /**
   * The node that leads first, if the protocol has leaders. It tries to become the leader at once, without waiting for
   * a timeout. Safety does not depend on this.
   */
  readonly firstLeader?: NodeId
  /** The formats that the voters use in this epoch. Default: `firstFormats`. */
  readonly formats?: Formats
}

/** The record that is written when a store is founded. A store without one never votes. */
export interface Genesis {
  readonly node: NodeId
  readonly incarnation: string
  readonly configuration: Configuration
  /** Set if a restore has founded the store. The node must not vote until it has installed a snapshot. */
  readonly isRestored?: true
}

/**
 * The maximum number of voters in a cluster. With more, checking that quorums intersect would take too long.
 */
export const votersMax = 15

const voterShape = record<Voter>({ node: text, incarnation: hex(16), address: optional(text), url: optional(text) })

export const configurationShape: Shape<Configuration> = checked(
  record<Configuration>({
    cluster: hex(16),
    epoch: u53,
    protocol: text,
    protocolOptions: text,
    voters: list(voterShape, 22),
    firstLeader: optional(text),
    formats: optional(formatsShape),
  }),
  ({ epoch, voters }) => {
    // A frame has only 32 bits for its epoch (peer-network.ts).
    if (epoch < 1 || epoch >= 2 ** 32 || voters.length === 0 || voters.length > votersMax)
      return `invalid configuration of epoch ${epoch} with ${voters.length} voters`
    return new Set(voters.map(({ node }) => node)).size < voters.length ? 'a configuration names a voter twice' : undefined
  },
)

/** The length of a log's identity in bytes. */
export const identityBytes = 16

/**
 * Returns the identity of a log: 128 bits of the hash of its cluster's first configuration. This configuration contains
 * the incarnations of the founders, so the logs of two clusters that were founded with the same id have different
 * identities.
 */
export function logIdentity(founding: Configuration): Bytes {
  return new Uint8Array(hash('sha256', encode(configurationShape, founding), 'buffer').subarray(0, identityBytes))
}

/** Whether this incarnation of the node's store is a voter. */
export function hasVote({ voters }: Configuration, { node, incarnation }: Pick<Voter, 'node' | 'incarnation'>): boolean {
  return voters.some((voter) => voter.node === node && voter.incarnation === incarnation)
}
