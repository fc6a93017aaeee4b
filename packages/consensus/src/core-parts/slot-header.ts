import { ByteReader, type Bytes, ByteWriter, MalformedError, type NodeId } from '@synod/codec'
import { readBallot, writeBallot, type Ballot } from './ballot.ts'

/** The state of an acceptor for one slot, without the entry. */
export interface SlotHeader {
  readonly promised: Ballot
  /**
   * The ballot under which the entry was accepted, or `noBallot` if nothing was accepted. With `noBallot`, the entry is
   * either empty or a decision that this node has learned.
   */
  readonly accepted: Ballot
  /** Whether the entry is known to be decided. */
  readonly decided: boolean
}

const version = 1

/** header = version u8 · decided u8 · promised ballot · accepted ballot */
export function encodeSlotHeader(header: SlotHeader, members: readonly NodeId[]): Bytes {
  const writer = new ByteWriter(40)
  writer.u8(version).bool(header.decided)
  writeBallot(writer, header.promised, members)
  writeBallot(writer, header.accepted, members)
  return writer.finish()
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeSlotHeader(bytes: Bytes, members: readonly NodeId[]): SlotHeader {
  const reader = new ByteReader(bytes)
  const format = reader.u8()
  if (format !== version)
    throw new MalformedError(`a Paxos slot header has version ${format}, but this build only knows version ${version}`)
  const decided = reader.bool()
  const header = { decided, promised: readBallot(reader, members), accepted: readBallot(reader, members) }
  reader.end()
  return header
}
