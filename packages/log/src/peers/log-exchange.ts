/**
 * Questions and answers between nodes about the log as a whole. Answers contain no promises or votes, so a node may ask
 * questions regardless of its incarnation, even after its store was wiped. Frames can be lost, so every question has a
 * timeout, after which the asker may ask again. An answer that this build cannot read counts as lost.
 *
 * An answer may hold many megabytes, and a slow link may take longer to carry it than any sensible timeout. If the
 * asker gave up and asked again, the copies would fill the link and no answer would ever arrive in time. So large
 * answers are sent in parts. Each part restarts the timeouts of all questions to that peer, because their answers may
 * be queued behind it. There is one exception. If the peer has answered a question that was asked much later, the
 * earlier question or its answer is presumed lost, and parts no longer restart its timeout. The exception does not
 * apply while the peer reports that it is still working on the earlier question.
 *
 * Even when one part of an answer is lost, the other parts can keep trickling in for a long time. So if the asker can
 * still use an answer that arrives after the timeout, only parts that arrive in order restart the timeout. The question
 * then times out sooner, and the asker can try another peer. If the asker cannot use such an answer, every part
 * restarts the timeout. Otherwise, that asker might never get an answer over a link that reorders frames.
 *
 * A slow disk causes a similar problem: reading the data for an answer may take longer than the timeout on every
 * attempt. So a node that is still working on an answer sends a notice at short intervals, and each notice restarts the
 * question's timeout.
 *
 *   question = id u53 · topic u8 · body
 *   answer   = id u53 · 1 u8 · body, or id u53 · 0 u8 · reason of the refusal string
 *   notice   = id u53
 */
import { ByteReader, ByteWriter, decode, encode, messageOf, u53, type Bytes, type NodeId } from '@synod/codec'
import { repeat, type Scheduler } from '@synod/scheduler'
import { LogError } from '../ordered-log.ts'
import type { PeerNetwork } from './peer-network.ts'

/** The topics that a question can have, each with the number that identifies it on the wire. */
const topics = {
  entries: 1,
  snapshot: 2,
  join: 3,
  prepare: 4,
  voterState: 5,
  seal: 6,
  vote: 7,
  history: 8,
  held: 9,
  kept: 10,
  formats: 11,
  found: 12,
  machine: 13,
  quorum: 14,
  verify: 15,
} as const
export type Topic = keyof typeof topics

/**
 * Answers a peer's question. If it returns undefined, no answer is sent, and the peer may ask again. If it throws, the
 * peer gets a refusal with the error's message.
 */
type QuestionHandler = (from: NodeId, body: Bytes) => Promise<Bytes | undefined> | Bytes | undefined

/** The timeout for a question whose asker can also use a late answer. */
export interface AnswerTimeout {
  readonly forMs: number
  /**
   * Called when the question times out. A late answer is still accepted. `isStillWorking` is true if the peer was
   * still sending notices after `Question.workMs` had elapsed.
   */
  readonly onOverdue: (isStillWorking: boolean) => void
  /** Called each time the peer reports that it is still working on the answer, until `workMs` has elapsed. */
  readonly onWorking: () => void
  /** How long the question stays open after `onOverdue`. */
  readonly lateMs: number
}

interface Question extends Partial<AnswerTimeout> {
  readonly id: number
  readonly peer: NodeId
  /** The peer and the topic, as a key of `#slowWork`. */
  readonly work: string
  readonly askedAt: number
  /** How long the peer may be silent. */
  readonly forMs: number
  /** How long notices can keep this question open. */
  readonly workMs: number
  readonly answer: PromiseWithResolvers<Bytes>
  /** When the latest notice arrived. Until the first one does, this is `askedAt`. */
  noticeAt: number
  cancelTimeout?: () => void
}

/** The error with which `ask` rejects if the peer is running, but has not finished its answer in time. */
export class SlowPeerError extends LogError {}

/** How long to wait for a peer that neither answers nor sends a notice, in milliseconds. */
export const answerMs = 1000
/** A large answer is sent in parts of this size. A link must be fast enough to transfer one part before a timeout. */
export const partBytesMax = 32 * 1024
/**
 * A question times out after this long even if parts keep arriving, because those parts may belong to other answers.
 */
const answerMsMax = 60_000
const noticeMs = answerMs / 4
/**
 * The initial limit on how long notices can keep a question open. The limit is short, because the peer's disk may be
 * stuck, and another peer may have the answer. Whenever a question needs longer, the limit doubles for that peer and
 * topic, up to `answerMsMax`.
 */
const firstWorkMs = 4000
/**
 * A doubled time limit is reset to `firstWorkMs` when a quick answer arrives and there has been no slow answer for this
 * long. A single quick answer proves nothing: even a peer with a slow disk sends a snapshot's manifest quickly, and is
 * then slow with the pages.
 */
