import { coreDefaults, slotOptions, type SlotSettings } from '@synod/consensus/core-parts'

/** The options of Paxos. In the mode `basic`, `windowBytesMax` limits the queued offers. */
export interface Settings extends SlotSettings {
  readonly mode: 'multi' | 'basic'
  /** A node that is more than this many slots behind gets no pre-votes until it has caught up. */
  readonly farBehindMax: number
  /**
   * The maximum total size of the entries in one accept message. An entry that exceeds the limit is sent on its own.
   * The limit also applies to the entries that the leader has in flight, and to the entries that it resends to a peer
   * in one tick. It is kept small because heartbeats queue behind these messages.
   */
  readonly messageBytesMax: number
}

const defaults: Omit<Settings, 'mode'> = {
  ...coreDefaults,
  heldMax: 4_096,
  heldBytesMax: 24 * 2 ** 20,
  farBehindMax: 1_024,
  messageBytesMax: 2 ** 20,
  repairsMax: 16,
}

/**
 * The defaults for the leaderless mode. The offer timeout is longer, because nodes compete for slots and an offer may
 * need several attempts.
 */
const basicDefaults: typeof defaults = { ...defaults, offerTimeoutMs: 3_000 }

/**
 * The upper limit for `heldBytesMax`, in MiB. A promise to a new leader contains up to `heldBytesMax` bytes of entries,
 * plus an entry of up to 12 MiB in the first undecided slot, which does not count towards `heldBytesMax`. The total
 * must not exceed 64 MiB (`keptBytesMax` in entry-exchange.ts), or the runtime cannot deliver the message.
 */
const heldMebibytesMax = 48

/** Throws a RangeError that names the option if an option is invalid. */
export function parseSettings(options: unknown): Settings {
  const isObject = typeof options === 'object' && options !== null && !Array.isArray(options)
  const { mode = 'multi', ...others }: { readonly mode?: unknown } = isObject ? options : {}
  if (mode !== 'multi' && mode !== 'basic')
    throw new RangeError(`paxos option mode must be 'multi' or 'basic', not ${JSON.stringify(mode)}`)
  const settings = slotOptions(`paxos of mode '${mode}'`, mode === 'multi' ? defaults : basicDefaults, isObject ? others : options)
  if (settings.heldBytesMax < settings.windowBytesMax) throw new RangeError('paxos option heldBytesMax must be at least windowBytesMax')
  if (mode === 'multi' && settings.heldBytesMax > heldMebibytesMax * 2 ** 20)
    throw new RangeError(
      `paxos option heldBytesMax (${settings.heldBytesMax}) must be at most ${heldMebibytesMax} MiB, because a larger value could block every election`,
    )
  return { ...settings, mode }
}
