/** Finds members that are running but not connected, and other processes that answer at a member's address. */
import type { Checkup } from '../../node/http/json/checkup-json.ts'
import { quoteForShell } from '../../quote-for-shell.ts'
import { step, type Finding, type Step } from './finding.ts'
import type { ObservedCluster, ObservedNode } from './observe-cluster.ts'
import { listed, type Site } from './site.ts'

/** A connection that is missing although both nodes are running. */
interface MissingLink {
  readonly node: ObservedNode
  readonly peer: ObservedNode
  readonly link: Checkup['links'][number]
}

/** In these states, a node accepts no connections. */
const closedStates = new Set(['starting', 'stopping', 'stopped', 'wiped', 'foreign'])

export function linkFindings({ cluster, nodes }: ObservedCluster, site: Site): readonly Finding[] {
  const missing = nodes.flatMap((node) =>
    (node.checkup?.links ?? []).flatMap((link): MissingLink[] => {
      const peer = nodes.find(({ id }) => id === link.peer)
      const isThere = peer?.checkup !== undefined && !closedStates.has(peer.state)
      return link.isUp || !isThere ? [] : [{ node, peer, link }]
    }),
  )
  const misaddressed = missing.filter((one) => !hasRightAddress(one))
  const linksTo = (peer: ObservedNode): readonly MissingLink[] => misaddressed.filter((one) => one.peer === peer)
  const moved = nodes.filter((peer) => linksTo(peer).length > 0)
  const rest = missing.filter(({ node, peer }) => !moved.includes(node) && !moved.includes(peer))
  const isServing = nodes.some(({ state }) => state === 'serving')
  return [
    ...nodes.flatMap((node) => stranger(node, cluster, site)),
    ...moved.map((peer) => wrongAddress(peer, linksTo(peer), isServing, site)),
    ...rest.filter((one) => !isExplained(one, rest)).map((one) => notConnected(one, site)),
  ]
}

/**
 * True if the connection in the opposite direction is missing too, and is reported instead of this one. One cause often
 * breaks both directions.
 */
function isExplained({ node, peer, link }: MissingLink, all: readonly MissingLink[]): boolean {
  const back = all.find((one) => one.node === peer && one.peer === node)
  if (back === undefined) return false
  const [hasReason, backHasReason] = [link.why !== undefined, back.link.why !== undefined]
  if (hasReason === backHasReason) return !hasReason && peer.id < node.id
  // One direction was refused with a reason, and the other got no answer. Over TCP, the unanswered direction is the
  // cause, because a node refuses peers that it cannot reach. Over NATS, the refused direction is the cause, because a
  // peer that the server refuses cannot answer.
  return usesNats(peer) ? backHasReason : hasReason
}

function usesNats({ checkup }: ObservedNode): boolean {
  return checkup?.address.startsWith('nats://') === true
}

function hasRightAddress({ peer, link }: MissingLink): boolean {
  return link.addresses.includes(peer.checkup?.address ?? '')
}

function stranger({ id, url, stranger: found }: ObservedNode, cluster: string, site: Site): readonly Finding[] {
  if (found === undefined) return []
  const who = found.cluster === cluster ? found.id : `${found.id} of another cluster (${found.cluster})`
  return [
    {
      name: 'wrongAddress',
      about: id,
      what: `${who} answers at ${url}, where ${id} should be.`,
      meaning: `The URL of ${id} is wrong in the config files, or the process there runs with the config of another cluster. The id of this cluster is ${cluster}.`,
      steps: [
        site.correct(id, `correct the ids and peers.${id}.url, and restart the node:`),
        step(
          `If the URL of ${id} was set with synod members add, editing the config does not help: run that command again with the right --url.`,
        ),
      ],
    },
  ]
}

function wrongAddress(peer: ObservedNode, missing: readonly MissingLink[], isServing: boolean, site: Site): Finding {
  const { id, url, checkup } = peer
  const address = checkup?.address ?? ''
  const reporters = missing.map(({ node }) => node.id)
  const knownAddresses = [...new Set(missing.flatMap(({ link }) => link.addresses))]
  return {
    name: 'wrongAddress',
    about: id,
    what: `${listed(reporters)} ${reporters.length === 1 ? 'looks' : 'look'} for ${id} at ${listed(knownAddresses)}, but it is not there.`,
    meaning: `${id} listens at ${address}. It has moved, or its address is wrong in the config of ${listed(reporters)}.`,
    // A change of the members needs a quorum.
    steps: isServing
      ? [
          site.change(
            `tell all nodes the address of ${id}:`,
            `members add ${id} --address ${quoteForShell(address)} --url ${quoteForShell(url)}`,
          ),
        ]
      : reporters.map((reporter) => site.correct(reporter, `set peers.${id}.address to ${address}, and restart the node:`)),
  }
}

function notConnected({ node, peer, link }: MissingLink, site: Site): Finding {
  const about = peer.state === 'serving' ? node.id : peer.id
  const what = `${node.id} is not connected to ${peer.id}, although both are running.`
  // The transport knows the cause, and its message says what to do.
  if (link.why !== undefined)
    return {
      name: 'notConnected',
      about,
      what,
      meaning: `${node.id} says about ${peer.id}: ${link.why}.`,
      steps: [step(`Fix the problem that ${node.id} reports. If you change the config of a node, restart that node.`)],
    }
  const address = peer.checkup?.address ?? ''
  const otherCause = usesNats(peer)
    ? ", or a node cannot log in to NATS. In that case, the node's log names a problem with TLS or the credentials"
    : ''
  return {
    name: 'notConnected',
    about,
    what,
    meaning: `${node.id} gets no answer at ${address}, although ${peer.id} listens there. A firewall or a network fault blocks the connection${otherCause}.`,
    steps: usesNats(peer)
      ? [node, peer].map((each) => checkServers(each, site))
      : [site.on(node.id, 'find out where the connection is blocked:', probe(address))],
  }
}

/**
 * Over NATS, the nodes do not connect to each other. Each node connects to the NATS servers that are listed in its own
 * address.
 */
function checkServers({ id, checkup }: ObservedNode, site: Site): Step {
  const servers = checkup?.address.split('/')[2]?.split(',') ?? []
  return site.on(id, `check that ${id} can reach its NATS servers, and that they reach the other servers:`, ...servers.map(probe))
}

/** Returns the command that tries to connect to `host:port`. */
function probe(address: string): string {
  const hostAndPort = address.replace(/[[\]]/g, '').split(/:(?=\d+$)/)
  return `nc -vz ${hostAndPort.map(quoteForShell).join(' ')}`
}
