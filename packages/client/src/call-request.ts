/**
 * A call to one of the rarely used methods. Read-only calls, `putGroup` and `forgetSubject` are retried until a node
 * answers. Other calls are retried only if they have certainly not been carried out, because a second execution could
 * undo what another client did after the first.
 */
import type { ClientMessage } from '@synod/client-protocol'
import { checkByteSize, toText } from './arguments.ts'
import { BusyError, ProtocolViolationError, UnavailableError, type ClientError } from './client-error.ts'
import { toJson } from './json.ts'
import type { AnswerMessage } from './node-connection.ts'
import { PendingRequest } from './pending-request.ts'
import type { RequestNames } from './refusals.ts'

export interface Call {
  readonly method: string
  /** Keys whose value is undefined are not sent. If `consistency` is `local`, any node may answer. */
  readonly argument: Readonly<Record<string, unknown>> & RequestNames
  /**
   * `none` marks a read. A `repeatable` change may be sent again even if its outcome is unknown. A `once` change is
   * sent again only if it has certainly not been carried out.
   */
  readonly effect: 'none' | 'repeatable' | 'once'
}

export class CallRequest extends PendingRequest<string> {
  readonly #call: Call
  readonly #argument: string

  /** @throws InvalidArgumentError, TooLargeError */
  constructor(call: Call, signal: AbortSignal | undefined) {
    // Check the argument before `super` listens to the signal. Otherwise, a later abort would reject the promise of a
    // request that was never returned, so nobody could handle the rejection.
    const what = `the argument of ${call.method}`
    // A value that was made with `JSON.rawJSON` may contain a lone surrogate, which no message can hold.
    const argument = toText(toJson(call.argument, what), what)
    checkByteSize(what, 3 * argument.length)
    super({ names: call.argument, signal })
    this.#call = call
    this.#argument = argument
    // If there are too many groups, `putGroup` can get `busy` indefinitely. While it pauses, it must not count as in
    // flight, or it could block the reads that share its lane.
    this.keepsPlace = call.method !== 'putGroup'
  }

  message(request: number): ClientMessage {
    return { kind: 'call', request, method: this.#call.method, argument: this.#argument }
  }

  timeoutError(why: string): ClientError {
    const { method, effect } = this.#call
    if (effect !== 'none' && (this.isInDoubt || this.connection !== undefined)) return this.#unknown(`no node answered ${method} ${why}`)
    if (this.wasBusy) return new BusyError(`the nodes were too busy to answer ${method} ${why}: try again a little later`)
    return new UnavailableError(`no node answered ${method} ${why}: try again`)
  }

  override deny(error: ClientError): void {
    // The refusal `group_exists` leaves no doubt. The group exists with another definition, so an earlier attempt of
    // this call cannot have succeeded either.
    const mayHappen = this.isInDoubt && this.#call.effect !== 'none' && error.code !== 'group_exists'
    this.fail(mayHappen ? this.#unknown(`a node did not confirm ${this.#call.method} (${error.message})`) : error)
  }

  protected accept(answer: AnswerMessage): boolean {
    if (answer.kind !== 'result') return false
    try {
      JSON.parse(answer.result)
      this.settle(answer.result)
    } catch (cause) {
      this.fail(new ProtocolViolationError(`a node answered ${this.#call.method} with invalid JSON`, { cause }))
    }
    return true
  }

  protected override onInDoubt(problem: string): void {
    super.onInDoubt(problem)
    if (this.#call.effect === 'once') this.fail(this.#unknown(`a node did not confirm ${this.#call.method} (${problem})`))
  }

  #unknown(what: string): UnavailableError {
    return new UnavailableError(`${what}, so the outcome is unknown: check whether it was done, and try again if not`, {
      outcomeUnknown: true,
    })
  }
}
