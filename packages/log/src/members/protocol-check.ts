/**
 * A node is asked to confirm that it can run a protocol before the cluster switches to it, and before the node becomes
 * a member. This file answers that question.
 */
import { bytesEqual, decode, type Bytes } from '@synod/codec'
import { atMost } from '@synod/scheduler'
import { answerMs, type LogExchange } from '../peers/log-exchange.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'
import { configurationShape, type Configuration } from './configuration.ts'

type CheckOptions = Pick<CompleteOptions<unknown>, 'self' | 'loadLoglet' | 'scheduler'>

/** A check that takes longer than this gets no answer, so that one hanging node cannot prevent a switch. */
const checkMsMax = 40_000
/** How long the result of a slow check is kept. The asker may have given up, and will then ask again. */
const keptMs = 10_000

/**
 * Answers `prepare` and `verify` requests. A request is refused if the node cannot load the package, or cannot use an
 * external service that the protocol needs.
 *
 * `prepare` gets no answer if the configuration lists a different incarnation of this node: the node has lost its vote,
 * and must not count towards the majority that confirms a switch. Such a node does answer `verify`, which it is asked
 * before it gets its vote back. A node with an empty store has no `incarnation`.
 */
export function answerPrepare(exchange: LogExchange, options: CheckOptions, incarnation?: string): void {
  const { self, scheduler } = options
  let last: { readonly question: Bytes; readonly answer: Promise<Bytes | undefined>; keptUntil: number } | undefined
  const verify = (question: Bytes): Promise<Bytes | undefined> => {
    const begunAt = scheduler.now()
    if (last !== undefined && begunAt < last.keptUntil && bytesEqual(question, last.question)) return last.answer
    const answer = atMost(scheduler, checkMsMax, checkProtocol(options, decode(configurationShape, question)))
    const check = (last = { question, answer, keptUntil: Infinity })
    return answer.finally(() => (check.keptUntil = scheduler.now() - begunAt < answerMs ? 0 : scheduler.now() + keptMs))
  }
  exchange.answer('verify', (_, question) => verify(question))
  exchange.answer('prepare', (_, question) => {
    const hasLostVote = decode(configurationShape, question).voters.some(
      (voter) => voter.node === self && voter.incarnation !== incarnation,
    )
    return hasLostVote ? undefined : verify(question)
  })
}

async function checkProtocol({ loadLoglet }: CheckOptions, configuration: Configuration): Promise<Bytes> {
  const factory = await loadLoglet(configuration.protocol, configuration.protocolOptions)
  await factory.verify?.(configuration)
  return new Uint8Array(0)
}
