import type { Mode } from '../cores/index.ts'

/** The bounds of an exploration. Everything within them is explored. */
export interface Bounds {
  readonly core: Mode
  readonly nodes: number
  /**
   * The number of proposers: the nodes that begin rounds and are offered entries. They are the first nodes in name
   * order. The other nodes only respond to messages.
   */
  readonly proposers: number
  /**
   * The number of distinct values (v1, v2, …) that are offered as entries. The first proposer starts with v1, the
   * second with v2, and so on. A proposer moves on to the next value with each offer. Each restart shifts its first
   * value by one: a proposer that started with v1 starts with v2 after a restart. After the last value comes v1 again.
   */
  readonly values: number
  /** The maximum number of rounds that may be started, summed over all nodes and slots. */
  readonly ballots: number
  /** The maximum number of rounds that one node may begin. */
  readonly rounds: number
  readonly slots: number
  /** The maximum number of crashes, summed over all nodes. After a crash, a node restarts from its durable data. */
  readonly crashes: number
  /**
   * True if completing a write and sending the messages that wait for it are two separate steps. A crash can then
   * happen between the two.
   */
  readonly splitsSyncAndSend: boolean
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
    bounds.splitsSyncAndSend ? 'write and send as two steps' : 'write and send as one step',
    ...(bounds.hasSmallQuorum ? ['phase-2 quorums that are one node too small'] : []),
  ].join(', ')
}