const recoveryMs = 5 * 60_000

/**
 * The maximum number of questions that are answered at the same time. Further questions are dropped, and the askers
 * have to ask again.
 */
const answeringMax = 16
const reasonBytesMax = 4096

export class LogExchange {
  readonly #network: PeerNetwork
  readonly #scheduler: Scheduler
  readonly #channels: Readonly<Record<'question' | 'answer' | 'hint' | 'notice', number>>
  readonly #handlers = new Map<number, QuestionHandler>()
  readonly #questions = new Map<number, Question>()
  /** When the latest part of a large message arrived from each peer. */
  readonly #partAt = new Map<NodeId, number>()
  /** Like `#partAt`, but counts only the parts that arrived in order. */
  readonly #partInOrderAt = new Map<NodeId, number>()
  /** For each peer, the `askedAt` of the newest question that the peer has answered. */
  readonly #answeredUpTo = new Map<NodeId, number>()
  /** See `isSilent`. */
  readonly #silent = new Set<NodeId>()
  /** A longer time limit for each peer and topic for which `firstWorkMs` was too short. */
  readonly #slowWork = new Map<string, { readonly workMs: number; slowAt: number }>()
  /** The id of the last question. */
  #asked: number
  #answering = 0
  #closed = false
  /** Called for each one-way message that a peer has sent by calling `hint`. */
  onHint: (from: NodeId, body: Bytes) => void = () => {}

