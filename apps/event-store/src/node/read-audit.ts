import { requestedChanges, type RequestedChange } from '@synod/events'
import { StoreError, type OrderedLog, type Slot } from '@synod/log'

export interface AuditQuery {
  /** The search begins just before this slot, and goes backward. Defaults to the end of the log. */
  readonly before?: Slot | undefined
  /** If set, only changes to this stream are returned, including its appends. If not set, appends are left out. */
  readonly stream?: string | undefined
}

export interface AuditPage {
  /** The changes that were found, newest first. */
  readonly changes: readonly RequestedChange[]
  /**
   * The earliest slot that the search has covered. To continue the search, pass this slot as `before`. It is 1 if the
   * search has reached the beginning of the log.
   */
  readonly from: Slot
  /** Whether the log before `from` was reclaimed, so that earlier changes can no longer be found. */
  readonly isReclaimed: boolean
}

/**
 * The actions whose `names` are streams. A search for a stream checks the action too, because a group or a subject may
 * have the same name.
 */
const streamActions: readonly RequestedChange['action'][] = ['append', 'setMetadata', 'delete', 'tombstone']
/** The search reads no further slots once it has found this many changes. */
const changesEnough = 256
/** A page with this many changes ends with its current slot, because a huge answer would pause the node. */
const changesMax = 4096
const slotsAtOnce = 256
const milliseconds = 1_000

/** Searches the log backward for the newest changes. After a second, it only finishes the slots that it has begun. */
export async function readAudit(log: Pick<OrderedLog<unknown>, 'entries' | 'status'>, { before, stream }: AuditQuery): Promise<AuditPage> {
  const deadline = performance.now() + milliseconds
  const changes: RequestedChange[] = []
  let from = Math.min(before ?? Infinity, log.status().applied + 1)
  for (let slots = slotsAtOnce; from > 1 && changes.length < changesEnough && performance.now() < deadline;) {
    const first = Math.max(1, from - slots)
    const requested = await readChanges(log, first, from - 1)
    if (requested === undefined) {
      if (slots === 1) return { changes, from, isReclaimed: true }
      slots = Math.ceil(slots / 2)
      continue
    }
    const found = requested.filter(({ action, names }) =>
      stream === undefined ? action !== 'append' : streamActions.includes(action) && names.includes(stream),
    )
    for (const change of found.toReversed()) {
      if (changes.length >= changesMax && change.slot < from) return { changes, from, isReclaimed: false }
      changes.push(change)
      from = change.slot
    }
    from = first
  }
  return { changes, from, isReclaimed: false }
}

/** Returns undefined if one of the entries was reclaimed. */
async function readChanges(log: Pick<OrderedLog<unknown>, 'entries'>, first: Slot, last: Slot): Promise<RequestedChange[] | undefined> {
  try {
    return await requestedChanges(log.entries(first, last))
  } catch (error) {
    if (error instanceof StoreError && error.code === 'reclaimed') return undefined
    throw error
  }
}
