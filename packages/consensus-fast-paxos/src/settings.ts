import { coreDefaults, slotOptions, type SlotSettings } from '@synod/consensus/core-parts'

/**
 * The options of Fast Paxos. `windowBytesMax` limits the total size of the offers (the entries that this node has been
 * asked to propose). That includes abandoned offers, as long as they can still be decided.
 */
export interface Settings extends SlotSettings {
  /**
   * Once a classic quorum has voted for the entry of a fast round, the round keeps waiting for a fast quorum. The wait
   * lasts at least this long, counted from the start of the round. After that, a classic round takes over. The value is
   * also the first timeout for a request that asks another node to assign slots.
   */
  readonly fastTimeoutMs: number
}

const defaults: Settings = {
  ...coreDefaults,
  fastTimeoutMs: 100,
  offerTimeoutMs: 3_000,
  heldMax: 4_096,
  heldBytesMax: 64 * 2 ** 20,
  repairsMax: 16,
}

/** If an option is invalid, throws a RangeError that names it. */
export function parseSettings(options: unknown): Settings {
  return slotOptions('fast paxos', defaults, options)
}
