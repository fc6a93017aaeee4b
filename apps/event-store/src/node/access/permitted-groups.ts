import type { GroupStatus, StoredRecord } from '@synod/event-record'
import type { ConsumerGroups } from '@synod/events'
import { LinkedSignal } from '@synod/scheduler'
import type { Caller } from './caller.ts'
import { covers, coversFilter, type Rights } from './rights.ts'

/**
 * Wraps the consumer groups with access checks. The caller may use a group only if its `groups` right covers the
 * group's name, and its `read` right covers everything that the group delivers.
 */
export function permittedGroups(groups: ConsumerGroups, caller: Caller, rights: Rights): ConsumerGroups {
  const requireGroup = (group: string): void => {
    caller.requireName('groups', group)
    caller.spend(0)
  }
  /** The error does not name the streams, because the caller may not know that they exist. */
  const refuseGroup = (group: string): void =>
    caller.requireAll('read', `use consumer group ${JSON.stringify(group)}, which delivers streams that it may not read`)
  /**
   * Returns the group's status if the caller may read everything that the group delivers. The status includes the
   * group's definition. If someone with more rights created the group, the definition may name types and tags that the
   * caller must not see.
   */
  const readable = async (group: string): Promise<GroupStatus> => {
    requireGroup(group)
    const status = await groups.get(group)
    if (!coversFilter(rights.read, status.definition.filter)) refuseGroup(group)
    return status
  }
  /** Returns the events if the caller may read all of them. */
  const permitted = (group: string, events: readonly StoredRecord[]): readonly StoredRecord[] => {
    if (!events.every(({ stream }) => covers(rights.read, stream))) refuseGroup(group)
    return events
  }
  return {
    async put(group, definition) {
      requireGroup(group)
      if (!coversFilter(rights.read, definition.filter ?? {}))
        caller.requireAll('read', 'create a consumer group whose filter is not limited to "prefixes" that it may read')
      return groups.put(group, definition, { principal: caller.name })
    },
    async delete(group) {
      await readable(group)
      return groups.delete(group, { principal: caller.name })
    },
    get: readable,
    async list(options) {
      caller.spend(0)
      const all = await groups.list(options)
      return all.filter(
        ({ group, definition }) =>
          covers(rights.groups, group) && /* @fault groups-of-others */ coversFilter(rights.read, definition.filter),
      )
    },
    async parked(group, options) {
      await readable(group)
      const parked = await groups.parked(group, options)
      const events = parked.map(({ event }) => event)
      caller.chargeRead(permitted(group, events))
      return parked
    },
    async replay(group, options) {
      await readable(group)
      return groups.replay(group, { ...options, principal: caller.name })
    },
    consume(group, { signal, ...options }) {
      const ending = new LinkedSignal()
      const consumer = groups.consume(group, { ...options, signal: ending.signal })
      return {
        async *messages() {
          // Link the signal only now, so that nothing is left behind if the messages are never read.
          using _linked = ending.follow(caller.ended, signal)
          await readable(group)
          for await (const message of consumer.messages()) {
            // Check each event too, because the group may be deleted and recreated with a different filter.
            if (message.kind === 'events') caller.chargeDelivered(permitted(group, message.events))
            yield message
          }
        },
        begin: (generation, positions) => consumer.begin(generation, positions),
        acknowledge: (generation, positions) => consumer.acknowledge(generation, positions),
        reject: (generation, position, rejection, reason) => consumer.reject(generation, position, rejection, reason),
      }
    },
  }
}
