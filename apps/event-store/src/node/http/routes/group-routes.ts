/**
 * Routes for creating, inspecting and repairing consumer groups. Consuming events requires a client connection
 * (WebSocket).
 */
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import { encodeList } from '../json/event-json.ts'
import {
  encodeParked,
  groupShape,
  groupsShape,
  groupStatusShape,
  parkedMax,
  parkedShape,
  replayedShape,
  replayShape,
  withoutPartitions,
} from '../json/group-json.ts'
import type { App } from '../http-listener.ts'
import { groupPath } from './parameters.ts'
import { integerParameter } from '../query.ts'
import type { BodyReader } from '../read-body.ts'
import { servingStore } from '../serving.ts'

const groupBody = groupShape.optional()
const replayBody = replayShape.optional()
const status = { 200: { description: 'The group.', json: groupStatusShape } }

export function groupRoutes(app: App, node: NodeView, bodies: BodyReader): void {
  app.get(
    '/groups',
    {
      schema: {
        operationId: 'listGroups',
        summary: 'Lists all groups, without their partitions',
        answers: { 200: { description: 'The groups.', json: groupsShape } },
        refusals: [503],
      },
    },
    async ({ caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      return { groups: (await reply.inTime(() => groups.list())).map(withoutPartitions) }
    },
  )
  app.get(
    '/groups/:group',
    {
      schema: {
        operationId: 'describeGroup',
        summary: 'Describes a group: its progress, and why it is stuck if it is',
        params: groupPath,
        answers: status,
        refusals: [404, 503],
      },
    },
    ({ params, caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      return reply.inTime(() => groups.get(params.group))
    },
  )
  app.put(
    '/groups/:group',
    {
      schema: {
        operationId: 'putGroup',
        summary: 'Creates a group, or changes its `ackDeadlineMs`, `attemptsMax` and `parkedMax`',
        params: groupPath,
        requestBody: groupBody,
        answers: status,
        refusals: [408, 409, 413, 415, 503],
      },
    },
    ({ raw, params, caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      return bodies.withObject(raw, groupBody, (definition = {}) => reply.inTime(() => groups.put(params.group, definition)))
    },
  )
  app.delete(
    '/groups/:group',
    {
      schema: {
        operationId: 'deleteGroup',
        summary: 'Deletes a group and its progress',
        params: groupPath,
        answers: { 204: { description: 'The group is deleted.' } },
        refusals: [404, 503],
      },
    },
    async ({ params, caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      await reply.inTime(() => groups.delete(params.group))
      return reply.code(204).send()
    },
  )
  app.get(
    '/groups/:group/parked',
    {
      schema: {
        operationId: 'readParked',
        summary: 'Lists the parked events of a group by position',
        params: groupPath,
        querystring: z.object({
          after: integerParameter(0).exactOptional().describe('Only events above this position.'),
          limit: integerParameter(1, parkedMax).default(64).describe('The maximum number of events.'),
        }),
        answers: {
          200: { description: 'A page of parked events. Only an empty page means that there are no more.', json: parkedShape },
        },
        refusals: [404, 409, 503],
      },
    },
    async ({ params, query, caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      const parked = await reply.inTime(() => groups.parked(params.group, query))
      return reply.type('application/json; charset=utf-8').send(encodeList('{"parked":[', encodeParked(parked), ']}'))
    },
  )
  app.post(
    '/groups/:group/replay',
    {
      schema: {
        operationId: 'replayParked',
        summary: 'Delivers parked events again',
        params: groupPath,
        requestBody: replayBody,
        answers: { 200: { description: 'The number of events that will be delivered again.', json: replayedShape } },
        refusals: [404, 408, 413, 415, 503],
      },
    },
    ({ raw, params, caller }, reply) => {
      const { groups } = servingStore({ node, caller })
      return bodies.withObject(raw, replayBody, (asked = {}) => reply.inTime(() => groups.replay(params.group, asked)))
    },
  )
}
