/** Finds out why no node accepts appends. If the cluster still accepts appends, reports the nodes that are missing. */
import { noQuorumReason } from '@synod/log'
import { quoteForShell } from '../../quote-for-shell.ts'
import { step, type Finding, type Step } from './finding.ts'
import { hasBrokenEpoch, isSilent, type ObservedCluster, type ObservedNode } from './observe-cluster.ts'
import { listed, type Site } from './site.ts'

/** States in which a node has no valid store or no vote, so starting it does not help. */
const lostStates = new Set(['wiped', 'foreign', 'diverged', 'learning'])
const askAgain = 'Then run the doctor again.'
const journalFirst = step(
  `If a node was started without its journal and you still have that journal, restart the node with it. ${askAgain}`,
)
const otherCausesFirst = step('First check whether the nodes report another problem above, or the doctor lists one below. If so, fix it.')

export function quorumFindings(cluster: ObservedCluster, site: Site): readonly Finding[] {
  const { nodes } = cluster
  const down = nodes.filter((node) => isSilent(node) && node.connectedTo === undefined)
  // If an external service such as JetStream makes entries durable, a node accepts appends without the others.
  const quorumSize = hasExternalDurability(cluster) ? 1 : quorumSizeOf(nodes)
  // Count the running nodes instead of trusting their state: a node still reports that it is serving for a few seconds
  // after its peers are gone.
  const isEnough = nodes.length - down.length >= quorumSize
  // If a node is still starting, it is too early to say that there is no quorum.
  if (isEnough && (isAnyActive(nodes) || nodes.some(({ state }) => state === 'starting')))
    return down.map((node) => nodeDown(node, nodes, quorumSize, site))
  return [noQuorum(cluster, site)]
}

/** Whether the epoch is broken on so many nodes that the remaining ones cannot continue it. */
export function isEpochLost(cluster: ObservedCluster): boolean {
  const { nodes } = cluster
  const intact = nodes.filter((node) => !hasBrokenEpoch(node) && !lostStates.has(node.state))
  // With external durability, every node stops as soon as it hears from a node whose epoch is broken.
  return nodes.some(hasBrokenEpoch) && (hasExternalDurability(cluster) || intact.length < quorumSizeOf(nodes))
}

function isAnyActive(nodes: readonly ObservedNode[]): boolean {
  return nodes.some(({ state }) => state === 'serving' || state === 'catchingUp')
}

function hasExternalDurability({ mode }: ObservedCluster): boolean {
  return mode.endsWith('durability external')
}

function nodeDown({ id, url }: ObservedNode, nodes: readonly ObservedNode[], quorumSize: number, site: Site): Finding {
  const spare = nodes.filter(({ state }) => state === 'serving').length - quorumSize
  const isRunning = isAnyActive(nodes)
  const said = isRunning ? [] : reasonsOf(nodes)
  const others = isRunning ? [`The others continue${spare > 0 ? '' : ', but if one more fails, appends stop'}.`] : said
  return {
    name: 'nodeDown',
    about: id,
    what: `${id} does not answer at ${url}.`,
    meaning: ['Its process, its machine or the network is down, or it has moved.', ...others].join(' '),
    steps: [...(said.length > 0 ? [otherCausesFirst] : []), ...site.start(id)],
  }
}

