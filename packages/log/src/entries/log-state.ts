/**
 * The state of the log at a slot: the chain hash, and the table of executed entries. This state is saved periodically,
 * once the machine has flushed up to the same slot. On the next start, only the entries after that slot have to be
 * applied.
 */
import { ByteReader, ByteWriter, type Bytes } from '@synod/codec'
import { chainStart } from '../history/chain-hash.ts'
import { ExecutedEntries } from './executed-entries.ts'
import { LogError } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'

const version = 1

export class LogState {
  slot: Slot = 0
  hash: Bytes = chainStart
  readonly executed = new ExecutedEntries()

  encode(): Bytes {
    const writer = new ByteWriter().u8(version).u53(this.slot).raw(this.hash)
    this.executed.encode(writer)
    return writer.finish()
  }

  /** Throws a MalformedError if the bytes are invalid, or a LogError if they have another format version. */
  static decode(bytes: Bytes): LogState {
    const state = new LogState()
    const reader = new ByteReader(bytes)
    const format = reader.u8()
    if (format !== version)
      throw new LogError(
        'unknown_version',
        `the saved state of the log has version ${format}, but this build only knows version ${version}: start the build that saved it`,
      )
    state.slot = reader.u53()
    state.hash = reader.raw(chainStart.length)
    // @fault executed-entries-not-saved
    state.executed.decode(reader)
    reader.end()
    return state
  }
}
