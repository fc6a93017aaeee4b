import type { Expected } from '@synod/client'
import { parseJsonExactly } from '@synod/codec'
import { UsageError } from '../command-errors.ts'
import { readInputBytes, readInputText } from '../terminal/input.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export interface AppendEventOptions extends ClusterOptions {
  readonly contentType?: string
  readonly metadata?: string
  readonly tag?: readonly string[]
  readonly subject?: string
  readonly id?: string
  readonly expected?: Expected
}

/**
 * Appends one event. This is what the `append` command does when it is given a stream and a type. `data` is JSON text
 * or, if a content type is given, any text. If `data` is `-`, the data is read from standard input. If `data` is
 * omitted, the event's data is null (or empty, if a content type is given).
 */
export function appendEvent(stream: string, type: string, data: string | undefined, options: AppendEventOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const { contentType, metadata, tag, subject, id, expected } = options
    const event = {
      type,
      ...(contentType === undefined ? { data: await jsonData(signal, data) } : { data: await byteData(signal, data), contentType }),
      ...(metadata !== undefined && { metadata: toJson('--metadata', metadata) }),
      ...(tag !== undefined && { tags: tag }),
      ...(subject !== undefined && { subject }),
      ...(id !== undefined && { id }),
    }
    const { revision, position } = await client.append(stream, event, { ...(expected !== undefined && { expected }), signal })
    await output.line(options.json ? toJsonText({ stream, revision, position }) : `appended at revision ${revision}, position ${position}`)
  })
}

/** The highest event size limit, in bytes, that a cluster can be configured with (docs/limits.md). */
const inputBytesMax = 8 * 1024 * 1024

async function jsonData(signal: AbortSignal, data = 'null'): Promise<unknown> {
  return toJson('data', data === '-' ? await readInputText('-', signal, inputBytesMax) : data)
}

async function byteData(signal: AbortSignal, data = ''): Promise<Uint8Array> {
  return data === '-' ? readInputBytes('-', signal, inputBytesMax) : Buffer.from(data)
}

function toJson(what: string, given: string): unknown {
  try {
    return parseJsonExactly(given)
  } catch (error) {
    throw new UsageError(`${what} is not JSON (${(error as Error).message}): a string needs double quotes as well, such as '"hello"'`)
  }
}
