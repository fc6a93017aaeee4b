import { coreDefaults, numericOptions, type CoreSettings } from '@synod/consensus/core-parts'

/**
 * The options of Raft. Here, `windowMax` and `windowBytesMax` also limit the decided entries that are kept in memory
 * for followers that are slightly behind. The leader also stops sending entries to a follower that has `windowMax` or
 * more unacknowledged entries.
 */
export interface Settings extends CoreSettings {
  /**
   * The maximum total size of the entries in one message, in bytes. An entry that exceeds the limit is sent on its own.
   * The leader also stops sending entries to a follower once that follower's unacknowledged entries reach this size.
   * The limit is kept small because heartbeats queue behind these messages.
   */
  readonly messageBytesMax: number
}

const defaults: Settings = { ...coreDefaults, messageBytesMax: 2 ** 20 }

/**
 * The upper limit for `messageBytesMax`, in MiB. Up to twice that much may be on its way to a follower. Large entries
 * travel separately from their message, and the leader keeps only 64 MiB of them for its peers to fetch (`keptBytesMax`
 * in entry-exchange.ts). If the leader drops an entry before the follower has fetched it, the message never arrives,
 * however often it is sent.
 */
const messageMebibytesMax = 16

/** Throws a RangeError that names the option if an option is invalid. */
export function parseSettings(options: unknown): Settings {
  const settings = numericOptions('raft', defaults, options)
  if (settings.messageBytesMax > messageMebibytesMax * 2 ** 20)
    throw new RangeError(
      `raft option messageBytesMax (${settings.messageBytesMax}) must be at most ${messageMebibytesMax} MiB, because a larger value could keep a follower from catching up`,
    )
  return settings
}
