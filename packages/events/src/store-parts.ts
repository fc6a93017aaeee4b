import type { OrderedLog } from '@synod/log'
import type { StoreProposing } from './append/store-proposing.ts'
import type { EventLimits } from './limits/event-limits.ts'
import type { EventMachine } from './machine/event-machine.ts'
import type { EventReader } from './read/event-reader.ts'
import type { KnownPlaces } from './read/known-places.ts'
import type { StoreSubjects } from './subjects/store-subjects.ts'
import type { Verdict } from './machine/verdict.ts'

/** The objects that are shared by all operations of a store: appends, reads, subscriptions, groups and changes. */
export interface StoreParts {
  readonly log: OrderedLog<Verdict>
  readonly machine: EventMachine
  /** The limits that currently apply on this node. They change when the cluster's limits change. */
  readonly limits: EventLimits
  readonly reader: EventReader
  readonly proposing: StoreProposing
  readonly places: KnownPlaces
  readonly subjects: StoreSubjects
}
