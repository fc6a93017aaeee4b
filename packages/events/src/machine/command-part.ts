/**
 * A part of the machine: the commands of one kind, the state that they change, and the rules for changing it. Parts
 * share the streams and the slot's builder, and nothing else. As for the whole machine, a verdict depends on the
 * commands applied before, in log order, and on nothing else.
 */
import type { ByteReader } from '@synod/codec'
import type { CommandAt, Envelope } from '@synod/log'
import type { ReadSideMark } from '../read-side/read-side.ts'
import type { Verdict } from './verdict.ts'

export interface CommandPart<C> {
  /** Loads what was flushed up to the mark. The commands after it will be applied next. */
  open?(mark: ReadSideMark): Promise<void>
  /**
   * Decodes a body, starting after its kind. Throws a MalformedError, and does so for the same bytes on every node.
   */
  decode(reader: ByteReader, blobs: number): C
  /**
   * The streams whose state the verdict needs, whether or not it is in memory. Absent if this part's verdicts never
   * need a stream.
   */
  streamsOf?(command: C): Iterable<string>
  /**
   * Fetches data that does not affect any verdict, but that this node must have when the command is applied. Returns
   * undefined if there is nothing to wait for.
   */
  prepare?(command: C): Promise<void> | undefined
  /** Synchronous, and gives every command a verdict. */
  judge(envelope: Envelope, command: C, at: CommandAt): Verdict
  /**
   * Everything up to the mark is now in the read side, so data that was kept in memory only until this flush may be
   * dropped.
   */
  flushed?(mark: ReadSideMark): void
}
