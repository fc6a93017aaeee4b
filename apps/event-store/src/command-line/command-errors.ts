/** The ways in which a command can fail, in addition to the errors of @synod/client. */
import { exitCodes } from '../exit-codes.ts'
import { exitCodeOfSignal } from '../stop-signals.ts'

/** An error whose message is self-explanatory, so the command prints only the message, without a stack trace. */
export class CommandError extends Error {
  /** A machine-readable identifier of the error. */
  readonly code: string
  readonly exitCode: number
  constructor(code: string, exitCode: number, message: string, options?: ErrorOptions) {
    super(message, options)
    this.code = code
    this.exitCode = exitCode
  }
}

/** The arguments or the input are wrong in a way that commander cannot detect. */
export class UsageError extends CommandError {
  constructor(message: string) {
    super('usage', exitCodes.usage, message)
  }
}

/** A file, a checkpoint or another input is not valid. */
export class InputError extends CommandError {
  constructor(message: string) {
    super('invalid_input', exitCodes.failure, message)
  }
}

/** No node answered a request for the cluster's status. */
export class NoNodeError extends CommandError {
  constructor(message: string, options?: ErrorOptions) {
    super('unavailable', exitCodes.unavailable, message, options)
  }
}

/** A signal ended the command. */
export class InterruptedError extends CommandError {
  constructor(name: NodeJS.Signals) {
    super('interrupted', exitCodeOfSignal(name), `ended by ${name}`)
  }
}

/** The reader of the output is gone (`synod read | head`). That is not a failure, and no message is printed. */
export class OutputClosedError extends CommandError {
  constructor() {
    super('output_closed', exitCodes.ok, 'the reader of the output is gone')
  }
}
