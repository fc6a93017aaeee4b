/**
 * Sends a request to the operating address of a node, and repeats it until the change is done. A node answers within
 * seconds, either with the result or with the progress so far. The change itself continues in the background. The
 * request can be repeated at any node, so a command can be interrupted and run again at any time.
 */
import { exitCodes } from '../exit-codes.ts'
import type { ClusterNode } from '../node/http/json/cluster-json.ts'
import { askNode } from '../node/ask-node.ts'
import { pause, systemScheduler } from '@synod/scheduler'
import { CommandError, NoNodeError } from './command-errors.ts'
import type { Ask } from './credentials.ts'
import { clusterFinder, refusalShape, type FoundNode } from './describe-cluster.ts'
import type { ClusterOptions, CommandRun } from './run-command.ts'

export interface OperatingRequest {
  /** Defaults to POST. */
  readonly method?: 'GET' | 'POST' | 'PUT'
  readonly path: '/cluster/switch' | '/cluster/members' | '/cluster/limits'
  readonly body?: object
  /** The node that is added, replaced or removed. The request is sent to a different node, if there is one. */
  readonly node?: string
  /** The node that must get the request, whether or not it is serving. */
  readonly at?: string
  /** The members to leave out of the next epoch, if the request ends an epoch by force. */
  readonly without?: readonly string[]
}

/** The timeout for one request. A node reports its progress within eight seconds. */
const answerMilliseconds = 10_000
const pauseMilliseconds = 200
/**
 * If some nodes are serving but no operating address has responded for this long, assume that this machine cannot reach
 * the operating addresses.
 */
const operatingMilliseconds = 5_000

export interface ChangeOptions extends ClusterOptions {
  /**
   * How many seconds to wait for a change to finish. The change may continue after the command stops waiting. By
   * default there is no limit.
   */
  readonly wait?: number
}

/**
 * Returns the answer as parsed JSON.
 * @throws CommandError `not_done` if the change takes longer than `--wait`, `operated_elsewhere` if no operating
 * address can be reached from this machine, or the code with which a node refused the request
 * @throws NoNodeError if no node has answered during the last `--timeout` seconds
 * @throws UsageError if nodes of different clusters answer, or a node that is not in the cluster of `--config`
 */
export async function requestOperation(
  wanted: OperatingRequest,
  options: ChangeOptions,
  { ask, token, signal, note }: CommandRun,
): Promise<unknown> {
  const { timeout, wait } = options
  const urls = new Set(options.nodes)
  const over = wait === undefined ? signal : AbortSignal.any([signal, AbortSignal.timeout(Math.round(wait * 1000))])
  let heardAt = performance.now()
  let isChangeSent = false
  let reported = ''
  const findInCluster = clusterFinder(over, ask, options.cluster)
  const report = (text: string): void => {
    if (text !== reported) note(text)
    reported = text
  }
  for (let round = 0; ; round++) {
    try {
      const { best, found } = await findInCluster([...urls], { preferred: wanted.at, waitsForAll: wanted.at !== undefined })
      requireKnownSurvivors(wanted, found)
      const { cluster, nodes } = best.answer
      const able = nodes.filter(({ id, state }) =>
        wanted.at === undefined ? state === 'serving' : id === wanted.at && state !== 'unreachable',
      )
      // If no node is serving, a request for the limits gives up after `--timeout`. Changes of the members or the
      // protocol keep waiting for a quorum, because their commands have `--wait` to set a time limit.
      if (able.length === 0 && wanted.path === '/cluster/limits') {
        const outcome = isChangeSent ? '. The change may still be applied: check with "synod limits"' : ''
        report(`${notServingMessage(nodes)}. Still trying`)
        throw new NoNodeError(notServingMessage(nodes) + outcome)
      }
      const operable = await reachableOperatingNodes(able, cluster, { token, signal: over })
      if (able.length === 0 || operable.length > 0) heardAt = performance.now()
      const others = operable.filter(({ id }) => id !== wanted.node)
      const asked = others[round % Math.max(1, others.length)] ?? operable[0]
      if (able.length === 0) report(noNodeMessage(wanted, nodes))
      else if (asked === undefined) {
        if (performance.now() - heardAt > operatingMilliseconds) throw wrongListenerError(able)
      } else if (wanted.at !== undefined && best.answer.id !== wanted.at) {
        // `requireKnownSurvivors` needs to see the cluster as the node `wanted.at` sees it.
        const { url } = able[0]!
        if (urls.has(url)) report(`${asked.id} does not answer at ${url}: give its URL with --nodes`)
        urls.add(url)
      } else {
        isChangeSent = wanted.method !== 'GET'
        const answer = await send(asked.operating, wanted, over, ask)
        if ('done' in answer) return answer.done
        report(answer.progress)
        // The node may have taken many seconds to answer. Restart the timeout, so that it does not include that wait.
        heardAt = performance.now()
      }
    } catch (error) {
      if (signal.aborted) {
        if (wanted.method !== 'GET') note('the change may continue on its own: run the same command again to complete it')
        throw signal.reason
      }
      if (over.aborted)
        throw new CommandError(
          'not_done',
          exitCodes.unavailable,
          `not done within ${wait} s, but the change may continue: run the same command again to complete it${reported && ` (${reported})`}`,
        )
      if (!(error instanceof NoNodeError) || performance.now() - heardAt > timeout * 1000) throw error
    }
    // If the signal has aborted, the next iteration of the loop reports it.
    await pause(systemScheduler, pauseMilliseconds, over)
  }
}

