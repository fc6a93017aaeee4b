/**
 * Replaces a node's whole disk, including the journal, with an older copy while the other nodes continue, as when a
 * snapshot of a machine is restored. Nothing on the disk reveals this, so the other members have to tell the node. The
 * node must start a new incarnation of its storage and get its vote back without help.
 */
import { demandServing, returnMsMax } from './liveness.ts'
import { hasVote } from './operator.ts'
import type { Run } from './run.ts'

export async function restoreCopy(run: Run): Promise<void> {
  const { plan, world, asked, trace, tally, violations, onViolation } = run
  // A node that got its vote only after the healing may still be stopped, so only the nodes that clients use are
  // considered.
  const voters = run.dice.named('copy').shuffled(asked.nodes.filter((node) => hasVote(run, node)))
  const [node, ...others] = voters
  if (!plan.restoresCopy || violations.length > 0 || node === undefined) return
  if (others.length * 2 <= run.latest.configuration.voters.length) return
  const [disk, restoreReadSide] = [node.disk.copy(), node.readDisk.copy()]
  // The node starts once more after the copy was made. The other members know of this start, but the copy does not.
  node.crash('started again')
  if (!(await demandServing(run, voters, 'after a crash'))) return
  node.isKeptUp = false
  node.crash('restored')
  // While the node is down, the others decide the entries that it has voted for.
  asked.nodes = others
  if (!(await demandServing(run, others, `without ${node.id}`))) return
  trace.add(world.now, 'world', 'restore', node.id)
  tally.add('copies restored')
  node.setBack(disk)
  restoreReadSide()
  const { incarnation } = node.disk
  node.isKeptUp = true
  node.start()
  const isBack = (): boolean => node.disk.incarnation !== incarnation && hasVote(run, node)
  if (!(await world.runUntil(() => isBack() || violations.length > 0, returnMsMax)))
    onViolation({
      kind: 'liveness',
      message: `${node.id} started with an older copy of its whole disk, but did not notice it within ${returnMsMax} ms`,
    })
  if (violations.length > 0) return
  asked.nodes = voters
  await demandServing(run, voters, `after ${node.id} was restored`)
  for (const reader of [...run.subscribers, ...run.consumers]) reader.hurry()
}
