import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export function forgetSubject(subject: string, options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const forgotten = await client.forgetSubject(subject, { signal })
    await output.line(
      options.json ? toJsonText(forgotten) : `the data of ${printable(subject)} is forgotten, up to position ${forgotten.position}`,
    )
  })
}
