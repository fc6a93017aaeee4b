/**
 * Compares the retention changes that clients made with the changes in the model. The model must contain each
 * acknowledged change exactly as it was requested, and every later linearizable read must see its effect.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Consistency } from '@synod/event-record'
import type { HistoryOperation } from './history.ts'
import type { QueryOperation } from './queries.ts'
import type { StreamChange } from './retention-model.ts'
import type { Violation } from './violation.ts'

export interface RetentionOperation {
  readonly client: string
  readonly call: number
  readonly returned: number
  readonly op: StreamChange['op'] | 'metadata'
  readonly consistency?: Consistency
  readonly stream: string
  /** The metadata that was set or read. It is empty for a deletion. */
  readonly metadata: object
  readonly version: number
  readonly state: string
}

/**
 * Checks retention operations, reads and queries against the changes in the model. Each of the `operations` must have
 * an answer that includes a version number.
 */
export function checkRetention(
  operations: readonly RetentionOperation[],
  reads: readonly (HistoryOperation | QueryOperation)[],
  changesOf: (stream: string) => readonly StreamChange[],
): Violation[] {
  const violations: Violation[] = []
  const addViolation = (message: string): void => void violations.push({ kind: 'retention', message })
  for (const operation of operations) {
    const { client, call, op, stream, metadata, version, state, consistency } = operation
    const who = `${op} of ${stream} by ${client} at ${call}`
    const made = changesOf(stream)[version - 1]
    const change = made && { ...made, metadata: asAnswered(made.metadata) }
    const isRead = op === 'metadata'
    if (change === undefined ? !isRead || version > 0 || Object.keys(metadata).length > 0 : !isDeepStrictEqual(metadata, change.metadata))
      addViolation(`${who} was answered with version ${version} and ${JSON.stringify(metadata)}; the log says ${JSON.stringify(change)}`)
    else if (change !== undefined && !isRead && ((change.op !== op && change.state !== 'deleted') || change.state !== state))
      addViolation(`${who} was answered with version ${version} ${state}; the log says ${JSON.stringify(change)}`)
    const known = consistency === 'local' ? 0 : versionBefore(operations, stream, call)
    if (version < known) addViolation(`${who} was answered with version ${version}, but version ${known} was acknowledged before`)
  }
  for (const read of reads) {
    if (!('events' in read) || read.consistency !== 'linearizable') continue
    const firstVisible = (stream: string): number => changesOf(stream)[versionBefore(operations, stream, read.call) - 1]?.first ?? 0
    const early = read.events?.find(({ stream, revision }) => revision < firstVisible(stream))
    if (early !== undefined)
      addViolation(
        `the read by ${read.client} at ${read.call} shows revision ${early.revision} of ${early.stream}, but ${firstVisible(early.stream)} was the first visible one`,
      )
  }
  return violations
}

/** The log stores a client's own metadata (`custom`) as JSON text, but the answer contains the parsed value. */
function asAnswered({ custom, ...rest }: StreamChange['metadata']): object {
  return custom === undefined ? rest : { ...rest, custom: JSON.parse(custom) as object }
}

/**
 * Returns the highest version number of the stream's retention settings that any client had received before the time
 * `call`.
 */
function versionBefore(operations: readonly RetentionOperation[], stream: string, call: number): number {
  return operations.reduce((most, other) => (other.stream === stream && other.returned < call ? Math.max(most, other.version) : most), 0)
}
