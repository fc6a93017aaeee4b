import type { DialOptions } from '@synod/nats-dial'
import { invalidOption, parseLinkOptions, type LinkOptions } from '@synod/transport'

/**
 * `transport.options` in the config file. Every field has a default. If the server's own limit (`max_payload`) is lower
 * than `frameBytesMax`, the server's limit applies. Until the first server has reported its limit, 1 MiB is assumed.
 */
export type NatsOptions = LinkOptions & DialOptions

const textCharactersMax = 4096
const textNames = ['user', 'password', 'token'] as const

/** Throws a TransportError `invalid_options` that names the field and what is allowed. */
export function parseNatsOptions(given: unknown): NatsOptions {
  const ranges = {
    frameBytesMax: { initial: 4 * 1024 * 1024, min: 8 * 1024, max: 32 * 1024 * 1024 },
    queueBytesMax: { initial: 32 * 1024 * 1024, min: 8 * 1024 + 4, max: 1024 * 1024 * 1024 },
    pingMs: { initial: 1000, min: 20, max: 60_000 },
    dialMsMax: { initial: 1000, min: 20, max: 60_000 },
  }
  const numbers = parseLinkOptions<LinkOptions & Pick<DialOptions, 'dialMsMax'>>(ranges, given, [...textNames, 'requireTls'])
  const fields = (given ?? {}) as Readonly<Record<string, unknown>>
  const { user, password, token, requireTls } = fields
  const texts = textNames.filter((name) => fields[name] !== undefined).map((name) => [name, textIn(name, fields[name])])
  if (token !== undefined && (user !== undefined || password !== undefined))
    throw invalidOption('.token cannot be combined with user and password: give one or the other')
  if (password !== undefined && user === undefined) throw invalidOption('.password needs a user')
  if (requireTls !== undefined && typeof requireTls !== 'boolean') throw invalidOption('.requireTls must be true or false')
  return { ...numbers, ...Object.fromEntries(texts), ...(requireTls && { requireTls }) }
}

/** Validates a string option. The error message does not quote the value, which may be a secret. */
function textIn(name: string, value: unknown): string {
  if (typeof value === 'string' && value !== '' && value.length <= textCharactersMax) return value
  throw invalidOption(`.${name} must be a string of 1 to ${textCharactersMax} characters`)
}
