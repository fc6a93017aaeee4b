import { WarningThrottle } from '@synod/transport'
import { counted } from '../../counted.ts'
import type { NodeLog } from '../node-log.ts'

export interface AuditedRequest {
  /** Empty if the node does not know who asked. */
  readonly name: string
  readonly address: string
  /** For example `DELETE /streams/order-7`. */
  readonly what: string
}

const quietMilliseconds = 10_000

/** Logs which requests were denied, and who asked to change the cluster. */
export class Audit {
  readonly #log: NodeLog
  readonly #throttle = new WarningThrottle(undefined, quietMilliseconds)
  /** The number of denials that the next `deniedOthers` line will report. */
  #others = 0

  constructor(log: NodeLog) {
    this.#log = log
  }

  /**
   * Logs a denied request. Within ten seconds, it logs at most one request per caller, and at most a hundred in total.
   * The remaining requests are only counted, and their number is logged ten seconds later.
   */
  denied(request: AuditedRequest, why: string): void {
    const who = `${request.name} ${request.address}`
    const suppressed = this.#throttle.tryEmit(who)
    if (suppressed === undefined) return this.#countOther()
    const { name, address, what } = request
    this.#log.event(
      'denied',
      { ...request, why, suppressed },
      `denied ${what} to ${name === '' ? 'an unknown caller' : name} at ${address}: ${why}`,
    )
  }

  #countOther(): void {
    if (this.#others++ > 0) return
    setTimeout(() => {
      this.#log.event(
        'deniedOthers',
        { requests: this.#others },
        `denied ${counted(this.#others, 'more request')} without logging the details`,
      )
      this.#others = 0
    }, quietMilliseconds).unref()
  }

  operated(request: AuditedRequest): void {
    const { name, address, what } = request
    this.#log.event('operated', request, `${name === '' ? 'an unknown caller' : name} at ${address} requested ${what}`)
  }
}
