/** Defines the commands `read` and `subscribe`. */
import { Option, type Command } from 'commander'
import { clusterOptions, countMax, examples, exitAfter } from '../command-parts.ts'
import { integer, localPath, place } from '../option-values.ts'
import { filterOptions } from './filter-options.ts'
import type { ReadCommandOptions } from './read.ts'
import type { SubscribeCommandOptions } from './subscribe.ts'

export function addRead(program: Command): void {
  filterOptions(clusterOptions(program.command('read')))
    .description('Prints the events of a stream, or of all streams in their total order')
    .argument('[stream]', 'name of the stream (default: all streams)')
    .option('--from <place>', 'where to begin, inclusive: a revision of the stream, or a position among all events', place)
    .option('--backward', 'newest events first')
    .option('--limit <count>', 'maximum number of events to print (default: no limit)', integer(1, countMax))
    .option('--local', "read one node's own store, without asking the others")
    .option('--at-least <position>', 'wait until the node that answers has applied this position', place)
    .addHelpText(
      'after',
      examples(
        'synod read course-1',
        'synod read --backward --limit 10',
        'synod read --type StudentEnrolled --tag student:ada',
        'synod read --json > backup.jsonl',
      ),
    )
    .action(
      exitAfter(async (stream: string | undefined, options: ReadCommandOptions) => {
        const { read } = await import('./read.ts')
        return read(stream, options)
      }),
    )
}

export function addSubscribe(program: Command): void {
  filterOptions(clusterOptions(program.command('subscribe')))
    .description('Prints the events of a stream, or of all streams, and continues with new ones')
    .argument('[stream]', 'name of the stream (default: all streams)')
    .option('--from <place>', 'where to begin, inclusive: a revision of the stream, or a position among all events', place)
    .addOption(new Option('--after <position>', 'resume after this position, even for a single stream').argParser(place).conflicts('from'))
    .option('--until-caught-up', 'exit when all existing events have been printed')
    .option(
      '--checkpoint-file <file>',
      'save the progress in this file and resume from it; --from and --after then only apply to the first run',
      localPath,
    )
    .addHelpText(
      'after',
      examples(
        'synod subscribe',
        'synod subscribe course-1 --from 3',
        'synod subscribe --category course --type StudentEnrolled',
        'synod subscribe --json --checkpoint-file position.json | ./project',
      ),
    )
    .action(
      exitAfter(async (stream: string | undefined, options: SubscribeCommandOptions) => {
        const { subscribe } = await import('./subscribe.ts')
        return subscribe(stream, options)
      }),
    )
}
