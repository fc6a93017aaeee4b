import { timerMsMax } from '@synod/scheduler'
import type { Caller } from './caller.ts'

const callersMax = 10_000

/**
 * Caches the callers whose tokens expire, keyed by a hash of the token, so that each token is verified only once. If
 * there are too many callers, the oldest one is ended, which also ends its connections and subscriptions. Its token is
 * verified again when it is next used.
 */
export class ExpiringCallers {
  readonly #callers = new Map<string, { readonly caller: Caller; readonly isCurrent: () => boolean; readonly timer: NodeJS.Timeout }>()

  get(hash: string): Caller | undefined {
    const caller = this.#callers.get(hash)?.caller
    return caller?.ended.aborted === false ? caller : undefined
  }

  /** `expiresAt` is in milliseconds since 1970. `isCurrent` returns whether the token would still get the same rights. */
  add(hash: string, caller: Caller, expiresAt: number, isCurrent: () => boolean): void {
    this.#end(hash)
    const [oldest] = this.#callers.keys()
    if (oldest !== undefined && this.#callers.size >= callersMax) this.#end(oldest)
    const milliseconds = Math.min(expiresAt - Date.now(), timerMsMax)
    this.#callers.set(hash, { caller, isCurrent, timer: setTimeout(() => this.#end(hash), milliseconds).unref() })
  }

  endOutdated(): void {
    for (const [hash, { isCurrent }] of this.#callers) if (!isCurrent()) this.#end(hash)
  }

  endAll(): void {
    for (const hash of this.#callers.keys()) this.#end(hash)
  }

  #end(hash: string): void {
    const known = this.#callers.get(hash)
    if (known === undefined) return
    clearTimeout(known.timer)
    this.#callers.delete(hash)
    known.caller.end()
  }
}
