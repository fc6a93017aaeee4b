import type { Capabilities } from '@synod/log'

/**
 * The options under `consensus.options` in the config file. They are part of the epoch's configuration, and are the
 * same on every node. The NATS servers and their credentials are not among the options. Each node reads them from its
 * own `NATS_URL` environment variable, so that no node can control where another node sends its password.
 */
export interface JetstreamOptions {
  /** The number of servers that store the stream. With 1, appends fail while that server is down. Default 3. */
  readonly replicas: 1 | 3 | 5
  /**
   * - `quorumDisk` (default): an append is acknowledged when a majority of the nodes have it in their own stores.
   * - `external`: an append is acknowledged when this node has read it from the stream and has it in its own store.
   *   JetStream syncs its files only every two minutes. So acknowledged events may be lost if all NATS servers lose
   *   power at the same time.
   */
  readonly durability: Capabilities['durability']
  /**
   * If a published entry has not been read back and decided within this time, it is offered to the stream again. Large
   * entries get more time. In milliseconds, from 100 to 60,000. Default 3000.
   */
  readonly offerMsMax: number
  /**
   * How long to wait for a NATS server to accept a connection or to answer. This is also the interval between pings. In
   * milliseconds, from 100 to 60,000. Default 1000.
   */
  readonly answerMsMax: number
}

const names = ['replicas', 'durability', 'offerMsMax', 'answerMsMax']
const msMin = 100
const msMax = 60_000

/** Throws a RangeError that names the option and the allowed values if an option is invalid. */
export function parseOptions(given: unknown): JetstreamOptions {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new RangeError(`the options must be an object with some of ${names.join(', ')}`)
  const fields = new Map<string, unknown>(Object.entries(given))
  for (const name of fields.keys())
    if (!names.includes(name)) throw new RangeError(`there is no option ${name}: the options are ${names.join(', ')}`)
  return {
    replicas: oneOf('replicas', fields.get('replicas') ?? 3, [1, 3, 5]),
    durability: oneOf('durability', fields.get('durability') ?? 'quorumDisk', ['quorumDisk', 'external']),
    offerMsMax: milliseconds('offerMsMax', fields.get('offerMsMax') ?? 3000),
    answerMsMax: milliseconds('answerMsMax', fields.get('answerMsMax') ?? 1000),
  }
}

function oneOf<T>(name: string, value: unknown, allowed: readonly T[]): T {
  const found = allowed.find((one) => one === value)
  if (found === undefined) throw new RangeError(`${name} must be one of ${allowed.join(', ')}, not ${JSON.stringify(value)}`)
  return found
}

function milliseconds(name: string, value: unknown): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= msMin && value <= msMax) return value
  throw new RangeError(`${name} must be a whole number from ${msMin} to ${msMax}, not ${JSON.stringify(value)}`)
}
