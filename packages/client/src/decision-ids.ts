import type { Bytes } from '@synod/codec'
import { drawUuid, formatUuid, parseUuid } from '@synod/event-record'
import { wrongArgument } from './arguments.ts'
import { InvalidArgumentError } from './client-error.ts'
import type { NewEvent } from './event-types.ts'

/** How many bytes at the end of each event's id are random. */
const randomBytes = 6

/**
 * Generates the event ids for a decision that has a caller-supplied id. The first bytes of each event id are derived
 * from the decision's id, so that a later call with the same id recognises the events. The remaining bytes are random,
 * because two calls with the same id may run at the same time and decide differently. If their events had identical
 * ids, a node would mistake the second append for a retry of the first.
 */
export class DecisionIds {
  readonly #prefix: Bytes

  /** Throws an InvalidArgumentError if `id` is not a UUID. */
  constructor(id: string) {
    const bytes = typeof id === 'string' ? parseUuid(id) : undefined
    if (bytes === undefined) throw wrongArgument('the id of a decision', 'a UUID', id)
    const length = bytes.length - randomBytes
    for (let at = 0; at < randomBytes; at++) bytes[at]! ^= bytes[length + at]!
    // Version 8 is for UUIDs whose content is defined by the application.
    bytes[6] = (bytes[6]! & 0x0f) | 0x80
    bytes[8] = (bytes[8]! & 0x3f) | 0x80
    this.#prefix = bytes.subarray(0, length)
  }

  /**
   * Returns copies of the events, each with a newly generated id. Throws an InvalidArgumentError if an event already
   * has an id.
   */
  assign(events: readonly NewEvent[]): readonly NewEvent[] {
    return events.map((event) => {
      if (event.id !== undefined) throw new InvalidArgumentError('the events of a decision with an id must not have ids of their own')
      const bytes = drawUuid()
      bytes.set(this.#prefix)
      return { ...event, id: formatUuid(bytes) }
    })
  }

  includes(id: string): boolean {
    const bytes = parseUuid(id)!
    return this.#prefix.every((byte, at) => byte === bytes[at])
  }
}
