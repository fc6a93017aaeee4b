import { UnknownPositionError, type SubscriptionMessage } from '@synod/client'
import { CheckpointFile, CheckpointKeeper } from './checkpoint-file.ts'
import { InputError } from '../command-errors.ts'
import { EventColumns, eventJson, type TextEventType } from '../terminal/event-lines.ts'
import { toFilter, type FilterOptions } from './filter-options.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export interface SubscribeCommandOptions extends ClusterOptions, FilterOptions {
  readonly from?: bigint
  readonly after?: bigint
  readonly untilCaughtUp?: boolean
  readonly checkpointFile?: string
}

/**
 * The command `subscribe`. It prints existing events and then new ones, until it is interrupted. With
 * `--until-caught-up`, it ends after the existing events.
 */
export function subscribe(stream: string | undefined, options: SubscribeCommandOptions): Promise<number> {
  const filter = toFilter(options, stream)
  return runCommand(options, async ({ client, output, signal, note }) => {
    const checkpoint = options.checkpointFile === undefined ? undefined : await CheckpointFile.open(options.checkpointFile, stream, filter)
    const keeper = checkpoint && new CheckpointKeeper(checkpoint, output)
    const columns = new EventColumns()
    try {
      const range = {
        ...(stream !== undefined && { stream }),
        ...(filter !== undefined && { filter }),
        ...startOf(options, checkpoint),
        signal,
      }
      for await (const message of client.subscribe(range)) {
        if (options.json) await output.line(messageJson(message))
        else if (message.kind === 'event') await output.line(columns.line(message.event))
        else if (message.kind === 'caughtUp') note(`caught up at position ${message.position}`)
        else if (message.kind === 'fellBehind') note(`fell behind by ${message.lag} at position ${message.position}`)
        // A `fellBehind` message is not progress, so there is nothing to save.
        if (message.kind !== 'fellBehind') keeper?.reached(message.checkpoint)
        signal.throwIfAborted()
        if (options.untilCaughtUp === true && message.kind === 'caughtUp') break
      }
      await output.flush()
      signal.throwIfAborted()
    } catch (error) {
      if (checkpoint?.checkpoint === undefined || !(error instanceof UnknownPositionError)) throw error
      throw new InputError(
        `the cluster refuses the checkpoint in ${options.checkpointFile}: remove the file to start again from the beginning (${error.message})`,
      )
    } finally {
      await keeper?.end()
    }
  })
}

/**
 * Returns where the subscription starts. An existing checkpoint file takes precedence over the options, which apply
 * only to the first run.
 */
function startOf(options: SubscribeCommandOptions, checkpoint: CheckpointFile | undefined): { after?: string | bigint; from?: bigint } {
  const after = checkpoint?.checkpoint ?? options.after
  if (after !== undefined) return { after }
  return options.from === undefined ? {} : { from: options.from }
}

function messageJson({ checkpoint: _checkpoint, ...message }: SubscriptionMessage<TextEventType>): string {
  return message.kind === 'event' ? `{"kind":"event","event":${eventJson(message.event)}}` : toJsonText(message)
}
