import { styleText } from 'node:util'
import type { ListedStream, ListStreamsOptions } from '@synod/client'
import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export interface ListCommandOptions extends ClusterOptions {
  readonly prefix?: string
  readonly order?: NonNullable<ListStreamsOptions['order']>
  readonly limit?: number
  readonly local?: boolean
}

const pageStreams = 1024

/** The command `streams list`. It prints the list page by page, to the end or up to a limit. */
export function listStreams(options: ListCommandOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const { prefix, order, limit = Infinity, local } = options
    const asked = {
      ...(prefix !== undefined && { prefix }),
      ...(order !== undefined && { order }),
      ...(local && { consistency: 'local' as const }),
      signal,
    }
    let left = limit
    let cursor: string | undefined
    do {
      const page = await client.listStreams({ ...asked, limit: Math.min(left, pageStreams), ...(cursor !== undefined && { cursor }) })
      for (const stream of page.streams) await output.line(options.json ? toJsonText(stream) : streamLine(stream))
      left -= page.streams.length
      ;({ cursor } = page)
      signal.throwIfAborted()
    } while (cursor !== undefined && left > 0)
  })
}

function streamLine({ stream, revision, recordedAt }: ListedStream): string {
  const time = styleText('dim', recordedAt.toISOString().replace('T', ' '), { stream: process.stdout })
  return `${time}  ${styleText('cyan', `${printable(stream)}@${revision}`, { stream: process.stdout })}`
}
