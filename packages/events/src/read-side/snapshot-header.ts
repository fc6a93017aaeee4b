/**
 * The header of a read side's snapshot. It says which kind of read side can restore the pages, and which settings were
 * in use when the snapshot was taken.
 */
import { ByteReader, ByteWriter, MalformedError, unlessMalformed, type Bytes } from '@synod/codec'
import { ReadSideError, type ReadSideMark } from './read-side.ts'

interface SnapshotHeader {
  /** The kind of read side and the version of its pages, as text. */
  readonly form: string
  readonly settings: string
  readonly mark: ReadSideMark
}

export function snapshotHeader({ form, settings, mark }: SnapshotHeader): Bytes {
  return new ByteWriter().string(form).string(settings).u53(mark.slot).u53(mark.position).u53(mark.streams).finish()
}

/**
 * Checks that the snapshot's `form` (the kind of read side and its page version) and `settings` match those of this
 * read side. Returns the snapshot's mark, or throws a ReadSideError.
 */
export function checkSnapshotHeader(header: Bytes, form: string, settings: string): ReadSideMark {
  // Compare the form first, because the header of another form may have other fields.
  const foundForm = unlessMalformed(() => new ByteReader(header).string())
  if (foundForm !== undefined && foundForm !== form)
    throw new ReadSideError(
      'unknown_version',
      `a peer's snapshot has the format "${foundForm}", but this read side needs "${form}": run the same build and kind of read side on both nodes`,
    )
  const found = readSnapshotHeader(header)
  if (found.settings !== settings)
    throw new ReadSideError(
      'other_settings',
      `a peer's snapshot is from a read side with ${found.settings}, but this node has ${settings}: these settings must be the same on every node and never change`,
    )
  return found.mark
}

/** Returns the error that `open` throws when a snapshot was not restored completely. */
export function incomplete(name: string): ReadSideError {
  return new ReadSideError('incomplete', `snapshot ${name} was not restored completely: start this node again, and it will continue`)
}

/** Decodes a snapshot header. Throws a ReadSideError `damaged` if it is malformed. */
export function readSnapshotHeader(header: Bytes): SnapshotHeader {
  try {
    const reader = new ByteReader(header)
    const [form, settings] = [reader.string(), reader.string()]
    const mark = { slot: reader.u53(), position: reader.u53(), streams: reader.u53() }
    reader.end()
    return { form, settings, mark }
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    throw new ReadSideError('damaged', `a peer's snapshot has a header that this build cannot read: ${error.message}`, { cause: error })
  }
}
