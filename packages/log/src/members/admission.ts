/**
 * Prepares a node to become a voter. The member that received the operator's request asks the node to join, and repeats
 * that question until the node has caught up as a learner. This file contains both the questions and the answers.
 */
import { bytesEqual, encode, hex, record, u53, unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { encodeEntriesQuestion, entriesAnswerCodec } from '../epochs/decided-entries.ts'
import { firstFormats, formatsShape, formatsText, isKnown, type Formats } from '../formats.ts'
import type { LogParts } from '../log-parts.ts'
import { LogError } from '../ordered-log.ts'
import { answerMs, SlowPeerError, type LogExchange } from '../peers/log-exchange.ts'
import type { Slot } from '../slot.ts'
import { readAnswer, removedError, type Change } from './change.ts'
import { configurationShape, type Genesis, type Voter } from './configuration.ts'

export interface AdmissionOptions extends LogParts {
  /** Resolves with true if `node` answers, and its history agrees with this node's history. */
  readonly agreesOnHistory: (node: NodeId) => Promise<boolean>
}

type Admission = Extract<Change, { kind: 'add' | 'replace' }>

const pauseMs = 100
/**
 * A learner is promoted to voter once it is at most this many slots behind. It will have caught up before the next
 * epoch elects a leader.
 */
const nearSlots = 64

/**
 * Connects to the node, and resolves when it is ready to become a voter. Rejects with a LogError: `refused` if the node
 * cannot become one, or `unavailable` if `isCancelled` becomes true first.
 */
export function admit(options: AdmissionOptions, change: Admission, isCancelled: () => boolean): Promise<Voter> {
  const reach = async (): Promise<Voter> => {
    const { node } = change
    const former = options.epochs.running.record.configuration.voters.find((voter) => voter.node === node)
    if (node === options.self) return admitSelf(options, change, former)
    if (change.kind === 'replace' && former === undefined) throw new LogError('refused', `${node} is not a member: add it with its address`)
    const { incarnation } = await waitForLearner(options, change, former !== undefined, isCancelled)
    return { ...former, ...addressesIn(change), node, incarnation }
  }
  return change.kind === 'add' ? options.addressBook.tryAddress(change.node, change.address, isCancelled, reach) : reach()
}

function addressesIn(change: Admission): Pick<Voter, 'address' | 'url'> {
  return change.kind === 'add' ? { address: change.address, url: change.url } : {}
}

/** Handles a request to admit this node itself. A serving node is already a voter, unless it has just been removed. */
function admitSelf({ self, addresses }: AdmissionOptions, change: Admission, former: Voter | undefined): Voter {
  if (former === undefined) throw removedError(self)
  // Refuse a new address that is not in this node's config. This node cannot test its own address, and a wrong address
  // would cut it off from the other members.
  if (change.kind === 'add' && change.address !== former.address && change.address !== addresses?.get(self))
    throw new LogError(
      'refused',
      `${change.address} is not the address of ${self} in its own config: correct the address, or send the request to another member, which can test the address`,
    )
  return { ...former, ...addressesIn(change) }
}

/** Asks the node to join again and again, until it has caught up as a learner. Resolves with its last answer. */
async function waitForLearner(
  options: AdmissionOptions,
  change: Admission,
  isMember: boolean,
  isCancelled: () => boolean,
): Promise<Joined> {
  const { epochs, scheduler } = options
  const { node } = change
  let check = protocolCheckOf(isMember, epochs.running.hasExternalDurability === true)
  for (let problem = `${node} has not answered yet`; ; await pause(scheduler, pauseMs)) {
    if (isCancelled()) throw new LogError('unavailable', problem)
    if (epochs.split?.members.includes(node) === true) {
      problem = `${node} has accepted different events since an epoch was ended by force: stop ${node}, give it an empty database and journal folder, and start it again`
      continue
    }
    try {
      const learner = await askToJoin(options, change, check)
      check = undefined
      const why = await whyNotReady(options, node, learner)
      if (why === undefined) return learner
      problem = why
    } catch (error) {
      if (error instanceof LogError && error.code === 'refused') throw new LogError('refused', `${node} says: ${error.message}`)
      if (!(error instanceof LogError && error.code === 'unavailable')) throw error
      problem =
        error instanceof SlowPeerError
          ? `${node} is still checking whether it can join`
          : `${node} does not answer: is it running with an empty store and the id of this cluster, and is its address right? If it has exited, its log says why`
    }
  }
}

/** The request with which a node confirms that it can run the protocol (protocol-check.ts), if it has to. */
type ProtocolCheck = 'prepare' | 'verify' | undefined

function protocolCheckOf(isMember: boolean, hasExternalDurability: boolean): ProtocolCheck {
  // A new member that cannot run the protocol would make the quorum larger without ever voting.
  if (!isMember) return 'prepare'
  // Normally, the majority that decides a replacement can also begin the next epoch. With external durability, a
  // minority can decide it, so the next epoch may need the replaced node.
  return hasExternalDurability ? 'verify' : undefined
}

/**
 * Asks the node to join, once. Rejects with a LogError `refused` if the node cannot run the protocol, or does not know
 * the formats.
 */
async function askToJoin({ epochs, exchange, addressBook }: AdmissionOptions, change: Admission, check: ProtocolCheck): Promise<Joined> {
  const { node } = change
  const [answer] = await Promise.all([
    exchange.ask(node, 'join', encode(configurationShape, epochs.chain.first.configuration), answerMs).then((joined) => {
      if (change.kind === 'add') addressBook.confirm(node, change.address)
      return joined
    }),
    check && exchange.ask(node, check, encode(configurationShape, epochs.running.record.configuration), answerMs),
  ])
  const learner = readAnswer(joinedShape, answer)
  const { formats = firstFormats } = epochs.running.record.configuration
  // @fault older-build-joins
  if (!isKnown(formats, learner.formats))
    throw new LogError(
      'refused',
      `it runs an older version of Synod, which only knows the formats ${formatsText(learner.formats)}. The cluster uses ${formatsText(formats)}: upgrade ${node} first`,
    )
  return learner
}

/** Returns the reason why the learner cannot become a voter yet, or undefined if it is ready. */
async function whyNotReady(options: AdmissionOptions, node: NodeId, learner: Joined): Promise<string | undefined> {
  const { epochs, exchange, state } = options
  const behind = state.slot - learner.applied
  // @fault learner-never-admitted
  if (behind > nearSlots) return `${node} is ${behind} slots behind`
  // A node with an empty store restarts after it has answered `join`. To confirm that it is back, ask it for entries:
  // only a node that has opened its log answers that request. Without this check, an empty node would count as caught
  // up if the log has at most `nearSlots` slots. It would become a voter, even though it may never come back from its
  // restart.
  const epochHash = epochs.chain.first.hash
  if (learner.applied === 0) await exchange.ask(node, 'entries', encodeEntriesQuestion({ epoch: 1, epochHash }, 1), answerMs)
  if (await hasPassedForcedEnd(options, node)) return undefined
  return `an epoch was ended by force, and ${node} has not caught up since then: if ${node} still has its old store, stop ${node}, give it an empty database and journal folder, and start it again`
}

/**
 * Whether `node` has caught up past the last forced end, with the same history as this node. True if no epoch was
 * ever ended by force. A node that still has the slots that a forced end discarded may seem to have caught up, but
 * can never vote. Adding such a node could cost the cluster its quorum.
 */
async function hasPassedForcedEnd({ epochs, exchange, agreesOnHistory }: AdmissionOptions, node: NodeId): Promise<boolean> {
  const epoch = epochs.chain.lastForced - 1
  const [ended, next] = [epochs.chain.of(epoch), epochs.chain.of(epoch + 1)]
  // @fault discarded-history-gets-a-vote
  if (ended === undefined || next === undefined) return true
  // Probe the node by asking for an entry past the end of the epoch. It answers `ended` only if it has the same seal.
  const from = next.base - ended.base + 1
  const question = encodeEntriesQuestion({ epoch, epochHash: ended.hash, nextEpochHash: next.hash }, from)
  // Return false if there is no answer, instead of reporting that the node is down. A node that has diverged answers
  // `join`, but not this question.
  const answer = await exchange.ask(node, 'entries', question, answerMs).catch(() => undefined)
  return answer !== undefined && unlessMalformed(() => entriesAnswerCodec.decode(answer)) === 'ended' && agreesOnHistory(node)
}

interface Joined {
  readonly incarnation: string
  readonly applied: Slot
  /** The formats that the node knows. */
  readonly formats: Formats
}

const joinedShape = record<Joined>({ incarnation: hex(16), applied: u53, formats: formatsShape })

/** Encodes the answer to a `join` request. */
export function encodeJoined(joined: Joined): Bytes {
  return encode(joinedShape, joined)
}

/** Answers requests for this node to join a cluster. Refuses a request if this node belongs to a different cluster. */
export function answerJoin(exchange: LogExchange, { incarnation, configuration }: Genesis, formats: Formats, applied: () => Slot): void {
  const founding = encode(configurationShape, configuration)
  exchange.answer('join', (_, question) => {
    if (!bytesEqual(question, founding)) throw new LogError('refused', 'its store is not empty, and belongs to another cluster')
    return encodeJoined({ incarnation, applied: applied(), formats })
  })
}
