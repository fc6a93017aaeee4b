/** Records what all clients saw during a run, in the format that the simulator's checkers expect. */
import { closeSync, openSync, writeSync } from 'node:fs'
import type { AllRead, AppendOperation, BoundaryAppend, GroupHistory, SeenEvent, StreamRead, SeenMessage } from '@synod/simulator/checkers'
import type { Client, RecordedEvent } from '@synod/client'

/** An event in a chaos run. Its data identifies the append that it belongs to. */
export interface ChaosEvent {
  readonly type: string
  readonly data: { readonly identity: string; readonly ordinal: number }
}

export type ChaosClient = Client<ChaosEvent>

export class History {
  readonly appends: AppendOperation[] = []
  /** Conditional appends, which may be refused. */
  readonly claims: BoundaryAppend[] = []
  /**
   * The appends whose events were hidden by retention, keyed by the `identity` in their event data. `since` is the
   * start time of the call that hid the events. If that call was not answered, `isCertain` is false, and the events may
   * still be visible.
   */
  readonly hidden = new Map<string, { readonly since: number; readonly isCertain: boolean }>()
  readonly reads: (AllRead | StreamRead)[] = []
  readonly followed: SeenMessage[] = []
  readonly group: GroupHistory = {
    deliveries: [],
    begun: new Set(),
    acknowledgements: [],
    unanswered: new Set(),
    rejections: [],
    settled: [],
  }
  /**
   * The acknowledged appends, in the order of their answers. `called` is when the append was sent, and `at` is when the
   * answer arrived. Both come from `performance.now()`.
   */
  readonly acknowledged: { readonly at: number; readonly called: number }[] = []
  /** Errors that no fault explains, for example when a client gave up or did not behave as documented. */
  readonly unexplainedErrors: string[] = []
  backups = 0

  /** The number of events in acknowledged appends. */
  eventsAcknowledged = 0

  acknowledge(called: number, events: number): void {
    this.acknowledged.push({ at: performance.now(), called })
    this.eventsAcknowledged += events
  }
}

export function seen({ position, stream, revision, data, type, tags }: RecordedEvent<ChaosEvent>): SeenEvent {
  return { position: Number(position), stream, revision: Number(revision), identity: data.identity, ordinal: data.ordinal, type, tags }
}

/** Writes everything that the clients saw to a file, one operation or message per line. */
export function saveHistory({ appends, claims, reads, followed, group }: History, file: string): void {
  const output = openSync(file, 'w')
  for (const [what, items] of Object.entries({ appends, claims, reads, followed, deliveries: group.deliveries }))
    for (const item of items) writeSync(output, `${JSON.stringify({ what, ...item })}\n`)
  closeSync(output)
}
