import { streamOrders } from '@synod/event-record'
import type { Command } from 'commander'
import { clusterOptions, countMax, examples, exitAfter } from '../command-parts.ts'
import type { ListCommandOptions, DeleteStreamOptions, StreamInfoCommandOptions, StreamMetadataOptions } from './streams.ts'
import { expectedOption, integer, place, wordOption } from '../option-values.ts'

/** Loads the code of these commands only when one of them is used, so that all other commands start faster. */
const load = () => import('./streams.ts')

/** The commands that list streams, or that act on a stream as a whole. */
export function addStreams(program: Command): void {
  const streams = program
    .command('streams')
    .description('Lists, shows, configures and deletes streams')
    .addHelpText(
      'after',
      examples(
        'synod streams list --limit 20',
        'synod streams info course-1',
        'synod streams metadata audit --max-age 2592000',
        'synod streams delete course-1',
      ),
    )
  clusterOptions(streams.command('list'))
    .description('Lists the streams that changed last or, with a prefix, the streams whose names begin with it')
    .option('--prefix <text>', 'list only the streams whose names begin with this')
    .addOption(wordOption('--order <order>', 'order of the list (default: name with --prefix, otherwise lastChange)', streamOrders))
    .option('--limit <count>', 'maximum number of streams to print (default: no limit)', integer(1, countMax))
    .option('--local', "read one node's own store, without asking the others")
    .addHelpText('after', examples('synod streams list --limit 20', 'synod streams list --prefix course-', 'synod streams list --json'))
    .action(exitAfter(async (options: ListCommandOptions) => (await load()).listStreams(options)))
  clusterOptions(streams.command('info'))
    .description('Shows the length of a stream and its last event')
    .argument('<stream>', 'name of the stream')
    .option('--local', "read one node's own store, without asking the others")
    .addHelpText('after', examples('synod streams info course-1'))
    .action(exitAfter(async (stream: string, options: StreamInfoCommandOptions) => (await load()).streamInfo(stream, options)))
  clusterOptions(streams.command('metadata'))
    .description('Shows the metadata of a stream or, with options, replaces it: whatever you leave out is removed')
    .argument('<stream>', 'name of the stream, which need not exist yet')
    .option('--max-count <count>', 'keep only this many of the newest events', integer(1, countMax))
    .option('--max-age <seconds>', 'keep events for this long', integer(1, countMax))
    .option('--truncate-before <revision>', 'hide all events below this revision for good, even those appended later', place)
    .option('--custom <json>', 'any JSON object of your own')
    .option('--clear', 'remove all metadata')
    .option('--local', "read one node's own store, without asking the others")
    .addHelpText(
      'after',
      examples(
        'synod streams metadata audit',
        'synod streams metadata audit --max-age 2592000 --max-count 100000',
        'synod streams metadata audit --clear',
      ),
    )
    .action(exitAfter(async (stream: string, options: StreamMetadataOptions) => (await load()).streamMetadata(stream, options)))
  clusterOptions(streams.command('delete'))
    .description('Hides all events of a stream. Unless you give --hard, its name can be used again')
    .argument('<stream>', 'name of the stream')
    .option('--hard', 'leave a tombstone: the stream can never be appended to again')
    .addOption(expectedOption())
    .addHelpText('after', examples('synod streams delete course-1 --expected 7', 'synod streams delete course-1 --hard'))
    .action(exitAfter(async (stream: string, options: DeleteStreamOptions) => (await load()).deleteStream(stream, options)))
}