/**
 * Refuses to end an epoch by force at a node that does not know all surviving members. This can happen if the node was
 * down when a member was added. The node asks only the members that it knows, so the new member's events would be lost.
 */
function requireKnownSurvivors({ at, without = [] }: OperatingRequest, found: readonly FoundNode[]): void {
  const forcing = found.find(({ answer }) => answer.id === at)?.answer
  if (forcing === undefined) return
  const known = [...forcing.nodes.map(({ id }) => id), ...without]
  const id = found.find(({ answer, state }) => answer.epoch > forcing.epoch && state !== 'learning' && !known.includes(answer.id))?.answer
    .id
  if (id === undefined) return
  throw new CommandError(
    'change_refused',
    exitCodes.conflict,
    `${at} does not know that ${id} has become a member, so events that ${id} has would be lost: add ${id} to the peers in the config of ${at}, restart ${at}, and try again when it has caught up`,
  )
}

export function wrongListenerError(nodes: readonly ClusterNode[]): CommandError {
  const places = nodes.map(({ id, operating }) => `${id} at ${operating}`).join(', ')
  return new CommandError(
    'operated_elsewhere',
    exitCodes.unavailable,
    `this command needs the nodes' operating addresses, and none of them can be reached from here (${places}): run it on the machine of a node, or set operating.host in its config (docs/operating.md)`,
  )
}

export interface OperableNode {
  readonly id: string
  readonly operating: string
}

/**
 * Returns the nodes whose operating address can be reached from this machine. Each address is tried, because a node on
 * another machine may report a loopback address. From here, that address leads to a different node, or to no node at
 * all.
 */
export async function reachableOperatingNodes(
  nodes: readonly ClusterNode[],
  cluster: string,
  { token, signal }: Pick<CommandRun, 'token' | 'signal'>,
): Promise<OperableNode[]> {
  const asking = { signal, token: await token?.() }
  const looked = nodes.map(async ({ id, operating }) => {
    const isThere = operating !== null && (await askNode({ id, url: operating }, cluster, asking)) !== undefined
    return isThere ? [{ id, operating }] : []
  })
  return (await Promise.all(looked)).flat()
}

function noNodeMessage({ at }: OperatingRequest, nodes: readonly ClusterNode[]): string {
  if (at === undefined) return notServingMessage(nodes)
  if (nodes.some(({ id }) => id === at)) return `${at} does not answer: ${statesOf(nodes)}. Start it, or ask another member`
  return `there is no member ${at}: ${statesOf(nodes)}. Correct the name, or give its URL with --nodes`
}

export function notServingMessage(nodes: readonly ClusterNode[]): string {
  return `no node is serving: ${statesOf(nodes)}. Start the nodes that are down. If a majority is lost for good, see docs/reconfiguration.md`
}

function statesOf(nodes: readonly ClusterNode[]): string {
  return nodes.map(({ id, state }) => `${id} is ${state}`).join(', ')
}

/** Returns the answer or, if the change is not done yet, a text that describes the progress. */
async function send(
  url: string,
  { method = 'POST', path, body }: OperatingRequest,
  signal: AbortSignal,
  ask: Ask,
): Promise<{ readonly done: unknown } | { readonly progress: string }> {
  let response: Response
  let text: string
  try {
    const either = AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)])
    response = await ask(url + path, { method, ...(body && { body: JSON.stringify(body) }), signal: either })
    text = await response.text()
  } catch (error) {
    if (signal.aborted || error instanceof CommandError) throw error
    return { progress: `${url} no longer answers: trying another node` }
  }
  if (response.ok) return { done: JSON.parse(text) }
  const { code, message } = refusalShape.parse(JSON.parse(text))
  if (response.status !== 503) throw new CommandError(code, code === 'invalid_argument' ? exitCodes.usage : exitCodes.conflict, message)
  return { progress: message }
}
