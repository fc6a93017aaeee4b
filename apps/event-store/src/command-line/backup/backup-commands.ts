import { Option, type Command } from 'commander'
import type { BackupOptions } from './backup.ts'
import { clusterOptions, countMax, examples, exitAfter, setExitCode } from '../command-parts.ts'
import { integer, localPath, moment, place } from '../option-values.ts'
import type { RestoreOptions } from './restore.ts'

export function addBackups(program: Command): void {
  clusterOptions(program.command('backup'))
    .description('Copies all events, groups and settings from a running node into a folder. Run it on the machine of a node')
    .argument('<folder>', 'backup folder; each backup adds only what has changed. Use - to write an archive to standard output', localPath)
    .option('--limit <MiB>', 'maximum MiB to fetch per second, to avoid slowing the node down', integer(1, 1_000_000), 64)
    .option('--keep <count>', 'keep this many of the newest backups, and delete the rest', integer(1, countMax))
    .addHelpText(
      'after',
      examples(
        'synod backup /backups/orders',
        'synod backup /backups/orders --keep 14 --limit 20',
        'synod backup - | zstd > orders.tar.zst',
      ),
    )
    .action(exitAfter(async (folder: string, options: BackupOptions) => (await import('./backup.ts')).backup(folder, options)))
  program
    .command('verify')
    .description('Reads the backups in a folder and checks that nothing is missing or damaged. Needs no cluster')
    .argument('<folder>', 'where the backups are: a folder, a file, or - for standard input', localPath)
    .option('--json', 'print JSON lines for programs')
    .addHelpText('after', examples('synod verify /backups/orders', 'synod verify orders.tar.zst'))
    .action(setExitCode(async (folder: string, options: { json?: boolean }) => (await import('./verify.ts')).verify(folder, options)))
  program
    .command('restore')
    .description("Founds a new cluster in one node's empty store, with the events of a backup. Run it once on every node")
    .argument('<folder>', 'where the backups are: a folder, a file, or - for standard input', localPath)
    .requiredOption('--config <file>', 'configuration of the node (docs/config.md)', localPath)
    .option('--new', 'create the ids of a new cluster and write them into the file; use it on one node only')
    .option('--backup <file>', 'name of the backup (default: the newest)', localPath)
    .option('--to-position <position>', 'restore the events up to this one, and everything else as it was then', place)
    .addOption(
      new Option('--to-time <time>', 'restore only what came before the first event recorded after this time')
        .argParser(moment)
        .conflicts('toPosition'),
    )
    .addHelpText(
      'after',
      examples(
        'synod restore /backups/orders --new --config n1.json',
        'synod restore orders.tar.zst --new --config n1.json',
        'synod restore /backups/orders --new --config n1.json --to-time 2026-12-24T14:05:00Z',
      ),
    )
    .action(setExitCode(async (folder: string, options: RestoreOptions) => (await import('./restore.ts')).restore(folder, options)))
}
