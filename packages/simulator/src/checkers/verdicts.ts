/** Compares the answers to appends with a sequential model, which executes the log from the beginning. */
import { isAsExpected, type AppendOperation, type HistoryOperation } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export function checkVerdicts(history: readonly HistoryOperation[], witness: Witness): Violation[] {
  const violations: Violation[] = []
  const appends = new Map<string, AppendOperation>()
  for (const operation of history) {
    if (operation.kind !== 'append') continue
    appends.set(operation.identity, operation)
    const { outcome, expected, identity } = operation
    if (outcome.kind === 'rejected' && isAsExpected(expected, outcome.actual))
      violations.push({
        kind: 'verdict',
        message: `append ${identity} expected ${expected}, but was refused because the revision was ${outcome.actual}`,
      })
  }
  const revisions = new Map<string, number>()
  for (const { identity, stream, count, position, isFirstAfterDelete } of witness.appends) {
    const revision = revisions.get(stream) ?? -1
    const expected = appends.get(identity)?.expected ?? 'any'
    if (!isAsExpected(expected, revision, isFirstAfterDelete))
      violations.push({
        kind: 'verdict',
        message: `append ${identity} expected ${expected}, but took effect at position ${position}, where ${stream} was at revision ${revision}`,
      })
    revisions.set(stream, revision + count)
  }
  return violations
}
