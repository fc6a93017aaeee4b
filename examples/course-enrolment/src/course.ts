/**
 * The business rules, which do not depend on the store. The `evolve…` functions compute a state from events. The other
 * functions decide which events to append for a request. A request that was already fulfilled produces no events, so it
 * is safe to repeat.
 */
import type { CourseEvent } from './course-event.ts'

/** Thrown if the rules refuse a request. */
export class CourseRefusal extends Error {
  readonly code: 'not_opened' | 'opened_otherwise' | 'full' | 'seated_elsewhere'
  constructor(code: CourseRefusal['code'], message: string) {
    super(message)
    this.name = 'CourseRefusal'
    this.code = code
  }
}

/** The number of seats of a course, or undefined if the course has not been opened. */
export type Seats = number | undefined

/** Computes the number of seats. All events must belong to the same course. */
export function evolveSeats(seats: Seats, event: CourseEvent): Seats {
  return event.type === 'CourseOpened' ? event.data.seats : seats
}

export function open(before: Seats, course: string, seats: number): CourseEvent[] {
  if (before === undefined) return [{ type: 'CourseOpened', data: { course, seats } }]
  if (before === seats) return []
  throw new CourseRefusal('opened_otherwise', `it is already open, with ${before} seats`)
}

/**
 * Everything that is needed to decide whether a student gets a seat: the state of the course, and the student's current
 * seat.
 */
export interface Enrolment {
  readonly course: string
  readonly student: string
  readonly seats: Seats
  readonly taken: number
  /** The course in which the student has a seat, or undefined. */
  readonly seatedIn: string | undefined
}

export function noEnrolment(course: string, student: string): Enrolment {
  return { course, student, seats: undefined, taken: 0, seatedIn: undefined }
}

/** Computes the `Enrolment` from the course's events and the student's events. */
export function evolveEnrolment(before: Enrolment, event: CourseEvent): Enrolment {
  const isHere = event.data.course === before.course
  switch (event.type) {
    case 'CourseOpened':
      return isHere ? { ...before, seats: event.data.seats } : before
    case 'StudentEnrolled':
    case 'StudentWithdrew': {
      const isIn = event.type === 'StudentEnrolled'
      const taken = isHere ? before.taken + (isIn ? 1 : -1) : before.taken
      if (event.data.student !== before.student) return { ...before, taken }
      return { ...before, taken, seatedIn: isIn ? event.data.course : undefined }
    }
    default:
      return before
  }
}

/**
 * Enforces two rules: a course has a limited number of seats, and a student can have a seat in only one course. The
 * second rule spans streams.
 */
export function enrol({ course, student, seats, taken, seatedIn }: Enrolment): CourseEvent[] {
  if (seats === undefined) throw new CourseRefusal('not_opened', 'there is no such course')
  if (seatedIn === course) return []
  if (seatedIn !== undefined) throw new CourseRefusal('seated_elsewhere', `${student} has a seat in ${seatedIn}: withdraw there first`)
  if (taken >= seats) throw new CourseRefusal('full', `all ${seats} seats are taken`)
  return [{ type: 'StudentEnrolled', data: { course, student } }]
}

export function withdraw({ course, student, seatedIn }: Enrolment): CourseEvent[] {
  return seatedIn === course ? [{ type: 'StudentWithdrew', data: { course, student } }] : []
}
