/**
 * Replaces a node's whole disk, including the journal, with an older copy while the other nodes keep running. This is
 * what happens when a machine is restored from a disk snapshot. Nothing on the disk shows that it is an old copy, so
 * the other members have to tell the node. The node must start a new incarnation of its storage and get its vote back
 * without help.
 */
import { requireServing, returnMsMax } from './liveness.ts'
import type { Run } from './run.ts'

export async function restoreCopy(run: Run): Promise<void> {
  const { plan, world, asked, trace, tally, violations, onViolation } = run
  // Consider only the nodes that clients use. Other nodes may be voters too, but they may still be stopped.
  const voters = run.random.named('copy').shuffled(asked.nodes.filter((node) => node.hasVote))
  const [node, ...others] = voters
  if (!plan.restoresCopy || violations.length > 0 || node === undefined) return
  if (others.length * 2 <= run.latest.configuration.voters.length) return
  const [disk, restoreReadSide] = [node.disk.copy(), node.readDisk.copy()]
  // Restart the node after making the copy. The other members will know about this restart, but the copy has no record
  // of it. That difference later shows the node that its disk is an old copy.
  node.crash('started again')
  if (!(await requireServing(run, voters, 'after a crash'))) return
  node.isKeptUp = false
  node.crash('restored')
  // While the node is down, the other nodes decide the entries that it voted for before the crash.
  asked.nodes = others
  if (!(await requireServing(run, others, `without ${node.id}`))) return
  trace.add('world', 'restore', node.id)
  tally.add('copies restored')
  node.setBack(disk)
  // Do not always restore the read side. It may be in another database, which the restore did not affect.
  if (run.random.named('read side of the copy').chance(0.7)) restoreReadSide()
  const { incarnation } = node.disk
  node.isKeptUp = true
  node.start()
  const isBack = (): boolean => node.disk.incarnation !== incarnation && node.hasVote
  if (!(await world.runUntil(() => isBack() || violations.length > 0, returnMsMax)))
    onViolation({
      kind: 'liveness',
      message: `${node.id} started with an older copy of its whole disk, but did not notice it within ${returnMsMax} ms`,
    })
  if (violations.length > 0) return
  asked.nodes = voters
  await requireServing(run, voters, `after ${node.id} was restored`)
  for (const reader of run.readers) reader.speedUp()
}
