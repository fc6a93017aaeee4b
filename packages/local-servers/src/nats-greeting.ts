import { connect } from 'node:net'

const greetingBytesMax = 64 * 1024

/**
 * Returns the name of the NATS server at this address, or undefined if no server answers within a second. A NATS server
 * first sends `INFO {…}` to each client.
 */
export async function natsNameAt(host: string, port: number): Promise<string | undefined> {
  // The socket's own timeout cannot be used, because every received byte resets it.
  const socket = connect({ host, port, signal: AbortSignal.timeout(1_000) }).setEncoding('latin1')
  try {
    let greeting = ''
    for await (const text of socket as AsyncIterable<string>) {
      greeting += text
      if (greeting.includes('\r\n') || greeting.length > greetingBytesMax) break
    }
    const json = /^INFO (\{.*\})\s*\r\n/.exec(greeting)?.[1]
    if (json === undefined) return undefined
    const { server_name: name } = JSON.parse(json) as { server_name?: unknown }
    return typeof name === 'string' ? name : ''
  } catch {
    return undefined // the connection failed or timed out, or the greeting is not valid JSON
  }
}
