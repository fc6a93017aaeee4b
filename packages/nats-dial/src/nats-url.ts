/**
 * Parses `NATS_URL`, the environment variable that names existing NATS servers:
 * `nats://[user:password@|token@]host[:port]`, or several of these, separated by commas. A node sends its password only
 * to these servers, never to servers that are named in a request or in the log. The scheme `tls://` requires TLS.
 */
import type { DialOptions } from './attempt.ts'

export interface NatsServers {
  /** At least one server, as `host:port`. */
  readonly servers: readonly string[]
  /** How to log in to any of the servers. */
  readonly login: Pick<DialOptions, 'user' | 'password' | 'token' | 'requireTls'>
}

const usualPort = 4222

/** Throws a RangeError if the text is invalid. The error does not quote the text, which may contain a password. */
export function parseNatsUrl(text: string): NatsServers {
  const urls = text.split(',').map((part) => parseOne(part.trim()))
  const first = urls[0]!
  // The servers form one cluster, and a node uses the same credentials for all of them.
  if (urls.some(({ username, password }) => username !== first.username || password !== first.password))
    throw new RangeError('NATS_URL: its servers have different users or passwords: use the same ones for all servers')
  if (urls.some(({ protocol }) => protocol !== first.protocol))
    throw new RangeError('NATS_URL: it mixes nats:// and tls://: use the same scheme for all servers')
  const login = { ...credentialsOf(first), ...(first.protocol === 'tls:' && { requireTls: true }) }
  return { servers: urls.map(({ hostname, port }) => `${hostname}:${port || usualPort}`), login }
}

function parseOne(text: string): URL {
  const url = URL.parse(text)
  if (
    (url?.protocol !== 'nats:' && url?.protocol !== 'tls:') ||
    url.hostname === '' ||
    !['', '/'].includes(url.pathname) ||
    url.search !== '' ||
    url.hash !== ''
  )
    throw new RangeError(
      'NATS_URL: it must be nats://[user:password@|token@]host[:port], or several of these, separated by commas. To require TLS, write tls:// instead. Percent-encode special characters in the password or token, such as / # ? and commas',
    )
  return url
}

function credentialsOf({ username, password }: URL): NatsServers['login'] {
  if (username === '' && password === '') return {}
  if (password === '') return { token: decode(username) }
  return { user: decode(username), password: decode(password) }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new RangeError('NATS_URL: its user, password or token is not correctly percent-encoded: write % as %25')
  }
}
