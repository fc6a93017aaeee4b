/**
 * The commands that are stored in the log. A command contains everything that its SQL statement may depend on, so that
 * all nodes use the same values.
 */
import { randomUUID } from 'node:crypto'
import type { Envelope } from '@synod/log'

export type Value = string | number | null

export interface Command {
  readonly sql: string
  readonly parameters: readonly Value[]
  /** The time that the statement sees as "now", in milliseconds since 1970. */
  readonly time: number
  /** Determines the results of `random()`. */
  readonly seed: string
}

export function encodeCommand(sql: string, parameters: readonly Value[]): Envelope {
  const body = JSON.stringify({ sql, parameters, time: Date.now(), seed: randomUUID() } satisfies Command)
  return { version: 1, principal: '', body: Buffer.from(body), blobs: [] }
}

export function decodeCommand({ version, body }: Envelope): Command {
  if (version !== 1) throw new Error(`a command has version ${version}, but this build only knows version 1: start a newer build`)
  return JSON.parse(Buffer.from(body).toString()) as Command
}
