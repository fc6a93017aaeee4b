import { invalidOption, parseLinkOptions, type LinkOptions } from '@synod/transport'

/** `transport.options` in the config file. Every field has a default. */
export interface TcpOptions extends LinkOptions {
  /** The time that each side allows for connecting and exchanging greetings, in milliseconds. */
  readonly greetingMsMax: number
  /**
   * The maximum number of connections that have not sent a greeting yet. If there are more, the oldest one is closed.
   */
  readonly strangersMax: number
  /**
   * The host to listen on. By default, the host in the node's own address. With `0.0.0.0`, a node in a container can
   * start before its own name can be resolved.
   */
  readonly listenHost?: string
}

/** Throws a TransportError `invalid_options` if an option is invalid. */
export function parseTcpOptions(given: unknown): TcpOptions {
  const ranges = {
    frameBytesMax: { initial: 4 * 1024 * 1024, min: 1024, max: 256 * 1024 * 1024 },
    // The default of 32 MiB takes a second to send at 270 Mbit/s. A longer queue would only hold stale frames.
    queueBytesMax: { initial: 32 * 1024 * 1024, min: 1028, max: 4 * 1024 * 1024 * 1024 },
    pingMs: { initial: 1000, min: 20, max: 60_000 },
    greetingMsMax: { initial: 2000, min: 20, max: 60_000 },
    strangersMax: { initial: 128, min: 1, max: 65_536 },
  }
  const numbers = parseLinkOptions<Omit<TcpOptions, 'listenHost'>>(ranges, given, ['listenHost'])
  const { listenHost } = (given ?? {}) as { readonly listenHost?: unknown }
  if (listenHost === undefined) return numbers
  if (typeof listenHost !== 'string' || !/^[0-9a-zA-Z.:-]{1,253}$/.test(listenHost))
    throw invalidOption(`.listenHost must be a host name or an IP address, not ${JSON.stringify(listenHost)}`)
  return { ...numbers, listenHost }
}
