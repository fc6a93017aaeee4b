/**
 * Checks that every acknowledged append is in the log exactly once, complete, and where the answer said it would be.
 * Also checks the reverse: every append in the log must have been requested by a client. A refused append may be in the
 * log only if it has `mayFollowRefusal` set.
 */
import type { HistoryOperation, SeenEvent } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export function checkExactlyOnce(history: readonly HistoryOperation[], witness: Witness): Violation[] {
  const violations = [...witness.violations]
  const asked = new Set<string>()
  for (const operation of history) {
    if (operation.kind !== 'append') continue
    const { identity, outcome } = operation
    asked.add(identity)
    const appendIndex = witness.appendIndexOf(identity)
    const append = witness.appends[appendIndex]
    if (append !== undefined && (append.count !== operation.count || append.stream !== operation.stream))
      violations.push({
        kind: 'torn',
        message: `append ${identity}: ${operation.count} events to ${operation.stream}; in the log ${append.count} to ${append.stream}`,
      })
    else if (
      append !== undefined &&
      operation.contents?.some((sent, at) => sent !== witness.events[append.position - append.count + at]?.content)
    )
      violations.push({ kind: 'altered', message: `append ${identity} at position ${append.position} is not what its client sent` })
    if (outcome.kind === 'rejected' && append !== undefined && operation.mayFollowRefusal !== true)
      violations.push({ kind: 'verdict', message: `append ${identity} was refused, but is at position ${append.position}` })
    if (outcome.kind !== 'appended') continue
    if (append === undefined)
      violations.push({
        kind: 'lost',
        message: `append ${identity} was acknowledged at position ${outcome.position} but is not in the log`,
      })
    else if (append.position !== outcome.position || append.revision !== outcome.revision)
      violations.push({
        kind: 'misplaced',
        message: `append ${identity} was acknowledged at position ${outcome.position}, revision ${outcome.revision}, but is at ${append.position}, ${append.revision}`,
      })
  }
  for (const { identity, position } of witness.appends)
    if (!asked.has(identity))
      violations.push({ kind: 'invented', message: `no client requested append ${identity} at position ${position}` })
  return violations
}

/**
 * Checks that a reader saw exactly the events that the log has at their positions. `reader` names the reader in the
 * violation message.
 */
export function checkSeen(reader: string, seen: readonly SeenEvent[], witness: Pick<Witness, 'events'>): Violation[] {
  for (const event of seen) {
    const actual = witness.events[event.position - 1]
    const same =
      actual !== undefined &&
      actual.identity === event.identity &&
      actual.ordinal === event.ordinal &&
      actual.stream === event.stream &&
      actual.revision === event.revision
    if (!same) {
      const there = actual === undefined ? 'nothing' : `event ${actual.ordinal} of ${actual.identity}, ${actual.stream}@${actual.revision}`
      return [
        {
          kind: 'misplaced',
          message: `${reader} saw event ${event.ordinal} of ${event.identity}, ${event.stream}@${event.revision}, at position ${event.position}, where the log has ${there}`,
        },
      ]
    }
    if (actual.content !== event.content || actual.origin !== event.origin)
      return [{ kind: 'altered', message: `${reader} saw bytes at position ${event.position} that differ from the log's` }]
  }
  return []
}
