/**
 * The address of a node over NATS: the servers to which it connects, and the subject on which it receives messages.
 *
 *   nats://host:port[,host:port…]/subject      nats://10.0.0.9:4222,10.0.0.10:4222/synod.orders.n1
 *
 * A node connects to the servers in its own address, and tries them in turn. From the address of a peer, it uses only
 * the subject. So nodes may use different servers of one NATS cluster. The user, password or token for the servers
 * belongs in the options, never in an address.
 */
import { TransportError } from '@synod/transport'
import type { NodeId } from '@synod/codec'

export interface Address {
  /** At least one server, as `host:port`. */
  readonly servers: readonly string[]
  readonly subject: string
  /** The address as it was written, for use in messages to operators. */
  readonly text: string
}

const subjectCharactersMax = 200
const serversMax = 16
const form = 'nats://host:port[,host:port…]/subject, as in nats://127.0.0.1:4222/synod.orders.n1'

/** If `text` is not a valid address, throws a TransportError `invalid_options` whose message names the node. */
export function parseAddress(node: NodeId, text: string): Address {
  const refuse = (why: string): TransportError =>
    new TransportError('invalid_options', `the address of ${node} must be ${form}, not ${JSON.stringify(text)}: ${why}`)
  const parts = /^nats:\/\/([^/]*)\/(.*)$/s.exec(text)
  if (parts === null) throw refuse('it does not begin with nats://, or has no subject after a slash')
  const servers = (parts[1] ?? '').split(',')
  if (servers.length > serversMax) throw refuse(`it names ${servers.length} servers, but at most ${serversMax} are allowed`)
  for (const server of servers)
    if (!isServer(server)) throw refuse(`${JSON.stringify(server)} is not a host:port with a port from 1 to 65535`)
  const subject = parts[2] ?? ''
  if (!isSubject(subject))
    throw refuse(
      `a subject consists of words of A-Z, a-z, 0-9, _ and -, separated by dots, with at most ${subjectCharactersMax} characters`,
    )
  return { servers, subject, text }
}

/** Whether `text` is a subject without wildcards and without empty words. */
export function isSubject(text: string): boolean {
  return text.length <= subjectCharactersMax && /^[\w-]+(?:\.[\w-]+)*$/.test(text)
}

function isServer(text: string): boolean {
  const port = /^(?:\[[0-9a-fA-F:.]+\]|[\w.-]+):(\d{1,5})$/.exec(text)?.[1]
  return port !== undefined && Number(port) >= 1 && Number(port) <= 65_535
}
