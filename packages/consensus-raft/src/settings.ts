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

/** Throws a RangeError that names the option if an option is invalid. */
export function parseSettings(options: unknown): Settings {
  return numericOptions('raft', defaults, options)
}
