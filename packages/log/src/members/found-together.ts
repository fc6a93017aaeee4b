/**
 * Founds a new cluster automatically if the stores of all its members are empty. The member whose name sorts first asks
 * each of the others for the incarnation of its empty store. Once all of them answer in the same round of requests, the
 * first member builds the cluster's first configuration. It sends the configuration to the other members, which join by
 * writing their genesis records. It writes its own genesis record last.
 *
 * Only a node with an empty store answers the request for its incarnation, so no new cluster is founded while any
 * member still has the store of an earlier cluster. Founding also cannot give a vote back to a member that has lost its
 * store. The first configuration names the incarnation of the lost store, and the member's new store has a different
 * one.
 */
import { decode, encode, hex, list, record, unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import { pause, type Scheduler } from '@synod/scheduler'
import { configurationShape, type Configuration, type Voter } from './configuration.ts'
import { answerMs, type LogExchange, type Topic } from '../peers/log-exchange.ts'
import { LogError } from '../ordered-log.ts'
import { text } from '../shapes.ts'

/** The consensus package of a new cluster, and its options as JSON text. */
export type Founding = Pick<Configuration, 'protocol' | 'protocolOptions'>

export interface FoundTogetherOptions {
  readonly plan: Plan
  readonly self: Voter
  readonly exchange: LogExchange
  readonly scheduler: Scheduler
  /** Called with the reason why the cluster is not founded yet. */
  readonly onWaiting: (why: string) => void
}

const pauseMs = 250

/** The cluster to be founded, according to one member's config. That member sends it to the others. */
export interface Plan extends Founding {
  readonly cluster: string
  readonly members: readonly NodeId[]
}

export const planShape = record<Plan>({ cluster: hex(16), protocol: text, protocolOptions: text, members: list(text, 1) })

/** The answer to a `found` question: the incarnation of the empty store. */
export const founderShape = record<Pick<Voter, 'incarnation'>>({ incarnation: hex(16) })

/** Throws a LogError if the configs of two members describe different clusters. */
export function requireSamePlan(own: Plan, asked: Plan): void {
  for (const field of ['cluster', 'members', 'protocol', 'protocolOptions'] as const)
    if (String(own[field]) !== String(asked[field]))
      throw new LogError('refused', `its config has a different ${names[field]}: ${String(own[field])} instead of ${String(asked[field])}`)
}

const names = {
  cluster: 'cluster id',
  members: 'list of peers',
  protocol: 'consensus package',
  protocolOptions: 'set of consensus options',
}

/**
 * Resolves when the other members have joined the new cluster. Rejects with a LogError `closed` if the exchange was
 * closed.
 */
export async function foundTogether(options: FoundTogetherOptions): Promise<Configuration> {
  const { plan, self } = options
  const { cluster, protocol, protocolOptions } = plan
  const voters = [self, ...(await founders(options))].toSorted((a, b) => (a.node < b.node ? -1 : 1))
  const configuration: Configuration = { cluster, epoch: 1, protocol, protocolOptions, voters }
  const record = encode(configurationShape, configuration)
  await Promise.all(othersOf(options).map((node) => join(options, node, record)))
  return configuration
}

/**
 * Keeps asking the other members until all of them answer in the same round of requests. An answer from an earlier
 * round does not count: the node's store may have been empty only for a moment, for example because its disk was not
 * mounted yet.
 */
async function founders(options: FoundTogetherOptions): Promise<readonly Voter[]> {
  const { plan, scheduler, onWaiting } = options
  const others = othersOf(options)
  const question = encode(planShape, plan)
  for (; ; await pause(scheduler, pauseMs)) {
    const answers = await Promise.all(others.map((node) => askFounder(options, node, question)))
    if (answers.every((answer) => typeof answer !== 'string')) return answers
    onWaiting(answers.filter((answer) => typeof answer === 'string').join('; '))
  }
}

/** Resolves with the member and the incarnation of its empty store, or with the reason why it cannot be a founder. */
async function askFounder(options: FoundTogetherOptions, node: NodeId, question: Bytes): Promise<Voter | string> {
  const answer = await ask(options, node, 'found', question)
  if (typeof answer === 'string') return answer
  return unlessMalformed(() => ({ node, ...decode(founderShape, answer) })) ?? `${node} has sent a malformed answer`
}

function othersOf({ plan, self }: FoundTogetherOptions): readonly NodeId[] {
  return plan.members.filter((node) => node !== self.node)
}

/** Keeps asking until the node has joined. */
async function join(options: FoundTogetherOptions, node: NodeId, record: Bytes): Promise<void> {
  for (; ; await pause(options.scheduler, pauseMs)) {
    const answer = await ask(options, node, 'join', record)
    if (typeof answer !== 'string') return
    options.onWaiting(answer)
  }
}

/** Sends a request to a node. Resolves with its answer, or with a message that says why there is none. */
async function ask({ exchange }: FoundTogetherOptions, node: NodeId, topic: Topic, body: Bytes): Promise<Bytes | string> {
  try {
    return await exchange.ask(node, topic, body, answerMs)
  } catch (error) {
    if (!(error instanceof LogError) || error.code === 'closed') throw error
    if (error.code === 'refused') return `${node} says: ${error.message}`
    return `${node} does not answer, or its store is not empty, or it was started without --found`
  }
}
