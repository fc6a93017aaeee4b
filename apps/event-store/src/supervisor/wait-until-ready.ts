/**
 * Decides when `start` prints `ready`. At least one node must be serving, which requires a quorum. Every other node
 * must be either serving or unable to serve. A node is unable to serve if its store is wiped, foreign or diverged, if
 * it has no vote, or if its process will not be started again. While `start` waits, it reports the state of each node
 * that is not ready yet.
 */
import type { NodePasses } from '../node/access/node-passes.ts'
import { describeNode } from '../node/ask-node.ts'
import { pause, systemScheduler } from '@synod/scheduler'

export interface AwaitedNode {
  readonly id: string
  readonly url: string
  /** The reason why the process is permanently down. Undefined if it is running or will be restarted. */
  readonly over: string | undefined
}

export interface WaitUntilReadyOptions {
  readonly nodes: readonly AwaitedNode[]
  /** Issues the signed tokens that authenticate the status requests. Needed if the nodes require authentication. */
  readonly passes?: Pick<NodePasses, 'issue'> | undefined
  readonly signal: AbortSignal
  /** Reports progress to the user. */
  readonly report: (message: string) => void
  /**
   * How often to report the nodes that are not ready, each with the reason that it gives. A node is reported again only
   * if its state or its reason has changed. Defaults to 15,000.
   */
  readonly slowMilliseconds?: number
}

const pollMilliseconds = 100
const answerMillisecondsMax = 1_000
/**
 * How long a node may stay in the state `learning` before it counts as a node without a vote. A member that was down
 * while the cluster changed learns the new configuration within this time, and then serves again.
 */
const learningMilliseconds = 3_000
/** States that a node does not leave on its own. */
const stuckStates: ReadonlySet<string> = new Set(['wiped', 'foreign', 'diverged'])

/**
 * Resolves when at least one node is serving, and every other node is either serving or unable to serve. Also resolves
 * if no process is left, or if the signal aborts.
 */
export async function waitUntilReady({ nodes, passes, signal, report, slowMilliseconds = 15_000 }: WaitUntilReadyOptions): Promise<void> {
  const quorumSize = Math.floor(nodes.length / 2) + 1
  const ready = new Set<AwaitedNode>()
  const learningSince = new Map<AwaitedNode, number>()
  const reported = new Map<string, string>()
  const reportOnce = (about: string, message: string): void => {
    if (reported.get(about) === message) return
    reported.set(about, message)
    report(message)
  }
  let slowAt = performance.now() + slowMilliseconds
  while (!signal.aborted && nodes.some(({ over }) => over === undefined)) {
    const unready = nodes.filter((node) => !ready.has(node))
    const answers = await Promise.all(
      unready.map(async ({ id, url }) => describeNode(url, answerMillisecondsMax, { token: await passes?.issue(id) })),
    )
    const isSlow = performance.now() > slowAt
    if (isSlow) slowAt = performance.now() + slowMilliseconds
    const excluded: string[] = []
    let learners = 0
    for (const [index, node] of unready.entries()) {
      const { state, why = 'no reason given' } = answers[index] ?? { state: 'unreachable', why: 'it does not answer yet; see its node.log' }
      if (state === 'serving') {
        ready.add(node)
        reportOnce(node.id, `${node.id} is ready`)
      } else if (stuckStates.has(state)) {
        excluded.push(node.id)
        reportOnce(node.id, `${node.id} takes no part. It is ${state}: ${why}`)
      } else if (node.over !== undefined) excluded.push(node.id)
      else if (state === 'learning' && hasLearnedTooLong(learningSince, node)) {
        learners++
        reportOnce(node.id, `${node.id} has no vote: ${why}`)
      } else if (isSlow) reportOnce(node.id, `${node.id} is not ready. It is ${state}: ${why}`)
    }
    if (ready.size > 0 && ready.size + excluded.length + learners === nodes.length) return
    if (ready.size === 0 && nodes.length - excluded.length < quorumSize) {
      reportOnce(
        '',
        `no quorum is possible: ${quorumSize} of ${nodes.length} nodes are needed, and ${excluded.join(', ')} cannot take part. ` +
          `Nothing can be appended until these problems are solved. ` +
          `If their databases are lost for good, docs/reconfiguration.md says how the remaining nodes can continue`,
      )
    }
    await pause(systemScheduler, pollMilliseconds, signal)
  }
}

/** Returns whether the node has been in the state `learning` for long enough to count as a node without a vote. */
function hasLearnedTooLong(since: Map<AwaitedNode, number>, node: AwaitedNode): boolean {
  const begun = since.getOrInsertComputed(node, () => performance.now())
  return performance.now() - begun > learningMilliseconds
}
