/**
 * Measures Synod with each of its consensus protocols. Only one cluster runs at a time, because five clusters would
 * take up a good part of a small machine even when idle. So each round starts a new cluster and stops it again. The
 * protocols still take turns, round by round.
 */
import { medianRound, type AppendFigures } from './append-work.ts'
import { BenchError } from './bench-error.ts'
import type { WorkOptions } from './bench-plan.ts'
import { measurePause } from './measure-pause.ts'
import { runRound, type Round } from './run-round.ts'
import { startStore, type Missing, type StoreStart } from './stores.ts'
import type { ProtocolDriver, Target } from './target.ts'

/** The cost of appends with one protocol and one load. */
export interface ProtocolFigures extends AppendFigures {
  readonly protocol: string
  /**
   * The pauses in service after a process was killed. They do not depend on the load, so the same pauses are reported
   * for every load of a protocol.
   */
  readonly pauses: readonly Pause[]
}

/** The result of killing a process while clients append. */
interface Pause {
  readonly killed: string
  /** For each round, the longest time without an acknowledgement. */
  readonly milliseconds: readonly number[]
}

interface Measured {
  readonly target: Target
  readonly protocol: string
  /** The measured rounds, keyed by the number of appends in flight. */
  readonly loads: Map<number, Round[]>
  /** The lengths of the pauses, keyed by the kind of process that was killed. */
  readonly pauses: Map<string, number[]>
}

export async function protocolsWork(starts: readonly StoreStart[], options: WorkOptions, missing: Missing[]): Promise<ProtocolFigures[]> {
  const measured = new Map<StoreStart, Measured>()
  for (let round = 1; round <= options.plan.rounds; round++) {
    for (const start of starts) {
      if (missing.some(({ store }) => store === start.name)) continue
      const running = await startStore(start, options, missing)
      if (running === undefined) continue
      try {
        const [target] = running.targets
        if (target?.protocol === undefined) throw new BenchError(`${start.name} has no consensus protocol to measure`)
        const one: Measured = measured.get(start) ?? { target, protocol: target.protocol.name, loads: new Map(), pauses: new Map() }
        measured.set(start, one)
        await measureRound(target, target.protocol, one, options)
      } finally {
        await running.close()
      }
    }
  }
  return options.plan.loads.flatMap((inFlight) => [...measured.values()].map((one) => figuresOf(one, inFlight)))
}

async function measureRound(
  target: Target,
  driver: ProtocolDriver,
  { loads, pauses }: Measured,
  { plan, report, signal }: WorkOptions,
): Promise<void> {
  await runRound(target, { inFlight: Math.max(...plan.loads), milliseconds: plan.warmUpMilliseconds, signal })
  for (const inFlight of plan.loads) {
    const round = await runRound(target, { inFlight, milliseconds: plan.roundMilliseconds, signal })
    loads.set(inFlight, [...(loads.get(inFlight) ?? []), round])
    report(`${driver.name}, ${inFlight} in flight: ${Math.round(round.appendsPerSecond)}/s`)
  }
  for (const kill of driver.kills) {
    const { killed, milliseconds } = await measurePause(target, kill, { milliseconds: plan.pauseMilliseconds, signal })
    pauses.set(killed, [...(pauses.get(killed) ?? []), milliseconds])
    report(`${driver.name}, ${killed} killed: no append for ${Math.round(milliseconds)} ms`)
  }
}

function figuresOf(
  { target: { key: store, name, durable, client }, protocol, loads, pauses }: Measured,
  inFlight: number,
): ProtocolFigures {
  const rounds = loads.get(inFlight) ?? []
  const ofKills = [...pauses].map(([killed, milliseconds]) => ({ killed, milliseconds }))
  return { store, name, durable, client, protocol, inFlight, median: medianRound(rounds), rounds, pauses: ofKills }
}
