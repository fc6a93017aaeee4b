/** The options that all cores in this repository have. Their values are the same on every node of a cluster. */
export interface CoreSettings {
  /**
   * How often a leader sends a heartbeat. In protocols without a leader, every node sends its status at this interval.
   */
  readonly heartbeatMs: number
  /**
   * How long a silent node is still considered alive. A follower becomes a candidate if it has not heard from a leader
   * for a random time between one and two times this value. A leader steps down after twice this value without an
   * answer from a quorum, or without progress on its disk.
   */
  readonly electionTimeoutMs: number
  /**
   * How long to wait for an answer before a message is sent again. Paxos doubles the wait each time, up to eight times
   * this value. When a slot is decided, Paxos shortens the wait for the first undecided slot (`endBackOff`).
   */
  readonly retransmitMs: number
  /** How long to wait before giving up on an offer. */
  readonly offerTimeoutMs: number
  /** How long a barrier (a request for a linearizable read) may wait before it is refused. */
  readonly readTimeoutMs: number
  /** The maximum number of undecided entries. Beyond this, offers are refused or have to wait. */
  readonly windowMax: number
  /** The same limit in bytes. */
  readonly windowBytesMax: number
  /** The maximum number of offers and barriers that may wait for an answer. Any more are refused. */
  readonly waitingMax: number
}

/** The additional options of cores that keep their slots in a `SlotWindow`. */
export interface SlotSettings extends CoreSettings {
  /**
   * The maximum number of undecided slots that an acceptor holds. Beyond this, it ignores proposals, except for the
   * next slot to be decided.
   */
  readonly heldMax: number
  /** The same limit in bytes. */
  readonly heldBytesMax: number
  /**
   * The maximum number of slots that a node repairs at the same time. A repair finishes a slot that another node has
   * left undecided. Multi-Paxos does not use this setting.
   */
  readonly repairsMax: number
}

/** The interval at which the runtime tells a core the time. No timer of a core can fire more often than this. */
export const tickMs = 20

export const coreDefaults: CoreSettings = {
  heartbeatMs: 100,
  electionTimeoutMs: 800,
  retransmitMs: 400,
  offerTimeoutMs: 1_000,
  readTimeoutMs: 2_000,
  windowMax: 1_024,
  windowBytesMax: 16 * 2 ** 20,
  waitingMax: 4_096,
}

/**
 * The upper limit for every timer. If a cluster were switched to a timeout of days, for example because of a wrong
 * unit, it would not replace a dead leader, and without a leader it could not be switched back.
 */
const timerOptionMsMax = 120_000

/**
 * Reads the options of a core. Each option is a whole number of at least 1, and has a default. An option whose name
 * ends in `Ms` is a timer. Test tools can turn a timer off with `Infinity`. Operators cannot, because their options are
 * JSON. If an option is invalid, throws a RangeError that names the core and the option.
 */
export function numericOptions<O extends CoreSettings & { readonly [name in keyof O]: number }>(
  core: string,
  defaults: O,
  options: unknown,
): O {
  if (options !== undefined && (typeof options !== 'object' || options === null || Array.isArray(options)))
    throw new RangeError(`the options of ${core} must be an object`)
  const given = Object.entries(options ?? {})
  for (const [name, value] of given) {
    if (!Object.hasOwn(defaults, name))
      throw new RangeError(`${core} has no option ${JSON.stringify(name)}: the options are ${Object.keys(defaults).join(', ')}`)
    const isTimer = name.endsWith('Ms')
    if (isTimer && value === Infinity) continue
    if (!Number.isSafeInteger(value) || Number(value) < 1)
      throw new RangeError(`${core} option ${name} must be a whole number of at least 1, not ${JSON.stringify(value)}`)
    if (isTimer && Number(value) > timerOptionMsMax)
      throw new RangeError(`${core} option ${name} (${Number(value)}) must be at most ${timerOptionMsMax} (the unit is milliseconds)`)
  }
  const settings: O = { ...defaults, ...Object.fromEntries(given) }
  const { electionTimeoutMs, heartbeatMs } = settings
  if (electionTimeoutMs < heartbeatMs * 3)
    throw new RangeError(
      `${core} option electionTimeoutMs (${electionTimeoutMs}) must be at least three times heartbeatMs (${heartbeatMs})`,
    )
  for (const name of ['electionTimeoutMs', 'offerTimeoutMs', 'readTimeoutMs'] as const)
    if (settings[name] < tickMs * 3)
      throw new RangeError(
        `${core} option ${name} (${settings[name]}) must be at least ${tickMs * 3}, because timers are checked only every ${tickMs} ms`,
      )
  return settings
}

/**
 * The upper limit for `heldMax`. The cores pass the held slots as arguments to functions such as `Math.max`. With many
 * more slots, that would overflow the stack, and a node with a full window could not restart.
 */
const heldSlotsMax = 32_768

/** Like `numericOptions`, for a core that keeps its slots in a `SlotWindow`. */
export function slotOptions<O extends SlotSettings & { readonly [name in keyof O]: number }>(
  core: string,
  defaults: O,
  options: unknown,
): O {
  const settings = numericOptions(core, defaults, options)
  const { heldMax, windowMax } = settings
  if (heldMax < windowMax || heldMax > heldSlotsMax)
    throw new RangeError(`${core} option heldMax (${heldMax}) must be at least windowMax (${windowMax}) and at most ${heldSlotsMax}`)
  return settings
}
