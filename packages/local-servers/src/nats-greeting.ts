import { connect } from 'node:net'

const greetingBytesMax = 64 * 1024

/**
 * Returns the name of the NATS server at this address, or undefined if no server answers within a second. A NATS server
 * first sends `INFO {…}` to each client.
 */
export function natsNameAt(host: string, port: number): Promise<string | undefined> {
  return new Promise((settle) => {
    const socket = connect({ host, port })
    let text = ''
    const finish = (name: string | undefined): void => {
      socket.destroy()
      settle(name)
    }
    socket.setEncoding('latin1').on('data', (more: string) => {
      text += more
      if (text.includes('\r\n') || text.length > greetingBytesMax) finish(nameIn(text))
    })
    socket.once('error', () => finish(undefined))
    socket.once('close', () => settle(undefined))
    // The socket's own timeout cannot be used, because every received byte resets it.
    const late = setTimeout(() => finish(undefined), 1_000)
    socket.once('close', () => clearTimeout(late))
  })
}

function nameIn(greeting: string): string | undefined {
  const json = /^INFO (\{.*\})\s*\r\n/.exec(greeting)?.[1]
  if (json === undefined) return undefined
  try {
    const { server_name: name } = JSON.parse(json) as { server_name?: unknown }
    return typeof name === 'string' ? name : ''
  } catch {
    return undefined // another program whose greeting begins like that of a NATS server
  }
}
