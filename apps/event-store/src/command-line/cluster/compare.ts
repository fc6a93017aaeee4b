import { parseJsonExactly } from '@synod/codec'
import type { Direction } from '@synod/event-record'
import { z } from 'zod'
import { exitCodes } from '../../exit-codes.ts'
import { describeNode } from '../../node/ask-node.ts'
import type { EventJson } from '../../node/http/json/event-shapes.ts'
import { UsageError } from '../command-errors.ts'
import { bodyOf, getFromNode, keepTrying } from '../keep-trying.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

interface Page {
  readonly events: readonly EventJson[]
  readonly body: string
}

interface PageRange {
  readonly direction: Direction
  readonly from?: number
  readonly limit: number
}

const pageEvents = 1000
const progressMilliseconds = 2000
const describeMilliseconds = 5000

export interface CompareOptions extends Omit<ClusterOptions, 'nodes'> {
  /** The first position to compare. */
  readonly from: number
}

/**
 * The command `compare`. It reads all events from the local stores of two nodes, up to the first position at which they
 * differ. It also works with nodes that no longer take part in the cluster. The exit code is 1 if there is a
 * difference.
 */
export function compare(one: string, other: string, options: CompareOptions): Promise<number> {
  return runCommand({ ...options, nodes: [one, other] }, async (run) => {
    const { from, timeout, json } = options
    const print = (result: object, text: string): Promise<void> => run.output.line(json === true ? JSON.stringify(result) : text)
    const readBoth = (range: PageRange): Promise<[Page, Page]> =>
      Promise.all([readPage(one, range, timeout, run), readPage(other, range, timeout, run)])
    // Find each node's last position now, and stop after the page that reaches the lower of the two. The pages
    // themselves do not show where to stop: a short page may just have reached its size limit, and an empty page may
    // never come while clients keep appending.
    const ends = (await readBoth({ direction: 'backward', limit: 1 })).map(({ events }) => events[0]?.position ?? 0)
    if (await isSameNode(one, other, run))
      throw new UsageError(
        `${one} and ${other} are the same node, or copies of it that cannot be told apart: compare one of them with another member`,
      )
    const start = from > 1 ? `from position ${from} ` : ''
    let reportedAt = performance.now()
    let last = from - 1
    for (;;) {
      const [left, right] = await readBoth({ direction: 'forward', from: last + 1, limit: pageEvents })
      const difference = firstDifference(left, right)
      if (difference !== undefined) {
        const [mine, theirs] = difference
        const position = Math.min(mine.position, theirs.position)
        await print(
          { same: false, position, events: { [one]: mine, [other]: theirs } },
          `the first difference is at position ${position}\n  ${one}: ${eventText(mine)}\n  ${other}: ${eventText(theirs)}`,
        )
        return exitCodes.failure
      }
      const common = Math.min(left.events.length, right.events.length)
      last = left.events[common - 1]?.position ?? last
      if (common === 0 || last >= Math.min(...ends)) break
      if (performance.now() - reportedAt >= progressMilliseconds) {
        reportedAt = performance.now()
        run.note(`no differences ${start}up to position ${last}`)
      }
    }
    if (from > 1 && last < from)
      throw new UsageError(
        `nothing was compared, because ${ends[0]! <= last ? one : other} shows no event after position ${last}: use a lower --from`,
      )
    const further = [one, other].find((_, index) => ends[index]! > last)
    await print(
      { same: true, position: last, hasMore: further },
      `both have the same events ${start}up to position ${last}${further === undefined ? '' : `; ${further} has more`}`,
    )
    return exitCodes.ok
  })
}

/**
 * Whether both URLs lead to the same process. The node's id alone does not show that, because an old copy of a node may
 * run beside its replacement. In containers, the two can even have the same process id and address, so their states are
 * compared too. If the URLs differ and either node fails to identify itself, returns false.
 */
async function isSameNode(one: string, other: string, { signal, token }: CommandRun): Promise<boolean> {
  if (one === other) return true
  const asking = { signal, token: await token?.() }
  const [left, right] = await Promise.all([one, other].map((url) => describeNode(url, describeMilliseconds, asking)))
  return left !== undefined && (['cluster', 'id', 'pid', 'operating', 'state'] as const).every((key) => left[key] === right?.[key])
}

/** Reads one page. If the node runs out of time while skipping events, asks again from where the node stopped. */
async function readPage(url: string, range: PageRange, timeout: number, run: CommandRun): Promise<Page> {
  const answer = await keepTrying(timeout, run, () => askForPage(url, range, run))
  if ('events' in answer) return answer
  return readPage(url, { ...range, from: answer.considered + (range.direction === 'forward' ? 1 : -1) }, timeout, run)
}

const pageShape = z.object({ events: z.array(z.custom<EventJson>()) })

async function askForPage(
  url: string,
  { direction, from, limit }: PageRange,
  run: CommandRun,
): Promise<Page | { readonly considered: number }> {
  const path = `/events?direction=${direction}&limit=${limit}${from === undefined ? '' : `&from=${from}`}&consistency=local`
  const answer = await getFromNode(url, path, run)
  const considered = answer.status === 503 ? /"considered":(\d+)/.exec(answer.body)?.[1] : undefined
  if (considered !== undefined) return { considered: Number(considered) }
  return { events: bodyOf(answer, pageShape).events, body: answer.body }
}

/**
 * Returns the first pair of events that differ. An exact comparison has to parse the JSON without rounding its numbers,
 * which is slow. So pages with identical text are not parsed here.
 */
function firstDifference(left: Page, right: Page): readonly [EventJson, EventJson] | undefined {
  if (left.body === right.body) return undefined
  const exactly = ({ body }: Page): Page['events'] => (parseJsonExactly(body) as Pick<Page, 'events'>).events
  const [mine, theirs] = [exactly(left), exactly(right)]
  const at = mine.findIndex((event, index) => index < theirs.length && JSON.stringify(event) !== JSON.stringify(theirs[index]))
  return at < 0 ? undefined : [mine[at]!, theirs[at]!]
}

function eventText(event: EventJson): string {
  const { position, stream, type, id } = event
  return printable(`${position} ${stream} ${type} ${id}${'forgotten' in event ? ' (forgotten)' : ''}`)
}
