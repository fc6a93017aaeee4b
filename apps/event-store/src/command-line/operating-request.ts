/**
 * Sends a request to the operating address of a node, and repeats it until the change is done. A node answers within
 * seconds, either with the result or with the progress so far. The change itself continues in the background. The
 * request can be repeated at any node, so a command can be interrupted and run again at any time.
 */
import { z } from 'zod'
import { exitCodes } from '../exit-codes.ts'
import type { ClusterNode } from '../node/http/json/cluster-json.ts'
import { askNode, knowsSecret } from '../node/ask-node.ts'
import { pause, systemScheduler } from '@synod/scheduler'
import { CommandError, NoNodeError } from './command-errors.ts'
import { clusterFinder, refusalIn, refusalShape, type FoundNode } from './describe-cluster.ts'
import { keepEncrypted } from './keep-encrypted.ts'
import { parseAnswer, temporaryStatuses, type Answer } from './keep-trying.ts'
import type { ClusterOptions, CommandRun } from './run-command.ts'

export interface OperatingRequest {
  /** Defaults to POST. */
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH'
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
export async function requestOperation(wanted: OperatingRequest, options: ChangeOptions, run: CommandRun): Promise<unknown> {
  const { timeout, wait } = options
  const signal = wait === undefined ? run.signal : AbortSignal.any([run.signal, AbortSignal.timeout(Math.round(wait * 1000))])
  const operation = new Operation(wanted, options, { ...run, signal })
  for (let round = 0; ; round++) {
    try {
      const result = await operation.attempt(round)
      if (result !== undefined) return result.done
    } catch (error) {
      if (run.signal.aborted) {
        if (wanted.method !== 'GET') run.note('the change may continue on its own: run the same command again to complete it')
        throw run.signal.reason
      }
      if (signal.aborted) {
        const { progress } = operation
        throw new CommandError(
          'not_done',
          exitCodes.unavailable,
          `not done within ${wait} s, but the change may continue: run the same command again to complete it${progress && ` (${progress})`}`,
        )
      }
      if (!(error instanceof NoNodeError) || operation.silentMilliseconds > timeout * 1000) throw error
    }
    // If the signal has aborted, the next iteration of the loop reports it.
    await pause(systemScheduler, pauseMilliseconds, signal)
  }
}

/** Makes the attempts of `requestOperation`, and keeps what one attempt has learned for the next. */
class Operation {
  readonly #wanted: OperatingRequest
  readonly #run: CommandRun
  readonly #urls: Set<string>
  readonly #findInCluster: ReturnType<typeof clusterFinder>
  #heardAt = performance.now()
  #isChangeSent = false
  #progress = ''

  constructor(wanted: OperatingRequest, { nodes, cluster }: ClusterOptions, run: CommandRun) {
    this.#wanted = wanted
    this.#run = run
    this.#urls = new Set(nodes)
    this.#findInCluster = clusterFinder(run.signal, keepEncrypted(run, nodes), cluster)
  }

  /** The progress that was last reported to the user. Empty if there was none. */
  get progress(): string {
    return this.#progress
  }

  /** How long ago the last useful answer arrived. */
  get silentMilliseconds(): number {
    return performance.now() - this.#heardAt
  }

