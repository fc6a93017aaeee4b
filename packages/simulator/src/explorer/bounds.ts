import type { Mode } from '../cores/index.ts'

/** The bounds of an exploration. Everything within them is explored. */
export interface Bounds {
  readonly core: Mode
  readonly nodes: number
  /**
   * The number of nodes that begin rounds and are offered entries. These nodes come first in name order. The other
   * nodes only answer.
   */
  readonly proposers: number
  /**
   * The number of different entries. The first proposer is offered v1, the second one v2, and so on. After the last
   * value comes v1 again. For its next slot, and after a restart, a proposer is offered the next value.
   */
  readonly values: number
  /** The maximum number of rounds that all nodes together may begin, at any slots. */
  readonly ballots: number
  /** The maximum number of rounds that one node may begin. */
  readonly rounds: number
  readonly slots: number
  /** The maximum number of crashes of all nodes together. After a crash, the node restarts with what was durable. */
  readonly crashes: number
  /**
   * True if a write and the sending of the messages that wait for it are separate steps, so that a crash can come
   * between them.
   */
  readonly isApart: boolean
  /** True if phase-2 quorums are one node too small. The exploration must then find a violation. */
  readonly hasSmallQuorum: boolean
  /** The search gives up when it has found more states than this. */
  readonly statesMax: number
}

export const defaultStatesMax = 40_000_000

/** Formats the bounds as one line. */
export function boundsText(bounds: Bounds): string {
  const { core, nodes, proposers, values, ballots, rounds, slots, crashes } = bounds
  const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? '' : 's'}`
  return [
    core,
    `${counted(nodes, 'node')} (${counted(proposers, 'proposer')})`,
    `${counted(ballots, 'ballot')}${rounds < ballots ? ` (at most ${rounds} by each node)` : ''}`,
    counted(values, 'value'),
    counted(slots, 'slot'),
    crashes === 0 ? 'no crash' : `${crashes} ${crashes === 1 ? 'crash' : 'crashes'} with restart`,
    bounds.isApart ? 'write and send as two steps' : 'write and send as one step',
    ...(bounds.hasSmallQuorum ? ['phase-2 quorums that are one node too small'] : []),
  ].join(', ')
}
