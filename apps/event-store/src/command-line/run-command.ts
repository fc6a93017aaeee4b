/**
 * The common parts of commands that talk to a cluster: the client, the output, signal handling and error reporting. An
 * error is reported once, as text or as JSON, with the right exit code.
 */
import { styleText } from 'node:util'
import { ClientError, connect, type Client, type EventType } from '@synod/client'
import { asError } from '@synod/codec'
import { exitCodes } from '../exit-codes.ts'
import { isSystemError } from '../is-system-error.ts'
import { stopSignals } from '../stop-signals.ts'
import { CommandError, InputError, InterruptedError, OutputClosedError } from './command-errors.ts'
import { Credentials, type Ask, type CredentialOptions } from './credentials.ts'
import { describeError, exitCodeOf, messageFor } from './describe-error.ts'
import type { TextEventType } from './terminal/event-lines.ts'
import { toJsonText } from './terminal/json-text.ts'
import { Output } from './terminal/output.ts'
import { printable, printableJson } from './terminal/printable.ts'
import { watchRequestErrors, withTlsProblem } from './tls-problem.ts'

export interface ClusterOptions extends CredentialOptions {
  readonly nodes: readonly string[]
  /** The id of the cluster that the user means. It is known only with `--config`. */
  readonly cluster?: string
  /** How long to keep trying if no node answers, in seconds. 0 means that the nodes are asked only once. */
  readonly timeout: number
  readonly json?: boolean
}

export interface CommandRun {
  /** This client returns the data of events as unparsed text. Events that it appends may have any data. */
  readonly client: Client<EventType, TextEventType>
  /** Returns the token of the user who runs the command. Undefined if the user has no token. */
  readonly token: Credentials['token']
  /** Sends a request to a specific node. The client cannot do that, because it chooses the node itself. */
  readonly ask: Ask
  readonly output: Output
  /**
   * Aborts with an InterruptedError when the process receives a signal, with an OutputClosedError when the program that
   * reads the output has gone away, and with an InputError when writing the output fails for another reason.
   */
  readonly signal: AbortSignal
  /** Prints a human-readable line on standard error. Does nothing with --json. */
  readonly note: (text: string) => void
  /** Prints on standard error why the result may not be what the user expects. With --json, the line is JSON. */
  readonly warn: (message: string) => void
}

const silenceMilliseconds = 2000
/** After a signal, a command waits this long for a slow reader of its output. Then it drops the output and exits. */
const unreadOutputMilliseconds = 5000

/** Runs `work` and returns the exit code of the process, which is 0 if `work` returns none. */
export async function runCommand(options: ClusterOptions, work: (run: CommandRun) => Promise<number | void>): Promise<number> {
  const ending = new AbortController()
  let unreadTimer: NodeJS.Timeout | undefined
  const onSignal = (name: NodeJS.Signals): void => {
    const interrupted = new InterruptedError(name)
    // A second signal ends the process immediately.
    if (ending.signal.aborted) process.exit(interrupted.exitCode)
    ending.abort(interrupted)
    unreadTimer = setInterval(() => process.stdout.writableLength > 0 && process.exit(interrupted.exitCode), unreadOutputMilliseconds)
  }
  for (const name of stopSignals) process.on(name, onSignal)
  const isJson = options.json === true
  const escape = isJson && process.stdout.isTTY ? printableJson : undefined
  const output = new Output(process.stdout, (error) => ending.abort(toOutputError(error)), escape)
  const note = (text: string): void => {
    if (!isJson) process.stderr.write(`${styleText('dim', text, { stream: process.stderr })}\n`)
  }
  const warn = (message: string): void => {
    process.stderr.write(`${isJson ? printableJson(toJsonText({ kind: 'warning', message })) : `warning: ${printable(message)}`}\n`)
  }
  const credentials = new Credentials(options)
  const stopWatching = watchRequestErrors()
  let exitCode: number
  try {
    await credentials.token?.() // fails now if the token file cannot be read
    const { nodes, cluster, timeout } = options
    const milliseconds = Math.max(1, Math.round(timeout * 1000))
    const client: CommandRun['client'] = connect<TextEventType>({
      warn: () => {}, // each command reports what it is waiting for
      nodes,
      cluster,
      token: credentials.token,
      appendTimeout: milliseconds,
      readTimeout: milliseconds,
      parseJson: (text) => text,
    })
    const silenceTimer = reportSilence(client, nodes, note)
    try {
      exitCode =
        (await work({ client, token: credentials.token, ask: credentials.ask, output, signal: ending.signal, note, warn })) ?? exitCodes.ok
      // Flush before reporting success, because writing the remaining output may fail, for example on a full disk.
      await output.flush()
      if (ending.signal.reason instanceof InputError) throw ending.signal.reason
    } finally {
      clearTimeout(silenceTimer)
      await client.close()
    }
  } catch (thrown) {
    const error = credentials.explain(thrown)
    exitCode = exitCodeOf(error)
    reportError(error, isJson)
  }
  await output.flush()
  clearInterval(unreadTimer)
  stopWatching()
  for (const name of stopSignals) process.off(name, onSignal)
  return exitCode
}

