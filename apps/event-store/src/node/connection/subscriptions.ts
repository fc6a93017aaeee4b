/**
 * Sends the messages of subscriptions and group consumers. Each batch of events waits until the client has given credit
 * and the connection has room (see credit-window.ts).
 */
import {
  checkpointText,
  parseCheckpoint,
  type Checkpoint,
  type ClientMessage,
  type NodeMessage,
  type RequestNumber,
} from '@synod/client-protocol'
import {
  EventStoreError,
  type EventStore,
  type GroupConsumer,
  type GroupMessage,
  type SubscribeOptions,
  type SubscriptionMessage,
} from '@synod/events'
import { busy, invalidArgument, unavailable } from '../http/http-error.ts'
import { stopMessages, subscriptionEnded } from '../http/open-subscriptions.ts'
import { requireLog, servingStore, subscribedStore } from '../http/serving.ts'
import type { ConnectionParts } from './connection-parts.ts'
import { CreditWindow } from './credit-window.ts'
import { checkSelection } from './check-selection.ts'
import type { OpenRequest } from './open-requests.ts'

type MessageOf<K extends ClientMessage['kind']> = Extract<ClientMessage, { kind: K }>

export type SubscribeMessage = MessageOf<'subscribe' | 'consume'>

export class Subscriptions {
  readonly #parts: ConnectionParts
  readonly #open = new Set<Feed>()

  constructor(parts: ConnectionParts) {
    this.#parts = parts
  }

  get size(): number {
    return this.#open.size
  }

