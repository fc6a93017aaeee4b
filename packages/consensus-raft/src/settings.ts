import { coreDefaults, numericOptions, type CoreSettings } from '@synod/consensus/core-parts'

/**
 * The options of Raft. `windowMax` also limits the unacknowledged entries of each follower, and the decided entries
 * that are kept for followers that are slightly behind.
 */
export interface Settings extends CoreSettings {
  /**
   * The maximum size in bytes of the entries in one message. The same limit applies to each follower's unacknowledged
   * entries. A larger entry is sent alone. The limit is small, because heartbeats wait behind these messages.
   */
  readonly messageBytesMax: number
}

const defaults: Settings = { ...coreDefaults, messageBytesMax: 2 ** 20 }

/** Throws a RangeError that names the option if an option is invalid. */
export function parseSettings(options: unknown): Settings {
  return numericOptions('raft', defaults, options)
}
