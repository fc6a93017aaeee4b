import type { StoredRecord } from '@synod/event-record'
import type { SubscriptionMessage } from './client.ts'

/** A message of a subscription other than an event. */
export type Notice = Exclude<SubscriptionMessage, { readonly kind: 'event' }>

/**
 * The messages that a subscription has received but its reader has not taken yet, in order. The total size of the
 * buffered events is limited by the credit that the client gives the node. Messages other than events are called
 * notices. Among consecutive notices, the buffer keeps only the newest of each kind.
 */
export class MessageBuffer {
  #items: (StoredRecord | Notice)[] = []
  #at = 0

  addEvent(stored: StoredRecord): void {
    this.#items.push(stored)
  }

  addNotice(notice: Notice): void {
    for (let at = this.#items.length - 1; at >= this.#at; at--) {
      const item = this.#items[at]
      if (item === undefined || !('kind' in item)) break
      if (item.kind === notice.kind) this.#items.splice(at, 1)
    }
    this.#items.push(notice)
  }

  take(): StoredRecord | Notice | undefined {
    const item = this.#items[this.#at]
    if (item === undefined) return undefined
    this.#at++
    // Remove the taken items in one batch, once they make up half of the array.
    if (this.#at * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#at)
      this.#at = 0
    }
    return item
  }

  clear(): void {
    this.#items = []
    this.#at = 0
  }
}