  begin(message: SubscribeMessage): void {
    const { requests, refuse, limits, subscriptions, node } = this.#parts
    const { connectionSubscriptionsMax } = limits
    const { request } = message
    try {
      requests.requireRoom()
      if (this.#open.size >= connectionSubscriptionsMax)
        throw busy(`${connectionSubscriptionsMax} subscriptions are open on this connection: open another connection, or end some`)
      checkSelection(message)
      const store = message.kind === 'consume' ? servingStore(this.#parts) : subscribedStore(this.#parts)
      if (message.kind !== 'consume' && message.start.kind === 'afterPosition') checkCheckpoint(message.start, node.log)
      const controller = subscriptions.open()
      const feed = new Feed(this.#parts, message, controller)
      requests.open(request, feed)
      this.#open.add(feed)
      void feed.run(store).finally(() => {
        this.#open.delete(feed)
        subscriptions.close(controller)
      })
    } catch (error) {
      refuse(request, error)
    }
  }

  /**
   * Adds credit to a subscription. If the request is not an open subscription, the credit is ignored, because the
   * subscription may have ended while the credit was in transit.
   */
  credit({ request, bytes }: MessageOf<'credit'>): void {
    const open = this.#parts.requests.get(request)
    if (open instanceof Feed) open.room.credit(bytes)
  }

  /**
   * Passes a `begin`, `acknowledge` or `reject` message to its consumer. If the consumer is not open, the message is
   * ignored, because the consumer may have ended while the message was in transit.
   */
  answer(message: MessageOf<'begin' | 'acknowledge' | 'reject'>): void {
    const open = this.#parts.requests.get(message.request)
    if (open instanceof Feed) open.answer(message)
  }

  /** Ends every subscription with a refusal, so that its client resumes at another node. */
  endAll(): void {
    for (const feed of this.#open) feed.cancel()
  }
}

/** A subscription, or a consumer of a group. */
class Feed implements OpenRequest {
  readonly room: CreditWindow
  readonly #parts: ConnectionParts
  readonly #message: SubscribeMessage
  readonly #controller: AbortController
  /** Set once the feed runs, if it is a consumer of a group. */
  #consumer: GroupConsumer | undefined

  constructor(parts: ConnectionParts, message: SubscribeMessage, controller: AbortController) {
    this.#parts = parts
    this.#message = message
    this.#controller = controller
    this.room = new CreditWindow(parts.outbox, message.creditBytes, controller.signal)
  }

  cancel(): void {
    const { clock, node } = this.#parts
    // A client also leaves because this node was paused or has no quorum. An EventStoreError tells the group that the
    // node is at fault, so the consumer's running handlers do not count as failed attempts.
    const isAtFault = this.#consumer !== undefined && (clock.hasJustResumed || node.status().state !== 'serving')
    this.#controller.abort(isAtFault ? new EventStoreError('unavailable', 'this node could not serve the consumer') : subscriptionEnded)
  }

  /**
   * Sends the feed's messages to the client until the feed ends. Never rejects, because errors are sent to the client
   * too.
   */
  async run(store: EventStore): Promise<void> {
    const { requests, refuse } = this.#parts
    const { kind, request } = this.#message
    let why: unknown
    try {
      for await (const message of this.#open(store)) {
        // The client may have cancelled the request while the message was being produced.
        if (!requests.isOpen(request, this)) break
        this.#send(message)
      }
    } catch (error) {
      why = error
    }
    // End the feed first, and then release its room in the outbox. In the opposite order, a consumer that is still
    // waiting for room could be granted new room that nothing would ever release.
    this.cancel()
    this.room.release()
    if (requests.close(request, this)) refuse(request, why ?? unavailable(stopMessages[kind]))
  }

  /** Passes the client's message to the group. If there is an outcome to report, the group sends it later. */
  answer(message: MessageOf<'begin' | 'acknowledge' | 'reject'>): void {
    if (message.kind === 'begin') this.#consumer?.begin(message.generation, message.positions)
    else if (message.kind === 'acknowledge') this.#consumer?.acknowledge(message.generation, message.positions)
    else this.#consumer?.reject(message.generation, message.position, message.rejection, message.reason)
  }

  #open(store: EventStore): AsyncIterable<SubscriptionMessage | GroupMessage> {
    const options = { room: () => this.room.ask(), releaseRoom: () => this.room.release(), signal: this.#controller.signal }
    if (this.#message.kind === 'subscribe') return store.subscribe({ ...subscribeOptions(this.#message), ...options })
    const { group, consumer, filter } = this.#message
    this.#consumer = store.groups.consume(group, { ...options, ...(consumer !== undefined && { consumer }), ...(filter && { filter }) })
    return this.#consumer.messages()
  }

  #send(message: SubscriptionMessage | GroupMessage): void {
    this.#parts.outbox.add(toNodeMessage(this.#message.request, message))
    if (message.kind !== 'events') return
    let bytes = 0
    for (const { record } of message.events) bytes += record.length
    this.room.spend(bytes)
  }
}

function toNodeMessage(request: RequestNumber, message: SubscriptionMessage | GroupMessage): NodeMessage {
  if (message.kind !== 'events') return { ...message, request }
  if ('generation' in message) return { kind: 'groupEvents', request, generation: message.generation, events: message.events }
  return { kind: 'events', request, events: message.events }
}

/**
 * Checks that the checkpoint has the same form as over HTTP, and belongs to this log. The form limits its size, which
 * matters because the checkpoint stays in memory as long as its subscription is open.
 * @throws HttpError 400 or 409
 */
function checkCheckpoint(checkpoint: Checkpoint, log: string): void {
  if (checkpoint.log === '' || checkpoint.fingerprint === '' || parseCheckpoint(checkpointText(checkpoint)) === undefined)
    throw invalidArgument('if they are present, log must have 1 to 64 lower-case hexadecimal digits, and fingerprint 1 to 8')
  requireLog(checkpoint.log, log)
}

function subscribeOptions({ stream, filter, start }: MessageOf<'subscribe'>): SubscribeOptions {
  return {
    ...(stream !== undefined && { stream }),
    ...(filter !== undefined && { filter }),
    ...(start.kind === 'from' && { from: start.from }),
    ...(start.kind === 'afterPosition' && { after: start }),
  }
}
