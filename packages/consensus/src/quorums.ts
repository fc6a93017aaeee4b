/**
 * Quorums are the sets of members that are sufficient for a decision. In Lamport's Paxos, any two quorums have a member
 * in common. In fact, it is enough that every phase-1 quorum has a member in common with every phase-2 quorum (Howard,
 * Malkhi and Spiegelman, "Flexible Paxos: Quorum intersection revisited", 2016).
 */
import type { NodeId } from '@synod/codec'

export interface Quorums {
  readonly members: readonly NodeId[]
  phase1(nodes: ReadonlySet<NodeId>): boolean
  phase2(nodes: ReadonlySet<NodeId>): boolean
  /** Throws a QuorumError if two quorums that must intersect have no member in common. */
  check(): void
}

/** Classic quorums, and the quorums of fast rounds (Lamport, "Fast Paxos", 2006). */
export interface FastQuorums extends Quorums {
  fast(nodes: ReadonlySet<NodeId>): boolean
}

export class QuorumError extends Error {
  readonly code = 'quorums_do_not_meet'
  override readonly name = 'QuorumError'
}

/** Every majority is a quorum for both phases. */
export function majority(members: readonly NodeId[]): Quorums {
  const size = Math.floor(members.length / 2) + 1
  // @fault acknowledge-at-a-minority
  return bySize(members, size, size)
}

/**
 * Creates quorums by size: any set with at least `phase1Size` members is a phase-1 quorum, and likewise for phase 2.
 * `check()` refuses sizes that are too small.
 */
export function bySize(members: readonly NodeId[], phase1Size: number, phase2Size: number): Quorums {
  const counted = (nodes: ReadonlySet<NodeId>): number => members.reduce((sum, member) => sum + (nodes.has(member) ? 1 : 0), 0)
  const quorums: Quorums = {
    members,
    phase1: (nodes) => counted(nodes) >= phase1Size,
    phase2: (nodes) => counted(nodes) >= phase2Size,
    check: () => checkIntersection(quorums),
  }
  return quorums
}

/**
 * Uses majorities as classic quorums, together with the smallest fast quorums that are safe: 3 of 3 members, 3 of 4, 4
 * of 5, 6 of 7.
 */
export function majorityAndFast(members: readonly NodeId[]): FastQuorums {
  const classicSize = Math.floor(members.length / 2) + 1
  // @fault fast-quorum-too-small
  return classicAndFast(members, classicSize, Math.floor(members.length - classicSize / 2) + 1)
}

/**
 * Creates quorums by size: any set with at least `classicSize` members is a classic quorum, and any set with at least
 * `fastSize` members is a fast quorum. `check()` refuses sizes that are too small for fast rounds.
 */
export function classicAndFast(members: readonly NodeId[], classicSize: number, fastSize: number): FastQuorums {
  const fast = bySize(members, fastSize, fastSize)
  const quorums: FastQuorums = {
    ...bySize(members, classicSize, classicSize),
    fast: (nodes) => fast.phase2(nodes),
    // @fault fast-quorums-unchecked
    check: () => checkFastIntersection(quorums),
  }
  return quorums
}

const membersMax = 15

/**
 * Throws a QuorumError if a phase-1 and a phase-2 quorum have no common member. Tries every set of members, so at most
 * 15 members are allowed.
 */
export function checkIntersection(quorums: Quorums): void {
  const { members } = quorums
  if (members.length === 0 || members.length > membersMax)
    throw new QuorumError(`a cluster can have 1 to ${membersMax} members, not ${members.length}`)
  if (new Set(members).size !== members.length) throw new QuorumError(`a member is named twice: ${members.join(', ')}`)
  if (!quorums.phase1(new Set(members)) || !quorums.phase2(new Set(members)))
    throw new QuorumError('even all members together are not a quorum')
  const subset = (mask: number): Set<NodeId> => new Set(members.filter((_, bit) => (mask & (1 << bit)) !== 0))
  const all = 2 ** members.length - 1
  for (let mask = 0; mask <= all; mask++) {
    // Every superset of a quorum is also a quorum. So if some phase-2 quorum lies entirely outside a phase-1 quorum,
    // all the outside members together are a phase-2 quorum too. It is enough to check that one set.
    const first = subset(mask)
    const rest = subset(all & ~mask)
    // @fault quorums-unchecked
    if (quorums.phase1(first) && quorums.phase2(rest))
      throw new QuorumError(`{${[...first].join(', ')}} for phase 1 and {${[...rest].join(', ')}} for phase 2 have no common member`)
  }
}

/**
 * Checks that each classic quorum has a member in common with every other classic quorum, and with the intersection of
 * any two fast quorums. Otherwise, a classic round could find two values that may both have been chosen ("Fast Paxos",
 * section 2.2).
 */
export function checkFastIntersection(quorums: FastQuorums): void {
  checkIntersection(quorums)
  const { members } = quorums
  const subset = (mask: number): NodeId[] => members.filter((_, bit) => (mask & (1 << bit)) !== 0)
  const all = 2 ** members.length - 1
  const isFast = Array.from({ length: all + 1 }, (_, mask) => quorums.fast(new Set(subset(mask))))
  if (!isFast[all]) throw new QuorumError('even all members together are not a fast quorum')
  for (let classic = 1; classic <= all; classic++) {
    if (!quorums.phase1(new Set(subset(classic)))) continue
    // Look for two fast quorums that have no common member within this classic quorum. It is enough to check the
    // largest possible pairs: both quorums contain all members outside the classic quorum, and each member of the
    // classic quorum belongs to one of them.
    const others = all & ~classic
    for (let part = classic; part >= 0; part = part === 0 ? -1 : (part - 1) & classic) {
      const [one, other] = [others | part, others | (classic & ~part)]
      if (isFast[one] && isFast[other]) {
        const [q, f, g] = [classic, one, other].map((mask) => `{${subset(mask).join(', ')}}`)
        throw new QuorumError(`the quorum ${q} and the fast quorums ${f} and ${g} have no member common to all three`)
      }
    }
  }
}
