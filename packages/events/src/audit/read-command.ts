import type { Envelope } from '@synod/log'
import { readAppendCommand, type AppendCommand } from '../append/append-command.ts'
import { readGroupCommand, type GroupCommand } from '../groups/group-command.ts'
import { readLimitsCommand, type LimitsCommand } from '../limits/cluster-limits.ts'
import { commandKind, kindReader, type CommandKind } from '../machine/command-kinds.ts'
import { readRetentionCommand, type RetentionCommand } from '../retention/retention-command.ts'
import { readTick, type Tick } from '../retention/tick-command.ts'
import { readSubjectCommand, type SubjectCommand } from '../subjects/subjects-part.ts'

/** The decoded body of each kind of command. */
export interface CommandBodies {
  readonly append: AppendCommand
  readonly retention: RetentionCommand
  readonly tick: Tick
  readonly group: GroupCommand
  readonly limits: LimitsCommand
  readonly subject: SubjectCommand
}

export type DecodedCommand = { [K in CommandKind]: { readonly kind: K; readonly body: CommandBodies[K] } }[CommandKind]

/**
 * Decodes a command without applying it, for tools that read a log. Returns undefined if this build does not know the
 * command's version or kind. Throws a MalformedError if the body is invalid.
 */
export function readCommand(envelope: Envelope): DecodedCommand | undefined {
  const kind = commandKind(envelope)
  if (kind === undefined) return undefined
  const reader = kindReader(envelope)
  switch (kind) {
    case 'append':
      return { kind, body: readAppendCommand(reader, envelope.blobs.length) }
    case 'retention':
      return { kind, body: readRetentionCommand(reader) }
    case 'tick':
      return { kind, body: readTick(reader) }
    case 'group':
      return { kind, body: readGroupCommand(reader) }
    case 'limits':
      return { kind, body: readLimitsCommand(reader) }
    case 'subject':
      return { kind, body: readSubjectCommand(reader) }
  }
}
