import type { RequestListener, Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'

/** How many requests a client may send on one connection before it has the answer to the first. */
const pipelinedRequestsMax = 64

/**
 * Closes connections with too many unanswered requests. A client that never reads its answers could otherwise fill the
 * node's memory with those answers. Call this after the server's request listener has been added. Returns a
 * function that lists the unfinished responses of a connection.
 */
export function limitPipelinedRequests(server: Server): (socket: Socket) => readonly ServerResponse[] {
  const [answer] = server.listeners('request') as RequestListener[]
  const unanswered = new WeakMap<Socket, Set<ServerResponse>>()
  server.removeAllListeners('request')
  server.on('request', (request, response) => {
    const { socket } = request
    // Even after the socket is destroyed, Node.js still emits the remaining requests that arrived in the same chunk.
    if (socket.destroyed) return
    const responses = unanswered.get(socket) ?? watch(socket)
    if (responses.size >= pipelinedRequestsMax) return void socket.destroy()
    responses.add(response)
    response.on('close', () => responses.delete(response))
    answer!(request, response)
  })
  return (socket) => [...(unanswered.get(socket) ?? [])]

  function watch(socket: Socket): Set<ServerResponse> {
    const responses = new Set<ServerResponse>()
    unanswered.set(socket, responses)
    socket.once('close', () => {
      // Close the queued responses explicitly. Node.js 26.0 never closes a response that is queued behind another, so
      // its resources would not be released.
      for (const response of responses) if (response.socket === null && !response.destroyed) response.destroy().emit('close')
    })
    return responses
  }
}
