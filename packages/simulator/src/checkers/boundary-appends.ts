/**
 * Checks appends that span several streams. Either all writes of an append are in the log, next to each other, or none
 * of them is. Acknowledged appends must be at the position that the answer gave, and refused ones must not be in the
 * log. `LogModel` checks the commands that the nodes proposed, and this checker compares the log with what the clients
 * requested and were told. Each write has its own identity: `c1.7/0` is the first write of append `c1.7`.
 */
import type { AppendRequest } from '@synod/events'
import { isAsExpected, type AppendOperation } from './history.ts'
import { matchesItem } from './matching.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export interface BoundaryAppend extends Pick<AppendRequest, 'checks' | 'condition' | 'visible'> {
  readonly client: string
  readonly call: number
  /** Infinity if the client never got an answer. */
  readonly returned: number
  readonly session?: string
  readonly identity: string
  readonly writes: readonly Pick<AppendOperation, 'stream' | 'expected' | 'count' | 'contents'>[]
  readonly outcome:
    | { readonly kind: 'appended'; readonly position: number; readonly revisions: readonly number[] }
    | { readonly kind: 'refused' }
    | { readonly kind: 'unknown' }
  /**
   * True if the append was attempted several times and the cluster does not remember refusals. In that case, one
   * attempt may be refused while another takes effect.
   */
  readonly mayFollowRefusal: boolean
}

export function checkBoundaryAppends(operations: readonly BoundaryAppend[], witness: Witness): Violation[] {
  const violations: Violation[] = []
  for (const operation of operations) {
    const { identity, writes, outcome, mayFollowRefusal } = operation
    const appendIndexes = writes.map((_, write) => witness.appendIndexOf(`${identity}/${write}`))
    const first = appendIndexes[0] ?? -1
    const isThere = appendIndexes.some((appendIndex) => appendIndex >= 0)
    if (isThere && (first < 0 || appendIndexes.some((appendIndex, write) => appendIndex !== first + write)))
      violations.push({ kind: 'torn', message: `append ${identity} of ${writes.length} writes has the indexes ${appendIndexes.join(' ')}` })
    if (outcome.kind === 'refused' && isThere && !mayFollowRefusal)
      violations.push({ kind: 'verdict', message: `append ${identity} was refused, but is in the log` })
    const written = witness.appends[first]
    const why = written && reasonToRefuse(operation, witness, written.position - written.count)
    if (why !== undefined) violations.push({ kind: 'verdict', message: `append ${identity} is in the log, although ${why}` })
    if (outcome.kind !== 'appended') continue
    const last = witness.appends[appendIndexes.at(-1) ?? -1]
    if (last === undefined)
      violations.push({ kind: 'lost', message: `append ${identity} was acknowledged at ${outcome.position}, but is not in the log` })
    else if (last.position !== outcome.position)
      violations.push({
        kind: 'misplaced',
        message: `append ${identity} was acknowledged at ${outcome.position}, but ends at ${last.position}`,
      })
  }
  return violations
}

/**
 * Returns the reason, if any, why the append should have been refused when the log ended at `head`. If an event was
 * hidden while the log ended at exactly `head`, we cannot tell whether that happened before or after the append. So
 * both orders are accepted.
 */
function reasonToRefuse({ checks = [], condition, visible = [] }: BoundaryAppend, witness: Witness, head: number): string | undefined {
  const { events } = witness
  for (const { stream, expected } of checks) {
    const { revision = -1, hiddenAfter = Infinity } = events.findLast((event, at) => at < head && event.stream === stream) ?? {}
    const mayBeDeleted = hiddenAfter <= head
    if (!isAsExpected(expected, revision) && !isAsExpected(expected, revision, mayBeDeleted))
      return `it expected ${expected} of ${stream}, which was at revision ${revision}`
  }
  const hidden = visible.find(({ position }) => witness.isHiddenAt(position, head))
  if (hidden !== undefined) return `it depends on position ${hidden.position}, which was hidden`
  if (condition === undefined) return undefined
  const { after = 0, failIfEventsMatch } = condition
  if (after > head) return `its condition begins after position ${after}, and the log ended at ${head}`
  const match = events
    .slice(after, head)
    .findIndex((event) => (event.hiddenAfter ?? Infinity) > head && failIfEventsMatch.items.some((item) => matchesItem(event, item)))
  return match < 0 ? undefined : `position ${after + match + 1} matches its condition`
}

/**
 * Splits an append into one append per write, so that the other checkers can check them. If the append was refused,
 * each part gets the outcome `unknown`, because the refusal proves nothing about the individual streams. If the append
 * writes to a stream twice, the second write is given the expected revision `any`, because the original expectation
 * describes the stream before the first write.
 */
export function singleAppends({ client, call, returned, session, identity, writes, outcome }: BoundaryAppend): AppendOperation[] {
  let position = outcome.kind === 'appended' ? outcome.position - writes.reduce((sum, { count }) => sum + count, 0) : 0
  return writes.map(({ stream, expected, count, contents }, write) => {
    position += count
    return {
      kind: 'append',
      client,
      call,
      returned: outcome.kind === 'appended' ? returned : Infinity,
      ...(session === undefined || outcome.kind !== 'appended' ? {} : { session }),
      identity: `${identity}/${write}`,
      stream,
      expected: writes.findIndex((other) => other.stream === stream) === write ? expected : 'any',
      count,
      contents,
      outcome: outcome.kind === 'appended' ? { kind: 'appended', position, revision: outcome.revisions[write] ?? -1 } : { kind: 'unknown' },
    }
  })
}
