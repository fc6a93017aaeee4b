/** Routes that describe this node and the cluster. They also work without a quorum. */
import { hash } from 'node:crypto'
import type { Member } from '@synod/client-protocol'
import { z } from 'zod'
import { randomId } from '../../../config/random-id.ts'
import { anyone } from '../../access/caller.ts'
import type { NodeMetrics } from '../../metrics/node-metrics.ts'
import type { NodeView } from '../../node-view.ts'
import { auditRoute } from './audit-route.ts'
import { checkupShape } from '../json/checkup-json.ts'
import { clusterShape, liveShape, nodeShape, type ClusterNode, type NodeAnswer } from '../json/cluster-json.ts'
import type { App } from '../http-listener.ts'
import { servingStore } from '../serving.ts'
import { version } from '../../../version.ts'

/**
 * Lets a command recognise this process at its operating address, before it sends a token there. The operating address
 * is normally on loopback and has no TLS, so on another machine it may lead to any user's process.
 */
const secret = randomId()
const operatingSecretHash = hash('sha256', secret)

export function clusterRoutes(app: App, node: NodeView, metrics: NodeMetrics, { isOperating = false } = {}): void {
  const asking = new Map<string, Promise<NodeAnswer | undefined>>()
  // Simultaneous requests for `/cluster` share each member's answer. Otherwise, each request would open a connection to
  // every member, and a few clients could use up this node's open files and the other nodes' connections.
  const ask = (member: Member): Promise<NodeAnswer | undefined> => {
    const key = `${member.id} ${member.url}`
    return asking.getOrInsertComputed(key, () => node.ask(member).finally(() => asking.delete(key)))
  }
  app.get(
    '/node',
    {
      schema: {
        operationId: 'describeNode',
        summary: 'Describes this node',
        answers: { 200: { description: 'The node.', json: nodeShape } },
      },
    },
    () => describeThisNode(node, metrics),
  )
  app.get(
    '/node/checkup',
    {
      schema: {
        operationId: 'checkUpNode',
        right: 'monitor',
        summary: 'Describes the clock, store, disks, connections and backups of this node, for `synod doctor`',
        answers: { 200: { description: 'The checkup.', json: checkupShape } },
      },
    },
    () => node.checkUp(),
  )
  app.get(
    '/cluster',
    {
      schema: {
        operationId: 'describeCluster',
        summary: 'Describes the cluster as this node sees it. It works without a quorum',
        answers: { 200: { description: 'The cluster.', json: clusterShape } },
      },
    },
    async ({ caller: { name, rights } }) => {
      const nodes = await Promise.all(
        node.members.map(async (member) =>
          toClusterNode(
            member,
            member.id === node.id ? describeThisNode(node, metrics) : await ask(member),
            node.refusals().get(member.id),
          ),
        ),
      )
      const { role, leader, protocol, mode, epoch, formats } = node.status()
      return {
        cluster: node.cluster,
        id: node.id,
        role,
        leader,
        protocol,
        mode,
        transport: node.transport,
        epoch,
        ...(rights !== undefined && { caller: { name, ...rights } }),
        formats,
        nodes,
      }
    },
  )
  auditRoute(app, node)
  app.get(
    '/health/live',
    {
      schema: {
        operationId: 'isLive',
        isOpen: true,
        summary: 'Checks that the process answers',
        answers: { 200: { description: 'The process answers.', json: liveShape } },
      },
    },
    () => ({ id: node.id, live: true, ...(isOperating && { secret }) }),
  )
  app.get(
    '/health/ready',
    {
      schema: {
        operationId: 'isReady',
        isOpen: true,
        summary: 'Checks that this node accepts appends and linearizable reads',
        answers: { 200: { description: 'The node is ready.', json: z.object({ id: z.string(), ready: z.literal(true) }) } },
        refusals: [503],
      },
    },
    () => {
      servingStore({ node, caller: anyone })
      return { id: node.id, ready: true }
    },
  )
}

function describeThisNode(node: NodeView, metrics: NodeMetrics): NodeAnswer {
  const { state, why, isEpochBroken, decidedSlot, appliedSlot, position } = node.status()
  return {
    cluster: node.cluster,
    id: node.id,
    version,
    pid: process.pid,
    operating: node.operating,
    operatingSecretHash,
    state,
    ...(why !== undefined && { why }),
    ...(isEpochBroken && { isEpochBroken }),
    decidedSlot,
    appliedSlot,
    position,
    appended: metrics.appendsAcknowledged,
  }
}

const unreachable = {
  operating: null,
  pid: null,
  state: 'unreachable',
  decidedSlot: null,
  appliedSlot: null,
  position: null,
  appended: null,
}

/**
 * Describes one member of the cluster. `answer` is the member's own answer, or undefined if the member did not answer.
 * `refusal` says why the member has no peer connection to this node. The connection can be missing even if the member
 * answers over HTTP.
 */
function toClusterNode({ id, url }: Member, answer: NodeAnswer | undefined, refusal: string | undefined): ClusterNode {
  const { cluster: _cluster, why: ownWhy, ...rest } = answer ?? { cluster: '', why: undefined, ...unreachable }
  const why = refusal ?? ownWhy
  return { ...rest, id, url, ...(why !== undefined && { why }) }
}
