/**
 * Routes for operating the cluster: changing its protocol, members and limits, and reading metrics and snapshots. A
 * request for a change names the desired result, so it can be repeated at any node. A repeated request continues the
 * change, or succeeds at once if the change is done.
 */
import { hexToBytes } from '@synod/codec'
import { LogError, type Change } from '@synod/log'
import { TransportError } from '@synod/transport'
import type { FastifyReply } from 'fastify'
import type { NodeMetrics } from '../../metrics/node-metrics.ts'
import type { NodeView } from '../../node-view.ts'
import {
  configurationShape,
  memberShape,
  switchShape,
  toMemberChange,
  toWantedProtocol,
  type ClusterConfiguration,
} from '../json/cluster-json.ts'
import { snapshotPath } from './parameters.ts'
import { limitsShape, limitsToSetShape } from '../json/limits-json.ts'
import { HttpError, invalidArgument, unavailable } from '../http-error.ts'
import type { App } from '../http-listener.ts'
import type { BodyReader } from '../read-body.ts'
import { servingStore } from '../serving.ts'
import { withDeadline } from '../with-deadline.ts'

/**
 * The time limits for a request that changes the cluster. After `changeMilliseconds`, the log is told to stop waiting
 * for the change. The log then has `reportMilliseconds` to report how far the change got. That report takes up to a
 * second. Together, the two limits ensure an answer within eight seconds.
 */
const changeMilliseconds = 6_500
const reportMilliseconds = 1_300
const late = 'the change is not done yet and may still continue: send the same request again'

const changed = {
  answers: { 200: { description: 'The change is complete, and a quorum of the new configuration is serving.', json: configurationShape } },
  refusals: [408, 409, 413, 415, 503],
}
const limitsAnswers = { 200: { description: 'The limits that now apply to every node.', json: limitsShape } }
const limitsChanges = [
  {
    method: 'put',
    call: 'set',
    operationId: 'setLimits',
    summary: 'Sets limits on events, requests and names, for all nodes. A limit that is left out gets its default again',
  },
  {
    method: 'patch',
    call: 'update',
    operationId: 'updateLimits',
    summary: 'Changes limits on events, requests and names, for all nodes. A limit that is left out keeps its value',
  },
] as const

export function operatingRoutes(app: App, node: NodeView, bodies: BodyReader, metrics: NodeMetrics): void {
  // When the listener closes, it may cut off a request before the cluster change has finished. So as soon as closing
  // begins, answer the pending requests with a progress report.
  const closing = new AbortController()
  app.addHook('preClose', async () => closing.abort())
  const change = (reply: FastifyReply, wanted: Change): Promise<ClusterConfiguration> => changeCluster(reply, node, wanted, closing.signal)
  app.post(
    '/cluster/switch',
    {
      schema: {
        operationId: 'switchConsensus',
        right: 'operate',
        summary: 'Switches to another consensus package, or to other options of the current one',
        requestBody: switchShape,
        ...changed,
      },
    },
    ({ raw }, reply) => bodies.withObject(raw, switchShape, (body) => change(reply, { kind: 'switch', ...toWantedProtocol(body) })),
  )
  app.post(
    '/cluster/members',
    {
      schema: {
        operationId: 'changeMembers',
        right: 'operate',
        summary: 'Adds, replaces or removes a member. After a 503, send the same request again to continue',
        requestBody: memberShape,
        ...changed,
      },
    },
    ({ raw }, reply) => bodies.withObject(raw, memberShape, (body) => change(reply, toMemberChange(body))),
  )
  app.get(
    '/cluster/limits',
    {
      schema: {
        operationId: 'getLimits',
        summary: 'Returns the limits on events, requests and names',
        answers: limitsAnswers,
        refusals: [503],
      },
    },
    ({ caller }, reply) => {
      // Either `monitor` or `operate` is enough, because an operator has to see the limits in order to change them.
      if (caller.rights?.operate !== true) caller.require('monitor')
      const store = servingStore({ node, caller })
      return reply.inTime((signal) => store.limits.get({ signal }))
    },
  )
  for (const { method, call, operationId, summary } of limitsChanges)
    app[method](
      '/cluster/limits',
      {
        schema: {
          operationId,
          right: 'operate',
          summary,
          requestBody: limitsToSetShape,
          answers: limitsAnswers,
          refusals: [408, 413, 415, 503],
        },
      },
      ({ raw, caller }, reply) => {
        const store = servingStore({ node, caller })
        return bodies.withObject(raw, limitsToSetShape, (wanted) => reply.inTime((signal) => store.limits[call](wanted, { signal })))
      },
    )
  app.get(
    '/cluster/snapshot/:request',
    {
      schema: {
        operationId: 'getSnapshotPart',
        right: 'operate',
        summary: 'Returns a part of a snapshot, for `synod backup`',
        params: snapshotPath,
        answers: { 200: { description: 'The part.', type: 'application/octet-stream' } },
        refusals: [503],
      },
    },
    async ({ params }, reply) => {
      const part = await node.answerSnapshot(hexToBytes(params.request))
      if (part === undefined) throw unavailable(`${node.id} cannot send a snapshot now: try again, or ask another node`)
      return reply.type('application/octet-stream').send(part)
    },
  )
  app.get(
    '/metrics',
    {
      schema: {
        operationId: 'metrics',
        right: 'monitor',
        summary: 'Metrics for Prometheus (docs/metrics.md)',
        answers: { 200: { description: 'Metrics in the Prometheus text format.', type: 'text/plain' } },
      },
    },
    async (_request, reply) => {
      const text = await metrics.text()
      return reply.type(metrics.contentType).send(text)
    },
  )
}

async function changeCluster(reply: FastifyReply, node: NodeView, wanted: Change, ending: AbortSignal): Promise<ClusterConfiguration> {
  try {
    return await withDeadline(reply.raw, changeMilliseconds, (signal) => node.reconfigure(wanted, signal), {
      message: late,
      graceMilliseconds: reportMilliseconds,
      ending,
    })
  } catch (error) {
    throw refusalOf(error)
  }
}

function refusalOf(error: unknown): unknown {
  if (error instanceof TransportError && error.code === 'invalid_options') return invalidArgument(`add.address: ${error.message}`)
  if (!(error instanceof LogError)) return error
  if (error.code === 'refused') return new HttpError(409, 'change_refused', error.message)
  return unavailable(error.code === 'unavailable' ? error.message : late)
}
