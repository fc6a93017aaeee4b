/** Runs all checks of a history. The final log (the witness) shows what really happened. */
import { withRevealedEnds } from './revealed-ends.ts'
import { checkBoundaryAppends, singleAppends, type BoundaryAppend } from './boundary-appends.ts'
import { checkStaysHidden } from './stays-hidden.ts'
import { checkExactlyOnce, checkSeen } from './exactly-once.ts'
import type { HistoryOperation, WitnessEvents } from './history.ts'
import { checkLinearizability } from './linearizability.ts'
import { checkQueries, type QueryOperation } from './queries.ts'
import { checkRefusals, type Refusal } from './refusals.ts'
import { checkSessions } from './sessions.ts'
import { checkSubscription, type SubscriptionHistory } from './subscriptions.ts'
import { checkVerdicts } from './verdicts.ts'
import type { Violation } from './violation.ts'
import { Witness } from './witness.ts'

export interface ClientHistory {
  readonly operations: readonly HistoryOperation[]
  /** The appends that may have checks or a condition, and may write to several streams atomically. */
  readonly boundary?: readonly BoundaryAppend[]
  readonly queries?: readonly QueryOperation[]
  /** The refusals of requests other than the appends in `operations`. */
  readonly refusals?: readonly Refusal[]
  readonly subscriptions: readonly SubscriptionHistory[]
}

export function checkHistory(history: ClientHistory, events: WitnessEvents): Violation[] {
  const { boundary = [], queries = [], refusals = [], subscriptions } = history
  const witness = new Witness(events)
  const revealed = withRevealedEnds(history.operations, witness)
  const operations = [...revealed.operations, ...boundary.flatMap(singleAppends)]
  const acknowledged = operations.flatMap((operation) =>
    operation.kind === 'append' && operation.outcome.kind === 'appended'
      ? [{ call: operation.call, returned: operation.returned, position: operation.outcome.position }]
      : [],
  )
  return [
    ...checkBoundaryAppends(boundary, witness),
    ...revealed.violations,
    ...checkStaysHidden([...operations, ...queries], witness),
    ...checkQueries(queries, acknowledged, witness),
    ...checkExactlyOnce(operations, witness),
    ...checkVerdicts(operations, witness),
    ...checkRefusals(refusals, acknowledged, witness),
    ...checkLinearizability(operations, witness),
    ...checkSessions(operations, witness),
    ...operations.flatMap((operation) =>
      operation.kind === 'append'
        ? []
        : checkSeen(`${operation.kind} of ${operation.client} at ${operation.call}`, operation.events ?? [], witness),
    ),
    ...subscriptions.flatMap((subscription) => checkSubscription(subscription, witness)),
  ]
}
