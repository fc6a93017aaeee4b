/** The commands `streams info`, `streams metadata`, `streams delete` and `streams list`. */
import type { Expected, StreamMetadata, StreamMetadataState, ListedStream, ListStreamsOptions } from '@synod/client'
import { parseJsonExactly } from '@synod/codec'
import { styleText } from 'node:util'
import { counted } from '../../counted.ts'
import { UsageError } from '../command-errors.ts'
import { EventColumns, eventJson } from '../terminal/event-lines.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export interface StreamInfoCommandOptions extends ClusterOptions {
  readonly local?: boolean
}

export function streamInfo(stream: string, options: StreamInfoCommandOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const info = await client.streamInfo(stream, { ...(options.local && { consistency: 'local' as const }), signal })
    const { firstRevision, lastRevision, length, lastEvent } = info
    if (options.json) {
      const head = toJsonText({ stream, firstRevision, lastRevision, length })
      const tail = lastEvent === undefined ? '}' : `,"lastEvent":${eventJson(lastEvent)}}`
      return output.line(`${head.slice(0, -1)}${tail}`)
    }
    await output.line(
      length === 0
        ? `no visible events: all are hidden, up to revision ${lastRevision}`
        : `${counted(length, 'event')}, revisions ${firstRevision} to ${lastRevision}`,
    )
    if (lastEvent !== undefined) await output.line(new EventColumns().line(lastEvent))
  })
}

export interface StreamMetadataOptions extends ClusterOptions {
  readonly maxCount?: number
  readonly maxAge?: number
  readonly truncateBefore?: bigint
  readonly custom?: string
  readonly clear?: boolean
  readonly local?: boolean
}

/** Shows the metadata of a stream. If options are given, replaces all of the metadata with them. */
export function streamMetadata(stream: string, options: StreamMetadataOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const wanted = toMetadata(options)
    const state =
      wanted === undefined
        ? await client.streamMetadata(stream, { ...(options.local && { consistency: 'local' as const }), signal })
        : await client.setStreamMetadata(stream, wanted, { signal })
    await output.line(stateLine(state, options.json === true))
  })
}

export interface DeleteStreamOptions extends ClusterOptions {
  readonly hard?: boolean
  readonly expected?: Expected
}

export function deleteStream(stream: string, options: DeleteStreamOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const { hard, expected } = options
    const state = await client.deleteStream(stream, {
      ...(hard !== undefined && { isHard: hard }),
      ...(expected !== undefined && { expected }),
      signal,
    })
    await output.line(stateLine(state, options.json === true))
  })
}

function toMetadata({ maxCount, maxAge, truncateBefore, custom, clear, local }: StreamMetadataOptions): StreamMetadata | undefined {
  const metadata = {
    ...(maxCount !== undefined && { maxCount }),
    ...(maxAge !== undefined && { maxAgeSeconds: maxAge }),
    ...(truncateBefore !== undefined && { truncateBefore }),
    ...(custom !== undefined && { custom: toCustom(custom) }),
  }
  const isChange = Object.keys(metadata).length > 0
  if (clear === true && isChange) throw new UsageError('--clear removes all metadata: give it without other options')
  if (local === true && (isChange || clear === true)) throw new UsageError('--local only works for reading: changes go through the cluster')
  return isChange || clear === true ? metadata : undefined
}

function toCustom(text: string): Readonly<Record<string, unknown>> {
  let custom: unknown
  try {
    custom = parseJsonExactly(text)
  } catch (error) {
    throw new UsageError(`--custom is not JSON (${(error as Error).message.slice(0, 200)})`)
  }
  if (typeof custom !== 'object' || custom === null || Array.isArray(custom)) throw new UsageError('--custom must be a JSON object')
  return custom as Readonly<Record<string, unknown>>
}

function stateLine({ stream, metadata, version, state }: StreamMetadataState, isJson: boolean): string {
  if (isJson) return toJsonText({ stream, metadata, version, state })
  return `${printable(stream)} is ${state}; version ${version}: ${printable(toJsonText(metadata))}`
}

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
  const time = styleText('dim', recordedAt.toISOString().replace('T', ' '))
  return `${time}  ${styleText('cyan', `${printable(stream)}@${revision}`)}`
}
