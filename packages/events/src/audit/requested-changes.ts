/**
 * Reads the commands in the log to find out who requested which change. A command is in the log even if it was refused
 * when it was applied, for example because a stream was not at its expected revision.
 */
import { recordTimeOf } from '@synod/event-record'
import type { AppliedEntry, Envelope, Slot } from '@synod/log'
import { readAppendCommand } from '../append/append-command.ts'
import { readGroupCommand } from '../groups/group-command.ts'
import { commandKind, kindReader } from '../machine/command-kinds.ts'
import { readRetentionCommand } from '../retention/retention-command.ts'
import { readSubjectCommand } from '../subjects/subjects-part.ts'
import { readTick } from '../retention/tick-command.ts'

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
    for (const command of entry.commands) {
      time = timeOf(command) ?? time
      const change = changeOf(command)
      if (change !== undefined) changes.push({ slot, ...(time !== undefined && { time }), principal: command.principal, ...change })
    }
  }
  return changes
}

function timeOf(command: Envelope): number | undefined {
  const [record] = command.blobs
  if (record !== undefined) return recordTimeOf(record)
  return commandKind(command) === 'tick' ? readTick(kindReader(command)).wall : undefined
}

function changeOf(command: Envelope): Pick<RequestedChange, 'action' | 'names'> | undefined {
  const reader = kindReader(command)
  switch (commandKind(command)) {
    case 'append': {
      const { writes } = readAppendCommand(reader, command.blobs.length)
      return { action: 'append', names: [...new Set(writes.map(({ stream }) => stream))] }
    }
    case 'retention': {
      const { op, stream } = readRetentionCommand(reader)
      return { action: op, names: [stream] }
    }
    case 'subject': {
      const change = readSubjectCommand(reader)
      return change.op === 'forget' ? { action: 'forget', names: [change.subject] } : undefined
    }
    case 'limits':
      return { action: 'setLimits', names: [] }
    case 'group': {
      const change = readGroupCommand(reader)
      // All other group commands are sent by the nodes themselves.
      if (change.kind !== 'put' && change.kind !== 'delete' && change.kind !== 'replay') return undefined
      return { action: `${change.kind}Group`, names: [change.group] }
    }
    default:
      return undefined
  }
}
