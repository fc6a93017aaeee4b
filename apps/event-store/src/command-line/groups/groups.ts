/**
 * The subcommands of `groups`, except `consume`: they list, show, create, change and delete consumer groups, and print
 * and replay parked events.
 */
import type { GroupDefinition, GroupStatus, GroupSummary, PartitionStatus } from '@synod/client'
import { counted } from '../../counted.ts'
import { EventColumns, eventJson, type TextEvent } from '../terminal/event-lines.ts'
import { toFilter, type FilterOptions } from '../read/filter-options.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

export function listGroups(options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    for (const group of await client.groups.list({ signal })) await output.line(options.json ? toJsonText(group) : summaryLine(group))
  })
}

export function showGroup(group: string, options: ClusterOptions): Promise<number> {
  return runCommand(options, async (run) =>
    printStatus(run, await run.client.groups.get(group, { signal: run.signal }), options.json === true),
  )
}

export interface CreateGroupOptions extends ClusterOptions, FilterOptions {
  readonly from?: bigint | 'end'
  readonly partitionByTag?: string
  readonly partitions?: number
  readonly ackDeadline?: number
  readonly attempts?: number
  readonly parkedMax?: number
}

export function createGroup(group: string, options: CreateGroupOptions): Promise<number> {
  return runCommand(options, async (run) => {
    const status = await run.client.groups.put(group, toDefinition(options), { signal: run.signal })
    await printStatus(run, status, options.json === true)
  })
}

export function deleteGroup(group: string, options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    await client.groups.delete(group, { signal })
    await output.line(options.json ? JSON.stringify({ group, deleted: true }) : `deleted ${printable(group)}`)
  })
}

export interface ParkedCommandOptions extends ClusterOptions {
  readonly after?: bigint
  readonly limit?: number
}

export function parkedEvents(group: string, options: ParkedCommandOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const { after, limit } = options
    const range = { ...(after !== undefined && { after }), ...(limit !== undefined && { limit }), signal }
    const columns = new EventColumns()
    for await (const { event: stored, partition, attempts, reason } of client.groups.parked(group, range)) {
      const event = stored as TextEvent
      const parkedJson = JSON.stringify({ partition, attempts, reason })
      const why =
        reason === 'follows' ? 'follows a parked event with the same key' : `after ${counted(attempts, 'attempt')}: ${printable(reason)}`
      const text = `${columns.line(event)}  ${why}`
      await output.line(options.json ? `{"event":${eventJson(event)},${parkedJson.slice(1)}` : text)
    }
  })
}

export function replayParked(group: string, positions: readonly bigint[], options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const { replayed } = await client.groups.replay(group, { ...(positions.length > 0 && { positions }), signal })
    await output.line(options.json ? JSON.stringify({ group, replayed }) : `${counted(replayed, 'parked event')} will be delivered again`)
  })
}

function toDefinition(options: CreateGroupOptions): GroupDefinition {
  const { from, partitionByTag, partitions, ackDeadline, attempts, parkedMax } = options
  const filter = toFilter(options)
  return {
    ...(filter !== undefined && { filter }),
    ...(from !== undefined && { from }),
    ...(partitionByTag !== undefined && { partitionBy: { tagPrefix: partitionByTag } }),
    ...(partitions !== undefined && { partitions }),
    ...(ackDeadline !== undefined && { ackDeadlineMs: Math.round(ackDeadline * 1000) }),
    ...(attempts !== undefined && { attemptsMax: attempts }),
    ...(parkedMax !== undefined && { parkedMax }),
  }
}

async function printStatus({ output }: CommandRun, status: GroupStatus, isJson: boolean): Promise<void> {
  if (isJson) return output.line(toJsonText(status))
  await output.line(summaryLine(status))
  for (const { consumer, node, partitions } of status.consumers) {
    await output.line(`  consumer ${printable(consumer)} at ${printable(node)}: ${counted(partitions, 'partition')}`)
  }
  // Show only partitions with something to report, because listing all partitions would fill the screen. In a group
  // without consumers, every partition repeats the `why` of the summary line. That alone is no reason to show a
  // partition.
  const known = status.consumers.length === 0 ? status.why : undefined
  for (const partition of status.partitions.filter(
    ({ inFlight = 0, parked, oldest, why }) => inFlight + parked > 0 || oldest !== undefined || (why !== undefined && why !== known),
  )) {
    await output.line(partitionLine(partition))
  }
}

function summaryLine({ group, generation, consumers, settled, lag, parked, why }: GroupSummary): string {
  const reason = why === undefined ? '' : `: ${printable(why)}`
  const count = counted(consumers.length, 'consumer')
  return `${printable(group)}  generation ${generation}  ${count}  settled ${settled}  lag ${lag}  parked ${parked}${reason}`
}

function partitionLine({ partition, settled, consumer, inFlight, parked, oldest, why }: PartitionStatus): string {
  const parts = [`  partition ${partition}  settled ${settled}  in flight ${inFlight ?? '?'}  parked ${parked}`]
  if (consumer !== undefined) parts.push(printable(consumer))
  if (oldest !== undefined) parts.push(`oldest at ${oldest.position}, attempt ${oldest.attempts}`)
  if (why !== undefined) parts.push(printable(why))
  return parts.join('  ')
}
