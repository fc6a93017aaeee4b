import { TransportError } from './transport.ts'

/** The options of every LinkedTransport. */
export interface LinkOptions {
  /** The largest frame, in bytes. */
  readonly frameBytesMax: number
  /**
   * The maximum number of bytes that may wait for one peer. Above this limit, the newest frames are dropped and counted
   * (`droppedQueueFull`). Must be at least `frameBytesMax` + 4, so that the largest frame fits with its length field.
   */
  readonly queueBytesMax: number
  /** How often a link is probed, in milliseconds. After two unanswered probes, it counts as broken. */
  readonly pingMs: number
}

/** The default value of an option, and the lowest and highest values that are allowed. */
export interface NumberRange {
  readonly initial: number
  readonly min: number
  readonly max: number
}

/**
 * Parses `transport.options` from the config file. `others` contains the names of the options that the transport checks
 * itself. Throws a TransportError `invalid_options` that names the option and what is allowed.
 */
export function parseLinkOptions<O extends LinkOptions>(
  ranges: { readonly [name in keyof O]: NumberRange },
  given: unknown,
  others: readonly string[] = [],
): O {
  const names = [...Object.keys(ranges), ...others]
  if (given !== undefined && (typeof given !== 'object' || given === null || Array.isArray(given)))
    throw invalidOption(` must be an object with some of ${names.join(', ')}`)
  const fields = new Map<string, unknown>(Object.entries(given ?? {}))
  for (const name of fields.keys())
    if (!names.includes(name)) throw invalidOption(` has no field ${name}: the fields are ${names.join(', ')}`)
  const numbers = Object.entries<NumberRange>(ranges).map(([name, range]) => [name, numberIn(name, range, fields.get(name))])
  const options = Object.fromEntries(numbers) as O
  if (options.queueBytesMax < options.frameBytesMax + 4)
    throw invalidOption(`.queueBytesMax must be at least frameBytesMax + 4, which is ${options.frameBytesMax + 4}`)
  return options
}

function numberIn(name: string, { initial, min, max }: NumberRange, value: unknown = initial): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value
  throw invalidOption(`.${name} must be a whole number from ${min} to ${max}, not ${JSON.stringify(value) ?? typeof value}`)
}

export function invalidOption(what: string): TransportError {
  return new TransportError('invalid_options', `transport.options${what}`)
}
