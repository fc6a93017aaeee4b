/**
 * Everything that `synod doctor` can find. An `error` needs attention now, and a `warning` needs it soon.
 * docs/troubleshooting.md explains each finding, and a test compares that page with this list.
 */
export const findingSeverities = {
  noQuorum: 'error',
  storeLost: 'error',
  foreignStore: 'error',
  diverged: 'error',
  split: 'error',
  missingKeys: 'error',
  diskNearlyFull: 'error',
  backupFailed: 'error',
  backupOld: 'error',
  nodeDown: 'warning',
  storeDown: 'warning',
  setBack: 'warning',
  noVote: 'warning',
  notServing: 'warning',
  behind: 'warning',
  wrongAddress: 'warning',
  notConnected: 'warning',
  notChecked: 'warning',
  damagedSlots: 'warning',
  certificateExpires: 'warning',
  clockOff: 'warning',
  oldVersion: 'warning',
  groupWithoutConsumer: 'warning',
  eventsParked: 'warning',
} as const

export type FindingName = keyof typeof findingSeverities

/** One thing to do, with commands that can be pasted into a shell. */
export interface Step {
  /** A sentence. It ends with a colon if there are commands. */
  readonly what: string
  readonly commands: readonly string[]
}

export function step(what: string, ...commands: readonly string[]): Step {
  return { what, commands }
}

export interface Finding {
  readonly name: FindingName
  /** The node or the consumer group that has the problem. Absent if the whole cluster has it. */
  readonly about?: string
  /** A sentence that says what is wrong. */
  readonly what: string
  readonly meaning: string
  /** The steps that solve the problem, in order. */
  readonly steps: readonly Step[]
}
