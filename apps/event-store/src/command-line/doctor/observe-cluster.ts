/** Asks all nodes for everything that `synod doctor` looks at. */
import type { z } from 'zod'
import { CommandError } from '../command-errors.ts'
import type { Ask } from '../credentials.ts'
import { isServing } from '../describe-cluster.ts'
import { tlsProblem } from '../tls-problem.ts'
import { checkupShape, type Checkup } from '../../node/http/json/checkup-json.ts'
import { clusterShape, nodeShape, type ClusterAnswer, type ClusterNode } from '../../node/http/json/cluster-json.ts'
import { groupsShape } from '../../node/http/json/group-json.ts'

/** A node as the other nodes see it, plus what the node reports about itself. */
export interface ObservedNode extends ClusterNode {
  /** Absent if the node does not answer requests from this machine. */
  readonly checkup?: Checkup
  /** How far the node's clock is ahead of this machine's clock, and the margin of error. Both are in milliseconds. */
  readonly clock?: { readonly ahead: number; readonly uncertainty: number }
  /** The node that actually answered at this node's URL. Set only if it is not the expected node. */
  readonly stranger?: { readonly id: string; readonly cluster: string }
  /** The members whose URL for this node does not work, although the node runs. The node itself may be one of them. */
  readonly missedBy?: readonly { readonly id: string; readonly url: string }[]
  /** Set if nothing answers at the node's URL, but these members are connected to the node. */
  readonly connectedTo?: readonly string[]
  /** Set if something answers at the node's URL, but the TLS handshake fails. `code` is the code of the error. */
  readonly tlsFailure?: { readonly code: string | undefined; readonly why: string }
}

export type ObservedGroup = z.infer<typeof groupsShape>['groups'][number]

export interface ObservedCluster extends Omit<ClusterAnswer, 'nodes'> {
  readonly nodes: readonly ObservedNode[]
  /** Undefined if no node has returned the list of consumer groups. */
  readonly groups: readonly ObservedGroup[] | undefined
}

const answerMilliseconds = 4_000

/**
 * Collects the state of the cluster from all nodes. `first` is one node's answer to `GET /cluster`, and may be
 * outdated.
 */
export async function observeCluster(first: ClusterAnswer, signal: AbortSignal, send: Ask = fetch): Promise<ObservedCluster> {
  const errorAt = new Map<string, unknown>()
  const sendAndNote: Ask = (url, options) =>
    send(url, options).catch((error: Error) => {
      errorAt.set(originOf(url), error.cause)
      throw error
    })
  const ask: FetchJson = (url, shape) => fetchJson(url, shape, signal, sendAndNote)
  const views = await Promise.all(first.nodes.map(({ url }) => ask(`${url}/cluster`, clusterShape)))
  const known = [first, ...views.filter((view) => view?.cluster === first.cluster)].filter((view) => view !== undefined)
  // Prefer the answer of a serving node, and then the latest epoch. A node that was removed, or that was cut off during
  // a change, still reports the previous members.
  const best = known.toSorted((a, b) => Number(isServing(b)) - Number(isServing(a)) || b.epoch - a.epoch)[0] ?? first
  // Use only answers from the same epoch as `best`, because a member's URL may change between epochs. `best` comes
  // last, so that it replaces any other answer from the same node.
  const latest = [...new Map([...known, best].filter(({ epoch }) => epoch === best.epoch).map((view) => [view.id, view])).values()]
  const current = await Promise.all(latest.map((view) => withOwnUrlTried(view, latest, ask)))
  const members = (current.find(({ id }) => id === best.id) ?? best).nodes.map((node) => withLikeliestUrl(node, current))
  // Skip the nodes that did not answer the first time. Each request to a node that is cut off or hangs would take the
  // whole timeout.
  const unanswered = new Set(first.nodes.filter((_node, index) => views[index] === undefined).map(({ url }) => url))
  const serving = members.find(({ state, url }) => state === 'serving' && !unanswered.has(url))
  const [nodes, groups] = await Promise.all([
    Promise.all(members.map(async (node) => (unanswered.has(node.url) ? node : observeNode(node, best.cluster, ask)))),
    serving && ask(`${serving.url}/groups`, groupsShape),
  ])
  const explained = nodes.map((node) => withConnections(withTlsFailure(withMisses(node, current), errorAt.get(originOf(node.url))), nodes))
  return { ...best, nodes: explained, groups: groups?.groups }
}

function originOf(url: string): string {
  return URL.parse(url)?.origin ?? url
}

