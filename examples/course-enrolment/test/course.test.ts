import { expect, it } from 'vitest'
import type { CourseEvent } from '../src/course-event.ts'
import {
  CourseRefusal,
  enrol,
  evolveEnrolment,
  evolveSeats,
  noEnrolment,
  open,
  withdraw,
  type Enrolment,
  type Seats,
} from '../src/course.ts'

const opened: CourseEvent = { type: 'CourseOpened', data: { course: 'logic', seats: 2 } }

function enrolled(student: string, course = 'logic'): CourseEvent {
  return { type: 'StudentEnrolled', data: { course, student } }
}

function withdrew(student: string, course = 'logic'): CourseEvent {
  return { type: 'StudentWithdrew', data: { course, student } }
}

it('opens a course once; the same request again changes nothing, and a different one is refused', () => {
  expect(open(undefined, 'logic', 2)).toEqual([opened])
  expect(open(seats(opened, enrolled('ada')), 'logic', 2)).toEqual([])
  expect(() => open(seats(opened), 'logic', 3)).toThrow(expect.objectContaining({ code: 'opened_otherwise' }))
})

it('enrols students until the seats are taken, and nobody twice', () => {
  expect(enrol(enrolmentOf('ada', opened))).toEqual([enrolled('ada')])
  expect(enrol(enrolmentOf('ada', opened, enrolled('ada')))).toEqual([])
  expect(() => enrol(enrolmentOf('barbara', opened, enrolled('ada'), enrolled('grace')))).toThrow(CourseRefusal)
  expect(enrol(enrolmentOf('grace', opened, enrolled('ada'), enrolled('grace')))).toEqual([])
  expect(() => enrol(enrolmentOf('ada'))).toThrow(expect.objectContaining({ code: 'not_opened' }))
})

it('gives each student only one seat, whatever the course', () => {
  const elsewhere = enrolled('ada', 'algebra')
  expect(() => enrol(enrolmentOf('ada', opened, elsewhere))).toThrow(expect.objectContaining({ code: 'seated_elsewhere' }))
  expect(enrol(enrolmentOf('ada', opened, elsewhere, withdrew('ada', 'algebra')))).toEqual([enrolled('ada')])
  // Enrolments of other students in other courses do not use up seats in this course.
  expect(enrol(enrolmentOf('barbara', opened, enrolled('ada'), elsewhere, elsewhere))).toHaveLength(1)
})

it('gives a seat to another student after the first one has withdrawn', () => {
  expect(withdraw(enrolmentOf('ada', opened, enrolled('ada')))).toEqual([withdrew('ada')])
  expect(withdraw(enrolmentOf('ada', opened))).toEqual([])
  expect(withdraw(enrolmentOf('ada', enrolled('ada', 'algebra')))).toEqual([])
  expect(enrol(enrolmentOf('barbara', opened, enrolled('ada'), enrolled('grace'), withdrew('ada')))).toHaveLength(1)
})

it('ignores events of other types', () => {
  const foreign = { type: 'SomethingElse', data: {} } as unknown as CourseEvent
  expect(seats(foreign)).toBeUndefined()
  expect(enrolmentOf('ada', foreign)).toEqual(noEnrolment('logic', 'ada'))
})

function seats(...events: readonly CourseEvent[]): Seats {
  return events.reduce<Seats>(evolveSeats, undefined)
}

/** The state that decides whether the student may have a seat in logic, after these events. */
function enrolmentOf(student: string, ...events: readonly CourseEvent[]): Enrolment {
  return events.reduce(evolveEnrolment, noEnrolment('logic', student))
}
