/**
 * Chooses TCP ports on 127.0.0.1. A server often does not start listening until seconds after its port was chosen, and
 * it stops listening while it restarts. Another process could take the port during these gaps. So this module reserves
 * each chosen port, by binding the UDP port with the same number. Other processes that use this module skip reserved
 * ports. A reservation lasts until it is released or its process exits.
 */
import { randomInt } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { createServer } from 'node:net'
import { ServerError } from './server-error.ts'

export interface PortReservation {
  readonly port: number
  /** May be called repeatedly. */
  release(): void
}

/**
 * Both port ranges are below the ephemeral range for outgoing connections, which begins at 32768 on Linux and at 49152
 * elsewhere. A block is large enough for all the ports that `synod start` uses.
 */
const blocks = { first: 12_000, size: 125, count: 64 }
const singlePorts = { first: 20_000, size: 1, count: 12_768 }
const host = '127.0.0.1'
const attemptsMax = 200

/** The ports that `freePort` has returned in this process. */
const ownPorts = new Set<number>()

/** Returns `wanted` if it is free, and otherwise another free port. The port stays reserved until this process ends. */
export async function freePort(wanted?: number): Promise<number> {
  if (wanted !== undefined) {
    if (!ownPorts.has(wanted) && (await reservePort(wanted)) !== undefined) ownPorts.add(wanted)
    if (ownPorts.has(wanted) && (await tryListen(wanted)) === undefined) return wanted
  }
  const { port } = await reserveIn(singlePorts)
  ownPorts.add(port)
  return port
}

/** Reserves 125 free ports in a row, for one cluster of `synod start`. `port` is the first of them. */
export function reservePortBlock(): Promise<PortReservation> {
  return reserveIn(blocks)
}

/**
 * Reserves the port, so that the other functions of this module do not choose it. Returns undefined if it is already
 * reserved.
 */
export function reservePort(port: number): Promise<PortReservation | undefined> {
  return new Promise((resolve) => {
    const guard = createSocket('udp4').unref()
    let isHeld = true
    const release = (): void => {
      if (isHeld) guard.close()
      isHeld = false
    }
    guard.once('error', () => {
      release()
      resolve(undefined)
    })
    guard.bind({ port, address: host, exclusive: true }, () => resolve({ port, release }))
  })
}

/** Returns undefined if a server can listen on the port, and otherwise the code of the error, such as `EADDRINUSE`. */
export function tryListen(port: number, at = host): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message))
    server.listen({ host: at, port, exclusive: true }, () => server.close(() => resolve(undefined)))
  })
}

/**
 * Reserves a randomly chosen block of free ports in this range. Only the first port is actually reserved, but that
 * reservation counts for the whole block.
 */
async function reserveIn({ first, size, count }: typeof blocks): Promise<PortReservation> {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const reservation = await reservePort(first + size * randomInt(count))
    if (reservation === undefined) continue
    const problems = await Promise.all(Array.from({ length: size }, (_, index) => tryListen(reservation.port + index)))
    if (problems.every((problem) => problem === undefined)) return reservation
    reservation.release()
  }
  throw new ServerError(
    'no_free_port',
    `no free port from ${first} to ${first + size * count - 1} was found on ${host}: stop clusters or servers that you no longer need`,
  )
}
