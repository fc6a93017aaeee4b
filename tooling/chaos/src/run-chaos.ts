/** Runs a cluster under load, injects one fault after another, and checks what the clients saw. */
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Random } from '@synod/simulator/random'
import type { Fault } from './faults/fault.ts'
import { judge, type Violation } from './judge.ts'
import { saveHistory } from './load/history.ts'
import { Load } from './load/load.ts'
import { Cluster, NotHealthyError, recovered, type ClusterOptions } from './machines/cluster.ts'
import { nodeFailures } from './node-failures.ts'

export interface ChaosOptions extends ClusterOptions {
  readonly faults: readonly Fault[]
  readonly milliseconds: number
  readonly seed: string
  readonly report: (text: string) => void
  /** Ends the run early. Its results are still checked. */
  readonly signal: AbortSignal
}

export interface InjectedFault {
  readonly fault: string
  /** `from` is when the fault took effect, and `to` is when the cluster was healthy again. */
  readonly from: number
  readonly to: number
  /** The time from the fault to the first acknowledgement of an append that was sent after the fault. */
  readonly recovery: number
}

export interface ChaosResult {
  readonly injected: readonly InjectedFault[]
  readonly violations: readonly Violation[]
  readonly appends: number
  readonly events: number
  readonly reads: number
  readonly delivered: number
  readonly consumed: number
  readonly backups: number
  /** The fraction of one-second intervals in which at least one append was acknowledged. */
  readonly availability: number
}

const warmUpMilliseconds = 2_000
const calmMillisecondsMax = 3_000

export async function runChaos(options: ChaosOptions): Promise<ChaosResult> {
  if (options.faults.length === 0) throw new Error('there are no faults to inject, so the run would prove nothing')
  options.report(`founding a cluster in ${options.folder}`)
  const cluster = await Cluster.found(options)
  try {
    return await runOn(cluster, options)
  } finally {
    await cluster.stop()
  }
}

async function runOn(cluster: Cluster, options: ChaosOptions): Promise<ChaosResult> {
  const { folder, report, signal, milliseconds } = options
  const random = new Random(options.seed)
  await cluster.healthy()
  const load = await Load.start(cluster, random.named('load'), join(folder, 'backups'))
  const { history } = load
  const violations: Violation[] = []
  const injected: InjectedFault[] = []
  await sleep(warmUpMilliseconds)
  const begun = performance.now()
  let waiting: Fault[] = []
  while (performance.now() - begun < milliseconds && !signal.aborted) {
    if (waiting.length === 0) waiting = random.shuffled(options.faults)
    const fault = waiting.shift()!
    try {
      // Each fault has its own random generator, because how many numbers a fault draws may depend on the speed of the
      // machine. With a shared generator, the later faults would then differ between two runs of the same seed.
      const done = await strike(fault, cluster, load, random.named(`fault${injected.length}`))
      injected.push(done)
      const left = Math.max(0, milliseconds - (performance.now() - begun))
      report(
        `${fault.name}: the next append took ${seconds(done.recovery)}, all nodes were healthy after ${seconds(done.to - done.from)} · ${history.acknowledged.length} appends · ${Math.ceil(left / 1000)} s left`,
      )
      appendFileSync(join(folder, 'faults.jsonl'), `${JSON.stringify({ ...done, at: new Date().toISOString() })}\n`)
    } catch (error) {
      violations.push({
        kind: error instanceof NotHealthyError ? 'liveness' : 'node',
        message: `${fault.name}: ${(error as Error).message}`,
      })
      break
    }
  }
  const ended = performance.now()
  report('judging what the clients saw')
  await load.endAppends()
  try {
    violations.push(...(await judge(cluster, load)))
  } catch (error) {
    violations.push({ kind: 'unchecked', message: `the checks could not be finished: ${(error as Error).stack ?? String(error)}` })
  }
  await load.stop()
  violations.push(...cluster.machines.flatMap(nodeFailures))
  if (violations.length > 0) saveHistory(history, join(folder, 'history.jsonl'))
  return {
    injected,
    violations,
    appends: history.acknowledged.length,
    events: history.eventsAcknowledged,
    reads: history.reads.length,
    delivered: history.followed.length,
    consumed: history.group.deliveries.length,
    backups: history.backups,
    availability: availability(history.acknowledged, begun, ended),
  }
}

async function strike(fault: Fault, cluster: Cluster, { history }: Load, random: Random): Promise<InjectedFault> {
  let from = performance.now()
  await fault.run({ cluster, random, markStart: () => (from = performance.now()) })
  await cluster.healthy()
  const next = (): number | undefined => history.acknowledged.find(({ called }) => called > from)?.at
  await recovered(() => (next() === undefined ? 'no append was acknowledged' : undefined))
  const to = performance.now()
  await sleep(random.between(0, calmMillisecondsMax))
  return { fault: fault.name, from, to, recovery: (next() ?? to) - from }
}

function availability(acknowledged: readonly { readonly at: number }[], from: number, to: number): number {
  const served = new Set(acknowledged.map(({ at }) => Math.floor((at - from) / 1000)))
  const all = Math.max(1, Math.floor((to - from) / 1000))
  return Array.from({ length: all }, (_, second) => served.has(second)).filter(Boolean).length / all
}

function seconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(1)} s`
}
