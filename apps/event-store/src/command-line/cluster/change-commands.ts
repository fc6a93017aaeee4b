import type { Command } from 'commander'
import type { AddMemberOptions, ForceOptions, SwitchCommandOptions } from './cluster-changes.ts'
import { clusterOptions, examples, exitAfter } from '../command-parts.ts'
import type { ChangeOptions } from '../operating-request.ts'
import { seconds, wordOption } from '../option-values.ts'
import type { ClusterOptions } from '../run-command.ts'

/** Loads the code of these commands only when one of them is used, so that all other commands start faster. */
const load = () => import('./cluster-changes.ts')

/** The commands that change the protocol or the members while the cluster runs. */
export function addChanges(program: Command): void {
  protocolOptions(
    changeOptions(program.command('switch'))
      .description('Switches to another consensus package while clients append')
      .requiredOption(
        '--consensus <package>',
        'name of the package, or its path on the nodes’ machines; every node must have and allow it (docs/config.md)',
      ),
  )
    .addHelpText(
      'after',
      examples(
        `synod switch --consensus @synod/consensus-paxos --options '{"mode": "basic"}'`,
        'synod switch --consensus @synod/consensus-raft --nodes http://10.0.0.1:2113',
      ),
    )
    .action(exitAfter(async (options: SwitchCommandOptions) => (await load()).switchConsensus(options)))
  const members = program
    .command('members')
    .description('Lists and changes the members of the cluster')
    .addHelpText('after', examples('synod members', 'synod members replace n3'))
  clusterOptions(members.command('list', { isDefault: true }), { timeout: 0 })
    .description('Lists the members with their state')
    .addHelpText('after', examples('synod members', 'synod members list --json'))
    .action(exitAfter(async (options: ClusterOptions) => (await load()).listMembers(options)))
  changeOptions(members.command('add'))
    .description('Adds a running node with an empty store. It copies the log and then gets a vote')
    .argument('<id>', 'id of the node, as in its config file')
    .requiredOption('--address <address>', "address of its transport, in the transport's own form")
    .requiredOption('--url <url>', 'URL of its HTTP API')
    .addHelpText('after', examples('synod members add n4 --address 10.0.0.4:7001 --url http://10.0.0.4:2113'))
    .action(exitAfter(async (id: string, options: AddMemberOptions) => (await load()).addMember(id, options)))
  changeOptions(members.command('replace'))
    .description('Restores a member that lost its store. It copies the log and then gets its vote back')
    .argument('<id>', 'id of the member, which must be running with an empty store')
    .addHelpText('after', examples('synod members replace n3'))
    .action(exitAfter(async (id: string, options: ChangeOptions) => (await load()).replaceMember(id, options)))
  changeOptions(members.command('remove'))
    .description('Removes a member. You can stop its process afterwards')
    .argument('<id>', 'id of the member, whether or not it is running')
    .addHelpText('after', examples('synod members remove n4'))
    .action(exitAfter(async (id: string, options: ChangeOptions) => (await load()).removeMember(id, options)))
  const force = changeOptions(members.command('force'))
    .description('Continues with the remaining members after a majority was lost for good, or after an external sequencer lost events')
    .argument('<id>', 'id of any remaining member, which fetches what it lacks from the others')
    .option('--without <id...>', 'members to abandon; any events that only they had are lost')
  protocolOptions(force.option('--consensus <package>', 'consensus package to continue with (default: the current one)'))
    .addHelpText('after', examples('synod members force n1 --without n2 n3', 'synod members force n1 --consensus @synod/consensus-paxos'))
    .action(exitAfter(async (id: string, options: ForceOptions) => (await load()).forceEpoch(id, options)))
}

/** The commands for the limits on events, requests and names. */
export function addLimits(program: Command): void {
  const limits = program
    .command('limits')
    .description('Shows and sets the limits on events, requests and names, which apply to every node')
    .addHelpText('after', examples('synod limits', 'synod limits set eventBytesMax=4194304 tagsMax=32'))
  clusterOptions(limits.command('show', { isDefault: true }))
    .description('Shows the limits')
    .addHelpText('after', examples('synod limits', 'synod limits show --json'))
    .action(exitAfter(async (options: ClusterOptions) => (await import('./limits.ts')).showLimits(options)))
  clusterOptions(limits.command('set'))
    .description('Sets limits. Those that you do not name keep their values')
    .argument('<name=value...>', 'new values, such as tagsMax=32; docs/limits.md says what each limit costs')
    .addHelpText('after', examples('synod limits set eventBytesMax=4194304 tagsMax=32'))
    .action(exitAfter(async (given: readonly string[], options: ClusterOptions) => (await import('./limits.ts')).setLimits(given, options)))
  clusterOptions(limits.command('reset'))
    .description('Sets all limits to their defaults')
    .addHelpText('after', examples('synod limits reset'))
    .action(exitAfter(async (options: ClusterOptions) => (await import('./limits.ts')).resetLimits(options)))
}

function changeOptions(command: Command): Command {
  return clusterOptions(command).option(
    '--wait <seconds>',
    'how long to wait; the change may continue afterwards (default: until it is done)',
    seconds,
  )
}

/** Adds the options that go with `--consensus`. */
function protocolOptions(command: Command): Command {
  return command
    .option('--options <json>', "options of the package, as in the config file (default: the current ones, or the package's defaults)")
    .addOption(
      wordOption(
        '--accept-durability <kind>',
        'external: accept that appends are answered before a quorum of the nodes have them on disk',
        ['external'],
      ),
    )
}