function noQuorum(cluster: ObservedCluster, site: Site): Finding {
  const { nodes } = cluster
  // Count every unreachable node as down, even if it seems to be running. The state of its store is unknown, so the
  // advice must not include steps that could discard events.
  const down = nodes.filter(({ state }) => state === 'unreachable')
  const quorumSize = quorumSizeOf(nodes)
  const lost = nodes.filter(({ state }) => lostStates.has(state))
  // Put the most up-to-date stores first, so that they form the new quorum. Any event that exists only outside that
  // quorum is discarded.
  const setBack = nodes
    .filter(({ state }) => state === 'recovering')
    .toSorted((a, b) => storedSlot(b) - storedSlot(a) || (b.decidedSlot ?? 0) - (a.decidedSlot ?? 0))
  const reasons = [
    ...(down.length > 0 ? [`${namesOf(down)} ${down.length === 1 ? 'does' : 'do'} not answer`] : []),
    ...nodes
      .filter(({ state }) => state !== 'unreachable' && (down.length === 0 || lostStates.has(state)))
      .map(({ id, state }) => `${id} is ${state}`),
  ]
  const common = { name: 'noQuorum', what: `No node accepts appends: ${listed(reasons)}.` } as const
  const needed = `At least ${quorumSize} of the ${nodes.length} members have to take part.`
  const missing = quorumSize - (nodes.length - lost.length - setBack.length)
  const foreign = nodes.filter(({ state }) => state === 'foreign')
  // If a node is connected to a foreign store, advise fixing that first. The fix probably loses nothing, because the
  // node's own store and the foreign store should both be intact. The steps further down would discard data.
  if (down.length === 0 && foreign.length > 0)
    return {
      ...common,
      meaning: `${needed} A wrong connection string or volume does not change any store.`,
      steps: [step(`First fix the foreignStore problem on ${namesOf(foreign)}. ${askAgain}`)],
    }
  const harmless = lost.flatMap(safeSteps)
  const said = reasonsOf(nodes)
  if (down.length === 0 && nodes.length - lost.length < quorumSize)
    return {
      ...common,
      meaning: [needed, 'Too many of them have no valid store or no vote.', ...said].join(' '),
      steps: [...harmless, ...withoutLost(nodes, lost, site)],
    }
  if (down.length === 0 && missing > 0)
    return {
      ...common,
      meaning: `${needed} Too many of them may lack acknowledged writes, so they cannot recover those writes from the others.`,
      // Suggest `--keep-history` for just enough nodes to complete a quorum. The remaining nodes then recover their
      // lost writes from that quorum.
      steps: [...harmless, journalFirst, ...site.keepHistory(setBack.slice(0, missing).map(({ id }) => id))],
    }
  if (isEpochLost(cluster)) return { ...common, ...endBrokenEpoch(nodes, down, lost, site) }
  if (down.length === 0)
    return {
      ...common,
      meaning: [needed, 'Nothing that was acknowledged is lost.', ...said].join(' '),
      steps: [step('Look at what each node says about its state:', site.synod('status --once'))],
    }
  const isEnough = missing + down.length <= 0
  const promise =
    'Nothing that was acknowledged is lost, and the nodes continue on their own as soon as enough of them can reach each other.'
  // Promise nothing if a node gives a reason of its own, because that reason may be a disagreement between two nodes.
  const outlook = isEnough ? [`The absence of ${namesOf(down)} is not the only cause.`] : said.length > 0 ? [] : [promise]
  const warning = `Some acknowledged events may now exist only on ${namesOf(down)}, so do not delete or replace any store there.`
  return {
    ...common,
    meaning: [needed, ...(lost.length + setBack.length > 0 ? [warning] : outlook), ...said].join(' '),
    steps: [...(isEnough || said.length > 0 ? [otherCausesFirst] : []), ...bringBack(down, site), ...harmless],
  }
}

/** Returns how far the node's log reaches. A node without its journal applies nothing, so use its last decided slot. */
function storedSlot({ appliedSlot, decidedSlot }: ObservedNode): number {
  return (appliedSlot === 0 ? decidedSlot : appliedSlot) ?? 0
}

/** Returns the steps for unreachable nodes. If something answers at a node's URL, starting the node would not help. */
function bringBack(down: readonly ObservedNode[], site: Site): readonly Step[] {
  const { silent, answering } = Object.groupBy(down, (node) => (isSilent(node) ? 'silent' : 'answering'))
  return [
    ...(silent === undefined ? [] : site.start(...silent.map(({ id }) => id))),
    ...(answering === undefined ? [] : [step(`Fix the other problem that the doctor reports about ${namesOf(answering)}.`)]),
  ]
}

/** Returns one sentence for each specific reason that the unavailable nodes give for their state. */
function reasonsOf(nodes: readonly ObservedNode[]): readonly string[] {
  const unavailable = nodes.filter(({ state, why }) => state === 'unavailable' && why !== noQuorumReason)
  return [...Map.groupBy(unavailable, ({ why }) => why)].flatMap(([why, giving]) =>
    why === undefined ? [] : [`${namesOf(giving)} ${giving.length === 1 ? 'says' : 'say'}: ${why}.`],
  )
}

