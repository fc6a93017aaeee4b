import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export function forgetSubject(subject: string, options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal, warn }) => {
    const forgotten = await client.forgetSubject(subject, { signal })
    await output.line(
      options.json ? toJsonText(forgotten) : `the data of ${printable(subject)} is forgotten, up to position ${forgotten.position}`,
    )
    // Forgetting succeeds even if the subject is misspelt, so warn if no event has this subject. The read may fail, for
    // example if the user lacks the right to read. Its failure is ignored, because the subject is already forgotten.
    const found = client.readAll({ filter: { items: [{ tags: [subject] }] }, limit: 1, signal })
    const events = await Array.fromAsync(found).catch(() => undefined)
    if (events?.length === 0) warn(`no event that you can read has the subject ${subject}: check its spelling`)
  })
}
