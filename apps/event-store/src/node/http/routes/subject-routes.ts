/** The route that forgets a subject (docs/personal-data.md). */
import type { ForgottenSubject } from '@synod/event-record'
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import type { App } from '../http-listener.ts'
import { positionShape } from '../json/json-shapes.ts'
import { servingStore } from '../serving.ts'

const forgottenShape = z
  .object({
    subject: z.string(),
    position: positionShape.describe("The data of the subject's events up to this position can no longer be read."),
  })
  .meta({ id: 'ForgottenSubject' }) satisfies z.ZodType<ForgottenSubject>

export function subjectRoutes(app: App, node: NodeView): void {
  app.delete(
    '/subjects/:subject',
    {
      schema: {
        operationId: 'forgetSubject',
        summary: "Destroys the key of a subject, so that nobody can read the data of its events any more. This can't be undone",
        params: z.object({ subject: z.string().min(1).describe('The subject of the events, percent-encoded.') }),
        answers: { 200: { description: 'The subject is forgotten.', json: forgottenShape } },
        refusals: [413, 503],
      },
    },
    ({ params, caller }, reply) => {
      const { subjects } = servingStore({ node, caller })
      return reply.inTime((signal) => subjects.forget(params.subject, { signal }))
    },
  )
}
