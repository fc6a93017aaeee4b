/**
 * Some clusters are upgraded while faults happen. An operator finishes the upgrade when the quorum serves again, one
 * node after another. Then the cluster must begin to use the new commands without help.
 */
import { demandServing } from './liveness.ts'
import { hasVote } from './operator.ts'
import type { Run } from './run.ts'
import { nextCommandVersion } from './world/next-build.ts'

const raiseMsMax = 20_000

export async function finishUpgrade(run: Run): Promise<void> {
  const { plan, world, nodes, asked, latest, violations, onViolation } = run
  if (!plan.upgrades || violations.length > 0) return
  // The stopped nodes run the next version when they start again.
  for (const node of nodes) if (!asked.nodes.includes(node)) node.upgrade()
  for (const node of asked.nodes) {
    if (!node.upgrade()) continue
    node.crash('upgraded')
    if (!(await demandServing(run, asked.nodes, `after ${node.id} was upgraded`))) return
  }
  // Paused voters do not answer, and the cluster has to wait for them before it can use the new commands.
  if (!latest.configuration.voters.every(({ node }) => asked.nodes.some((each) => each.id === node && hasVote(run, each)))) return
  const isRaised = (): boolean => latest.configuration.formats?.commands === nextCommandVersion
  if (await world.runUntil(() => isRaised() || violations.length > 0, raiseMsMax)) run.tally.add('upgrades finished')
  else onViolation({ kind: 'liveness', message: `every node was upgraded, but after ${raiseMsMax} ms the cluster uses the old formats` })
}
