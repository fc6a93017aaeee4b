import { AssertionError } from 'node:assert'
import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { InvalidArgumentError, type QueryDecider, type RecordedEvent, type StreamDecider } from '@synod/client'
import { given } from '@synod/testing'

type CourseEvent =
  | { readonly type: 'CourseOpened'; readonly data: { readonly seats: number } }
  | { readonly type: 'StudentEnrolled'; readonly data: { readonly student: string } }

interface Seats {
  readonly free: number
  readonly students: readonly string[]
}

class CourseFull extends Error {}

const opened = { type: 'CourseOpened', data: { seats: 1 } } as const
const enrolled = (student: string) => ({ type: 'StudentEnrolled', data: { student } }) as const

/** The decider that the service passes to `client.decide`. */
const enrolling = (student: string) =>
  ({
    initialState: () => ({ free: 0, students: [] as readonly string[] }),
    evolve: ({ free, students }, event) =>
      event.type === 'CourseOpened'
        ? { free: event.data.seats, students }
        : { free: free - 1, students: [...students, event.data.student] },
    decide({ free, students }) {
      if (students.includes(student)) return undefined
      if (free === 0) throw new CourseFull(`there is no seat for ${student}`)
      return enrolled(student)
    },
  }) satisfies StreamDecider<Seats, CourseEvent>

test('a course with one seat', () => {
  given<CourseEvent>(opened).when(enrolling('ada')).thenAppends(enrolled('ada'))
  given<CourseEvent>(opened, enrolled('ada')).when(enrolling('ada')).thenNothing()
  given<CourseEvent>(opened, enrolled('ada')).when(enrolling('grace')).thenThrows(CourseFull)
})

