import { setTimeout as sleep } from 'node:timers/promises'
import type { z } from 'zod'
import { CommandError, InputError, NoNodeError } from './command-errors.ts'
import type { CommandRun } from './run-command.ts'
import { tlsProblem } from './tls-problem.ts'

const pauseMilliseconds = 200
/**
 * How long one request may take. A node stops searching for events after a few seconds, but a large page can take much
 * longer to arrive over a slow link.
 */
const requestMillisecondsMax = 60_000

export interface Answer {
  readonly address: string
  readonly status: number
  readonly body: string
}

/** Retries `ask` until a node answers or `--timeout` expires. @throws NoNodeError, or any error from `ask` */
export async function keepTrying<T>(
  timeout: number,
  { signal, note }: Pick<CommandRun, 'signal' | 'note'>,
  ask: () => Promise<T>,
): Promise<T> {
  const deadline = performance.now() + timeout * 1000
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof NoNodeError) || performance.now() >= deadline) throw error
      if (isFirst) note(`${error.message}. Still trying`)
    }
    await sleepUnlessAborted(pauseMilliseconds, signal)
  }
}

/** If the signal aborts, throws the signal's own reason, which decides the exit code. Node's timers would wrap it. */
export function sleepUnlessAborted(milliseconds: number, signal: AbortSignal): Promise<void> {
  return sleep(milliseconds, undefined, { signal }).catch(() => signal.throwIfAborted())
}

/** Sends a GET request for `path` to one node. @throws NoNodeError if the node does not answer */
export async function getFromNode(url: string, path: string, { ask, signal }: CommandRun): Promise<Answer> {
  try {
    const response = await ask(url + path, { signal: AbortSignal.any([signal, AbortSignal.timeout(requestMillisecondsMax)]) })
    return { address: url + path, status: response.status, body: await response.text() }
  } catch (error) {
    signal.throwIfAborted()
    if (error instanceof CommandError) throw error
    throw new NoNodeError(`${url} does not answer: ${tlsProblem(url, (error as Error).cause) ?? (error as Error).message}`)
  }
}

/** A node that is starting answers 503. A proxy answers 502, 503 or 504 while its node is down. */
export const temporaryStatuses: readonly number[] = [502, 503, 504]

/** Parses the body of a successful answer. @throws NoNodeError if a retry may succeed, or else InputError */
export function bodyOf<T>(answer: Answer, shape: z.ZodType<T>): T {
  const { address, status, body } = answer
  if (status === 200) return parseAnswer(answer, shape)
  const Refusal = temporaryStatuses.includes(status) ? NoNodeError : InputError
  throw new Refusal(`${address} answered ${status}: ${body.slice(0, 500)}`)
}

/** @throws InputError if the body is not JSON of this shape, for example because it is a proxy's login page */
export function parseAnswer<T>({ address, body }: Answer, shape: z.ZodType<T>): T {
  try {
    return shape.parse(JSON.parse(body))
  } catch {
    throw new InputError(`${address} did not answer like a Synod node: check the URL`)
  }
}
