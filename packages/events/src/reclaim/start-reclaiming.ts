/**
 * Frees disk space in the background. Each node does so on its own. Space is freed in pieces, which are ranges of slots
 * (LogSpace). A piece is reclaimed if enough of its data is hidden and it ends at or below a certain slot, called the
 * bound. Only the records of visible events are kept.
 *
 * The bound is the lowest of three slots. The first is the slot up to which every voter has flushed, according to
 * decided ticks, because no peer will ask for those slots again. The second is the slot up to which this node no longer
 * needs its log for a restart. The third is the slot up to which this node has flushed, because the read side is needed
 * to find the records to keep. A record may be reclaimed after a reader has found its event but before the record is
 * read. The reader then leaves the event out, because the event is hidden by then.
 *
 * The work is throttled: it proceeds in steps of a few slots, each followed by a pause several times as long. A piece
 * that does not change is looked at less and less often.
 */
import { StoreError, type OrderedLog, type Piece, type Slot } from '@synod/log'
import { pause, type Scheduler, systemScheduler } from '@synod/scheduler'
import type { EventMachine } from '../machine/event-machine.ts'
import { visibleParts, type VisibleSlots } from './visible-parts.ts'

interface ReclaimingOptions {
  readonly log: Pick<OrderedLog<unknown>, 'space'>
  readonly machine: Pick<EventMachine, 'index' | 'ticks' | 'flushed' | 'flush' | 'sync'>
  /** The time between two passes over all pieces. Defaults to a minute. */
  readonly passMs?: number
  /** A piece is reclaimed only if at least this fraction of its event bytes is hidden. From 0 to 1. Defaults to 0.5. */
  readonly reclaimHiddenShareMin?: number
  /** The share of the time that is spent working, above 0 and up to 1. Defaults to a tenth. */
  readonly workShareMax?: number
  readonly scheduler?: Scheduler
  /** Called with a message for operators if a step has failed and will probably fail again. */
  readonly warn?: (message: string) => void
}

export interface Reclaiming {
  counters(): Readonly<Record<string, number>>
  /**
   * Stops reclaiming, and resolves when all work in progress has ended. Must be called before the log closes.
   * Idempotent.
   */
  stop(): Promise<void>
}

/** The maximum number of passes to skip before checking an unchanged piece again. */
const skipsMax = 32
/** A piece counts as changed if the hidden fraction of its bytes has changed by at least this much. */
const changedShare = 0.05
/**
 * The maximum number of pieces for which the result of the last check is cached. When the cache is full, it is cleared.
 */
const rememberedMax = 65_536
const pauseMsMax = 10_000

/** The codes of the store errors after which the store can no longer be used. */
const fatal: readonly string[] = ['fenced', 'closed']

/** The result of the last check of a piece. */
interface LastCheck {
  readonly to: Slot
  readonly hiddenShare: number
  /** How many passes to skip before checking this piece again. */
  readonly skips: number
  skipsLeft: number
}

export function startReclaiming(options: ReclaimingOptions): Reclaiming {
  return new Reclaimer(options)
}

/** Thrown to end the work when `stop` is called, or when the node is stopping anyway. It is not reported. */
class Stopped extends Error {}

