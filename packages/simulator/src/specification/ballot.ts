/**
 * The specification does not use the cores' ballot functions, because it could not detect a bug in shared code. This
 * file must import only types, because it is loaded before faults are planted (see `Core.load`).
 */
import type { Ballot } from '@synod/consensus-paxos'

export function sameBallot(left: Ballot, right: Ballot): boolean {
  return left.round === right.round && left.node === right.node && left.boot === right.boot
}

/** Orders ballots by round, then node, then boot. */
export function compareBallots(left: Ballot, right: Ballot): number {
  if (left.round !== right.round) return left.round - right.round
  if (left.node !== right.node) return left.node < right.node ? -1 : 1
  return left.boot - right.boot
}

export function ballotText({ round, node, boot }: Ballot): string {
  return `${round}.${node}.${boot}`
}
