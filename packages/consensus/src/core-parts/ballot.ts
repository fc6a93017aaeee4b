import { type ByteReader, type ByteWriter, checked, MalformedError, type NodeId, type Shape, u53 } from '@synod/codec'
import type { Index } from '@synod/log'

/**
 * Identifies a round. A restarted node may forget which round numbers it has used, and choose one of them again. The
 * boot number ensures that the ballot is still unique. Ballots are ordered by `round`, then `node`, then `boot`.
 */
export interface Ballot {
  readonly round: number
  readonly node: NodeId
  readonly boot: number
}

/** Stands for "no ballot". It is lower than every ballot, and is the only value whose round is 0. */
export const noBallot: Ballot = { round: 0, node: '', boot: 0 }

/** Returns a negative number, zero or a positive number, as `sort` expects. */
export function compareBallots(left: Ballot, right: Ballot): number {
  if (left.round !== right.round) return left.round - right.round
  if (left.node !== right.node) return left.node < right.node ? -1 : 1
  return left.boot - right.boot
}

export function sameBallot(left: Ballot, right: Ballot): boolean {
  return compareBallots(left, right) === 0
}

/** Formats a ballot for traces and errors. */
export function ballotText(ballot: Ballot): string {
  return ballot.round === 0 ? 'none' : `${ballot.round}.${ballot.node}.${ballot.boot}`
}

/**
 * Encodes a ballot as: round u53 · member u16 · boot u53. If the round is 0, only the round is written. `member` is an
 * index into the members of the epoch.
 */
export function writeBallot(writer: ByteWriter, ballot: Ballot, members: readonly NodeId[]): void {
  writer.u53(ballot.round)
  if (ballot.round === 0) return
  writer.u16(members.indexOf(ballot.node)).u53(ballot.boot)
}

/** Throws a MalformedError if the bytes are invalid, or if the node is not a member. */
export function readBallot(reader: ByteReader, members: readonly NodeId[]): Ballot {
  const round = reader.u53()
  if (round === 0) return noBallot
  const member = reader.u16()
  const node = members[member]
  if (node === undefined) throw new MalformedError(`a ballot names member ${member}, but there are only ${members.length} members`)
  return { round, node, boot: reader.u53() }
}

/** The shape of a ballot that may be `noBallot`. */
export function anyBallot(members: readonly NodeId[]): Shape<Ballot> {
  return { write: (writer, ballot) => writeBallot(writer, ballot, members), read: (reader) => readBallot(reader, members) }
}

export function proposedBallot(members: readonly NodeId[]): Shape<Ballot> {
  return checked(anyBallot(members), ({ round }) => (round === 0 ? 'a ballot is missing' : undefined))
}

/** The shape of an index. Index 0 is malformed, because indexes begin at 1. */
export const slotIndex: Shape<Index> = checked(u53, (index) => (index === 0 ? 'index 0' : undefined))
