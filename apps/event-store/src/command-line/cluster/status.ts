import { stripVTControlCharacters, styleText } from 'node:util'
import { exitCodes } from '../../exit-codes.ts'
import type { ClusterAnswer, ClusterNode } from '../../node/http/json/cluster-json.ts'
import { NoNodeError } from '../command-errors.ts'
import { describeCluster } from '../describe-cluster.ts'
import { keepTrying, sleepUnlessAborted } from '../keep-trying.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

export interface StatusCommandOptions extends ClusterOptions {
  readonly once?: boolean
  /** The time between updates, in seconds. */
  readonly interval?: number
}

/** The time between the two requests that are needed to compute a rate. */
const rateMilliseconds = 1000

/**
 * The command `status`. On a terminal, it shows a table and keeps it up to date. Elsewhere, it prints the status once,
 * or repeatedly if `--interval` is given.
 */
export function status(options: StatusCommandOptions): Promise<number> {
  return runCommand(options, async (run) => {
    const isTable = process.stdout.isTTY && options.json !== true
    const isOnce = options.once === true || (options.interval === undefined && !isTable)
    const cluster = new ClusterStatus(options.nodes, run)
    if (!isOnce) return follow(cluster, (options.interval ?? 1) * 1000, options.json === true, isTable, run)
    const fetchStatus = (): Promise<ClusterStatusJson> => keepTrying(options.timeout, run, () => cluster.fetch())
    await fetchStatus()
    await sleepUnlessAborted(rateMilliseconds, run.signal)
    const seen = await fetchStatus()
    await run.output.line(statusLines(seen, options.json === true).join('\n'))
    return seen.nodes.some(({ state }) => state === 'serving') ? exitCodes.ok : exitCodes.unavailable
  })
}

