import { coreDefaults, numericOptions, type CoreSettings } from '@synod/consensus/core-parts'

/**
 * The options of Raft. Here, `windowMax` also limits how many unacknowledged entries each follower can have, and how
 * many decided entries are kept in memory for followers that are slightly behind.
 */
export interface Settings extends CoreSettings {
  /**
   * The maximum total size of the entries in one message, in bytes. The same limit applies to the total size of a
   * follower's unacknowledged entries. An entry that exceeds the limit is sent on its own. The limit is kept small
   * because heartbeats queue behind these messages.
   */
  readonly messageBytesMax: number
}

const defaults: Settings = { ...coreDefaults, messageBytesMax: 2 ** 20 }

/** Throws a RangeError that names the option if an option is invalid. */
export function parseSettings(options: unknown): Settings {
  return numericOptions('raft', defaults, options)
}
