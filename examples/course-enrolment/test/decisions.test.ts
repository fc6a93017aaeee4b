/** Tests the decisions against an in-memory event store. These tests need no cluster and run quickly. */
import { memoryClient } from '@synod/testing'
import { expect, it } from 'vitest'
import { courseTag, type CourseEvent } from '../src/course-event.ts'
import { enrolStudent, openCourse, withdrawStudent } from '../src/decisions.ts'

it('gives the last seat to one of two students who ask at once', async () => {
  await using client = await memoryClient<CourseEvent>()
  await openCourse(client, 'logic', 1)
  const answers = await Promise.allSettled(['ada', 'grace'].map((student) => enrolStudent(client, 'logic', student)))
  expect(answers.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
})

it('gives a student another seat only after the first one was given up', async () => {
  await using client = await memoryClient<CourseEvent>()
  for (const course of ['logic', 'algebra']) await openCourse(client, course, 1)
  await enrolStudent(client, 'logic', 'ada')
  await expect(enrolStudent(client, 'algebra', 'ada')).rejects.toMatchObject({ code: 'seated_elsewhere' })
  await withdrawStudent(client, 'logic', 'ada')
  await enrolStudent(client, 'algebra', 'ada')
  const { events } = await client.query({ items: [{ tags: [courseTag('algebra')] }] })
  expect(events.map(({ type }) => type)).toEqual(['CourseOpened', 'StudentEnrolled'])
})