/** Like `runCommand`, for a command that needs no cluster. Any error is reported without a stack trace. */
export async function runLocalCommand(work: () => number | void | Promise<number | void>, isJson = false): Promise<number> {
  try {
    return (await work()) ?? exitCodes.ok
  } catch (thrown) {
    let error = asError(thrown)
    // If the cleanup of a `using` declaration has failed too, both errors are wrapped in a `SuppressedError`, which
    // does not say what went wrong. So report the first error.
    while (error instanceof SuppressedError) error = asError(error.suppressed)
    reportError(error instanceof CommandError ? error : new CommandError('failure', exitCodes.failure, error.message), isJson)
    return exitCodes.failure
  }
}

/**
 * Prints a result of a command that needs no cluster, as `text` or as `json`. Control characters are escaped, except in
 * JSON that does not go to a terminal.
 */
export function printResult(text: string, json: object, isJson = false): void {
  const line = isJson ? JSON.stringify(json) : text
  process.stdout.write(`${isJson && !process.stdout.isTTY ? line : printable(line)}\n`)
}

/** Reports an error on standard error. */
export function reportError(error: unknown, isJson: boolean): void {
  // Print nothing if the output was closed or the command was interrupted. The exit code is enough.
  if (error instanceof OutputClosedError || error instanceof InterruptedError) return
  if (isJson) {
    process.stderr.write(`${printableJson(toJsonText({ kind: 'error', ...describeError(error), exitCode: exitCodeOf(error) }))}\n`)
  } else {
    const isKnown = error instanceof ClientError || error instanceof CommandError || isSystemError(error)
    const text = isKnown ? messageFor(error as Error) : ((error as Error).stack ?? String(error))
    // Escape control characters, because the message may quote the input or stored data. Keep the message's line
    // breaks.
    process.stderr.write(`${styleText('red', 'error:', { stream: process.stderr })} ${text.split('\n').map(printable).join('\n')}\n`)
  }
}

/**
 * Tells the user if no node has answered after a short while. The client keeps trying for a long time, so the user
 * should know what the command is waiting for.
 */
function reportSilence(client: Pick<Client, 'status'>, nodes: readonly string[], note: CommandRun['note']): NodeJS.Timeout {
  return setTimeout(() => {
    const { connections, lastProblem } = client.status()
    const isAsked = connections.length > 0 || lastProblem !== undefined
    if (!isAsked || connections.some(({ state }) => state === 'open')) return
    const why = lastProblem === undefined ? '' : ` (${printable(withTlsProblem(lastProblem))})`
    note(`no answer yet from ${nodes.join(', ')}${why}; still trying`)
  }, silenceMilliseconds)
}

function toOutputError(error: NodeJS.ErrnoException): Error {
  return error.code === 'EPIPE' ? new OutputClosedError() : new InputError(`the output cannot be written: ${error.message}`)
}