  /** Chooses a node and sends it the request. Returns undefined if another attempt is needed. */
  async attempt(round: number): Promise<{ readonly done: unknown } | undefined> {
    const { at, node, method } = this.#wanted
    const { best, found } = await this.#findInCluster([...this.#urls], { preferred: at, waitsForAll: at !== undefined })
    requireKnownSurvivors(this.#wanted, found)
    const { cluster, nodes } = best.answer
    const candidates = nodes.filter(({ id, state }) => (at === undefined ? state === 'serving' : id === at && state !== 'unreachable'))
    if (candidates.length === 0) return this.#onNoCandidate(nodes)

    const operable = await reachableOperatingNodes(candidates, cluster, this.#run)
    const others = operable.filter(({ id }) => id !== node)
    const chosen = others.length > 0 ? others[round % others.length] : operable[0]
    if (chosen === undefined) {
      if (this.silentMilliseconds > operatingMilliseconds) throw wrongListenerError(candidates)
      return undefined
    }
    this.#heardAt = performance.now()
    if (at !== undefined && best.answer.id !== at) {
      // `requireKnownSurvivors` needs to see the cluster as the node `at` sees it.
      const { url } = candidates[0]!
      if (this.#urls.has(url)) this.#report(`${at} does not answer at ${url}: give its URL with --nodes`)
      this.#urls.add(url)
      return undefined
    }

    this.#isChangeSent = method !== 'GET'
    const answer = await send(chosen.operating, this.#wanted, this.#run)
    if ('done' in answer) return answer
    this.#report(answer.progress)
    // The node may have taken many seconds to answer. Restart the timeout, so that it does not include that wait.
    this.#heardAt = performance.now()
    return undefined
  }

  /**
   * If no node can take the request, a request for the limits gives up after `--timeout`. Changes of the members or the
   * protocol keep waiting for a quorum, because their commands have `--wait` to set a time limit.
   */
  #onNoCandidate(nodes: readonly ClusterNode[]): undefined {
    if (this.#wanted.path === '/cluster/limits') {
      const outcome = this.#isChangeSent ? '. The change may still be applied: check with "synod limits"' : ''
      this.#report(`${notServingMessage(nodes)}. Still trying`)
      throw new NoNodeError(notServingMessage(nodes) + outcome)
    }
    this.#heardAt = performance.now()
    this.#report(noNodeMessage(this.#wanted, nodes))
  }

  #report(progress: string): void {
    if (progress !== this.#progress) this.#run.note(progress)
    this.#progress = progress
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
  const unknown = found.find(({ answer, state }) => answer.epoch > forcing.epoch && state !== 'learning' && !known.includes(answer.id))
  if (unknown === undefined) return
  const { id } = unknown.answer
  throw new CommandError(
    'change_refused',
    exitCodes.conflict,
    `${at} does not know that ${id} has become a member, so events that ${id} has would be lost: add ${id} to the peers in the config of ${at}, restart ${at}, and try again when it has caught up`,
  )
}

export function wrongListenerError(nodes: readonly ClusterNode[]): CommandError {
  const locations = nodes.map(({ id, operating }) => `${id} at ${operating}`).join(', ')
  return new CommandError(
    'operated_elsewhere',
    exitCodes.unavailable,
    `this command needs the nodes' operating addresses, and none of them can be reached from here (${locations}): run it on the machine of ${nodes.map(({ id }) => id).join(' or ')}, or set operating.host in that node's config (docs/operating.md)`,
  )
}

export interface OperableNode {
  readonly id: string
  readonly operating: string
}

/**
 * Returns the nodes whose operating address can be reached from this machine. Each address is tried, because a node on
 * another machine may report a loopback address. From here, that address leads to a different node, to no node at
 * all, or to a stranger's process, which must not get the token.
 */
export async function reachableOperatingNodes(
  nodes: readonly ClusterNode[],
  cluster: string,
  { token, signal }: Pick<CommandRun, 'token' | 'signal'>,
): Promise<OperableNode[]> {
  const asking = { signal, token: await token?.() }
  const looked = nodes.map(async ({ id, operating, operatingSecretHash }) => {
    if (operating === null) return []
    if (operatingSecretHash !== undefined && !(await knowsSecret(operating, operatingSecretHash, signal))) return []
    return (await askNode({ id, url: operating }, cluster, asking)) === undefined ? [] : [{ id, operating }]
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
  { ask, signal }: CommandRun,
): Promise<{ readonly done: unknown } | { readonly progress: string }> {
  const gone = `${url} no longer answers: trying another node`
  let answer: Answer
  try {
    const either = AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)])
    const response = await ask(url + path, { method, ...(body && { body: JSON.stringify(body) }), signal: either })
    if (temporaryStatuses.includes(response.status)) return { progress: (await refusalIn(response))?.message ?? gone }
    answer = { address: url + path, status: response.status, body: await response.text() }
  } catch (error) {
    if (signal.aborted || error instanceof CommandError) throw error
    return { progress: gone }
  }
  if (answer.status < 300) return { done: parseAnswer(answer, z.unknown()) }
  const { code, message } = parseAnswer(answer, refusalShape)
  // Only 409 is a conflict. After a 500, for example, the change may have been made.
  const exitCode = code === 'invalid_argument' ? exitCodes.usage : answer.status === 409 ? exitCodes.conflict : exitCodes.failure
  throw new CommandError(code, exitCode, message)
}
