/** Defines the commands `append` and `append-writes`. */
import type { Command } from 'commander'
import { UsageError } from '../command-errors.ts'
import { clusterOptions, countMax, examples, exitAfter, isOrAre } from '../command-parts.ts'
import { collected, expectedOption, integer, localPath, notEmpty } from '../option-values.ts'
import type { ClusterOptions } from '../run-command.ts'
import type { AppendEventOptions } from './append-event.ts'
import type { AppendLinesOptions } from './append-lines.ts'

export function addAppend(program: Command): void {
  clusterOptions(program.command('append'))
    .description('Appends one event or, without arguments, JSON lines from standard input or a file')
    .argument('[stream]', 'name of the stream')
    .argument('[type]', 'type of the event')
    .argument('[data]', 'JSON text, or - to read it from standard input (default: null)')
    .option('--content-type <type>', 'the data is not JSON but bytes of this media type, such as image/png')
    .option('--metadata <json>', 'metadata of the event, as JSON text')
    .option('--tag <tag>', 'tag of the event; may be given several times', collected)
    .option('--subject <subject>', 'person the data is about, such as customer-7; the data is stored encrypted (see synod subjects)')
    .option('--id <uuid>', 'id of the event; repeating the append with the same id has no further effect')
    .addOption(expectedOption())
    .option(
      '--from-file <file>',
      'read JSON lines {stream, type, data, metadata?, tags?, subject?, id?, expected?}; - is standard input',
      localPath,
    )
    .option(
      '--source <name>',
      "for lines: name from which event ids are derived (default: the file's absolute path; random for standard input or a pipe)",
      notEmpty,
    )
    .option('--skip <count>', 'for lines: skip this many at the beginning', integer(0, countMax))
    .option('--in-flight <count>', 'for lines: appends in flight at a time, at most one per stream (default: 256)', integer(1, 1024))
    .option('--keep-going', 'for lines: report bad lines and continue with the others')
    .addHelpText(
      'after',
      examples(
        `synod append course-1 CourseOpened '{"seats": 2}' --expected noStream`,
        `synod append course-1 StudentEnrolled '{"student": "ada"}' --tag student-ada --expected 0`,
        'synod append --from-file events.jsonl',
        'synod read course-1 --json | synod append --nodes http://10.0.0.1:2113',
      ),
    )
    .action(exitAfter(append))
}

export function addAppendWrites(program: Command): void {
  clusterOptions(program.command('append-writes'))
    .description('Appends to several streams, all or nothing, with checks and a condition, from a JSON document')
    .argument(
      '[file]',
      'document {writes: [{stream, expected?, events}], checks?, condition?, visible?}, as for POST /append; - is standard input',
      localPath,
      '-',
    )
    .addHelpText(
      'after',
      examples(
        'synod append-writes transfer.json',
        `echo '{"writes": [{"stream": "user-1", "events": [{"type": "Registered", "data": {}, "tags": ["name:ada"]}]}],` +
          ` "condition": {"failIfEventsMatch": {"items": [{"tags": ["name:ada"]}]}}}' | synod append-writes`,
      ),
    )
    .action(
      exitAfter(async (file: string, options: ClusterOptions) => {
        if (file === '-' && process.stdin.isTTY) throw new UsageError('nothing to append: name a file, or pipe in a document')
        const { appendWrites } = await import('./append-writes.ts')
        return appendWrites(file, options)
      }),
    )
}

type AppendOptions = AppendEventOptions &
  Omit<AppendLinesOptions, 'skip' | 'inFlight'> & { readonly skip?: number; readonly inFlight?: number }

async function append(
  stream: string | undefined,
  type: string | undefined,
  data: string | undefined,
  options: AppendOptions,
): Promise<number> {
  const given = (names: readonly (keyof AppendOptions)[]): string[] =>
    names.filter((name) => options[name] !== undefined).map((name) => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`)
  const ofLines = given(['fromFile', 'source', 'skip', 'inFlight', 'keepGoing'])
  const ofEvent = given(['contentType', 'metadata', 'tag', 'subject', 'id', 'expected'])
  if (stream !== undefined) {
    if (type === undefined) throw new UsageError('an event needs a type: synod append <stream> <type> [data]')
    if (ofLines.length > 0) throw new UsageError(`${ofLines.join(', ')} ${isOrAre(ofLines)} only for JSON lines: leave out the stream`)
    const { appendEvent } = await import('./append-event.ts')
    return appendEvent(stream, type, data, options)
  }
  if (ofEvent.length > 0)
    throw new UsageError(`${ofEvent.join(', ')} ${isOrAre(ofEvent)} only for a single event: synod append <stream> <type> [data]`)
  if (options.fromFile === undefined && process.stdin.isTTY) {
    throw new UsageError('nothing to append: name a stream and a type, use --from-file, or pipe in JSON lines (see synod append --help)')
  }
  const { appendLines } = await import('./append-lines.ts')
  return appendLines({ ...options, skip: options.skip ?? 0, inFlight: options.inFlight ?? 256 })
}
