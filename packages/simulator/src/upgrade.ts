/**
 * Some clusters are upgraded while faults are being injected. Once a quorum serves requests again, an operator finishes
 * the upgrade, one node after another. The cluster must then begin to use the next version's commands
 * (`world/next-build.ts`) on its own.
 */
import { requireServing } from './liveness.ts'
import type { Run } from './run.ts'
import { nextCommandVersion } from './world/next-build.ts'

const raiseMsMax = 20_000

export async function finishUpgrade(run: Run): Promise<void> {
  const { plan, world, nodes, asked, latest, violations, onViolation } = run
  if (!plan.upgrades || violations.length > 0) return
  // Nodes that are stopped will run the new version when they restart.
  for (const node of nodes) if (!asked.nodes.includes(node)) node.upgrade()
  for (const node of asked.nodes) {
    if (!node.upgrade()) continue
    node.crash('upgraded')
    if (!(await requireServing(run, asked.nodes, `after ${node.id} was upgraded`))) return
  }
  // Skip the check below if a voter is paused. A paused voter does not answer, and the cluster has to wait for it
  // before it can use the new commands.
  if (!latest.configuration.voters.every(({ node }) => asked.nodes.some((each) => each.id === node && each.hasVote))) return
  const isRaised = (): boolean => latest.configuration.formats?.commands === nextCommandVersion
  if (await world.runUntil(() => isRaised() || violations.length > 0, raiseMsMax)) run.tally.add('upgrades finished')
  else onViolation({ kind: 'liveness', message: `every node was upgraded, but after ${raiseMsMax} ms the cluster uses the old formats` })
}
