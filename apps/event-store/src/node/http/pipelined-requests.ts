import type { RequestListener, Server } from 'node:http'
import type { Socket } from 'node:net'

/** How many requests a client may send on one connection before it has the answer to the first. */
const pipelinedRequestsMax = 64

/**
 * Closes connections with too many unanswered requests. A client that never reads its answers could otherwise fill the
 * node's memory with those answers. Call this after the server's request listener has been added.
 */
export function limitPipelinedRequests(server: Server): void {
  const [answer] = server.listeners('request') as RequestListener[]
  const unanswered = new WeakMap<Socket, number>()
  server.removeAllListeners('request')
  server.on('request', (request, response) => {
    const { socket } = request
    // Even after the socket is destroyed, Node.js still emits the remaining requests that arrived in the same chunk.
    if (socket.destroyed) return
    const count = (unanswered.get(socket) ?? 0) + 1
    if (count > pipelinedRequestsMax) return void socket.destroy()
    unanswered.set(socket, count)
    response.once('close', () => unanswered.set(socket, unanswered.get(socket)! - 1))
    answer!(request, response)
  })
}
