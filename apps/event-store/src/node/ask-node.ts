/**
 * Asks nodes about themselves over HTTP. A node with access control reports its state only to authenticated callers, so
 * a request can carry a `token`. This is either a caller's token or a node's pass (see node-passes.ts).
 */
import { hash } from 'node:crypto'
import type { Member } from '@synod/client-protocol'
import { isNodeId } from '@synod/codec'
import type { z } from 'zod'
import { liveShape, nodeShape, type NodeAnswer } from './http/json/cluster-json.ts'

/** How long to wait for a node's answer. On a busy machine, opening a TLS connection takes most of a second. */
const answerMilliseconds = 1500

interface AskOptions {
  readonly signal?: AbortSignal
  readonly token?: string | undefined
}

/** Returns undefined if no node answers at this URL within `millisecondsMax`. */
export function describeNode(url: string, millisecondsMax: number, asking?: AskOptions): Promise<NodeAnswer | undefined> {
  return getJson(`${url}/node`, nodeShape, millisecondsMax, asking)
}

/** Returns the id of the node that answers at this URL, or undefined if none does. This request needs no token. */
export async function nodeAt(url: string): Promise<string | undefined> {
  const answer = await getJson(`${url}/health/live`, liveShape, answerMilliseconds)
  return answer !== undefined && isNodeId(answer.id) ? answer.id : undefined
}

/** Whether the process at this operating address knows the secret that has this hash. This request needs no token. */
export async function knowsSecret(operating: string, secretHash: string, signal: AbortSignal): Promise<boolean> {
  const answer = await getJson(`${operating}/health/live`, liveShape, answerMilliseconds, { signal })
  return answer?.secret !== undefined && hash('sha256', answer.secret) === secretHash
}

/** Returns undefined if the member is down, cut off or too slow, or if another node answers at its address. */
export async function askNode({ id, url }: Member, cluster: string, asking?: AskOptions): Promise<NodeAnswer | undefined> {
  const answer = await describeNode(url, answerMilliseconds, asking)
  return answer?.id === id && answer.cluster === cluster ? answer : undefined
}

async function getJson<T>(
  url: string,
  shape: z.ZodType<T>,
  millisecondsMax: number,
  { signal, token }: AskOptions = {},
): Promise<T | undefined> {
  const late = AbortSignal.timeout(millisecondsMax)
  try {
    const response = await fetch(url, {
      signal: signal === undefined ? late : AbortSignal.any([signal, late]),
      ...(token !== undefined && { headers: { authorization: `Bearer ${token}` } }),
    })
    return shape.parse(await response.json())
  } catch {
    return undefined
  }
}