class Reclaimer implements Reclaiming {
  readonly #options: Required<ReclaimingOptions>
  /** The result of each piece's most recent check, keyed by the piece's first slot. */
  readonly #lastChecks = new Map<Slot, LastCheck>()
  readonly #counters = {
    reclaimPasses: 0,
    reclaimEventsLookedAt: 0,
    reclaimedPieces: 0,
    reclaimedEventBytes: 0,
    reclaimFailures: 0,
    reclaimBoundSlot: 0,
  }
  readonly #running: Promise<void>
  readonly #stopping = new AbortController()

  constructor(options: ReclaimingOptions) {
    this.#options = {
      passMs: 60_000,
      reclaimHiddenShareMin: 0.5,
      workShareMax: 0.1,
      scheduler: systemScheduler,
      warn: () => {},
      ...options,
    }
    this.#running = this.#run()
  }

  counters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  stop(): Promise<void> {
    this.#stopping.abort()
    return this.#running
  }

  async #run(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      try {
        await this.#pause(this.#options.passMs)
        await this.#pass()
      } catch (error) {
        if (!(error instanceof Stopped)) this.#onFailure(error)
      }
    }
  }

  #onFailure(error: unknown): void {
    this.#counters.reclaimFailures++
    // No warning is needed. If the store is closed or fenced, the node already knows. If the store is unavailable, the
    // next pass tries again.
    if (error instanceof StoreError && (fatal.includes(error.code) || error.code === 'unavailable')) return
    this.#options.warn(`space could not be reclaimed; the next pass will try again: ${String(error)}`)
  }

  /**
   * Checks one piece. A failure is reported instead of thrown, so that the other pieces are still checked. Only
   * `Stopped` and the store errors in `fatal` end the pass. An `unavailable` error does not end the pass, because it
   * may affect only this piece. A damaged piece stays unavailable until it is repaired, which may never happen.
   */
  async #tryPiece(piece: Piece): Promise<void> {
    try {
      await this.#checkPiece(piece)
    } catch (error) {
      if (error instanceof Stopped || (error instanceof StoreError && fatal.includes(error.code))) throw error
      this.#onFailure(error)
    }
  }

  async #pass(): Promise<void> {
    const { log, machine } = this.#options
    if (machine.index.visibility.hidesNothing) return
    const through = Math.min(
      /* @fault reclaimed-before-every-voter-has-it */ machine.ticks.reclaimable(),
      log.space.reclaimableThrough(),
      machine.flushed(),
    )
    this.#counters.reclaimBoundSlot = through
    for (let after = 0; ;) {
      // The pieces may have changed during the last check, so they are listed again.
      const piece = log.space.pieces(through).find((each) => each.from > after && each.keptBytes !== 0 && this.#isDue(each))
      if (piece === undefined) break
      after = piece.to
      await this.#tryPiece(piece)
    }
    this.#counters.reclaimPasses++
  }

  #isDue({ from, to }: Piece): boolean {
    const found = this.#lastChecks.get(from)
    if (found === undefined || found.to !== to || found.skipsLeft === 0) return true
    found.skipsLeft--
    return false
  }

  async #checkPiece(piece: Piece): Promise<void> {
    const { log, reclaimHiddenShareMin } = this.#options
    let [visible, hidden] = [0, 0]
    for await (const step of this.#steps(piece)) {
      this.#counters.reclaimEventsLookedAt += step.events
      visible += step.visibleBytes
      hidden += step.hiddenBytes
    }
    const hiddenShare = shareOf(piece, visible, hidden)
    const before = this.#lastChecks.get(piece.from)
    if (hiddenShare < reclaimHiddenShareMin) {
      const isSame = before?.to === piece.to && Math.abs(before.hiddenShare - hiddenShare) < changedShare
      const skips = isSame ? Math.min(skipsMax, before.skips * 2 + 1) : 0
      if (this.#lastChecks.size >= rememberedMax) this.#lastChecks.clear()
      this.#lastChecks.set(piece.from, { to: piece.to, hiddenShare: isSame ? before.hiddenShare : hiddenShare, skips, skipsLeft: skips })
      return
    }
    this.#lastChecks.delete(piece.from)
    await log.space.reclaim(piece, this.#kept(piece))
    this.#counters.reclaimedPieces++
    this.#counters.reclaimedEventBytes += piece.keptBytes === undefined ? hidden : piece.keptBytes - visible
  }

  async *#kept(piece: Piece) {
    for await (const { kept } of this.#steps(piece)) if (kept.length > 0) yield kept
    // When this iterator ends, the store deletes all records that were not yielded. So first flush and sync the changes
    // that hid those events. Otherwise, after a crash, the events could be visible again without their records.
    const { machine } = this.#options
    await machine.flush().catch(() => Promise.reject(new Stopped('the node is stopping, because a flush has failed')))
    await machine.sync()
  }

  /** Yields the piece's slots in steps, and pauses after each step. Throws `Stopped` when `stop` is called. */
  async *#steps({ from, to }: Piece): AsyncIterable<VisibleSlots> {
    const { machine, scheduler, workShareMax } = this.#options
    let begun = scheduler.now()
    for await (const step of visibleParts(machine.index, from, to)) {
      yield step
      await this.#pause(((scheduler.now() - begun) * (1 - workShareMax)) / workShareMax)
      begun = scheduler.now()
    }
  }

  async #pause(ms: number): Promise<void> {
    const { scheduler, passMs } = this.#options
    await pause(scheduler, Math.min(ms, Math.max(pauseMsMax, passMs)), this.#stopping.signal)
    if (this.#stopping.signal.aborted) throw new Stopped('stopped')
  }
}

/**
 * Returns the fraction of the piece's remaining bytes that is hidden. Returns 1 for a piece without events, because it
 * can be reclaimed completely.
 */
function shareOf({ keptBytes }: Piece, visible: number, hidden: number): number {
  if (keptBytes !== undefined) return 1 - visible / keptBytes
  return visible + hidden === 0 ? 1 : hidden / (visible + hidden)
}