  /**
   * Question ids start at a number derived from this process's nonce. That way, a late answer that was meant for an
   * earlier process of this node does not match any question. The exchange uses four channels of the network, starting
   * with `firstChannel`.
   */
  constructor(network: PeerNetwork, scheduler: Scheduler, nonce: number, firstChannel = 1) {
    this.#channels = { question: firstChannel, answer: firstChannel + 1, hint: firstChannel + 2, notice: firstChannel + 3 }
    this.#network = network
    this.#scheduler = scheduler
    this.#asked = (nonce % 2 ** 31) * 2 ** 22
    network.onPart = (from, isInOrder) => {
      this.#partAt.set(from, scheduler.now())
      if (isInOrder) this.#partInOrderAt.set(from, scheduler.now())
    }
    network.on(this.#channels.question, (from, body) => this.#onQuestion(from, body))
    network.on(this.#channels.answer, (from, body) => this.#onAnswer(from, body))
    network.on(this.#channels.hint, (from, body) => this.onHint(from, body))
    network.on(this.#channels.notice, (from, body) => this.#onNotice(from, body))
  }

  answer(topic: Topic, handler: QuestionHandler): void {
    this.#handlers.set(topics[topic], handler)
  }

  /**
   * Sends a question to a peer, and resolves with the answer. Rejects with a LogError: `unavailable` if the peer is
   * silent for `timeout` milliseconds or works for too long (SlowPeerError), `refused` with the reason that the peer
   * gives, or `closed`.
   */
  ask(peer: NodeId, topic: Topic, body: Bytes, timeout: number | AnswerTimeout): Promise<Bytes> {
    if (this.#closed) return Promise.reject(LogError.closed())
    const id = ++this.#asked
    const askedAt = this.#scheduler.now()
    const work = `${peer} ${topic}`
    const workMs = this.#slowWork.get(work)?.workMs ?? firstWorkMs
    const waiting = typeof timeout === 'number' ? { forMs: timeout } : timeout
    const question: Question = { id, peer, work, askedAt, ...waiting, workMs, answer: Promise.withResolvers(), noticeAt: askedAt }
    this.#questions.set(id, question)
    this.#startTimeout(question, askedAt)
    try {
      this.#network.send(peer, this.#channels.question, new ByteWriter(body.length + 16).u53(id).u8(topics[topic]).raw(body).finish())
    } catch (error) {
      this.#end(question, error as Error)
    }
    return question.answer.promise
  }

  /** Sends a message that expects no answer. */
  hint(peer: NodeId, body: Bytes): void {
    this.#network.send(peer, this.#channels.hint, body)
  }

  /**
   * Returns the time at which the latest part of a large message arrived from the peer, or -Infinity if none has
   * arrived.
   */
  lastPartAt(peer: NodeId): number {
    return this.#partAt.get(peer) ?? -Infinity
  }

  /** Whether the peer has let a question time out, and has answered nothing since. Such a peer may be down. */
  isSilent(peer: NodeId): boolean {
    return this.#silent.has(peer)
  }

  close(): void {
    this.#closed = true
    for (const question of this.#questions.values()) this.#end(question, LogError.closed())
  }

  /** Gives up on the question once the peer has been silent for `question.forMs`. The wait starts at `since`. */
  #startTimeout(question: Question, since: number): void {
    question.cancelTimeout = this.#scheduler.at(since + question.forMs, () => {
      const heardAt = this.#heardAt(question)
      if (heardAt > since) this.#startTimeout(question, heardAt)
      else this.#giveUp(question)
    })
  }

  /**
   * Returns the time at which the peer last sent a notice or a part. Notices count only during the first `workMs` after
   * the question was asked, and parts only during the first `answerMsMax`.
   */
  #heardAt({ peer, askedAt, workMs, noticeAt, onOverdue }: Question): number {
    const workingAt = Math.min(noticeAt, askedAt + workMs)
    const partAt = (onOverdue === undefined ? this.#partAt : this.#partInOrderAt).get(peer) ?? askedAt
    const isOvertaken = (this.#answeredUpTo.get(peer) ?? askedAt) > noticeAt + answerMs
    return partAt - askedAt < answerMsMax && !isOvertaken ? Math.max(workingAt, partAt) : workingAt
  }

  #giveUp(question: Question): void {
    const { peer, work, askedAt, forMs, workMs, noticeAt, onOverdue, lateMs = 0 } = question
    const isStillWorking = noticeAt > askedAt + workMs
    if (isStillWorking) this.#slowWork.set(work, { workMs: Math.min(workMs * 2, answerMsMax), slowAt: noticeAt })
    else if ((this.#answeredUpTo.get(peer) ?? -Infinity) <= askedAt) this.#silent.add(peer)
    const error = isStillWorking
      ? new SlowPeerError('unavailable', `${peer} is still working on its answer after ${workMs} ms: try again`)
      : new LogError('unavailable', `${peer} did not answer within ${forMs} ms`)
    if (onOverdue === undefined) return this.#end(question, error)
    question.cancelTimeout = this.#scheduler.at(this.#scheduler.now() + lateMs, () => this.#end(question, error))
    onOverdue(isStillWorking)
  }

  #end({ id, answer, cancelTimeout }: Question, outcome: Bytes | Error): void {
    cancelTimeout?.()
    this.#questions.delete(id)
    if (outcome instanceof Uint8Array) answer.resolve(outcome)
    else answer.reject(outcome)
  }

  #onQuestion(from: NodeId, bytes: Bytes): void {
    const reader = new ByteReader(bytes)
    const [id, topic] = [reader.u53(), reader.u8()]
    const handler = this.#handlers.get(topic)
    if (handler === undefined || this.#answering >= answeringMax || this.#closed) return
    this.#answering++
    const body = reader.raw(reader.remaining)
    void this.#answer(from, id, async () => handler(from, body)).finally(() => this.#answering--)
  }

  async #answer(to: NodeId, id: number, make: () => Promise<Bytes | undefined>): Promise<void> {
    const send = (answer: ByteWriter): void => {
      if (!this.#closed) this.#network.send(to, this.#channels.answer, answer.finish())
    }
    const stopNotices = repeat(this.#scheduler, noticeMs, () => {
      if (this.#closed) return Promise.resolve(undefined)
      this.#network.send(to, this.#channels.notice, encode(u53, id))
      return Promise.resolve(noticeMs)
    })
    try {
      const body = await make()
      // Sending throws if the answer is too large for the transport. The peer then gets a refusal.
      if (body !== undefined) send(new ByteWriter().u53(id).u8(1).raw(body))
    } catch (error) {
      const why = messageOf(error).slice(0, reasonBytesMax / 4)
      send(new ByteWriter().u53(id).u8(0).string(why.toWellFormed()))
    } finally {
      stopNotices()
    }
  }

  #onAnswer(from: NodeId, bytes: Bytes): void {
    const reader = new ByteReader(bytes)
    const question = this.#questions.get(reader.u53())
    if (question?.peer !== from) return
    const { peer, askedAt } = question
    this.#answeredUpTo.set(peer, Math.max(askedAt, this.#answeredUpTo.get(peer) ?? askedAt))
    this.#silent.delete(peer)
    this.#noteSpeed(question)
    this.#end(question, reader.u8() === 1 ? reader.raw(reader.remaining) : new LogError('refused', reader.string(reasonBytesMax)))
  }

  #noteSpeed({ work, askedAt, noticeAt }: Question): void {
    const slow = this.#slowWork.get(work)
    if (slow === undefined) return
    if (noticeAt > askedAt + firstWorkMs) slow.slowAt = noticeAt
    else if (askedAt > slow.slowAt + recoveryMs) this.#slowWork.delete(work)
  }

  #onNotice(from: NodeId, bytes: Bytes): void {
    const question = this.#questions.get(decode(u53, bytes))
    if (question?.peer !== from) return
    question.noticeAt = this.#scheduler.now()
    if (question.noticeAt <= question.askedAt + question.workMs) question.onWorking?.()
  }
}
