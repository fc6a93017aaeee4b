/** Implements the EventStore on top of a log and its state machine. */
import type { Bytes } from '@synod/codec'
import { drawUuid, formatUuid } from '@synod/event-record'
import type { OrderedLog } from '@synod/log'
import { eventLimits, type EventLimits } from './limits/event-limits.ts'
import type { EventMachine } from './machine/event-machine.ts'
import { EventReader } from './read/event-reader.ts'
import type { EventStore } from './event-store.ts'
import { StoreSubjects } from './subjects/store-subjects.ts'
import { StoreGroups } from './groups/store-groups.ts'
import { StoreLimits } from './limits/cluster-limits.ts'
import { StoreRetention } from './retention/store-retention.ts'
import { ReadBarrier } from './read/read-barrier.ts'
import { StoreAppends } from './append/store-appends.ts'
import { Proposer } from './proposer.ts'
import { StoreReads } from './read/store-reads.ts'
import { StoreSubscriptions } from './subscribe/store-subscriptions.ts'
import type { Verdict } from './machine/verdict.ts'

interface OpenEventStoreOptions {
  readonly log: OrderedLog<Verdict>
  /** The machine that the log applies commands to. */
  readonly machine: EventMachine
  readonly limits?: Partial<EventLimits>
  /** Milliseconds since 1970, for `recordedAt`. */
  readonly now?: () => number
  /**
   * Generates the id of an event that came without one: 16 bytes, never the same twice. Defaults to a random UUID.
   */
  readonly drawId?: () => Bytes
  /** This node's name, as a consumer group's status shows it. */
  readonly node?: string
}

export interface OpenedEventStore extends EventStore {
  /**
   * The current numbers of subscriptions, pages, waiting reads, groups and pending events, with their limits. The names
   * matter: the node's metrics look up some counters by name, and export the rest with the name as a label.
   */
  counters(): Readonly<Record<string, number>>
  /**
   * Says what is holding up appends, if anything. `readSide` means that the read side is too far behind, so appends are
   * refused. `log` means that `pendingEventsMax` of this node's events are waiting for the log, but appends are still
   * accepted. If both are true, the result is `readSide`.
   */
  bottleneck(): 'readSide' | 'log' | undefined
}

/** The objects that are shared by all operations of a store: appends, reads, subscriptions, groups and changes. */
export interface StoreParts {
  readonly log: OrderedLog<Verdict>
  readonly machine: EventMachine
  /** The limits that currently apply on this node. They change when the cluster's limits change. */
  readonly limits: EventLimits
  readonly reader: EventReader
  readonly proposer: Proposer
  readonly barrier: ReadBarrier
  readonly subjects: StoreSubjects
}

/**
 * Opens the event store. Closing the store ends its subscriptions, but does not close the log. Whoever opened the log
 * must close it afterwards, which also closes the machine.
 */
export function openEventStore(options: OpenEventStoreOptions): OpenedEventStore {
  const { log, machine, now = () => Date.now(), drawId = drawUuid, node = '' } = options
  const limits = machine.index.limits.effective({ ...eventLimits, ...options.limits })
  const reader = new EventReader(machine.index, log)
  const proposer = new Proposer(log)
  const barrier = new ReadBarrier(log, machine, limits)
  const subjects = new StoreSubjects({ log, machine, proposer })
  const parts: StoreParts = { log, machine, limits, reader, proposer, barrier, subjects }
  const appends = new StoreAppends(parts, now, drawId)
  const reads = new StoreReads(parts)
  const subscriptions = new StoreSubscriptions(parts)
  const groups = new StoreGroups({ ...parts, node, instance: formatUuid(drawId()) })
  const close = async (): Promise<void> => {
    barrier.close()
    subscriptions.close()
    const left = groups.close()
    // Wait until the consumers have left, because they may still have acknowledgements to propose.
    if (!groups.isIdle) await left
    proposer.close()
  }
  let closing: Promise<void> | undefined
  // @fault event-store
  return {
    append: (request, signalled = {}) => appends.append(request, signalled),
    readStream: (stream, range) => reads.readStream(stream, range),
    readAll: (range) => reads.readAll(range),
    query: (query) => reads.query(query),
    streamInfo: (stream, asked) => reads.streamInfo(stream, asked),
    listStreams: (page) => reads.listStreams(page),
    subscribe: (range) => subscriptions.subscribe(range),
    retention: new StoreRetention(parts),
    groups,
    limits: new StoreLimits(parts),
    subjects,
    position: () => machine.position(),
    counters: () => ({ ...subscriptions.counters(), ...barrier.counters(), ...groups.counters(), ...proposer.counters() }),
    bottleneck() {
      if (!machine.accepting()) return 'readSide'
      return proposer.isBacklogged ? 'log' : undefined
    },
    close: () => (closing ??= close()),
  }
}