function endBrokenEpoch(
  nodes: readonly ObservedNode[],
  down: readonly ObservedNode[],
  lost: readonly ObservedNode[],
  site: Site,
): Pick<Finding, 'meaning' | 'steps'> {
  const node = nodes.find(hasBrokenEpoch)!
  const meaning = `The nodes do not continue on their own. ${node.id} says: ${node.why}.`
  if (down.length > 0) return { meaning, steps: [...bringBack(down, site), step(askAgain)] }
  if (lost.length > 0) return { meaning, steps: [...lost.flatMap(safeSteps), ...withoutLost(nodes, lost, site)] }
  const force = site.synodAtNodes(`members force ${node.id}`, nodes)
  return { meaning, steps: [site.on(node.id, 'end the epoch by force. First read docs/reconfiguration.md#a-majority-is-lost:', force)] }
}

/** Returns the steps that may bring a node back without discarding anything. */
function safeSteps({ id, state, why }: ObservedNode): readonly Step[] {
  if (state === 'wiped') return [step(`If the store of ${id} still exists, connect the node to it, and restart the node. ${askAgain}`)]
  if (state !== 'learning') return []
  const remedy = 'If it is still copying the log, wait. If it cannot load the consensus package, install the package and restart the node.'
  return [step(`${id} has no vote${why === undefined ? '' : ` (${why})`}. ${remedy} ${askAgain}`)]
}

/**
 * Returns the steps that let the cluster continue without the members that lost their stores, and then add those
 * members back.
 */
function withoutLost(nodes: readonly ObservedNode[], lost: readonly ObservedNode[], site: Site): readonly Step[] {
  const left = nodes.filter((node) => !lost.includes(node))
  // Only nodes with a vote can end an epoch by force, so recovering nodes must first get their votes back.
  const setBack = left.filter(({ state }) => state === 'recovering')
  if (setBack.length > 0) return [journalFirst, ...giveVotes(setBack, site)]
  const [survivor] = left
  if (survivor === undefined) {
    // Giving up a learning node's store is a last resort. The store may be complete, and the node may only lack the
    // consensus package.
    const isLastResort = lost.some(({ state }) => state === 'learning')
    return [...(isLastResort ? [step('Take the next step only if none of this helps.')] : []), ...withoutSurvivor(nodes, site)]
  }
  const force = `members force ${survivor.id} --without ${lost.map(({ id }) => id).join(' ')}`
  return [
    site.on(
      survivor.id,
      `continue without the stores of ${namesOf(lost)}, but only if nothing can bring them back. Events that were only in those stores will be lost, so first stop your services (docs/reconfiguration.md#clients-after-events-were-lost):`,
      site.synodAtNodes(force, left),
    ),
    ...lost.flatMap((node) => [
      // Do not empty a wiped node. It may just be connected to the wrong database, and its real database and its
      // journal may still contain events and keys. Do not empty a learning node either, because its store may also
      // contain events and keys.
      ...(node.state === 'wiped' || node.state === 'learning' ? [] : site.empty(node)),
      site.on(
        survivor.id,
        `add ${node.id} again:`,
        site.synod(
          `members add ${node.id} --address ${quoteForShell(node.checkup?.address ?? '')} --url ${quoteForShell(node.url)}`,
          survivor,
        ),
      ),
    ]),
  ]
}

/** Returns the steps for a cluster in which every member is wiped, has no vote, or has diverged. */
function withoutSurvivor(nodes: readonly ObservedNode[], site: Site): readonly Step[] {
  const [first, ...others] = nodes.filter(({ state }) => state === 'diverged')
  if (first === undefined)
    return [step('Restore a backup into a new cluster (docs/backups.md). This finds the newest:', 'synod verify /backups')]
  if (others.length === 0) return giveVotes([first], site)
  // Only one node can keep its history, and the others must be emptied. If they kept their stores, the chosen node
  // would compare its history with theirs, and would count as diverged again.
  return [
    step('Find out which node has the right history:', ...others.map((other) => site.compare(first, other))),
    step(
      `Save the events that you need from the other nodes (GET /events?consistency=local), and give those nodes empty databases and journal folders. ${askAgain}`,
    ),
  ]
}

function giveVotes(nodes: readonly ObservedNode[], site: Site): readonly Step[] {
  return [...site.keepHistory(nodes.map(({ id }) => id)), step(askAgain)]
}

function quorumSizeOf(nodes: readonly ObservedNode[]): number {
  return Math.floor(nodes.length / 2) + 1
}

function namesOf(nodes: readonly ObservedNode[]): string {
  return listed(nodes.map(({ id }) => id))
}