/** Runs until a signal arrives. If no node answers, it shows that and keeps asking. */
async function follow(cluster: ClusterStatus, milliseconds: number, isJson: boolean, isTable: boolean, run: CommandRun): Promise<never> {
  let linesShown = 0
  for (;;) {
    const lines = await fetchLines(cluster, isJson)
    run.signal.throwIfAborted()
    if (isTable) {
      // A terminal that does not know its size reports 0.
      const [columns, rows] = [process.stdout.columns || 80, process.stdout.rows || 24]
      const shown = lines.slice(0, rows - 1).map((line) => cutTo(line, columns))
      // Move the cursor up to the start of the previous table and clear everything below.
      await run.output.write(`${linesShown > 0 ? `\u001b[${linesShown}A` : ''}\u001b[J${shown.join('\n')}\n`)
      linesShown = shown.length
    } else await run.output.line(lines.join('\n'))
    await run.output.flush()
    await sleepUnlessAborted(milliseconds, run.signal)
  }
}

/** Returns the lines of the current status, or a line that says that no node answers. */
async function fetchLines(cluster: ClusterStatus, isJson: boolean): Promise<string[]> {
  try {
    return statusLines(await cluster.fetch(), isJson)
  } catch (error) {
    if (!(error instanceof NoNodeError)) throw error
    return [isJson ? JSON.stringify({ at: new Date().toISOString(), code: error.code, message: error.message }) : error.message]
  }
}

function statusLines(status: ClusterStatusJson, isJson: boolean): string[] {
  return isJson ? [JSON.stringify(status)] : statusTable(status)
}

interface NodeStatusJson extends Pick<ClusterNode, 'id' | 'url' | 'state' | 'pid' | 'decidedSlot' | 'appliedSlot' | 'position'> {
  /** `replica` if the protocol has no leader. Null if the node cannot be reached, or if no leader is known. */
  readonly role: 'leader' | 'follower' | 'replica' | null
  /** Why the node is not serving, or what needs attention. */
  readonly why: string | null
  /** Null if the node cannot be reached. */
  readonly version: string | null
  /**
   * How far this node is behind, in slots: the highest decided slot that any node knows, minus the last slot that this
   * node has applied.
   */
  readonly lag: number | null
  /** How many appends per second this node has acknowledged since the previous status request. */
  readonly appendsPerSecond: number | null
}

interface ClusterStatusJson extends Omit<ClusterAnswer, 'id' | 'role' | 'caller' | 'nodes'> {
  readonly at: string
  readonly nodes: readonly NodeStatusJson[]
}

/** The number of appends that a node had acknowledged at a certain time. */
interface Count {
  readonly at: number
  readonly appended: number | null
}

/** Asks all nodes for `GET /cluster`, takes the best answer, and computes the rates since the previous request. */
class ClusterStatus {
  readonly #urls: readonly string[]
  readonly #run: Pick<CommandRun, 'ask' | 'signal'>
  /** The counts from the previous request, keyed by each node's URL and process id. */
  #before = new Map<string, Count>()

  constructor(urls: readonly string[], run: Pick<CommandRun, 'ask' | 'signal'>) {
    this.#urls = urls
    this.#run = run
  }

  /** @throws NoNodeError */
  async fetch(): Promise<ClusterStatusJson> {
    const { id: _id, role, caller: _caller, nodes, ...cluster } = await describeCluster(this.#urls, this.#run.signal, this.#run.ask)
    const at = performance.now()
    const before = this.#before
    this.#before = new Map(nodes.map(({ url, pid, appended }) => [`${url} ${pid}`, { at, appended }]))
    const decided = Math.max(...nodes.map(({ decidedSlot }) => decidedSlot ?? 0))
    return {
      at: new Date().toISOString(),
      ...cluster,
      nodes: nodes.map(({ operating: _operating, operatingSecretHash: _hash, appended, why = null, version = null, ...node }) => ({
        ...node,
        role: roleOf(node, { role, leader: cluster.leader }),
        why,
        version,
        lag: node.appliedSlot === null ? null : decided - node.appliedSlot,
        appendsPerSecond: rate(before.get(`${node.url} ${node.pid}`), { at, appended }),
      })),
    }
  }
}

export function roleOf(
  { id, pid }: Pick<ClusterNode, 'id' | 'pid'>,
  { role, leader }: Pick<ClusterAnswer, 'role' | 'leader'>,
): NodeStatusJson['role'] {
  if (pid === null) return null
  if (leader === null) return role === 'replica' ? role : null
  return id === leader ? 'leader' : 'follower'
}

/**
 * Returns the appends per second between two counts. Returns null if there is no earlier count, or if the node was
 * restarted or cannot be reached.
 */
export function rate(before: Count | undefined, now: Count): number | null {
  if (before === undefined || before.appended === null || now.appended === null || now.appended < before.appended) return null
  return Math.round(((now.appended - before.appended) * 10_000) / (now.at - before.at)) / 10
}

const titles = ['node', 'role', 'state', 'version', 'pid', 'decided', 'applied', 'lag', 'position', 'appends/s', 'url'] as const
const numbers: readonly string[] = ['pid', 'decided', 'applied', 'lag', 'position', 'appends/s']

/**
 * Formats the status of a cluster as human-readable lines. Colours are used if standard output is a terminal that
 * supports them.
 */
function statusTable(status: ClusterStatusJson): string[] {
  const rows = [titles.map(String), ...status.nodes.map(cellsOf)]
  const widths = titles.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  const lines = rows.map((row, index) => {
    const node = status.nodes[index - 1]
    const cells = row.map((cell, column) => {
      const title = titles[column] ?? ''
      const width = widths[column] ?? 0
      const padded = numbers.includes(title) ? cell.padStart(width) : cell.padEnd(width)
      return node === undefined ? styleText('dim', padded) : styled(title, padded, node)
    })
    return cells.join('  ').trimEnd()
  })
  const { cluster, protocol, mode, transport, epoch, at } = status
  const head = `cluster ${cluster}  ${protocol} (${mode})  ${transport}  epoch ${epoch}  ${at}`
  const reasons = status.nodes.flatMap(({ id, why }) => (why === null ? [] : [`${printable(id)}: ${printable(why)}`]))
  return [styleText('dim', printable(head)), ...lines, ...reasons]
}

/** Cuts a line to the terminal's width, because wrapped lines would break the redrawing of the table. */
function cutTo(line: string, columns: number): string {
  const plain = stripVTControlCharacters(line)
  return plain.length < columns ? line : plain.slice(0, Math.max(0, columns - 1))
}

function cellsOf(node: NodeStatusJson): string[] {
  const { id, role, state, version, pid, decidedSlot, appliedSlot, lag, position, appendsPerSecond, url } = node
  const known = [pid, decidedSlot, appliedSlot, lag, position, appendsPerSecond].map((value) => (value === null ? '-' : String(value)))
  return [printable(id), role ?? '-', printable(state), printable(version ?? '-'), ...known, printable(url)]
}

function styled(title: string, text: string, node: NodeStatusJson): string {
  if (title === 'state') return styleText(node.state === 'serving' ? 'green' : node.state === 'unreachable' ? 'red' : 'yellow', text)
  if (title === 'role' && node.role === 'leader') return styleText('bold', text)
  return text
}
