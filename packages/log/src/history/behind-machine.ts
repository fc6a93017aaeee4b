/**
 * Checks whether a voter's store is behind the state that its state machine has flushed. An entry is durable before it
 * is applied, so a store that lacks an applied entry must have been set back. The check has to run before the loglet is
 * opened. The loglet soon marks all flushed slots as decided in the store, which would hide the evidence.
 */
import { bytesEqual, type Bytes } from '@synod/codec'
import type { LogState } from '../entries/log-state.ts'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { holdsThrough, storedEpoch } from '../epochs/recover-epoch.ts'
import { isDamage, type LogStore, type Recovered } from '../log-store.ts'
import type { Slot } from '../slot.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'
import { nextHash } from './chain-hash.ts'

/** Returns the evidence that the store was set back, if there is any. `state` is the saved state of the log. */
export async function whyBehindMachine<O>(
  { store, machine }: CompleteOptions<O>,
  recovered: Recovered,
  chain: EpochChain,
  state: LogState,
): Promise<string | undefined> {
  const { base, configuration } = chain.current
  const flushed = machine.flushed()
  if (flushed - base <= storedEpoch(recovered, configuration.epoch).decidedThrough) return undefined
  if (!holdsThrough(recovered, configuration.epoch, flushed - base))
    return `its read side is at slot ${flushed}, but its log lacks some of the slots up to that one`
  // The store has all the slots, but some are not marked as decided. In an older copy, those slots may hold entries
  // that were accepted but never chosen. So compare the hashes too.
  const applied = machine.flushedHash?.()
  const stored = applied && (await storedHash(store, chain, state, flushed))
  if (applied === undefined || stored === undefined || /* @fault older-vote-counts-as-applied */ bytesEqual(stored, applied))
    return undefined
  return `its read side is at slot ${flushed}, but has applied different entries from those in its log`
}

/**
 * Returns the hash of the stored log at slot `to`. Returns undefined if a slot is damaged or missing. A damaged slot is
 * not repaired here. Until its log is open, this node cannot send slots to its peers, so two damaged nodes could end up
 * waiting for each other.
 */
async function storedHash(store: LogStore, chain: EpochChain, saved: LogState, to: Slot): Promise<Bytes | undefined> {
  let { slot, hash } = saved
  try {
    for (const range of chain.ranges(slot + 1, to))
      for await (const batch of store.read(range.epoch, range.from, range.to))
        for (const { index, entry } of batch) if (range.base + index === slot + 1) hash = nextHash(hash, ++slot, entry)
  } catch (error) {
    if (!isDamage(error)) throw error
  }
  return slot === to ? hash : undefined
}
