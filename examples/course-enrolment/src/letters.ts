/**
 * Sends a letter to each student who gets a seat. All instances of the service share the work in a consumer
 * group, so only one instance sends each letter. If that instance dies before the letter is acknowledged, another
 * instance sends it.
 */
import type { Client, RecordedEvent } from '@synod/client'
import { category, courseOf, type CourseEvent } from './course-event.ts'

export interface Letter {
  /** The id of the event. A letter may be sent again after a crash, unless your mail service checks this id. */
  readonly id: string
  readonly to: string
  readonly text: string
}

/** Sends letters until the signal aborts, and then rejects with the abort reason. A failed `send` is retried. */
export async function sendLetters(
  client: Client<CourseEvent>,
  signal: AbortSignal,
  send: (letter: Letter) => Promise<void>,
): Promise<void> {
  await client.groups.put('letters', { filter: { categories: [category], items: [{ types: ['StudentEnrolled'] }] } })
  const handler = async ({ id, stream, type, data }: RecordedEvent<CourseEvent>): Promise<void> => {
    if (type === 'StudentEnrolled') await send({ id, to: data.student, text: `you have a seat in ${courseOf(stream)}` })
  }
  await client.groups.handle('letters', handler, { signal, concurrencyMax: 8 })
}
