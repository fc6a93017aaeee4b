/**
 * Holds the state that is derived from decided ticks: the retention time (voter-clocks.ts), a history of which events
 * existed at which retention time (age-horizon.ts), and how far each voter has flushed. The voters' progress limits
 * what may be reclaimed. Events age even when there are no appends.
 *
 *   cell retention/clock         = what the voters reported (voter-clocks.ts)
 *   cell retention/tick/<time>   = position u53       the time has 16 digits (age-horizon.ts)
 */
import type { Envelope, Slot } from '@synod/log'
import type { CommandPart } from '../machine/command-kinds.ts'
import type { Verdict } from '../machine/verdict.ts'
import { cellsWith, decodeCell, encodeCell, readCell } from '../read-side/cells.ts'
import type { ReadSide } from '../read-side/read-side.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import { AgeHorizon, retentionTicksMax } from './age-horizon.ts'
import { readTick, type Tick } from './tick-command.ts'
import { VoterClocks } from './voter-clocks.ts'

const clockCell = 'retention/clock'
const tickCells = 'retention/tick/'
const timeDigits = 16
const ticked: Verdict = { kind: 'retention', outcome: 'ticked' }

export class RetentionClock implements CommandPart<Tick> {
  readonly decode = readTick
  readonly #readSide: ReadSide
  readonly #builder: SlotBuilder
  readonly #horizon: AgeHorizon
  readonly #clocks = new VoterClocks()

  constructor(readSide: ReadSide, builder: SlotBuilder) {
    this.#readSide = readSide
    this.#builder = builder
    this.#horizon = new AgeHorizon((time, position) => this.#saveTick(time, position))
  }

  /** Retention time: milliseconds since the voters first reported their clocks. */
  get time(): number {
    return this.#clocks.now.time
  }

  /** True from a restarted node's first tick until its claim of missed time is accepted or dropped (missed-time.ts). */
  get hasClaims(): boolean {
    return this.#clocks.hasClaims
  }

  /** Returns the position of the last event that is at least `ageMs` old in retention time, or 0 if there is none. */
  horizon(ageMs: number): number {
    // @fault age-by-the-nodes-own-clock
    return ageMs > this.time ? 0 : this.#horizon.at(this.time - ageMs)
  }

  /** Returns the slot up to which every voter has flushed everything, or 0 if some voter has never ticked. */
  reclaimable(): Slot {
    return this.#clocks.flushedByAll()
  }

  counters(): Readonly<Record<string, number>> {
    return { retentionTime: this.time, retentionTicks: this.#horizon.size, retentionTicksMax, reclaimableSlot: this.reclaimable() }
  }

  async open(): Promise<void> {
    await readCell(this.#readSide, clockCell, (reader) => this.#clocks.read(reader))
    const ticks: { readonly time: number; readonly position: number }[] = []
    for await (const { key, value } of cellsWith(this.#readSide, tickCells))
      ticks.push({ time: Number(key.slice(tickCells.length)), position: decodeCell(key, value, (reader) => reader.u53()) })
    this.#horizon.restore(ticks)
  }

  judge(_envelope: Envelope, tick: Tick): Verdict {
    const missed = this.#clocks.apply(tick)
    if (missed !== undefined) this.#horizon.insert(missed.position, missed.ms)
    const { time, position } = this.#clocks.now
    this.#horizon.add(time, position)
    this.#builder.cell(
      clockCell,
      encodeCell((writer) => this.#clocks.write(writer)),
    )
    return ticked
  }

  #saveTick(time: number, position: number | undefined): void {
    const key = tickCells + String(time).padStart(timeDigits, '0')
    this.#builder.cell(key, position === undefined ? null : encodeCell((writer) => writer.u53(position)))
  }
}
