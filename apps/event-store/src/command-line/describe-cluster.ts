import { z } from 'zod'
import { clusterShape, type ClusterAnswer, type ClusterNode } from '../node/http/json/cluster-json.ts'
import { CommandError, NoNodeError, UsageError } from './command-errors.ts'
import type { Ask } from './credentials.ts'
import { tlsProblem } from './tls-problem.ts'

/**
 * The timeout for one request to one node. It has to allow for two delays: on a busy machine, a process's first request
 * takes two seconds, and the node may wait 1.5 seconds for peers that hang.
 */
const answerMilliseconds = 5000
/**
 * How long to wait for a better answer if the first answer comes from a node that is not serving. A node that is cut
 * off may answer at once, while the other nodes wait 1.5 seconds for that node.
 */
const betterAnswerMilliseconds = 2500

/** The states in which a node has a log, from the least reliable to the most reliable. */
export const statesWithLog = ['diverged', 'recovering', 'learning', 'unavailable', 'catchingUp', 'serving']

export interface FoundNode {
  readonly url: string
  readonly state: ClusterNode['state']
  readonly answer: ClusterAnswer
}

interface Search {
  /** The id of the node whose answer is preferred to all others. If it is set, slow nodes get their full timeout. */
  readonly preferred?: string | undefined
  /**
   * Whether to wait a moment for the remaining nodes, even after the preferred node (by default, any serving node) has
   * answered.
   */
  readonly waitsForAll?: boolean
}

export const refusalShape = z.object({ code: z.string(), message: z.string() })

/**
 * Reads why a request was refused. Returns undefined if the answer is not from a node, such as a proxy's error page.
 */
export async function refusalIn(response: Response): Promise<z.infer<typeof refusalShape> | undefined> {
  return refusalShape.safeParse(await response.json().catch(() => undefined)).data
}

/** Returns an `Ask` function that sends this token, if there is one, with each request. */
export function askWith(token: string | undefined): Ask {
  return (url, options) => fetch(url, { ...options, headers: token === undefined ? {} : { authorization: `Bearer ${token}` } })
}

/**
 * Sends `GET /cluster` to all of these URLs, and returns the first answer from a node that is serving. If there is
 * none, returns the answer from the node with the most reliable log.
 * @throws NoNodeError, or the error from `ask` if a node refuses the request
 */
export async function describeCluster(urls: readonly string[], signal: AbortSignal, ask: Ask = fetch): Promise<ClusterAnswer> {
  return (await findNode(urls, signal, ask)).best.answer
}

/** Like `describeCluster`, but says which node has given the best answer, and also returns all answers. */
export async function findNode(
  urls: readonly string[],
  signal: AbortSignal,
  ask: Ask,
  { preferred, waitsForAll = false }: Search = {},
): Promise<{ readonly best: FoundNode; readonly found: readonly FoundNode[] }> {
  const isIdeal = ({ answer, state }: FoundNode): boolean => (preferred === undefined ? state === 'serving' : answer.id === preferred)
  const rank = (node: FoundNode): number => (isIdeal(node) ? statesWithLog.length : statesWithLog.indexOf(node.state))
  const found: FoundNode[] = []
  const enough = new AbortController()
  let graceTimer: NodeJS.Timeout | undefined
  const outcomes = await Promise.allSettled(
    urls.map(async (url) => {
      const node = await askNode(url, AbortSignal.any([signal, enough.signal]), ask)
      found.push(node)
      if (!waitsForAll && inLikeliestCluster(found).some(isIdeal)) enough.abort()
      if (preferred === undefined) graceTimer ??= setTimeout(() => enough.abort(), betterAnswerMilliseconds)
    }),
  )
  clearTimeout(graceTimer)
  signal.throwIfAborted()
  const [best] = inLikeliestCluster(found).toSorted((one, other) => rank(other) - rank(one))
  const errors = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason as Error] : []))
  const refused = errors.find((error) => error instanceof CommandError)
  // Return the best answer, unless it is from a node without a log and another node has refused the request. In that
  // case, the refusal is more informative.
  if (best !== undefined && (refused === undefined || rank(best) >= 0)) return { best, found }
  if (refused !== undefined) throw refused
  const cause = new AggregateError(errors)
  // No node has answered, so there is one error for each URL.
  for (const [index, url] of urls.entries()) {
    const problem = tlsProblem(url, errors[index]?.cause)
    if (problem !== undefined) throw new NoNodeError(`no node answers at ${urls.join(', ')} (${url}: ${problem})`, { cause })
  }
  const [first] = errors
  const why = (first?.cause as Error | undefined)?.message ?? first?.message
  throw new NoNodeError(`no node answers at ${urls.join(', ')} (${why}): start a node there, or name other nodes with --nodes`, { cause })
}

/**
 * Returns a version of `findNode` for commands that must not guess which cluster is meant. The returned function throws
 * a UsageError if a cluster other than `expected` answers. It also throws once two different clusters have answered,
 * even in separate calls. Its first successful call waits for all nodes.
 */
export function clusterFinder(
  signal: AbortSignal,
  ask: Ask,
  expected: string | undefined,
): (urls: readonly string[], search: Search) => ReturnType<typeof findNode> {
  const urlOfCluster = new Map<string, string>()
  return async (urls, search) => {
    const result = await findNode(urls, signal, ask, urlOfCluster.size === 0 ? { ...search, waitsForAll: true } : search)
    for (const { answer, url } of result.found) {
      if (expected !== undefined && answer.cluster !== expected)
        throw new UsageError(
          `${url} belongs to cluster ${answer.cluster}, but the config is for cluster ${expected}: correct --config, or name the right nodes with --nodes`,
        )
      urlOfCluster.set(answer.cluster, url)
    }
    if (urlOfCluster.size === 1) return result
    const locations = [...urlOfCluster].map(([cluster, url]) => `${cluster} at ${url}`).join(', ')
    throw new UsageError(`nodes of different clusters have answered (${locations}): correct --nodes, so that it names only one cluster`)
  }
}

/**
 * Returns the nodes of one cluster. An address may be outdated, or a node may have a wrong cluster id, so several
 * clusters may answer. The cluster with the most nodes that have a log wins. A tie goes to the cluster that answered
 * first.
 */
function inLikeliestCluster(found: readonly FoundNode[]): readonly FoundNode[] {
  const withLog = (nodes: readonly FoundNode[]): number => nodes.filter(({ state }) => statesWithLog.includes(state)).length
  const clusters = [...Map.groupBy(found, ({ answer }) => answer.cluster).values()]
  return clusters.toSorted((one, other) => withLog(other) - withLog(one))[0] ?? []
}

/** Whether the node that gave this answer is serving. */
export function isServing({ id, nodes }: ClusterAnswer): boolean {
  return nodes.some((node) => node.id === id && node.state === 'serving')
}

async function askNode(url: string, signal: AbortSignal, ask: Ask): Promise<FoundNode> {
  const response = await ask(`${url}/cluster`, { signal: AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)]) })
  if (!response.ok) throw new Error((await refusalIn(response))?.message ?? `the response has status ${response.status}`)
  const answer = clusterShape.parse(await response.json())
  // A node that is not a member does not list itself.
  return { url, answer, state: answer.nodes.find(({ id }) => id === answer.id)?.state ?? 'learning' }
}
