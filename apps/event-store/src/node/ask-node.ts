/**
 * Asks nodes for their own state with `GET /node`. A node with access control answers only authenticated requests, so a
 * request can carry a `token`. This is either a caller's token or a node's pass (see node-passes.ts).
 */
import type { Member } from '@synod/client-protocol'
import { nodeShape, type NodeAnswer } from './http/json/cluster-json.ts'

/** How long to wait for a node's answer. On a busy machine, opening a TLS connection takes most of a second. */
const answerMilliseconds = 1500

interface AskOptions {
  readonly signal?: AbortSignal
  readonly token?: string | undefined
}

/** Returns undefined if no node answers at this URL within `millisecondsMax`. */
export async function describeNode(
  url: string,
  millisecondsMax: number,
  { signal, token }: AskOptions = {},
): Promise<NodeAnswer | undefined> {
  const late = AbortSignal.timeout(millisecondsMax)
  try {
    const response = await fetch(`${url}/node`, {
      signal: signal === undefined ? late : AbortSignal.any([signal, late]),
      ...(token !== undefined && { headers: { authorization: `Bearer ${token}` } }),
    })
    return nodeShape.parse(await response.json())
  } catch {
    return undefined
  }
}

/** Returns undefined if the member is down, cut off or too slow, or if another node answers at its address. */
export async function askNode({ id, url }: Member, cluster: string, asking?: AskOptions): Promise<NodeAnswer | undefined> {
  const answer = await describeNode(url, answerMilliseconds, asking)
  return answer?.id === id && answer.cluster === cluster ? answer : undefined
}
