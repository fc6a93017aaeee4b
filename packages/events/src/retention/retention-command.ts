/**
 * The command that changes a stream's retention.
 *
 *   change = op u8 (1 metadata, 2 delete, 3 tombstone) · stream string · metadata (stream-metadata.ts) if op is 1
 *            · expected (`expectedShape`) if op is 2 or 3
 */
import { MalformedError, type ByteReader, type Bytes } from '@synod/codec'
import { expectedShape, type Expected, type StreamMetadataState } from '@synod/event-record'
import { kindWriter } from '../machine/command-kinds.ts'
import { formatLimits } from '../limits/event-limits.ts'
import { readMetadata, writeMetadata, type StoredMetadata } from './stream-metadata.ts'

export type RetentionCommand =
  | { readonly op: 'setMetadata'; readonly stream: string; readonly metadata: StoredMetadata }
  | { readonly op: 'delete' | 'tombstone'; readonly stream: string; readonly expected: Expected }

/** The machine's answer to a retention command or a tick. */
export type RetentionVerdict =
  /** The command was applied, or the stream was already deleted. */
  | { readonly kind: 'retention'; readonly outcome: 'changed'; readonly version: number; readonly state: StreamMetadataState['state'] }
  /** `actual` is the last revision, or -1 if there is none. */
  | { readonly kind: 'retention'; readonly outcome: 'wrongExpectedRevision'; readonly actual: number }
  | { readonly kind: 'retention'; readonly outcome: 'streamNotFound' | 'streamTombstoned' | 'ticked' }

/** Encodes a command, including its kind. */
export function encodeRetentionCommand(command: RetentionCommand): Bytes {
  const { op, stream } = command
  const writer = kindWriter('retention')
    .u8(op === 'setMetadata' ? 1 : op === 'delete' ? 2 : 3)
    .string(stream)
  if (op === 'setMetadata') writeMetadata(writer, command.metadata)
  else expectedShape.write(writer, command.expected)
  return writer.finish()
}

/**
 * Reads the rest of a command, after its kind has been read. Throws a MalformedError if the bytes are invalid. Every
 * node rejects exactly the same inputs.
 */
export function readRetentionCommand(reader: ByteReader): RetentionCommand {
  const op = reader.u8()
  const stream = reader.string(formatLimits.streamNameBytesMax)
  if (stream === '') throw new MalformedError('retention of a stream without a name')
  const command = readChange(op, stream, reader)
  reader.end()
  return command
}

function readChange(op: number, stream: string, reader: ByteReader): RetentionCommand {
  switch (op) {
    case 1:
      return { op: 'setMetadata', stream, metadata: readMetadata(reader) }
    case 2:
    case 3:
      return { op: op === 2 ? 'delete' : 'tombstone', stream, expected: expectedShape.read(reader) }
    default:
      throw new MalformedError(`a retention command of kind ${op}`)
  }
}
