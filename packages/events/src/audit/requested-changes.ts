/**
 * Reads the commands in the log to find out who requested which change. A command is in the log even if it was refused
 * when it was applied, for example because a stream was not at its expected revision.
 */
import { recordTimeOf } from '@synod/event-record'
import type { AppliedEntry, Slot } from '@synod/log'
import { readCommand, type DecodedCommand } from './read-command.ts'

export const requestedActions = [
  'append',
  'setMetadata',
  'delete',
  'tombstone',
  'putGroup',
  'deleteGroup',
  'replayGroup',
  'setLimits',
  'forget',
  'changeCluster',
] as const

export interface RequestedChange {
  readonly slot: Slot
  /**
   * The time in milliseconds since 1970. An append has the time of its own events. Any other change has the time of the
   * last event or tick before it. Undefined if the given entries have no event or tick before the change.
   */
  readonly time?: number
  /** The name of whoever requested the change. Empty if it is not known. */
  readonly principal: string
  readonly action: (typeof requestedActions)[number]
  /** The names of the streams, the group or the subject that the change affects. */
  readonly names: readonly string[]
}

/** Returns the changes in these entries, which must be in ascending order. Only one entry is in memory at a time. */
export async function requestedChanges(entries: AsyncIterable<AppliedEntry>): Promise<RequestedChange[]> {
  const changes: RequestedChange[] = []
  let time: number | undefined
  for await (const { slot, entry } of entries) {
    if (entry.kind === 'seal')
      changes.push({ slot, ...(time !== undefined && { time }), principal: '', action: 'changeCluster', names: [] })
    if (entry.kind !== 'commands') continue
    for (const envelope of entry.commands) {
      const command = readCommand(envelope)
      const [record] = envelope.blobs
      if (record !== undefined) time = recordTimeOf(record)
      else if (command?.kind === 'tick') time = command.body.wall
      const change = command && changeOf(command)
      if (change !== undefined) changes.push({ slot, ...(time !== undefined && { time }), principal: envelope.principal, ...change })
    }
  }
  return changes
}

function changeOf({ kind, body }: DecodedCommand): Pick<RequestedChange, 'action' | 'names'> | undefined {
  switch (kind) {
    case 'append':
      return { action: 'append', names: [...new Set(body.writes.map(({ stream }) => stream))] }
    case 'retention':
      return { action: body.op, names: [body.stream] }
    case 'subject':
      return body.op === 'forget' ? { action: 'forget', names: [body.subject] } : undefined
    case 'limits':
      return { action: 'setLimits', names: [] }
    case 'group':
      // All other group commands are sent by the nodes themselves.
      if (body.kind !== 'put' && body.kind !== 'delete' && body.kind !== 'replay') return undefined
      return { action: `${body.kind}Group`, names: [body.group] }
    case 'tick':
      return undefined
  }
}
