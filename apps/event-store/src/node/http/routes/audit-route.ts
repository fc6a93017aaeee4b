import { requestedActions } from '@synod/events'
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import type { App } from '../http-listener.ts'
import { integerFrom } from '../json/json-shapes.ts'
import { decoded, integerParameter } from '../query.ts'

/** The answer to `GET /audit`. */
export const auditShape = z
  .object({
    changes: z
      .array(
        z.object({
          slot: integerFrom(1),
          time: z.iso
            .datetime()
            .exactOptional()
            .describe(
              'The time of an append. For any other change, the time of the last event or tick before it, which can be much earlier.',
            ),
          principal: z.string().describe('The name of whoever requested the change. Empty if the log has no record of it.'),
          action: z.string().meta({ enum: [...requestedActions] }),
          names: z.array(z.string()).describe('The streams, or the consumer group.'),
        }),
      )
      .describe('The requested changes, newest first. Some may have been refused.'),
    from: integerFrom(1).describe('The earliest slot that was searched. To continue, pass it as `before`. 1 means no slots are left.'),
    isReclaimed: z.boolean().describe('Whether the log before `from` was reclaimed, so that there is nothing more to find.'),
  })
  .meta({ id: 'Audit' })

const query = z.object({
  before: integerParameter(1).exactOptional().describe('Look for changes before this slot. By default, begin at the end of the log.'),
  stream: decoded(z.string()).exactOptional().describe('Only changes to this stream, including appends.'),
})

export function auditRoute(app: App, node: NodeView): void {
  app.get(
    '/audit',
    {
      schema: {
        operationId: 'audit',
        right: 'monitor',
        summary: 'Returns who asked for which changes, for `synod audit`',
        querystring: query,
        answers: { 200: { description: 'The newest changes.', json: auditShape } },
        refusals: [503],
      },
    },
    async ({ query: asked }) => {
      const { changes, ...page } = await node.audit(asked)
      return {
        ...page,
        changes: changes.map(({ time, ...change }) => ({ ...change, ...(time !== undefined && { time: new Date(time).toISOString() }) })),
      }
    },
  )
}
