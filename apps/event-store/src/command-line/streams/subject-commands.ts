import type { Command } from 'commander'
import { clusterOptions, examples, exitAfter } from '../command-parts.ts'
import type { ClusterOptions } from '../run-command.ts'

/** The commands for personal data (docs/personal-data.md). */
export function addSubjects(program: Command): void {
  const subjects = program
    .command('subjects')
    .description('Forgets the personal data in events')
    .addHelpText('after', examples('synod subjects forget customer-7'))
  clusterOptions(subjects.command('forget'))
    .description('Destroys the key of a subject, so that nobody can read the data of its events any more. This cannot be undone')
    .argument('<subject>', 'subject of the events, as given when they were appended')
    .addHelpText('after', examples('synod subjects forget customer-7'))
    .action(
      exitAfter(async (subject: string, options: ClusterOptions) => (await import('./forget-subject.ts')).forgetSubject(subject, options)),
    )
}
