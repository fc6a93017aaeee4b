import { z } from 'zod'
import { clusterShape, type ClusterAnswer, type ClusterNode } from '../node/http/json/cluster-json.ts'
import { CommandError, NoNodeError } from './command-errors.ts'
import type { Ask } from './credentials.ts'

/**
 * The timeout for one request to one node. It has to allow for two delays: on a busy machine, a process's first request
 * takes two seconds, and the node may wait 1.5 seconds for peers that hang.
 */
const answerMilliseconds = 5000

export const refusalShape = z.object({ code: z.string(), message: z.string() })

/**
 * Reads why a request was refused. Returns undefined if the answer is not from a node, such as a proxy's error page.
 */
export async function refusalIn(response: Response): Promise<z.infer<typeof refusalShape> | undefined> {
  return refusalShape.safeParse(await response.json().catch(() => undefined)).data
}

/** Returns an `Ask` function that sends this token, if there is one, with each request. */
export function askWith(token: string | undefined): Ask {
  return (url, options) => fetch(url, { ...options, headers: token === undefined ? {} : { authorization: `Bearer ${token}` } })
}

/**
 * Sends `GET /cluster` to all of these URLs, and returns the first answer.
 * @throws NoNodeError, or the error from `ask` if a node refuses the request
 */
export async function describeCluster(urls: readonly string[], signal: AbortSignal, ask: Ask = fetch): Promise<ClusterAnswer> {
  return (await findNode(urls, signal, ask)).answer
}

/** Like `describeCluster`, but also returns the URL that answered. `states` limits which nodes count as answering. */
export async function findNode(
  urls: readonly string[],
  signal: AbortSignal,
  ask: Ask,
  states?: readonly ClusterNode['state'][],
): Promise<{ readonly url: string; readonly answer: ClusterAnswer }> {
  const asked = urls.map(async (url) => {
    const response = await ask(`${url}/cluster`, { signal: AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)]) })
    if (!response.ok) throw new Error((await refusalIn(response))?.message ?? `the response has status ${response.status}`)
    const answer = clusterShape.parse(await response.json())
    // A node that is not a member does not list itself.
    const state = answer.nodes.find(({ id }) => id === answer.id)?.state ?? 'learning'
    if (states?.includes(state) === false) throw new NoNodeError(`${answer.id} is ${state}: name other nodes with --nodes`)
    return { url, answer }
  })
  try {
    return await Promise.any(asked)
  } catch (error) {
    signal.throwIfAborted()
    const errors = (error as AggregateError).errors as readonly Error[]
    // Report a refusal rather than a node in the wrong state, because asking again would not help.
    const answered = errors.filter((one) => one instanceof CommandError)
    const refused = answered.find((one) => !(one instanceof NoNodeError)) ?? answered[0]
    if (refused !== undefined) throw refused
    const [first] = errors
    const why = (first?.cause as Error | undefined)?.message ?? first?.message
    throw new NoNodeError(`no node answers at ${urls.join(', ')} (${why}): start a node there, or name other nodes with --nodes`, {
      cause: error,
    })
  }
}
