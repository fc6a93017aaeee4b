/**
 * Applies decided entries in slot order. The state machine executes each entry that has not been executed before. The
 * state of the log is saved from time to time, so that the next start only has to apply the entries after the saved
 * state.
 */
import { bytesEqual, splitIntoBatches, type Bytes } from '@synod/codec'
import { nextTurn } from '@synod/scheduler'
import { nextHash } from '../history/chain-hash.ts'
import { decodeEntry } from './entry-codec.ts'
import type { Entry, EntryId, Envelope } from './entry.ts'
import type { SlotEntry } from '../epochs/epochs.ts'
import { LogState } from './log-state.ts'
import type { Recovered } from '../log-store.ts'
import { logValue, stateKey } from '../store/log-values.ts'
import type { AppliedEntry } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'
import type { StateMachine } from '../state-machine.ts'
import { batchBlobsMax } from '../virtual-log-options.ts'
import type { LogParts } from '../log-parts.ts'

interface ApplierOptions<O> extends LogParts {
  readonly machine: StateMachine<O>
  /** The state of the log is saved after this many slots. */
  readonly saveSlotsMax: number
  /**
   * Called after an entry with commands has been applied. Not called for slots that the machine had already flushed
   * before the node started. `outputs` contains the machine's answer to each command. It is undefined if the entry was
   * not executed, for example because it is a duplicate.
   */
  readonly onApplied: (id: EntryId, slot: Slot, outputs: readonly O[] | undefined) => void
  /** Called when everything up to this slot has been applied. */
  readonly onAdvance: (slot: Slot) => void
}

/**
 * The result of comparing the machine's state with the log. `otherLog` means that the state was built from different
 * entries. `setBack` means that the store is an older copy: the machine has applied a seal that is missing from the
 * store's chain of epochs.
 */
type Replayed = 'matching' | 'otherLog' | 'setBack'

/** After working for about this long, the applier pauses, so that frames and timers can be handled. */
const turnMs = 10
/** The state of the log is saved after this many bytes of entries, even if `saveSlotsMax` has not been reached. */
const saveBytesMax = 64 * 1024 * 1024

/**
 * Returns the saved state of the log if the machine has flushed every slot that this state covers. Otherwise returns an
 * empty state, and the whole log is applied again.
 */
export function recoverState(recovered: Recovered, flushed: Slot): LogState {
  const saved = logValue(recovered, stateKey)
  const state = saved && LogState.decode(saved)
  return state !== undefined && /* @fault saved-state-ahead-of-the-machine */ state.slot <= flushed ? state : new LogState()
}

function commandsOf(slots: readonly AppliedEntry[]): readonly Envelope[] {
  const lists = slots.map(({ entry }) => (entry.kind === 'commands' ? entry.commands : []))
  return lists.length === 1 ? lists[0]! : lists.flat()
}

export class Applier<O> {
  readonly #options: ApplierOptions<O>
  readonly #state: LogState
  readonly #machine: StateMachine<O>
  #unsaved: { readonly slot: Slot; readonly bytes: Bytes } | undefined
  /** The slot at which the state was last encoded. */
  #encodedSlot: Slot
  #savedSlot: Slot
  /** Resolves when the latest save is complete. Each save waits for the previous one. */
  #saving: Promise<void> = Promise.resolve()
  #bytesSinceSave = 0

  constructor(options: ApplierOptions<O>) {
    this.#options = options
    this.#state = options.state
    this.#machine = options.machine
    this.#savedSlot = this.#encodedSlot = options.state.slot
  }

  /**
   * Slots up to and including this one do not have to be applied again after a restart. The state of the log at this
   * slot is durable, and the machine has synced at least up to this slot.
   */
  get savedSlot(): Slot {
    return this.#savedSlot
  }

