/** Uses the state that a node reports to find out what is wrong with its store. */
import { step, type Finding, type FindingName, type Step } from './finding.ts'
import { hasBrokenEpoch, type ObservedCluster, type ObservedNode } from './observe-cluster.ts'
import { isEpochLost } from './quorum-findings.ts'
import type { Site } from './site.ts'

interface Explained {
  readonly name: FindingName
  readonly what: string
  readonly meaning: string
  readonly steps: (node: ObservedNode, site: Site, other: ObservedNode | undefined) => readonly Step[]
}

/** The finding for each node state that indicates a problem. */
const explained: Readonly<Record<string, Explained>> = {
  wiped: {
    name: 'storeLost',
    what: 'has an empty store, and takes no part in consensus.',
    meaning:
      'Its disk was lost, or it is connected to the wrong database or volume. Until it rejoins, the others cannot afford to lose a node.',
    steps: ({ id }, site) => [
      step(`If the store of ${id} still exists, connect the node to it, and restart the node.`),
      site.change(
        `replace ${id} if its store is gone for good. It then catches up from the others and votes again. Clients can keep appending:`,
        `members replace ${id}`,
      ),
    ],
  },
  foreign: {
    name: 'foreignStore',
    what: 'is connected to a store that belongs to another node or cluster, and takes no part in consensus.',
    meaning: 'Its connection string, its volume or its id is wrong. Nothing was changed in that store.',
    steps: ({ id }, site) => [site.correct(id, 'correct the connection string, and restart the node:')],
  },
  diverged: {
    name: 'diverged',
    what: 'has applied different events from the majority, and takes no part in consensus.',
    meaning:
      'A disk lost writes that it had confirmed, or an old copy was restored without the node noticing. Until the node is replaced, the others cannot afford to lose a node.',
    steps: (node, site, other) => [
      ...(other === undefined ? [] : [step('Find the first event that differs:', site.compare(node, other))]),
      ...site.wipeAndCatchUp(node),
    ],
  },
  recovering: {
    name: 'setBack',
    what: 'may have lost writes that it had acknowledged.',
    meaning:
      'The node recovers those writes from the others, and gets its vote back automatically as soon as a majority of all members are serving. This state is expected if you turned off its journal or changed the journal folder. Otherwise, either its disk is faulty or somebody restored a backup of its database.',
    steps: ({ id }, site) => [site.on(id, 'look for disk errors:', 'journalctl --dmesg --priority err --lines 20')],
  },
  learning: {
    name: 'noVote',
    what: 'has no vote, and only follows the others.',
    meaning: 'Its store is new, or it cannot load the consensus package.',
    steps: ({ id }, site) => [
      step(`If ${id} cannot load the consensus package, install or allow the package, and restart the node. It then votes again.`),
      site.change('give the node its vote back if its store is new:', `members replace ${id}`),
    ],
  },
  unavailable: {
    name: 'notServing',
    what: 'accepts no appends, although other nodes do.',
    meaning: 'It cannot reach enough of the others, or its own store does not answer.',
    steps: ({ id }, site) => site.start(id),
  },
}

const brokenEpoch: Explained = {
  name: 'notServing',
  what: 'has read entries that the JetStream stream has since lost, and takes no part in consensus.',
  meaning: 'A restart does not help.',
  // Advise waiting before the store is wiped. The other nodes may not have noticed yet that the JetStream stream has
  // lost entries. If they stop too, this node's store is needed to end the epoch.
  steps: (node, site) => [
    step('Run the doctor again in a minute. Take the next steps only if the other nodes are still serving.'),
    ...site.wipeAndCatchUp(node),
  ],
}

const lostEpoch: Explained = {
  ...brokenEpoch,
  steps: ({ id }) => [step(`Keep the store of ${id}, because the other nodes are about to stop too. Run the doctor again in a minute.`)],
}

/** Nothing can be done about these states until the cluster has a quorum. */
const needsQuorum = new Set(['unavailable', 'wiped', 'diverged', 'learning'])

/** Transient states, which need no action from the operator. */
const temporaryStates: Readonly<Record<string, string>> = {
  starting: 'is starting, and accepts no appends yet.',
  stopping: 'is stopping.',
  stopped: 'has stopped.',
}

export function storeFindings(cluster: ObservedCluster, site: Site): readonly Finding[] {
  const { nodes } = cluster
  const broken = isEpochLost(cluster) ? lostEpoch : brokenEpoch
  const serving = nodes.find(({ state }) => state === 'serving')
  return nodes.flatMap((node) => {
    const found = hasBrokenEpoch(node) ? broken : (explained[node.state] ?? explainTemporary(node))
    if (found === undefined || (serving === undefined && needsQuorum.has(node.state))) return []
    const { name, what, meaning, steps } = found
    const why = node.why === undefined || name === 'storeLost' ? '' : ` The node says: ${node.why}.`
    return [{ name, about: node.id, what: `${node.id} ${what}`, meaning: `${meaning}${why}`, steps: steps(node, site, serving) }]
  })
}

function explainTemporary({ state }: ObservedNode): Explained | undefined {
  const what = temporaryStates[state]
  if (what === undefined) return undefined
  return {
    name: 'notServing',
    what,
    meaning: 'This takes a few seconds, or longer if the node needs a snapshot.',
    steps: (_node, site) => [step('Wait until the node is serving:', site.synod('status'))],
  }
}
