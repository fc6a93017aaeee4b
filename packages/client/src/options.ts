import { toCount, toNonEmptyText, wrongArgument } from './arguments.ts'
import { InvalidArgumentError } from './client-error.ts'
import type { EventSchemas, EventType, Upcasters } from './event-types.ts'

export type Token = string | (() => string | Promise<string>)

export interface ConnectOptions {
  /**
   * The HTTP addresses of nodes, for instance `http://127.0.0.1:2113`. One address is enough, because each node reports
   * the other nodes. At most 64 addresses are allowed.
   */
  readonly nodes: readonly string[]
  /**
   * The id of the cluster, as in the nodes' config. The client sends no request to a node of any other cluster.
   * Defaults to the cluster of the first node that answers.
   */
  readonly cluster?: string | undefined
  /**
   * The token with which this client proves who it is, if the nodes require one (docs/security.md). If you pass a
   * function, it is called for each new connection, so it can return a renewed token.
   */
  readonly token?: Token | undefined
  /**
   * How long an append is retried, in milliseconds. Retries use the same event ids. This is also how long `decide`
   * keeps retrying after conflicts. Defaults to 30,000.
   */
  readonly appendTimeout?: number
  /**
   * How long the client tries to read a page, to start a subscription or a group consumer, or to make a call such as
   * `streamInfo` or `deleteStream`, in milliseconds. Defaults to 30,000.
   */
  readonly readTimeout?: number
  /**
   * The maximum number of appends that are sent but not yet answered. Further appends wait. An append that is pausing
   * after `busy` also counts towards this limit. Defaults to 1,024.
   */
  readonly appendsInFlightMax?: number
  /**
   * Like `appendsInFlightMax`, but limits the total size of the events, in bytes. An append larger than this is sent
   * alone. Defaults to 16 MiB.
   */
  readonly appendBytesInFlightMax?: number
  /**
   * The maximum number of appends that are waiting to be sent or retried. Further appends fail with a BusyError. Defaults
   * to 16,384.
   */
  readonly appendsWaitingMax?: number
  /** Like `appendsWaitingMax`, but limits the total size of the events, in bytes. Defaults to 64 MiB. */
  readonly appendBytesWaitingMax?: number
  /**
   * The maximum number of bytes of events that a subscription or a group consumer buffers for its reader. The buffer
   * may exceed this limit by one WebSocket frame. Defaults to 2 MiB. In memory, small events take about four times
   * their encoded size.
   */
  readonly subscriptionBytesMax?: number
  /**
   * Parses the text of data and metadata when events are read. Defaults to `JSON.parse`, which rounds numbers beyond
   * 2^53. The text is exactly what was appended, including white space. That is not guaranteed for parked events or for
   * the `lastEvent` of `streamInfo` (docs/client.md).
   */
  readonly parseJson?: (text: string) => unknown
  /** Called with a warning if requests wait because no node can be reached. Defaults to `console.warn`. */
  readonly warn?: (message: string) => void
}

export interface SchemaOptions<S extends EventSchemas> {
  /** The schema for the data of each event type. Events are checked when they are appended and when they are read. */
  readonly events: S
  /**
   * What to do when reading an event whose type is not in `events`: `refuse` (the default) throws a SchemaError, `skip`
   * leaves the event out.
   */
  readonly undeclared?: 'refuse' | 'skip'
}

export interface UpcastOptions<E extends EventType = EventType> {
  /** How to read events that were stored before their types changed. */
  readonly upcast?: Upcasters<E>
}

/** The numeric options, with the defaults filled in. */
type ClientLimits = Required<Omit<ConnectOptions, 'nodes' | 'cluster' | 'token' | 'parseJson' | 'warn'>>

/** The checked options for requests and connections. */
export interface ClientSettings extends ClientLimits {
  readonly nodes: readonly string[]
  readonly cluster: string | undefined
  /** Gets the token for a new connection. Undefined if the client has no token. */
  readonly token: (() => Promise<string>) | undefined
  readonly warn: (message: string) => void
}

const mebibyte = 1024 * 1024
const nodesMax = 64

const defaults: { -readonly [name in keyof ClientLimits]: number } = {
  appendTimeout: 30_000,
  readTimeout: 30_000,
  appendsInFlightMax: 1024,
  appendBytesInFlightMax: 16 * mebibyte,
  appendsWaitingMax: 16_384,
  appendBytesWaitingMax: 64 * mebibyte,
  subscriptionBytesMax: 2 * mebibyte,
}

/**
 * The upper bound for every numeric option. Credit is sent as a 32-bit number of bytes, and the platform's timers
 * accept at most this many milliseconds.
 */
export const optionValueMax = 2 ** 31 - 1

/** All options that `connect` accepts. */
export const connectKeys = ['nodes', 'cluster', 'token', 'events', 'undeclared', 'upcast', 'parseJson', 'warn', ...Object.keys(defaults)]

/** @throws InvalidArgumentError that names the option */
export function toSettings(options: ConnectOptions): ClientSettings {
  const { cluster, warn = console.warn } = options
  if (cluster !== undefined) toNonEmptyText(cluster, 'cluster')
  if (typeof warn !== 'function') throw wrongArgument('warn', 'a function such as console.warn', warn)
  const settings = { ...defaults, nodes: toNodes(options.nodes), cluster, token: toTokenSource(options.token), warn }
  for (const name of Object.keys(defaults) as (keyof ClientLimits)[]) {
    const { [name]: value = defaults[name] } = options
    settings[name] = toCount(value, name, optionValueMax)
  }
  return settings
}

/** Returns a function that gets the token for a new connection. @throws InvalidArgumentError */
function toTokenSource(token: unknown): (() => Promise<string>) | undefined {
  if (token === undefined) return undefined
  if (typeof token === 'function') return async () => checkToken(await (token as () => unknown)())
  const checked = checkToken(token)
  return async () => checked
}

/** Validates a token. The error messages must not contain the token. */
function checkToken(token: unknown): string {
  if (typeof token !== 'string') throw new InvalidArgumentError('token must be text, or a function that returns text')
  // The token is sent as part of a WebSocket subprotocol name, which may only contain these characters.
  if (/^[\w!#$%&'*+.^`|~-]+$/.test(token)) return token
  throw new InvalidArgumentError('token is empty or has invalid characters: does it end with a line break?')
}

/** Removes trailing slashes and duplicates. @throws InvalidArgumentError */
function toNodes(nodes: unknown): readonly string[] {
  if (!Array.isArray(nodes) || nodes.length === 0 || nodes.length > nodesMax) {
    throw new InvalidArgumentError(`nodes must be a list of 1 to ${nodesMax} URLs, such as ['http://127.0.0.1:2113']`)
  }
  return [...new Set(nodes.map(toNode))]
}

/** @throws InvalidArgumentError */
function toNode(node: unknown): string {
  const url = typeof node === 'string' ? URL.parse(node) : null
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:')) {
    throw wrongArgument('a node', 'an http or https URL such as http://127.0.0.1:2113', node)
  }
  // These credentials would not reach the other nodes, whose addresses the client learns from the cluster.
  if (url.username !== '' || url.password !== '') {
    throw new InvalidArgumentError(
      `the address of ${url.host} contains a user name or a password: pass a token instead, as connect({ nodes, token })`,
    )
  }
  return url.origin + url.pathname.replace(/\/+$/, '')
}

/** Like `toNode`, for an address that a node has reported. Returns undefined if the address is invalid. */
export function toReportedNode(url: string): string | undefined {
  try {
    return toNode(url)
  } catch {
    return undefined
  }
}
