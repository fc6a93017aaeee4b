/**
 * Once the repaired quorum (liveness.ts) is serving again, a simulated operator changes the cluster, as `synod members`
 * and `synod switch` do. No more faults are injected, so each change must succeed within a time limit. After each
 * change, every node with a vote must be serving. This includes a node that lost its disk and was given a new vote.
 */
import { keyFetchTimeoutMs } from '@synod/events'
import type { Change } from '@synod/log'
import { requireServing, isMember, hasLostKeys, healNodes } from './liveness.ts'
import { logReadMs, type Run } from './run.ts'
import type { Random } from './world/random.ts'
import { changeText, drawSwitch } from './world/reconfigurer.ts'
import type { SimNode } from './world/sim-node.ts'

const changeMsMax = 20_000

export async function operate(run: Run): Promise<void> {
  const { plan, asked, reconfigurer, violations } = run
  if (plan.changesAfter === 0) return
  // Abandon the requests from the safety phase, because they could conflict with the changes below.
  reconfigurer.giveUp()
  const random = run.random.named('operator')
  for (let left = plan.changesAfter; left > 0 && violations.length === 0; left--) {
    const change = drawChange(run, random)
    await requireChange(run, random, change)
    if (violations.length > 0) return
    asked.nodes = run.nodes.filter((node) => node.hasVote)
    // Start all voters. A node may have become a voter during the safety phase, and may still be stopped.
    healNodes(run, asked.nodes)
    await requireServing(run, asked.nodes, `after ${changeText(change)}`)
  }
  // Make the readers reconnect, because some of them may be connected to a node that was removed.
  for (const reader of run.readers) reader.speedUp()
}

/**
 * Picks a random change that leaves a quorum of nodes with intact disks. If the change requires a node to lose its
 * disk or to move, this function does that first.
 */
function drawChange(run: Run, random: Random): Change {
  const { voters } = run.latest.configuration
  // Consider only the nodes that clients send requests to. Other nodes may be voters too, but they may be stopped.
  const serving = random.shuffled(run.asked.nodes.filter((node) => node.hasVote))
  const outside = random.shuffled(run.nodes.filter((node) => !node.hasVote))
  const [victim, away] = [serving[0]!, outside[0]]
  const isQuorumWithoutVictim = (voterCount: number): boolean => (serving.length - 1) * 2 > voterCount
  const mayMove = run.plan.faults.move > 0 && away === undefined && isQuorumWithoutVictim(voters.length)
  if (mayMove && random.chance(0.7)) return move(run, victim)
  if (away !== undefined && random.chance(0.7)) return admit(run, random, away)
  if (random.chance(0.4) && isQuorumWithoutVictim(voters.length)) {
    victim.wipe()
    return admit(run, random, victim)
  }
  if (random.chance(0.4) && voters.length > 1 && isQuorumWithoutVictim(voters.length - 1)) return { kind: 'remove', node: victim.id }
  return drawSwitch(random)
}

/**
 * Restarts the node at a new address, and returns the change that announces this address. The other nodes are not
 * restarted, so they have to learn the address from the log (docs/operating.md, "Changing an address").
 */
function move(run: Run, node: SimNode): Change {
  run.tally.add('movesAnnounced')
  run.network.move(node.id)
  node.crash('moved')
  // The moved node cannot reach the others yet, so the operator and the clients must ask another node.
  run.asked.nodes = run.asked.nodes.filter((other) => other !== node)
  return run.reconfigurer.addition(node.id)
}

/** Starts the node with its current disk, and returns a change that gives the node a vote. */
export function admit(run: Run, random: Random, node: SimNode): Change {
  healNodes(run, [...new Set([...run.asked.nodes, node])])
  return isMember(run, node.id) && random.chance(0.7) ? { kind: 'replace', node: node.id } : run.reconfigurer.addition(node.id)
}

/**
 * Asks randomly chosen nodes to make the change, until one of them succeeds. If that takes too long, it is a violation.
 */
export async function requireChange(run: Run, random: Random, change: Change): Promise<void> {
  const { world, asked, reconfigurer, tally, onViolation } = run
  const msMax = changeMsMax + joinMs(run, change)
  const until = world.now + msMax
  let isDone = false
  const ask = async (): Promise<void> => {
    while (!isDone && world.now < until) {
      const node = random.pick(asked.nodes)
      isDone = node.isUp && (await reconfigurer.ask(node, updated(run, change), until - world.now))
      if (!isDone) await world.sleep(100)
    }
  }
  void ask()
  tally.add('changes after the healing')
  if (await world.runUntil(() => isDone || run.violations.length > 0, msMax)) return
  const { epoch, voters } = run.latest.configuration
  const members = voters.map(({ node }) => node).join(' ')
  onViolation({ kind: 'liveness', message: `${changeText(change)} did not succeed within ${msMax} ms: epoch ${epoch}, ${members}` })
}

/**
 * Returns the additional time for a node that joins. Another node may have to read the log from a slow disk to send a
 * snapshot. The sender reads each page of the snapshot twice: first to hash it, and then to send it. The estimate
 * assumes one read per slot, because in some seeds a page contains only one or two slots. If the keys for personal data
 * are lost, the joining node also waits until its request for them times out.
 */
function joinMs(run: Run, { kind }: Change): number {
  return kind === 'add' || kind === 'replace' ? 2 * logReadMs(run) + (hasLostKeys(run) ? keyFetchTimeoutMs : 0) : 0
}

/**
 * Turns the replacement of a node into an addition if the node is no longer a member, because only a member can be
 * replaced. This happens if an earlier request to remove the node takes effect late.
 */
function updated(run: Run, change: Change): Change {
  const { reconfigurer } = run
  const isOvertaken = change.kind === 'replace' && reconfigurer.removalsRequested.has(change.node) && !isMember(run, change.node)
  return isOvertaken ? reconfigurer.addition(change.node) : change
}