describe('given events,', () => {
  test('a wrong expectation throws an AssertionError, and an unexpected error from the decider is rethrown', () => {
    const course = given<CourseEvent>(opened)
    const wrong = [
      () => course.when(enrolling('ada')).thenAppends(enrolled('grace')),
      () => course.when(enrolling('ada')).thenAppends(enrolled('ada'), enrolled('ada')),
      () => course.when(enrolling('ada')).thenAppends(),
      () => course.when(enrolling('ada')).thenNothing(),
      () => given<CourseEvent>(opened, enrolled('ada')).when(enrolling('ada')).thenAppends(enrolled('ada')),
      () => course.when(enrolling('ada')).thenThrows(CourseFull),
    ]
    for (const check of wrong) expect(check).toThrow(AssertionError)
    for (const expected of [/no seat for ada/, { message: 'there is no seat for ada' }])
      given<CourseEvent>().when(enrolling('ada')).thenThrows(expected)
    expect(() => given<CourseEvent>().when(enrolling('ada')).thenNothing()).toThrow(CourseFull)
    expect(() => given<CourseEvent>().when(enrolling('ada')).thenAppends(enrolled('ada'))).toThrow(CourseFull)
  })

  test('thenThrows compares a string with the message of the error', () => {
    const outcome = given<CourseEvent>().when(enrolling('ada'))
    expect(() => outcome.thenThrows('the course is closed')).toThrow(AssertionError)
    outcome.thenThrows('there is no seat for ada')
  })

  test('thenThrows refuses undefined, which is what a wrong import gives in CommonJS', () => {
    const outcome = given<CourseEvent>().when(enrolling('ada'))
    expect(() => outcome.thenThrows(undefined as never)).toThrow('thenThrows needs')
  })

  test('thenThrows accepts only errors that decide throws', () => {
    const decider = { initialState: () => 0, evolve: () => 0, decide: () => undefined }
    const evolve = (): never => {
      throw new CourseFull('in evolve')
    }
    expect(() =>
      given(opened)
        .when({ ...decider, evolve })
        .thenThrows(CourseFull),
    ).toThrow('in evolve')
    expect(() => given({ type: 'T', data: new Map() }).when(decider).thenThrows(Error)).toThrow(/Map is not a JSON value/)
    expect(() =>
      given()
        .when({ ...decider, decide: async () => undefined })
        .thenThrows(Error),
    ).toThrow(/memoryClient/)
  })

  test('thenThrows shows the error that was thrown instead, also for a class of another realm, as in Jest', () => {
    const Closed = runInNewContext('(class Closed extends Error {})') as new () => Error
    const check = (): void => given<CourseEvent>().when(enrolling('ada')).thenThrows(Closed)
    expect(check).toThrow(AssertionError)
    expect(check).toThrow(/Closed.*there is no seat for ada/s)
    const decide = (): never => {
      throw new Closed()
    }
    given()
      .when({ initialState: () => 0, evolve: () => 0, decide })
      .thenThrows(Closed)
  })

  test('the subject of an event is compared, because data without it cannot be forgotten', () => {
    const registered = { type: 'Registered', data: { name: 'Ada' }, tags: ['customer-7'] }
    const outcome = given().when({ initialState: () => 0, evolve: () => 0, decide: () => registered })
    outcome.thenAppends(registered)
    expect(() => outcome.thenAppends({ ...registered, subject: 'customer-7' })).toThrow(AssertionError)
  })

  test('a decision on a query leads to writes', () => {
    const decider = {
      initialState: () => '',
      evolve: (text, { stream, revision, position }) => `${text} ${stream}@${revision}/${position}`,
      decide: (text) => ({ stream: 'notes', events: { type: 'Noted', data: text, tags: ['note'] }, expected: 'any' }),
    } satisfies QueryDecider<string>
    given({ ...opened, stream: 'a' }, { ...opened, stream: 'b' }, { ...opened, stream: 'a' })
      .when(decider)
      .thenAppends({ stream: 'notes', events: [{ type: 'Noted', data: ' a@0/1 b@0/2 a@1/3', tags: ['note'] }], expected: 'any' })
  })

  test('the events of a write may be an array of another realm, as structuredClone returns in Jest', () => {
    const events = runInNewContext('[opened]', { opened }) as (typeof opened)[]
    given()
      .when({ initialState: () => 0, evolve: () => 0, decide: () => ({ stream: 'a', events }) })
      .thenAppends({ stream: 'a', events: [opened] })
  })

  test.for([{ expectedRevision: 1n }, { expected: 1 }, { stream: '' }, { events: [] }])(
    'a write with %o is refused, as by the client',
    (wrong) => {
      const write = { stream: 'notes', events: opened, ...(wrong as object) }
      const outcome = given().when({ initialState: () => 0, evolve: () => 0, decide: () => write })
      expect(() => outcome.thenAppends(write)).toThrow(InvalidArgumentError)
    },
  )

  test('a decider with an id is refused, as by the client', () => {
    const decider = { ...enrolling('ada'), id: crypto.randomUUID() }
    expect(() => given<CourseEvent>(opened).when(decider)).toThrow(InvalidArgumentError)
  })

  test('a decider may have the type that the client declares, but must be synchronous', () => {
    const decider: StreamDecider<number> = { initialState: () => 0, evolve: (count) => count + 1, decide: () => undefined }
    given(opened).when(decider).thenNothing()
    const asynchronous = given(opened).when({ ...decider, decide: async () => undefined })
    expect(() => asynchronous.thenNothing()).toThrow(/memoryClient/)
  })

  test('the decider sees events as the client would store and read them', () => {
    const seen: unknown[] = []
    const decide = { initialState: () => 0, evolve: (_: number, { data }: RecordedEvent) => seen.push(data), decide: () => undefined }
    given({ type: 'T', data: { at: new Date(0), gone: undefined } })
      .when(decide)
      .thenNothing()
    expect(seen).toEqual([{ at: '1970-01-01T00:00:00.000Z' }])
    expect(() => given({ type: 'T', data: new Map() }).when(decide).thenNothing()).toThrow(/Map is not a JSON value/)
    const wrong = { ...decide, decide: () => ({ type: 'T', data: Number.NaN }) }
    expect(() => given().when(wrong).thenAppends({ type: 'T', data: null })).toThrow(/NaN is not a JSON value/)
  })
})
