/**
 * A part of the state machine. It consists of the commands of one kind, the state that they change, and the rules for
 * changing it. All parts hand their changes to the same `SlotBuilder`. A part may use the state of another: for
 * example, an append asks the retention part which events are hidden. As in the machine as a whole, a verdict depends
 * only on the commands that were applied before it, in log order.
 */
import type { ByteReader } from '@synod/codec'
import type { CommandAt, Envelope } from '@synod/log'
import type { ReadSideMark } from '../read-side/read-side.ts'
import type { Verdict } from './verdict.ts'

export interface CommandPart<C> {
  /**
   * Loads this part's state from the read side, which has been flushed up to `mark`. The commands after the mark will
   * be applied next.
   */
  open?(mark: ReadSideMark): Promise<void>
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
  /**
   * Called after a flush. Everything up to `mark` is now in the read side, so the part can drop any data that it kept
   * in memory only because the data was unflushed.
   */
  flushed?(mark: ReadSideMark): void
}
