/** A caller represents the sender of a request, together with that sender's rights. */
import type { StoredRecord } from '@synod/event-record'
import { EventStoreError, type ReadOptions } from '@synod/events'
import { LinkedSignal } from '@synod/scheduler'
import { busy, HttpError } from '../http/http-error.ts'
import { TokenBucket } from './token-bucket.ts'
import { covers, type Rights } from './rights.ts'

export interface CallerOptions {
  /** Stored as the principal of everything that the caller appends or changes. */
  readonly name: string
  /** Undefined if there is no access control, in which case everything is allowed. */
  readonly rights: Rights | undefined
  /**
   * The rate limits: requests per second, and bytes of events per second. All requests that this node receives under
   * the caller's name count against the same limits.
   */
  readonly requestsPerSecond?: number | undefined
  readonly bytesPerSecond?: number | undefined
}

/**
 * The rights that are granted by name prefix. Each applies to the streams or groups whose names begin with one of its
 * prefixes.
 */
type NamedRight = 'read' | 'append' | 'manage' | 'groups'

const actions: Readonly<Record<NamedRight | 'monitor' | 'operate', string>> = {
  read: 'read',
  append: 'append to',
  manage: 'manage',
  groups: 'use',
  monitor: 'monitor the nodes',
  operate: 'operate the cluster',
}

export class Caller {
  readonly name: string
  readonly rights: Rights | undefined
  readonly #requests: TokenBucket
  readonly #bytes: TokenBucket
  readonly #ending: LinkedSignal
  /**
   * Aborted when the caller's rights or credentials change, or expire. Every operation that was started with the old
   * rights or credentials has to end.
   */
  readonly ended: AbortSignal

  /** A caller with a `parent` shares the parent's rate limits, and ends when the parent ends. */
  constructor({ name, rights, requestsPerSecond = Infinity, bytesPerSecond = Infinity }: CallerOptions, parent?: Caller) {
    this.name = name
    this.rights = rights
    this.#requests = parent === undefined ? new TokenBucket(requestsPerSecond) : parent.#requests
    this.#bytes = parent === undefined ? new TokenBucket(bytesPerSecond) : parent.#bytes
    this.#ending = new LinkedSignal(parent?.ended)
    this.ended = this.#ending.signal
  }

  /**
   * Returns a new caller with a different name. It shares this caller's rights and limits, but can be ended separately.
   * It must be ended at some point, because this caller keeps a reference to it until then.
   */
  as(name: string): Caller {
    return new Caller({ name, rights: this.rights }, this)
  }

  end(): void {
    // The caller may be a consumer in a group. An EventStoreError tells the group that the node ended the consumer.
    // With any other abort reason, the consumer's running handlers would count as failed attempts.
    this.#ending.abort(new EventStoreError('unavailable', 'the rights or the token of this client have changed or expired'))
  }

  /** @throws HttpError 403 `forbidden` */
  require(right: 'monitor' | 'operate'): void {
    if (this.rights?.[right] === false) throw this.#forbidden(actions[right], `"${right}": true`)
  }

  /** Requires a right to the stream or consumer group with this name. @throws HttpError 403 `forbidden` */
  requireName(right: NamedRight, name: string): void {
    if (this.rights === undefined || covers(this.rights[right], name)) return
    const what = right === 'groups' ? 'consumer group' : 'stream'
    const target = name === '' && this.rights[right].length === 0 ? `any ${what}` : `${what} ${JSON.stringify(name.slice(0, 256))}`
    throw this.#forbidden(`${actions[right]} ${target}`, `a matching prefix in "${right}"`)
  }

  /** Requires a right to all streams. @throws HttpError 403 `forbidden` */
  requireAll(right: 'read' | 'manage', action: string): void {
    if (this.rights === undefined || this.rights[right].includes('')) return
    throw this.#forbidden(action, `"" in "${right}", which means all streams`)
  }

  /** Counts a request against the caller's rate limits. @throws HttpError 503 `busy` if the caller has sent too much */
  spend(bytes: number): void {
    if (this.#requests.isEmpty() || this.#bytes.isEmpty())
      throw busy(`${this.name} has reached its limit of requests or bytes per second at this node: send less, or raise the limit`)
    this.#requests.take(1)
    this.#bytes.take(bytes)
  }

  /** Counts the events of a read against the rate limit. If that exceeds the limit, the next requests are refused. */
  chargeRead(events: readonly StoredRecord[]): void {
    if (this.#bytes.isLimited) for (const { record } of events) this.#bytes.take(record.length)
  }

  /** Like `chargeRead`, for the events of a subscription or a consumer. The debt that these can cause is limited. */
  chargeDelivered(events: readonly StoredRecord[]): void {
    if (!this.#bytes.isLimited) return
    for (const { record } of events) this.#bytes.borrow(record.length)
  }

  /**
   * Limits a page to one second's worth of bytes, so that the caller does not have to wait long before the rate limit
   * allows the next page.
   */
  limitPage<T extends ReadOptions>(options: T): T {
    const { isLimited, perSecond } = this.#bytes
    return isLimited ? { ...options, bytesMax: Math.min(options.bytesMax ?? Infinity, perSecond) } : options
  }

  #forbidden(action: string, missing: string): HttpError {
    return new HttpError(403, 'forbidden', `${this.name} may not ${action}: its rights lack ${missing} (docs/security.md)`)
  }
}

/** The caller that is used for all requests if the node has no access control. */
export const anyone = new Caller({ name: '', rights: undefined })
