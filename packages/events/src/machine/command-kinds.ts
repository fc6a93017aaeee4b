/**
 * The state machine's commands. Each command's body begins with its kind, as a u8. The rest of the body is defined by
 * the `CommandPart` that handles this kind. If this build does not know a command's version or kind, the node stops: a
 * command is never skipped.
 */
import { ByteReader, ByteWriter, MalformedError } from '@synod/codec'
import type { CommandAt, Envelope } from '@synod/log'
import type { Verdict } from './verdict.ts'

/** The version in the envelope of every command. */
export const commandVersion = 1

/**
 * The number that identifies each kind of command. The numbers are stored in logs, so their meaning must never change.
 */
export const commandKinds = {
  append: 1,
  /** Changes a stream's metadata, or deletes the stream. */
  retention: 2,
  /** Reports a node's clocks and progress. */
  tick: 3,
  /** Changes the state of a consumer group. */
  group: 4,
  /** Sets the limits on events, requests and names. */
  limits: 5,
  /** Chooses the keys for personal data, and forgets subjects. */
  subject: 6,
} as const

export type CommandKind = keyof typeof commandKinds

const names = new Map<number, CommandKind>(Object.entries(commandKinds).map(([name, kind]) => [kind, name as CommandKind]))

/** Returns a writer for a command's body, with the kind already written. */
export function kindWriter(kind: CommandKind, bytes = 64): ByteWriter {
  return new ByteWriter(bytes).u8(commandKinds[kind])
}

/** Returns undefined for a command that this build does not know. The state machine then halts. */
export function commandKind({ version, body }: Pick<Envelope, 'version' | 'body'>): CommandKind | undefined {
  return /* @fault known-command-versions */ version === commandVersion ? names.get(body[0] ?? 0) : undefined
}

/**
 * Returns a reader that begins after the kind. Throws a MalformedError if the kind is missing, or if there are
 * unexpected blobs.
 */
export function kindReader({ body, blobs }: Pick<Envelope, 'body' | 'blobs'>): ByteReader {
  const reader = new ByteReader(body)
  if (reader.u8() !== commandKinds.append && blobs.length > 0)
    throw new MalformedError(`${blobs.length} events in a command that is not an append`)
  return reader
}

/**
 * A part of the state machine. It consists of the commands of one kind, the state that they change, and the rules for
 * changing it. All parts hand their changes to the same `SlotBuilder`. A part may use the state of another: for
 * example, an append asks the retention part which events are hidden. As in the whole state machine, a verdict depends
 * only on the commands that were applied before it, in log order.
 */
export interface CommandPart<C> {
  /** Loads this part's state from the read side. The commands after the last flush will be applied next. */
  open?(): Promise<void>
  /**
   * Decodes a command's body, starting after the kind. Throws a MalformedError if the body is invalid. Every node must
   * reject exactly the same bodies.
   */
  decode(reader: ByteReader, blobs: number): C
  /**
   * Returns the names of all streams whose state is needed to apply the command, including streams that are already in
   * memory. A part that never needs a stream's state omits this method.
   */
  streamsOf?(command: C): Iterable<string>
  /**
   * Fetches data that this node must have when the command is applied, such as encryption keys. The data must not
   * affect any verdict. Returns undefined if there is nothing to wait for.
   */
  prepare?(command: C): Promise<void> | undefined
  /** Applies a command and returns its verdict. Must be synchronous, and must return a verdict for every command. */
  judge(envelope: Envelope, command: C, at: CommandAt): Verdict
}