  /**
   * Brings the saved state of the log up to date by replaying the slots that the machine flushed after that state was
   * saved. The machine does not execute these slots again.
   */
  async replay(): Promise<Replayed> {
    const { epochs, onAdvance } = this.#options
    const flushed = this.#machine.flushed()
    if (flushed === 0) return 'matching'
    for await (const { slot, entry, bytes } of this.#stored(this.#state.slot + 1, flushed)) {
      // A seal is always saved in the chain before it is applied. So if the machine has applied a seal that the chain
      // lacks, the store was set back.
      if (entry.kind === 'seal' && slot > epochs.chain.current.base && epochs.chain.leadsTo(entry.next)) return 'setBack'
      this.#judge(slot, entry)
      this.#advance(slot, bytes)
    }
    const { hash } = this.#state
    // @fault state-of-another-log-accepted
    if (!bytesEqual(this.#machine.flushedHash?.() ?? hash, hash)) return 'otherLog'
    onAdvance(flushed)
    return 'matching'
  }

  /**
   * Applies entries until the epochs are closed. `replay` must be called first. Rejects if the store is damaged or the
   * machine halts.
   */
  async run(): Promise<void> {
    const { epochs, scheduler, onAdvance } = this.#options
    let turnBegan = scheduler.now()
    for await (const batch of epochs.decided(this.#state.slot + 1)) {
      for (const slots of stepsOf(batch)) {
        const wait = this.#machine.prefetch?.(commandsOf(slots))
        if (wait !== undefined) await wait
        // @fault applied-out-of-order
        for (const decided of slots) this.#applySlot(decided)
        onAdvance(this.#state.slot)
        this.#saveWhenDue()
        if (scheduler.now() - turnBegan < turnMs) continue
        // A node that is far behind always has more to apply. Yield between steps so that frames and timers are
        // handled.
        await nextTurn(scheduler)
        turnBegan = scheduler.now()
      }
    }
  }

  /** Resolves when no save is under way. */
  saved(): Promise<void> {
    return this.#saving
  }

  /**
   * Saves the state of the log at a clean shutdown, after the machine has flushed and synced everything. The next start
   * then has nothing to apply again.
   */
  async saveAll(): Promise<void> {
    const { slot } = this.#state
    if (this.#machine.flushed() >= slot) await this.#save(slot, this.#state.encode())
  }

  /** Reads applied entries from the store, in ascending order and without gaps. */
  entries(from: Slot, to: Slot): AsyncIterable<AppliedEntry> {
    return this.#stored(from, Math.min(to, this.#state.slot))
  }

  async *#stored(from: Slot, to: Slot): AsyncIterable<AppliedEntry> {
    for await (const batch of this.#options.epochs.stored(from, to))
      for (const { slot, entry: bytes } of batch) yield { slot, entry: decodeEntry(bytes), bytes }
  }

  /** Implements `Apply` in LogRepair.tla. */
  #applySlot({ slot, bytes, entry }: AppliedEntry): void {
    const isNew = this.#judge(slot, entry)
    const outputs =
      isNew && entry.kind === 'commands'
        ? entry.commands.map((command, index) => this.#machine.apply(command, { slot, index, entry: bytes }))
        : undefined
    this.#advance(slot, bytes)
    this.#machine.slotApplied(slot, this.#state.hash)
    if (entry.kind === 'commands') this.#options.onApplied(entry.id, slot, outputs)
  }

  /**
   * Returns whether the machine has to execute the entry, and updates the table of executed entries. A seal that ends
   * an epoch empties the table.
   */
  #judge(slot: Slot, entry: Entry): boolean {
    const { epochs } = this.#options
    const { executed } = this.#state
    // @fault slot-order-unchecked
    if (slot !== this.#state.slot + 1) throw new Error(`slot ${slot} came after slot ${this.#state.slot}`)
    if (entry.kind === 'commands') return executed.add(entry.id)
    // @fault executed-entries-outlive-their-epoch
    if (entry.kind === 'seal' && epochs.chain.endOf(entry.next.epoch - 1) === slot) executed.clear()
    return false
  }

  #advance(slot: Slot, bytes: Bytes): void {
    const state = this.#state
    state.hash = nextHash(state.hash, slot, bytes)
    state.slot = slot
    this.#options.hashes.add(slot, state.hash)
    this.#bytesSinceSave += bytes.length
  }

  #saveWhenDue(): void {
    const { saveSlotsMax } = this.#options
    const { slot } = this.#state
    if (this.#unsaved === undefined && (slot - this.#encodedSlot >= saveSlotsMax || this.#bytesSinceSave >= saveBytesMax)) {
      this.#unsaved = { slot, bytes: this.#state.encode() }
      this.#encodedSlot = slot
      this.#bytesSinceSave = 0
    }
    const unsaved = this.#unsaved
    if (unsaved === undefined || unsaved.slot > this.#machine.flushed()) return
    this.#unsaved = undefined
    this.#saving = this.#saving
      .then(() => this.#syncAndSave(unsaved.slot, unsaved.bytes))
      .catch((error: unknown) => this.#options.onFailure(error))
  }

  /**
   * Syncs the machine, and then saves the state of the log. In the opposite order, a crash could roll the machine back
   * to a slot before the saved state, which would make that state useless. Without a usable saved state, a node cannot
   * start once slots have been reclaimed.
   */
  async #syncAndSave(slot: Slot, value: Bytes): Promise<void> {
    await this.#machine.sync?.()
    await this.#save(slot, value)
  }

  /**
   * Saves the state. The same write marks all slots up to `slot` as decided, because the loglet may not have done so
   * yet. The mark is needed for two reasons. First, a node without a vote overwrites unmarked slots with its peers'
   * entries, and would not notice if that changed an entry that the saved hash already covers. Second, a store refuses
   * to reclaim unmarked slots.
   */
  async #save(slot: Slot, value: Bytes): Promise<void> {
    const { store, epochs } = this.#options
    const marks = slot === 0 ? [] : [{ op: 'decidedThrough', ...epochs.chain.locate(slot) } as const]
    await store.write([/* @fault saved-slots-left-unmarked */ ...marks, { op: 'meta', epoch: 0, key: stateKey, value }])
    this.#savedSlot = Math.max(this.#savedSlot, slot)
  }
}

/**
 * Decodes a batch of slots, and splits it into steps with at most `batchBlobsMax` blobs. A slot with more blobs than
 * that is a step of its own.
 */
function stepsOf(batch: readonly SlotEntry[]): Iterable<readonly AppliedEntry[]> {
  const decoded = batch.values().map(({ slot, entry: bytes }) => ({ slot, bytes, entry: decodeEntry(bytes) }))
  return splitIntoBatches(decoded, Infinity, batchBlobsMax, ({ entry }) =>
    entry.kind === 'commands' ? entry.commands.reduce((sum, command) => sum + command.blobs.length, 0) : 0,
  )
}