function withTlsFailure(node: ObservedNode, error: unknown): ObservedNode {
  // Ask `tlsProblem` only about HTTPS URLs. Over plain HTTP, a closed connection need not mean a TLS problem: it may
  // come from a proxy whose node is down.
  const why = node.url.startsWith('https:') ? tlsProblem(node.url, error) : undefined
  return why === undefined ? node : { ...node, tlsFailure: { code: (error as NodeJS.ErrnoException).code, why } }
}

/** Returns what the members report about a node, if their URL for it differs from `node.url`. */
function atOtherUrls({ id, url }: ClusterNode, views: readonly ClusterAnswer[]): readonly { by: string; seen: ClusterNode }[] {
  return views.flatMap((view) => {
    const seen = view.nodes.find((other) => other.id === id)
    return seen === undefined || seen.url === url ? [] : [{ by: view.id, seen }]
  })
}

/**
 * A node never sends requests to itself, so it cannot tell whether the URL that it has for itself works. So this
 * function tries that URL if another member reaches the node at a different one. If the attempt fails, the node is
 * marked as unreachable in `view`.
 */
async function withOwnUrlTried(view: ClusterAnswer, views: readonly ClusterAnswer[], ask: FetchJson): Promise<ClusterAnswer> {
  const own = view.nodes.find(({ id }) => id === view.id)
  if (own === undefined || atOtherUrls(own, views).every(({ seen }) => seen.state === 'unreachable')) return view
  if ((await ask(`${own.url}/node`, nodeShape))?.id === own.id) return view
  return { ...view, nodes: view.nodes.map((node) => (node === own ? { ...node, state: 'unreachable' } : node)) }
}

/**
 * Members may have different URLs for a node. If the node is unreachable at `node.url`, use a URL at which another
 * member reaches it.
 */
function withLikeliestUrl(node: ClusterNode, views: readonly ClusterAnswer[]): ClusterNode {
  if (node.state !== 'unreachable') return node
  return atOtherUrls(node, views).find(({ by, seen }) => by !== node.id && seen.state !== 'unreachable')?.seen ?? node
}

function withMisses(node: ObservedNode, views: readonly ClusterAnswer[]): ObservedNode {
  // Blame the members' URLs only if the node has sent a checkup, which proves that the doctor's own URL is right.
  if (node.checkup === undefined) return node
  const missed = atOtherUrls(node, views).filter(({ seen }) => seen.state === 'unreachable')
  return { ...node, missedBy: missed.map(({ by, seen }) => ({ id: by, url: seen.url })) }
}

function withConnections(node: ObservedNode, nodes: readonly ObservedNode[]): ObservedNode {
  const connected = nodes.filter(({ checkup }) => checkup?.links.some(({ peer, isUp }) => peer === node.id && isUp))
  return isSilent(node) && connected.length > 0 ? { ...node, connectedTo: connected.map(({ id }) => id) } : node
}

async function observeNode(node: ClusterNode, cluster: string, ask: FetchJson): Promise<ObservedNode> {
  const part = await ask(`${node.url}/node`, nodeShape)
  if (part === undefined) return node
  if (part.id !== node.id || part.cluster !== cluster) return { ...node, stranger: { id: part.id, cluster: part.cluster } }
  const { cluster: _cluster, ...now } = part
  const askedAt = Date.now()
  const checkup = await ask(`${node.url}/node/checkup`, checkupShape)
  if (checkup === undefined) return { ...node, ...now }
  const uncertainty = (Date.now() - askedAt) / 2
  return { ...node, ...now, checkup, clock: { ahead: checkup.time - askedAt - uncertainty, uncertainty } }
}

/**
 * Fetches a URL and parses the answer. Returns undefined if no valid answer arrives in time. Throws a CommandError if
 * the caller has no right to ask.
 */
type FetchJson = <T>(url: string, shape: z.ZodType<T>) => Promise<T | undefined>

async function fetchJson<T>(url: string, shape: z.ZodType<T>, signal: AbortSignal, send: Ask): Promise<T | undefined> {
  try {
    const response = await send(url, { signal: AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)]) })
    return response.ok ? shape.parse(await response.json()) : undefined
  } catch (error) {
    signal.throwIfAborted()
    if (error instanceof CommandError) throw error
    return undefined
  }
}

/** Whether nothing answers at the node's URL. */
export function isSilent({ state, checkup, stranger, tlsFailure }: ObservedNode): boolean {
  return state === 'unreachable' && checkup === undefined && stranger === undefined && tlsFailure === undefined
}

/** Whether the node has left its epoch for good, because the JetStream stream that orders the epoch has lost entries. */
export function hasBrokenEpoch({ state, isEpochBroken }: ObservedNode): boolean {
  return state === 'unavailable' && isEpochBroken === true
}
