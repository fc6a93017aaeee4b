import type { Command } from 'commander'
import { groupDefinitionMax } from '@synod/event-record'
import { clusterOptions, countMax, examples, exitAfter } from '../command-parts.ts'
import type { ConsumeCommandOptions } from './consume-group.ts'
import { filterOptions } from '../read/filter-options.ts'
import type { CreateGroupOptions, ParkedCommandOptions } from './groups.ts'
import { integer, place, placeOrEnd, places, seconds } from '../option-values.ts'
import type { ClusterOptions } from '../run-command.ts'

/** Loads the code of most group commands on demand, so that all other commands start faster. */
const load = () => import('./groups.ts')

/** The commands for consumer groups. */
export function addGroups(program: Command): void {
  const groups = program
    .command('groups')
    .description('Manages and uses consumer groups, in which several consumers share a subscription')
    .addHelpText(
      'after',
      examples('synod groups create mailer --category course', 'synod groups consume mailer --json | ./mail', 'synod groups show mailer'),
    )
  clusterOptions(groups.command('list'))
    .description('Lists all groups, with their lag')
    .addHelpText('after', examples('synod groups list'))
    .action(exitAfter(async (options: ClusterOptions) => (await load()).listGroups(options)))
  clusterOptions(groups.command('show'))
    .description('Shows the consumers of a group, and why any partitions are stuck')
    .argument('<group>', 'name of the group')
    .addHelpText('after', examples('synod groups show mailer', 'synod groups show mailer --json'))
    .action(exitAfter(async (group: string, options: ClusterOptions) => (await load()).showGroup(group, options)))
  addCreate(groups)
  clusterOptions(groups.command('delete'))
    .description('Deletes a group and its progress')
    .argument('<group>', 'name of the group')
    .addHelpText('after', examples('synod groups delete mailer'))
    .action(exitAfter(async (group: string, options: ClusterOptions) => (await load()).deleteGroup(group, options)))
  clusterOptions(groups.command('parked'))
    .description('Prints the parked events of a group')
    .argument('<group>', 'name of the group')
    .option('--after <position>', 'only events after this position', place)
    .option('--limit <count>', 'maximum number of events to print (default: all)', integer(1, countMax))
    .addHelpText('after', examples('synod groups parked mailer'))
    .action(exitAfter(async (group: string, options: ParkedCommandOptions) => (await load()).parkedEvents(group, options)))
  clusterOptions(groups.command('replay'))
    .description('Delivers parked events again')
    .argument('<group>', 'name of the group')
    .argument('[positions...]', 'positions of events (default: all parked events)', places)
    .addHelpText('after', examples('synod groups replay mailer', 'synod groups replay mailer 1042 1043'))
    .action(
      exitAfter(async (group: string, positions: readonly bigint[] | undefined, options: ClusterOptions) =>
        (await load()).replayParked(group, positions ?? [], options),
      ),
    )
  clusterOptions(groups.command('consume'))
    .description('Prints events as a consumer of the group, and acknowledges them once they are printed')
    .argument('<group>', 'name of the group')
    .option('--consumer <name>', "name of this consumer in the group's status")
    .option('--limit <count>', 'exit after this many events', integer(1, countMax))
    .addHelpText('after', examples('synod groups consume mailer', 'synod groups consume mailer --json --limit 10'))
    .action(
      exitAfter(async (group: string, options: ConsumeCommandOptions) => (await import('./consume-group.ts')).consumeGroup(group, options)),
    )
}

function addCreate(groups: Command): void {
  filterOptions(clusterOptions(groups.command('create')))
    .description('Creates a group, or updates its deadline, attempt limit and parked limit. Any that you omit are reset to their defaults')
    .argument('<group>', 'name of the group')
    .option('--from <position>', 'first position, inclusive, or end for new events only (default: the beginning)', placeOrEnd)
    .option('--partition-by-tag <prefix>', 'keep events in order by their first tag with this prefix (default: by stream)')
    .option('--partitions <count>', 'number of partitions (default: 64)', integer(1, groupDefinitionMax.partitions))
    .option('--ack-deadline <seconds>', 'how long a handler may take before the event is delivered again (default: 30)', seconds)
    .option(
      '--attempts <count>',
      'failed attempts after which an event is parked (default: 10)',
      integer(1, groupDefinitionMax.attemptsMax),
    )
    .option(
      '--parked-max <count>',
      'maximum number of parked events; partitions that would exceed it stop (default: 1000)',
      integer(1, groupDefinitionMax.parkedMax),
    )
    .addHelpText(
      'after',
      examples(
        'synod groups create mailer --type StudentEnrolled --from end',
        'synod groups create seats --partition-by-tag course: --ack-deadline 5',
      ),
    )
    .action(exitAfter(async (group: string, options: CreateGroupOptions) => (await load()).createGroup(group, options)))
}
