import type { RequestNumber } from '@synod/client-protocol'
import type { HttpLimits } from '../../config/node-config.ts'
import type { AdmitAppend } from '../http/append-admission.ts'
import type { BytesInFlight } from '../http/bytes-in-flight.ts'
import type { OpenSubscriptions } from '../http/open-subscriptions.ts'
import type { Caller } from '../access/caller.ts'
import type { NodeView } from '../node-view.ts'
import type { AwakeClock } from './awake-clock.ts'
import type { Deadlines } from './deadlines.ts'
import type { OpenRequests } from './open-requests.ts'
import type { Outbox, SendBudget } from './outbox.ts'
import type { PageSize } from './page-size.ts'

/** The parts that a node's client connections share with its HTTP routes. */
export interface ServerParts {
  readonly node: NodeView
  readonly limits: HttpLimits
  readonly bytes: BytesInFlight
  readonly admitAppend: AdmitAppend
  readonly subscriptions: OpenSubscriptions
}

/** The parts that all connections of a node share. */
export interface SharedParts extends ServerParts {
  readonly budget: SendBudget
  /** The number of frames that all connections have received and sent so far. */
  readonly traffic: { framesIn: number; framesOut: number }
  readonly clock: AwakeClock
  /**
   * The timeouts for appends and reads. When one expires, the append or read either gets more time or is told to give
   * up.
   */
  readonly answers: Deadlines
  /**
   * The grace period that follows a timeout in `answers`. When it ends, the append or read is answered with an error,
   * even if the store has not reacted.
   */
  readonly graces: Deadlines
}

/** The parts that the requests of one connection use. */
export interface ConnectionParts extends SharedParts {
  readonly caller: Caller
  readonly outbox: Outbox
  readonly requests: OpenRequests
  readonly pageSize: PageSize
  /**
   * Answers a request with the error that was thrown. The request must already be closed, or must never have been
   * opened.
   */
  readonly refuse: (request: RequestNumber, error: unknown) => void
}
