/**
 * The events of courses. The stream of a course is `course-<name>`. Each event is tagged with its course, and with its
 * student if it has one. Decisions that span several streams use these tags to find the events.
 */
import type { NewEvent } from '@synod/client'

export type CourseEvent =
  | { readonly type: 'CourseOpened'; readonly data: { readonly course: string; readonly seats: number } }
  | { readonly type: 'StudentEnrolled'; readonly data: { readonly course: string; readonly student: string } }
  | { readonly type: 'StudentWithdrew'; readonly data: { readonly course: string; readonly student: string } }

/** The category of the course streams. A stream's category is the part of its name before the first `-`. */
export const category = 'course'

export function streamOf(course: string): string {
  return `${category}-${course}`
}

/** Returns the course that a stream belongs to. The stream must be in `category`. */
export function courseOf(stream: string): string {
  return stream.slice(category.length + 1)
}

export function courseTag(course: string): string {
  return `course:${course}`
}

export function studentTag(student: string): string {
  return `student:${student}`
}

/** Adds the tags to an event before it is appended. */
export function tagged(event: CourseEvent): NewEvent<CourseEvent> {
  const { course } = event.data
  return event.type === 'CourseOpened'
    ? { ...event, tags: [courseTag(course)] }
    : { ...event, tags: [courseTag(course), studentTag(event.data.student)] }
}
