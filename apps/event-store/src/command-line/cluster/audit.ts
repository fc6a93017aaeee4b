import type { z } from 'zod'
import { auditShape } from '../../node/http/routes/audit-route.ts'
import { NoNodeError } from '../command-errors.ts'
import { findNode, statesWithLog, type FoundNode } from '../describe-cluster.ts'
import { bodyOf, getFromNode, keepTrying } from '../keep-trying.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

export interface AuditOptions extends ClusterOptions {
  /** The maximum number of changes to print. */
  readonly limit: number
}

type Page = z.infer<typeof auditShape>
type Change = Page['changes'][number]

const actions: Readonly<Record<string, string>> = {
  append: 'append to',
  setMetadata: 'set the metadata of',
  delete: 'delete',
  tombstone: 'permanently delete',
  putGroup: 'create or change group',
  deleteGroup: 'delete group',
  replayGroup: 'replay group',
  setLimits: 'set the limits',
}

/** The command `audit`. It reads the log backward until it has found enough changes. */
export function audit(stream: string | undefined, options: AuditOptions): Promise<number> {
  return runCommand(options, async (run) => {
    let attempts = 0
    const { url, state, first } = await keepTrying(options.timeout, run, async () => {
      const node = await nodeToAsk(options.nodes, attempts++, run)
      return { ...node, first: await readPage(node.url, stream, undefined, run) }
    })
    const warning = state === 'diverged' ? "that node's history differs from that of the others" : 'the newest changes may be missing'
    if (state !== 'serving') run.warn(`none of the nodes that were asked is serving, so this is the log of ${url}: ${warning}`)
    let printed = 0
    for (let page = first; ;) {
      for (const change of page.changes.slice(0, options.limit - printed)) {
        await run.output.line(options.json === true ? JSON.stringify(change) : textOf(change))
        printed++
      }
      const { from } = page
      if (page.isReclaimed) return run.warn(`the log before slot ${from} was reclaimed, so earlier changes cannot be shown`)
      if (from === 1 || printed === options.limit) return
      if (page.changes.length === 0) run.note(`no further changes found back to slot ${from}: still searching`)
      page = await keepTrying(options.timeout, run, () => readPage(url, stream, from, run))
    }
  })
}

/** Returns a node that is serving. During an outage, falls back to a node with the most reliable log. */
async function nodeToAsk(urls: readonly string[], attempt: number, { signal, ask }: CommandRun): Promise<FoundNode> {
  const { best, found } = await findNode(urls, signal, ask)
  const { state, answer } = best
  if (!statesWithLog.includes(state)) throw new NoNodeError(`${answer.id} is ${state}: name other nodes with --nodes`)
  // During an outage, the nodes in this state take turns, because a `recovering` node may be unable to read its log.
  const equals = found.filter((node) => node.state === state && node.answer.cluster === answer.cluster)
  return equals.toSorted((one, other) => urls.indexOf(one.url) - urls.indexOf(other.url))[attempt % equals.length]!
}

async function readPage(url: string, stream: string | undefined, before: number | undefined, run: CommandRun): Promise<Page> {
  const query = new URLSearchParams({ ...(stream !== undefined && { stream }), ...(before !== undefined && { before: String(before) }) })
  return bodyOf(await getFromNode(url, `/audit?${query.toString()}`, run), auditShape)
}

function textOf({ slot, time, principal, action, names }: Change): string {
  // Only an append has its own timestamp. Any other change has the time of the last event or tick before it.
  const bound = action === 'append' ? '' : 'not before'
  const when = `${time === undefined ? 'some time ago' : `${bound.padEnd(10)} ${time}`}  slot ${slot}`
  if (action === 'changeCluster')
    return `${when}  a new epoch began, automatically or on request. If somebody requested it, the nodes' logs name them: search for "operated"`
  return printable(`${when}  ${principal || 'somebody'} asked to ${actions[action] ?? action} ${names.join(', ')}`.trimEnd())
}
