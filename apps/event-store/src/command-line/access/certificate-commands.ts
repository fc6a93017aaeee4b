import type { Command } from 'commander'
import type { CertificateOptions } from './certificates.ts'
import { examples, setExitCode } from '../command-parts.ts'
import { integer, localPath } from '../option-values.ts'

const load = () => import('./certificates.ts')

/** The maximum for `--days`, about 20 years. */
const daysMax = 7300

export function addCertificates(program: Command): void {
  const certificates = program
    .command('certificates')
    .description('Creates and renews the certificates that nodes use to authenticate each other (docs/security.md)')
    .addHelpText('after', examples('synod certificates authority --config n1.json', 'synod certificates node --config n1.json'))
  const config = ['--config <file>', 'configuration of a node; the files are in the folder "certificates" next to it', localPath] as const
  const days = ['--days <count>', 'how long they are valid, but never longer than the authority', integer(1, daysMax), 365] as const
  certificates
    .command('authority')
    .description('Creates the authority of a cluster, which signs the certificates of its nodes')
    .requiredOption(...config)
    .option('--days <count>', 'how long it is valid', integer(1, daysMax), 3650)
    .addHelpText('after', examples('synod certificates authority --config n1.json'))
    .action(setExitCode(async (options: CertificateOptions) => (await load()).createAuthority(options)))
  certificates
    .command('node')
    .description('Creates or renews the certificates of nodes')
    .argument('[id...]', 'ids of the nodes (default: all members in the configuration)')
    .requiredOption(...config)
    .option(...days)
    .addHelpText('after', examples('synod certificates node --config n1.json', 'synod certificates node n4 --config n1.json'))
    .action(setExitCode(async (nodes: readonly string[], options: CertificateOptions) => (await load()).issueToNodes(nodes, options)))
  certificates
    .command('client')
    .description('Creates or renews the certificates that clients use to authenticate, instead of a token')
    .argument('<name...>', 'client names, as listed in the access file')
    .requiredOption(...config)
    .option(...days)
    .addHelpText('after', examples('synod certificates client orders --config n1.json'))
    .action(setExitCode(async (clients: readonly string[], options: CertificateOptions) => (await load()).issueToClients(clients, options)))
}
