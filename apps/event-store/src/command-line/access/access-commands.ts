import type { Command } from 'commander'
import type { AccessOptions, GrantOptions, RevokeOptions } from './access.ts'
import { examples, setExitCode } from '../command-parts.ts'
import { collected, localPath } from '../option-values.ts'

/** Loads the code of these commands only when one of them is used, so that all other commands start faster. */
const load = () => import('./access.ts')

export function addAccess(program: Command): void {
  const access = program
    .command('access')
    .description('Manages the access file, which says who may do what, and issues tokens (docs/security.md)')
    .addHelpText('after', examples('synod access grant admin --all --config n1.json', 'synod access list --config n1.json'))
  const config = [
    '--config <file>',
    'node config whose "access" key names the access file (default: access.json next to it)',
    localPath,
  ] as const
  const ofStreams = (action: string) => `${action} streams whose names begin with this; '' means all. May be given several times`
  access
    .command('grant')
    .description('Adds rights to a name, which keeps those it already has. Prints a token if the name is new')
    .argument('<name>', 'name of a service or a person, which is stored with every event that they append')
    .requiredOption(...config)
    .option('--read <prefix>', ofStreams('read'), collected)
    .option('--append <prefix>', ofStreams('append to'), collected)
    .option('--manage <prefix>', ofStreams('delete and configure'), collected)
    .option(
      '--groups <prefix>',
      'create, use and delete consumer groups whose names begin with this. May be given several times',
      collected,
    )
    .option('--monitor', 'read metrics, checkups and the audit, which reveal the names of all streams, groups and forgotten subjects')
    .option('--operate', 'change the cluster, and take backups, which contain all events')
    .option('--all', 'all of these rights, on everything')
    .addHelpText(
      'after',
      examples(
        'synod access grant admin --all --config n1.json',
        'synod access grant orders --read order- --append order- --groups order- --config n1.json > orders.token',
      ),
    )
    .action(setExitCode(async (name: string, options: GrantOptions) => (await load()).grant(name, options)))
  access
    .command('token')
    .description('Prints another token for a name. Its other tokens stay valid, so that you can replace them without an interruption')
    .argument('<name>')
    .requiredOption(...config)
    .addHelpText('after', examples('synod access token orders --config n1.json > orders.token'))
    .action(setExitCode(async (name: string, options: AccessOptions) => (await load()).issueToken(name, options)))
  access
    .command('revoke')
    .description('Removes a name with all of its rights and tokens, or only its old tokens')
    .argument('<name>')
    .requiredOption(...config)
    .option('--old-tokens', 'remove all tokens except for the newest, and keep the rights')
    .addHelpText(
      'after',
      examples('synod access revoke orders --old-tokens --config n1.json', 'synod access revoke orders --config n1.json'),
    )
    .action(setExitCode(async (name: string, options: RevokeOptions) => (await load()).revoke(name, options)))
  access
    .command('list')
    .description('Lists the names with their rights and the number of their tokens')
    .requiredOption(...config)
    .option('--json', 'print JSON lines for programs')
    .addHelpText('after', examples('synod access list --config n1.json'))
    .action(setExitCode(async (options: AccessOptions) => (await load()).list(options)))
}
