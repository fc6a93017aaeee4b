/**
 * The commands that this node has proposed. The commands of one turn of the event loop normally become one entry. This
 * node keeps offering the entry until the entry is applied here, or until all callers have given up. The entry keeps
 * the same id, so it is executed at most once, no matter how often it is offered (executed-entries.ts).
 */
import type { Bytes } from '@synod/codec'
import { whenAborted, type Scheduler } from '@synod/scheduler'
import type { OfferOutcome } from '../loglet.ts'
import { encodeEntry, envelopeBytes } from './entry-codec.ts'
import type { EntryId, EntryOrigin, Envelope } from './entry.ts'
import type { Outcome } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'
import { batchBlobsMax, type VirtualLogLimits, type VirtualLogOptions } from '../virtual-log-options.ts'

const retryMs = 25
/** The maximum total size of the waiting commands in bytes. Further commands are refused as `busy`. */
const pendingBytesMax = 64 * 1024 * 1024

interface Proposal<O> {
  readonly command: Envelope
  readonly bytes: number
  /** Stops listening to the caller's abort signal. */
  stopListening: (() => void) | undefined
  readonly settle: (outcome: Outcome<O>) => void
  /** The batch that contains the command. Undefined while the command is still in the queue. */
  batch: Batch<O> | undefined
  settled: boolean
}

/** The commands of one entry. */
interface Batch<O> {
  readonly number: number
  proposals: readonly Proposal<O>[]
  /**
   * The encoded entry. Undefined until the batch is offered, and again if all of its offers have been refused. While
   * `entry` is undefined, the batch can still change: if a caller gives up, that caller's command is removed from the
   * batch.
   */
  entry: Bytes | undefined
}

export class Proposals<O> {
  readonly #origin: EntryOrigin
  readonly #limits: VirtualLogLimits
  readonly #scheduler: Scheduler
  readonly #offer: (entry: Bytes) => Promise<OfferOutcome>
  readonly #onBatch: NonNullable<VirtualLogOptions<O>['onBatch']>
  /** The commands that are not in a batch yet. */
  #queue: Proposal<O>[] = []
  /** The batches that have not been applied yet, by number, ascending. */
  readonly #batches = new Map<number, Batch<O>>()
  /** The batches that must be offered again. They take priority over new batches. */
  #again: Batch<O>[] = []
  #number = 0
  /** The number of waiting commands, queued or offered. */
  #open = 0
  #openBytes = 0
  /**
   * The number of offers in progress, which is limited by `offersMax`. A failed offer is still counted until its batch
   * is put into `#again`.
   */
  #offers = 0
  /** How often a new loglet has taken over. The outcomes of offers to earlier loglets are ignored. */
  #takeovers = 0
  #turnScheduled = false
  #closed = false
  readonly #counters = { proposed: 0, batches: 0, offeredAgain: 0, busy: 0 }

  constructor(
    origin: EntryOrigin,
    limits: VirtualLogLimits,
    scheduler: Scheduler,
    offer: (entry: Bytes) => Promise<OfferOutcome>,
    onBatch: VirtualLogOptions<O>['onBatch'] = () => {},
  ) {
    this.#origin = origin
    this.#limits = limits
    this.#scheduler = scheduler
    this.#offer = offer
    this.#onBatch = onBatch
  }

