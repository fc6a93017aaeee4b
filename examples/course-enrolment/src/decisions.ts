/**
 * These functions apply the rules to the store. Each reads the events that its rules need, decides, and appends the new
 * events only if nothing relevant was appended in the meantime. Otherwise it tries again. So two services never assign
 * the same seat twice, and no lock is needed. The client handles failed connections.
 *
 * The functions throw a CourseRefusal, or an error from the client. After an UnavailableError or a
 * TooManyConflictsError it is safe to repeat the request.
 */
import type { Client, EventQuery } from '@synod/client'
import { courseTag, streamOf, studentTag, tagged, type CourseEvent } from './course-event.ts'
import { enrol, evolveEnrolment, evolveSeats, noEnrolment, open, withdraw, type Enrolment, type Seats } from './course.ts'

/** Depends on a single stream: the append fails if the stream has changed since it was read. */
export async function openCourse(client: Client<CourseEvent>, course: string, seats: number): Promise<void> {
  const decide = (before: Seats) => open(before, course, seats).map(tagged)
  await client.decide(streamOf(course), { initialState: (): Seats => undefined, evolve: evolveSeats, decide })
}

/** Depends on many streams: the append fails if any stream has a new event about the course or the student. */
export async function enrolStudent(client: Client<CourseEvent>, course: string, student: string): Promise<void> {
  await decideEnrolment(client, { items: [{ tags: [courseTag(course)] }, { tags: [studentTag(student)] }] }, course, student, enrol)
}

/** Depends only on this student's events in this course, so other students' requests cause no conflicts. */
export async function withdrawStudent(client: Client<CourseEvent>, course: string, student: string): Promise<void> {
  await decideEnrolment(client, { items: [{ tags: [courseTag(course), studentTag(student)] }] }, course, student, withdraw)
}

async function decideEnrolment(
  client: Client<CourseEvent>,
  query: EventQuery,
  course: string,
  student: string,
  rule: (enrolment: Enrolment) => CourseEvent[],
): Promise<void> {
  const decider = {
    initialState: () => noEnrolment(course, student),
    evolve: evolveEnrolment,
    decide: (enrolment: Enrolment) => {
      const events = rule(enrolment).map(tagged)
      return events.length === 0 ? undefined : { stream: streamOf(course), events }
    },
  }
  await client.decide(query, decider)
}
