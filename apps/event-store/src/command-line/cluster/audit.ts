import type { z } from 'zod'
import { auditShape } from '../../node/http/routes/audit-route.ts'
import { NoNodeError } from '../command-errors.ts'
import { findNode, statesWithLog } from '../describe-cluster.ts'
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
    const { url, first } = await keepTrying(options.timeout, run, () => readFirstPage(options.nodes, stream, run))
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

/**
 * Reads the newest changes from a node that is serving. During an outage, falls back to the node with the most reliable
 * log. Also returns the URL of the node that has answered.
 */
async function readFirstPage(urls: readonly string[], stream: string | undefined, run: CommandRun): Promise<{ url: string; first: Page }> {
  const { best, found } = await findNode(urls, run.signal, run.ask)
  const { state, answer } = best
  if (!statesWithLog.includes(state)) throw new NoNodeError(`${answer.id} is ${state}: name other nodes with --nodes`)
  const warning = state === 'diverged' ? "that node's history differs from that of the others" : 'the newest changes may be missing'
  let failure: unknown
  // Try every node in this state, because a node that is `recovering` may or may not be able to read its log.
  for (const { url } of found.filter((node) => node.state === state && node.answer.cluster === answer.cluster)) {
    try {
      const first = await readPage(url, stream, undefined, run)
      if (state !== 'serving') run.warn(`none of the nodes that were asked is serving, so this is the log of ${url}: ${warning}`)
      return { url, first }
    } catch (error) {
      if (!(error instanceof NoNodeError)) throw error
      failure = error
    }
  }
  throw failure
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