  propose(command: Envelope, signal: AbortSignal | undefined): Promise<Outcome<O>> {
    const bytes = envelopeBytes(command)
    const { batchBytesMax, pendingCommandsMax } = this.#limits
    if (this.#closed) return Promise.resolve({ kind: 'never', why: 'notServing' })
    if (bytes > batchBytesMax) return Promise.resolve({ kind: 'never', why: 'tooLarge' })
    // The length of the queue counts too, because commands whose callers have given up remain in the queue until they
    // reach its front.
    if (Math.max(this.#open, this.#queue.length) >= pendingCommandsMax || this.#openBytes + bytes > pendingBytesMax) {
      this.#counters.busy++
      return Promise.resolve({ kind: 'never', why: 'busy' })
    }
    if (signal?.aborted === true) return Promise.resolve({ kind: 'never', why: 'notServing' })
    this.#counters.proposed++
    return new Promise((settle) => {
      const proposal: Proposal<O> = { command, bytes, stopListening: undefined, settle, batch: undefined, settled: false }
      if (signal !== undefined) proposal.stopListening = whenAborted(signal, () => this.#giveUp(proposal, 'timeout'))
      this.#open++
      this.#openBytes += bytes
      this.#queue.push(proposal)
      this.#scheduleTurn()
    })
  }

  /**
   * Settles the commands of an entry that this node has applied. Ignores entries that another process proposed.
   * `outputs` is undefined if the entry was not executed.
   */
  onApplied({ node, boot, nonce, number }: EntryId, slot: Slot, outputs: readonly O[] | undefined): void {
    const origin = this.#origin
    // @fault answer-of-another-node
    if (nonce !== origin.nonce || node !== origin.node || boot !== origin.boot) return
    const batch = this.#batches.get(number)
    if (batch === undefined) return
    this.#batches.delete(number)
    for (const [at, proposal] of batch.proposals.entries())
      this.#settle(
        proposal,
        outputs === undefined ? { kind: 'never', why: 'notServing' } : { kind: 'answered', slot, output: outputs[at]! },
      )
  }

  /** Called when a new loglet takes over. Every batch that has not been applied yet is offered to this loglet. */
  onEpoch(): void {
    this.#takeovers++
    this.#offers = 0
    // @fault void-command-not-offered-again
    this.#again = [...this.#batches.values()]
    this.#scheduleTurn()
  }

  close(): void {
    this.#closed = true
    for (const proposal of [...this.#queue, ...[...this.#batches.values()].flatMap(({ proposals }) => proposals)])
      this.#giveUp(proposal, 'closed')
  }

  counters(): Readonly<Record<string, number>> {
    const { pendingCommandsMax, offersMax } = this.#limits
    const now = { open: this.#open, openBytes: this.#openBytes, queued: this.#queue.length, offers: this.#offers }
    return { ...this.#counters, ...now, pendingCommandsMax, pendingBytesMax, offersMax }
  }

  #scheduleTurn(): void {
    const hasWork = this.#queue.length > 0 || this.#again.length > 0
    if (this.#turnScheduled || this.#closed || !hasWork || this.#offers >= this.#limits.offersMax) return
    this.#turnScheduled = true
    this.#scheduler.defer(() => {
      this.#turnScheduled = false
      while (!this.#closed && this.#offers < this.#limits.offersMax) {
        const batch = this.#takeRetry() ?? this.#takeNew()
        if (batch === undefined) return
        this.#offerBatch(batch)
      }
    })
  }

  #takeRetry(): Batch<O> | undefined {
    for (let batch = this.#again.shift(); batch !== undefined; batch = this.#again.shift()) {
      const open = batch.proposals.filter(({ settled }) => !settled)
      if (open.length > 0) {
        if (batch.entry === undefined) batch.proposals = open
        this.#counters.offeredAgain += open.length
        return batch
      }
    }
    return undefined
  }

  #takeNew(): Batch<O> | undefined {
    const { batchCommandsMax, batchBytesMax } = this.#limits
    const proposals: Proposal<O>[] = []
    const batch: Batch<O> = { number: this.#number + 1, proposals, entry: undefined }
    let bytes = 0
    let blobs = 0
    let taken = 0
    for (const proposal of this.#queue) {
      if (!proposal.settled) {
        bytes += proposal.bytes
        blobs += proposal.command.blobs.length
        if (proposals.length >= batchCommandsMax || (proposals.length > 0 && (bytes > batchBytesMax || blobs > batchBlobsMax))) break
        proposal.batch = batch
        proposals.push(proposal)
      }
      taken++
    }
    this.#queue = taken === this.#queue.length ? [] : this.#queue.slice(taken)
    if (proposals.length === 0) return undefined
    this.#batches.set(++this.#number, batch)
    return batch
  }

  #offerBatch(batch: Batch<O>): void {
    // @fault offered-again-as-another-entry
    const { number, proposals } = batch
    const isFirst = batch.entry === undefined
    batch.entry ??= encodeEntry({ kind: 'commands', id: { ...this.#origin, number }, commands: proposals.map(({ command }) => command) })
    this.#offers++
    this.#counters.batches++
    this.#onBatch({ commands: proposals.length, bytes: batch.entry.length })
    const takeovers = this.#takeovers
    const onSettled = (outcome: OfferOutcome): void => {
      if (takeovers !== this.#takeovers) return
      if (outcome === 'offered') return this.#endOffer()
      if (outcome === 'refused' && isFirst) batch.entry = undefined
      this.#scheduler.at(this.#scheduler.now() + retryMs, () => {
        if (takeovers !== this.#takeovers) return
        this.#again.push(batch)
        this.#endOffer()
      })
    }
    this.#offer(batch.entry).then(onSettled, () => onSettled('abandoned'))
  }

  #endOffer(): void {
    this.#offers--
    this.#scheduleTurn()
  }

  #giveUp(proposal: Proposal<O>, why: 'timeout' | 'closed'): void {
    this.#settle(
      proposal,
      /* @fault never-said-of-what-was-sent */ proposal.batch?.entry === undefined
        ? { kind: 'never', why: 'notServing' }
        : { kind: 'unknown', why },
    )
    // Forget a batch that nobody waits for. Its commands no longer count against the limits, but would stay in memory.
    const { batch } = proposal
    if (batch?.proposals.every(({ settled }) => settled) === true) this.#batches.delete(batch.number)
  }

  #settle(proposal: Proposal<O>, outcome: Outcome<O>): void {
    if (proposal.settled) return
    proposal.settled = true
    this.#open--
    this.#openBytes -= proposal.bytes
    proposal.stopListening?.()
    proposal.settle(outcome)
  }
}
