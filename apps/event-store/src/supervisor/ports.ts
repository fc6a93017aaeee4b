/**
 * The ports of a cluster that `start` runs. They are derived from `--port`, so they can be checked before anything
 * starts. (Postgres, and a NATS server for the transport, pick free ports instead.) There are at most 15 nodes. With
 * the default `--port` of 2113:
 *
 *   2113…  clients
 *   2133   JetStream, if it orders the log
 *   2163…  the transport between the nodes
 *   2213…  operators
 */
import { reservePort, tryListen, type PortReservation } from '@synod/local-servers'
import { isBlockedPort } from '../config/is-blocked-port.ts'
import { operatingPort } from '../config/operating-address.ts'
import { StartError } from './start-error.ts'

/**
 * The host on which the nodes listen for operators' requests. A cluster started with `synod start` can be administered
 * only from this machine, even if its clients are elsewhere.
 */
export const operatingHost = '127.0.0.1'

/**
 * Returns the port for JetStream, which is used if JetStream orders the log. `first` is the first node's client port.
 */
export function sequencerPort(first: number): number {
  return first + 20
}

export function transportPort(httpPort: number): number {
  return httpPort + 50
}

/**
 * Checks that the nodes' ports are free, and reserves them. Without the reservation, a database could pick one of these
 * ports before the node starts listening on it. So could a second cluster, whose `start` would then mistake the nodes
 * of this cluster for its own.
 * @throws StartError naming the first port that is taken, and the option to change it
 */
export async function reserveNodePorts(host: string, first: number, nodes: readonly string[]): Promise<PortReservation[]> {
  const wanted = nodes.flatMap((id, index) => [
    { at: host, port: first + index, what: `node ${id}`, isHttp: true },
    { at: host, port: transportPort(first + index), what: `the transport of node ${id}`, isHttp: false },
    { at: operatingHost, port: operatingPort(first + index), what: `the operating listener of node ${id}`, isHttp: true },
  ])
  if (wanted.some(({ port }) => port > 65_535)) throw new StartError(`--port ${first}: ${nodes.length} nodes would need ports above 65535`)
  for (const { at, port, what } of wanted) await requireFreePort(at, port, what)
  for (const { port, what, isHttp } of wanted)
    if (isHttp && (await isBlockedPort(port)))
      throw new StartError(`port ${port}, for ${what}, is blocked by browsers and by Node.js: choose other ports with --port`)
  const reservations: PortReservation[] = []
  // Reserve the ports one at a time, so that two clusters that start at the same moment do not each get some of them.
  for (const { port, what } of wanted) {
    const reservation = await reservePort(port)
    if (reservation !== undefined) reservations.push(reservation)
    // The first port may still be reserved by whoever chose it with `reservePortBlock`. That is not a conflict.
    else if (port !== first) {
      for (const held of reservations) held.release()
      throw new StartError(
        `port ${port}, for ${what}, is reserved by another process, such as a cluster that is starting: stop that process, or choose other ports with --port`,
      )
    }
  }
  return reservations
}

/**
 * Checks that a server can listen on the port. `what` names that server in the error.
 * @throws StartError naming the port, and the option to change it
 */
export async function requireFreePort(host: string, port: number, what: string): Promise<void> {
  const why = await tryListen(port, host)
  if (why === undefined) return
  const start = `port ${port} at ${host}, for ${what},`
  if (why === 'EADDRINUSE')
    throw new StartError(`${start} is in use by another process: stop that process, or choose other ports with --port`)
  const advice = why === 'EACCES' ? 'choose other ports with --port' : 'check that this machine has that address'
  throw new StartError(`${start} cannot be listened on (${why}): ${advice}`)
}
