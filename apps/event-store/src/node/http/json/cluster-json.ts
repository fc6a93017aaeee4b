/** The JSON form of the cluster: its status, its configuration, and the changes that can be requested. */
import type { Change, WantedProtocol } from '@synod/log'
import { z } from 'zod'
import { memberAddress, memberUrl, nodeId, packageName } from '../../../config/node-config.ts'
import { rightsShape } from '../../access/rights.ts'
import { nodeStates } from '../../node-view.ts'
import { integerFrom, positionShape } from './json-shapes.ts'

const slot = integerFrom(0)
const version = z.string().describe('The version of Synod that the node runs.')
const appended = integerFrom(0).describe('The number of appends that this process has acknowledged.')
const isEpochBroken = z.literal(true).exactOptional().describe('Set if the node can never take part in the running epoch again.')
const operatingSecretHash = z
  .string()
  .exactOptional()
  .describe('The SHA-256 of the `secret` that `GET /health/live` returns at the operating address, in hexadecimal.')

// The shapes document the known states and roles, and the format of URLs. But parsing an answer does not enforce any of
// them, because a newer node may report other values.

/** The answer to `GET /node`. */
export const nodeShape = z
  .object({
    cluster: z.string(),
    id: z.string(),
    version,
    pid: z.int(),
    operating: z
      .string()
      .meta({ format: 'uri', description: 'The operating address of this node, for changes of the cluster and for metrics.' }),
    operatingSecretHash,
    state: z.string().meta({ enum: nodeStates }),
    why: z.string().exactOptional().describe('Why the node is not serving, or what needs attention.'),
    isEpochBroken,
    decidedSlot: slot,
    appliedSlot: slot,
    position: positionShape,
    appended,
  })
  .meta({ id: 'Node' })

export type NodeAnswer = z.infer<typeof nodeShape>

/** The answer to `GET /health/live`. */
export const liveShape = z.object({
  id: z.string(),
  live: z.literal(true),
  secret: z.string().exactOptional().describe('Only at the operating address: a random value by which commands recognise the node.'),
})

/** The answer to `GET /cluster`. */
export const clusterShape = z
  .object({
    cluster: z.string(),
    id: z.string().describe('The id of the node that answers.'),
    role: z.string().meta({ enum: ['leader', 'follower', 'replica'] }),
    leader: z.string().nullable().describe('The id of the leader. null if this node knows none, or if the protocol has none.'),
    protocol: z.string(),
    mode: z.string(),
    transport: z.string(),
    epoch: integerFrom(0),
    caller: z
      .object({ name: z.string(), ...rightsShape.shape })
      .optional()
      .describe('The name and rights of the caller. Absent if the node does not require authentication.'),
    formats: z
      .object({ log: integerFrom(1), commands: integerFrom(1) })
      .describe('The newest formats of log entries and of commands that every voter knows, and that the cluster therefore uses.'),
    nodes: z.array(
      z
        .object({
          id: z.string(),
          url: z.string(),
          version: version.exactOptional(),
          operating: z.string().nullable().describe('The operating address of the node.'),
          operatingSecretHash,
          pid: z.int().nullable(),
          state: z.string().meta({ enum: [...nodeStates, 'unreachable'] }),
          why: z
            .string()
            .exactOptional()
            .describe(
              'Why the node is not serving or is not connected to the node that answers, or what needs attention although it is serving.',
            ),
          isEpochBroken,
          decidedSlot: slot.nullable(),
          appliedSlot: slot.nullable(),
          position: positionShape.nullable(),
          appended: appended.nullable(),
        })
        .describe('If the node does not answer, its numbers and addresses are null.'),
    ),
  })
  .meta({ id: 'Cluster' })

export type ClusterAnswer = z.infer<typeof clusterShape>
export type ClusterNode = ClusterAnswer['nodes'][number]

/** The current protocol and members. This is the answer to a successful request to change either of them. */
export const configurationShape = z
  .object({
    epoch: integerFrom(1),
    protocol: z.string(),
    options: z.record(z.string(), z.unknown()).describe('The options of the consensus package.'),
    members: z.array(z.object({ id: z.string(), url: z.string() })),
  })
  .meta({ id: 'Configuration' })

export type ClusterConfiguration = z.infer<typeof configurationShape>

export const switchShape = z
  .strictObject({
    consensus: packageName.describe('The name of the package, as in the config file.'),
    options: z.record(z.string(), z.unknown()).optional().describe('The options of the consensus package.'),
    acceptDurability: z
      .literal('external')
      .optional()
      .describe('Required for a package that acknowledges appends before a quorum of the nodes have them on disk.'),
  })
  .meta({ id: 'Switch' })

const addedShape = z.strictObject({
  id: nodeId,
  address: memberAddress.describe('The address on which its transport listens.'),
  url: memberUrl.max(2048),
})

const forcedShape = z.strictObject({
  without: z.array(nodeId).max(15).optional().describe('Members to remove by force. Data that only they had is lost.'),
  switch: switchShape.optional(),
})

export const memberShape = z
  .strictObject({
    add: addedShape.optional(),
    replace: nodeId.optional().describe('A member that lost its store.'),
    remove: nodeId.optional(),
    force: forcedShape.optional(),
  })
  .refine(
    (value) => Object.values(value).filter((one) => one !== undefined).length === 1,
    'must have one of add, replace, remove and force',
  )
  .meta({ id: 'MemberChange', minProperties: 1, maxProperties: 1 })

export function toWantedProtocol({ consensus, options, acceptDurability }: z.infer<typeof switchShape>): WantedProtocol {
  return {
    protocol: consensus,
    ...(options !== undefined && { protocolOptions: JSON.stringify(options) }),
    ...(acceptDurability !== undefined && { acceptDurability }),
  }
}

export function toMemberChange({ add, replace, remove, force }: z.infer<typeof memberShape>): Change {
  if (add !== undefined) return { kind: 'add', node: add.id, address: add.address, url: add.url }
  if (force !== undefined)
    return { kind: 'force', without: force.without ?? [], ...(force.switch && { to: toWantedProtocol(force.switch) }) }
  return replace === undefined ? { kind: 'remove', node: remove ?? '' } : { kind: 'replace', node: replace }
}
