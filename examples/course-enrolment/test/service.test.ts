/**
 * Runs two instances of the service, as if behind a load balancer, on a real cluster of three nodes whose leader is
 * killed.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { connect } from '@synod/client'
import { startCluster, type RunningCluster } from '@synod/testing'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { streamOf, type CourseEvent } from '../src/course-event.ts'
import type { Letter } from '../src/letters.ts'
import { startService, type Service } from '../src/service.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-courses-'))
const failures: unknown[] = []
const letters: Letter[] = []
let cluster: RunningCluster
let services: [Service, Service]

beforeAll(async () => {
  cluster = await startCluster()
  services = await Promise.all([serve('one'), serve('two')])
}, 180_000)

afterAll(async () => {
  await Promise.all(services.map((service) => service.stop()))
  await cluster.stop()
  rmSync(folder, { recursive: true })
}, 60_000)

it('gives each seat away once, whichever instance is asked, while the leader is killed', { timeout: 120_000 }, async () => {
  const courses = Array.from({ length: 10 }, (_, index) => `c${index}`)
  await Promise.all(courses.map((course) => put(`/courses/${course}`, { seats: 3 })))
  const wishes = courses.flatMap((course) => Array.from({ length: 12 }, (_, index) => ({ course, student: `${course}-s${index}` })))
  const asked = wishes.map(({ course, student }) => putUntilAnswered(`/courses/${course}/students/${student}`))
  await cluster.killLeader()
  const statuses = await Promise.all(asked)
  const client = connect<CourseEvent>({ nodes: cluster.urls })
  for (const [index, course] of courses.entries()) {
    const students: string[] = []
    for await (const event of client.readStream(streamOf(course))) if (event.type === 'StudentEnrolled') students.push(event.data.student)
    const answered = wishes.flatMap((wish, at) => (wish.course === course && statuses[at] === 200 ? [wish.student] : []))
    expect(students, `course ${index}`).toHaveLength(3)
    expect(students.toSorted()).toEqual(answered.toSorted())
  }
  await client.close()
  expect(statuses.filter((status) => status === 409)).toHaveLength(10 * 9)
})

it('gives a student one seat, even if the student asks for one in every course at once', { timeout: 120_000 }, async () => {
  const courses = Array.from({ length: 8 }, (_, index) => `d${index}`)
  await Promise.all(courses.map((course) => put(`/courses/${course}`, { seats: 1 })))
  const wishes = courses.flatMap((course) => ['ada', 'grace', 'barbara'].map((student) => `/courses/${course}/students/${student}`))
  const statuses = await Promise.all(wishes.map(putUntilAnswered))
  expect(statuses.filter((status) => status === 200)).toHaveLength(3)
  const seats = (await Promise.all(courses.map(enrolledIn))).flat()
  expect(seats.toSorted()).toEqual(['ada', 'barbara', 'grace'])
  const elsewhere = await put('/courses/c0/students/ada')
  expect(elsewhere).toMatchObject({ status: 409, body: { code: 'seated_elsewhere' } })
})

it('soon shows acknowledged enrolments in both catalogues', { timeout: 60_000 }, async () => {
  const full = { seats: 3, taken: 3 }
  for (const { url } of services) {
    await vi.waitFor(
      async () =>
        expect(await courses(url)).toEqual(
          expect.arrayContaining(
            Array.from({ length: 10 }, (_, index) => expect.objectContaining({ course: `c${index}`, ...full }) as unknown),
          ),
        ),
      {
        timeout: 20_000,
        interval: 50,
      },
    )
  }
})

it('sends a letter to every student who got a seat, and to nobody else', { timeout: 60_000 }, async () => {
  const seated = (await Promise.all(Array.from({ length: 10 }, (_, index) => enrolledIn(`c${index}`)))).flat()
  const written = (): string[] => letters.filter(({ text }) => / c\d$/.test(text)).map(({ to }) => to)
  // After a kill, some letters may have been sent twice.
  await vi.waitFor(() => expect([...new Set(written())].toSorted()).toEqual(seated.toSorted()), { timeout: 20_000, interval: 50 })
})

it('continues its projection after the checkpoint, and handles every event exactly once', { timeout: 120_000 }, async () => {
  const [first, second] = services
  await first.stop()
  const stoppedAt = first.catalogue.position
  await put('/courses/late', { seats: 2 }, second)
  await put('/courses/late/students/alan', undefined, second)
  await fetch(`${second.url}/courses/c0/students/${(await enrolledIn('c0'))[0]}`, { method: 'DELETE' })
  services[0] = await serve('one')
  const summaries = await courses(services[0].url)
  expect(summaries).toContainEqual({ course: 'late', seats: 2, taken: 1 })
  expect(summaries).toContainEqual({ course: 'c0', seats: 3, taken: 2 })
  expect(summaries).toHaveLength(19)
  expect(services[0].catalogue.position).toBeGreaterThan(stoppedAt)
  expect(failures).toEqual([])
})

it("contains the README's first code example, which prints the expected output", { timeout: 120_000 }, async () => {
  const home = join(import.meta.dirname, '..')
  const code = readFileSync(join(home, 'src', 'first-steps.ts'), 'utf8')
  const readme = readFileSync(join(home, '..', '..', 'README.md'), 'utf8')
  expect(/```ts\n(.*?)```/s.exec(readme)?.[1]).toBe(code)
  const nodes = cluster.urls.slice(0, 2).map((url) => `'${url}'`)
  const here = code.replace(/nodes: \[.*?\]/, `nodes: [${nodes.join(', ')}]`)
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module-typescript', '--eval', here], {
    cwd: home,
    timeout: 60_000, // the program ends on its own
  })
  expect(stdout.split('\n')).toEqual([
    'ada enrolled',
    'grace enrolled',
    'barbara full',
    expect.stringMatching(/^\d+n CourseOpened \{ seats: 2 \}$/),
    expect.stringMatching(/^\d+n StudentEnrolled \{ student: 'ada' \}$/),
    expect.stringMatching(/^\d+n StudentEnrolled \{ student: 'grace' \}$/),
    '',
  ])
})

it('explains what is wrong with a request', { timeout: 60_000 }, async () => {
  expect(await put('/courses/x', { seats: 0 })).toMatchObject({ status: 400, body: { code: 'bad_request' } })
  expect(await put('/courses/none/students/ada')).toMatchObject({ status: 404, body: { code: 'not_opened' } })
  expect(await put('/courses/c1', { seats: 4 })).toMatchObject({ status: 409, body: { code: 'opened_otherwise' } })
  expect(await put('/courses/%E0')).toMatchObject({ status: 400, body: { code: 'bad_request' } })
  expect(await put('/somewhere')).toMatchObject({ status: 404, body: { code: 'no_such_route' } })
})

function serve(name: string): Promise<Service> {
  return startService({
    nodes: cluster.urls,
    database: join(folder, name),
    port: 0,
    send: async (letter) => void letters.push(letter),
    onFailure: (error) => failures.push(error),
  })
}

let turn = 0

async function put(path: string, body?: unknown, service?: Service): Promise<{ status: number; body: unknown }> {
  const { url } = service ?? services[turn++ % 2]!
  const response = await fetch(`${url}${path}`, { method: 'PUT', ...(body !== undefined && { body: JSON.stringify(body) }) })
  return { status: response.status, body: await response.json() }
}

/** Repeats the request after a 503, as a caller would, because the outcome is unknown. */
async function putUntilAnswered(path: string): Promise<number> {
  for (;;) {
    const { status } = await put(path)
    if (status !== 503) return status
  }
}

async function courses(url: string): Promise<unknown[]> {
  return ((await (await fetch(`${url}/courses`)).json()) as { courses: unknown[] }).courses
}

async function enrolledIn(course: string): Promise<string[]> {
  await using client = connect<CourseEvent>({ nodes: cluster.urls })
  const students: string[] = []
  for await (const event of client.readStream(streamOf(course))) if (event.type === 'StudentEnrolled') students.push(event.data.student)
  return students
}
