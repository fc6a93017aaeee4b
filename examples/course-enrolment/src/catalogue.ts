/**
 * A projection: a list of all courses and how many seats are taken. No single stream has this list, so the projection
 * follows the streams of all courses, and keeps the list in a table. The list may lag slightly behind the store.
 *
 * Each event changes the table and the saved checkpoint in one transaction. After a restart, the projection continues
 * from the checkpoint, so every event is counted exactly once.
 */
import { DatabaseSync } from 'node:sqlite'
import type { Client, RecordedEvent } from '@synod/client'
import { category, courseOf, type CourseEvent } from './course-event.ts'

export interface CourseSummary {
  readonly course: string
  readonly seats: number
  readonly taken: number
}

export class Catalogue {
  readonly #database: DatabaseSync
  #position = 0n

  constructor(file: string) {
    this.#database = new DatabaseSync(file)
    this.#database.exec(`
      PRAGMA journal_mode = WAL;
      CREATE TABLE IF NOT EXISTS courses (course TEXT PRIMARY KEY, seats INTEGER, taken INTEGER);
      CREATE TABLE IF NOT EXISTS progress (id INTEGER PRIMARY KEY CHECK (id = 1), checkpoint TEXT);
    `)
  }

  list(): CourseSummary[] {
    return this.#database.prepare('SELECT * FROM courses ORDER BY course').all() as unknown as CourseSummary[]
  }

  /** The course list reflects all events up to this position. Compare it with an append's position. */
  get position(): bigint {
    return this.#position
  }

  /** Follows the streams until the signal aborts, and then rejects with the abort reason. */
  async follow(client: Client<CourseEvent>, signal: AbortSignal, onCaughtUp: () => void): Promise<void> {
    const saved = this.#database.prepare('SELECT checkpoint FROM progress').get()
    const after = saved?.['checkpoint'] as string | undefined
    const save = this.#database.prepare('INSERT OR REPLACE INTO progress VALUES (1, ?)')
    for await (const message of client.subscribe({ after, filter: { categories: [category] }, signal })) {
      this.#database.exec('BEGIN')
      if (message.kind === 'event') this.#apply(message.event)
      save.run(message.checkpoint)
      this.#database.exec('COMMIT')
      this.#position = message.kind === 'event' ? message.event.position : message.position
      if (message.kind === 'caughtUp') onCaughtUp()
    }
  }

  close(): void {
    this.#database.close()
  }

  #apply({ stream, type, data }: RecordedEvent<CourseEvent>): void {
    const course = courseOf(stream)
    if (type === 'CourseOpened') {
      this.#database.prepare('INSERT OR REPLACE INTO courses VALUES (?, ?, 0)').run(course, data.seats)
    } else if (type === 'StudentEnrolled' || type === 'StudentWithdrew') {
      const change = type === 'StudentEnrolled' ? 1 : -1
      this.#database.prepare('UPDATE courses SET taken = taken + ? WHERE course = ?').run(change, course)
    }
  }
}
