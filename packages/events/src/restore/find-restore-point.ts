/**
 * Finds the location in the log directly after the append of a given event, so that a cluster can be restored to its
 * state at that moment. Two backups are used. The last backup before the event provides the state of the state machine.
 * If there is no such backup, the log is applied from its beginning. The first backup that contains the event provides
 * the log and the encryption keys for personal data. So any data that had been forgotten by the time of this later
 * backup stays forgotten.
 */
import { bytesEqual, type Bytes } from '@synod/codec'
import { recordTimeOf } from '@synod/event-record'
import { decodeEntry, type Envelope, type Slot } from '@synod/log'
import {
  backedUpLog,
  emptyBackup,
  isOneHistory,
  pointBetween,
  ReclaimedError,
  type Backup,
  type BackupFolder,
  type LogEnd,
  type Manifest,
  type RestorePoint,
} from '@synod/log/backup'
import { commandKind } from '../machine/command-kinds.ts'
import type { ReadSide, SlotRow } from '../read-side/read-side.ts'
import { readSnapshotHeader, snapshotHeader } from '../read-side/snapshot-header.ts'
import { decodeSlotIndex } from '../read-side/slot-index.ts'
import { isKeyPage } from '../subjects/tree-pages.ts'

export type RestoreUntil =
  /** Restores this event and all earlier ones. */
  | { readonly position: number }
  /** Restores up to, but not including, the first event that was recorded after this time (milliseconds since 1970). */
  | { readonly time: number }

interface FindRestorePointOptions {
  readonly folder: BackupFolder
  /** The newest backup to consider. Later backups, and backups of other clusters or histories, are ignored. */
  readonly newest: Backup
  readonly readSide: Pick<ReadSide, 'slotsIn'>
}

interface FoundRestorePoint {
  readonly point: RestorePoint
  /** The position of the last event that will be restored. */
  readonly position: number
}

/** The requested point cannot be restored. The message says which positions can be restored instead. */
export class RestorePointError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'RestorePointError'
  }
}

/**
 * Finds the restore point that `until` describes. Without `until`, the restore point covers the whole newest backup.
 * Rejects with a RestorePointError if there is no such point, and with a SnapshotError if a backup is damaged.
 */
export async function findRestorePoint(options: FindRestorePointOptions, until?: RestoreUntil): Promise<FoundRestorePoint> {
  if (until === undefined) {
    const manifest = await options.folder.manifest(options.newest)
    return { position: positionOf(manifest), point: { manifest, ownPages: [] } }
  }
  const backups = await History.read(options)
  const position = 'position' in until ? until.position : await backups.positionAt(until.time)
  const wanted = 'position' in until ? `position ${position}` : `the state at ${new Date(until.time).toISOString()}`
  return { position, point: await backups.pointAt(position, wanted) }
}

interface KnownBackup {
  readonly backup: Backup
  readonly manifest: Manifest
  /** The position of the last event in the backup. */
  readonly position: number
}

/** The location of a record in the log. `offset` counts from the beginning of the slot's entry. */
interface Location {
  readonly slot: Slot
  readonly offset: number
}

/** The backups of one cluster. */
class History {
  readonly #options: FindRestorePointOptions
  readonly #backups: readonly KnownBackup[]

  private constructor(options: FindRestorePointOptions, backups: readonly KnownBackup[]) {
    this.#options = options
    this.#backups = backups
  }

  static async read(options: FindRestorePointOptions): Promise<History> {
    const { folder, newest } = options
    const last = await folder.manifest(newest)
    const backups: KnownBackup[] = []
    for (const backup of (await folder.backups()).toReversed()) {
      if (backup.takenAt > newest.takenAt) continue
      const manifest = await folder.manifest(backup)
      if (!isOneHistory(manifest, last)) continue
      // Skip this backup if its log has diverged. To check that, compare its last slot with the same slot in a later
      // backup. Use the next backup, because the slot is least likely to have been reclaimed there.
      const next = backups.find((each) => each.manifest.slot >= manifest.slot)?.manifest ?? last
      if (!(await endDifferently(folder, manifest, next))) backups.unshift({ backup, manifest, position: positionOf(manifest) })
    }
    return new History(options, backups)
  }

  /** `wanted` describes the user's request. It appears in the error message if the log was reclaimed. */
  async pointAt(position: number, wanted: string): Promise<RestorePoint> {
    const later = this.#backups.find((each) => each.position >= position)
    const newest = this.#backups.at(-1)!
    if (later === undefined) throw new RestorePointError(`the newest backup ends at position ${newest.position}`)
    if (position < 1) throw new RestorePointError('the first position is 1')
    const { header } = later.manifest
    const none = { ...readSnapshotHeader(header), mark: { slot: 0, position: 0, streams: 0 } }
    // Sort by slot, because a backup from a lagging node may end before an older backup does.
    const earlier = this.#backups
      .toSorted((one, other) => one.manifest.slot - other.manifest.slot)
      .findLast((each) => /* @fault restored-from-a-later-state */ each.position < position)
    const end = await this.#endAfter(later, position)
    try {
      const point = await pointBetween(
        this.#options.folder,
        earlier?.manifest ?? emptyBackup(later.manifest, snapshotHeader(none)),
        later.manifest,
        end,
      )
      const { state } = await this.#machinePages(point.manifest)
      const { keys } = await this.#machinePages(later.manifest)
      return { ...point, manifest: { ...point.manifest, machinePages: [...state, ...keys] } }
    } catch (error) {
      if (!(error instanceof ReclaimedError)) throw error
      const before = await this.#positionBefore(later, error.slot, 0)
      const isBetween = before > (earlier?.position ?? 0)
      const possible = [isBetween ? `"--to-position ${before}"` : earlier && whole(earlier), whole(later)]
      throw new RestorePointError(
        `${wanted} cannot be restored, because part of the log that it needs had been reclaimed by the time of the next backup. Use ${possible.filter(Boolean).join(', or ')}`,
        { cause: error },
      )
    }
  }

  /** Returns the last position before the first event that was recorded after this time. */
  async positionAt(time: number): Promise<number> {
    const at = new Date(time).toISOString()
    // Begin with the last backup that is dated before `time`, because even this backup may contain events from after
    // `time`. Its date only says when the backup began, and may come from a different clock than the events' times. The
    // next backup is no substitute, because those events may have been reclaimed there.
    const start = this.#backups.findLastIndex(({ backup }) => backup.takenAt.getTime() < time)
    // Search the later backups too. The first backup taken after `time` may lack events from before `time`, if it was
    // taken on a node that was cut off from the other nodes.
    let searched: KnownBackup | undefined
    for (const later of this.#backups.slice(Math.max(0, start))) {
      if (later.position <= (searched?.position ?? -1)) continue
      const late = await this.#firstEventAfter(later, time, (searched?.manifest.slot ?? 0) + 1)
      if (late !== undefined) {
        const position = await this.#positionBefore(later, late.slot, late.offset)
        if (position === 0) throw new RestorePointError(`the first event was recorded after ${at}`)
        return position
      }
      searched = later
    }
    if (searched !== undefined && start < this.#backups.length - 1) return searched.position
    throw new RestorePointError(`the newest backup was taken at ${this.#backups.at(-1)!.backup.takenAt.toISOString()}, before ${at}`)
  }

  /**
   * Returns the location in the log directly after the append that ends at this position. Throws if the position is in
   * the middle of an append.
   */
  async #endAfter(backup: KnownBackup, position: number): Promise<LogEnd> {
    for await (const row of this.#rows(backup)) {
      const event = position - row.firstPosition
      if (event < 0 || event >= row.count) continue
      const entry = await entryIn(this.#options.folder, backup.manifest, row.slot)
      // If the slot was reclaimed, `pointBetween` refuses it.
      if (entry === undefined) return { slot: row.slot, commands: 0 }
      const offset = decodeSlotIndex(row).offsets[event]
      for (const [command, { blobs }] of commandsOf(entry).entries()) {
        const index = blobs.findIndex((blob) => blob.byteOffset - entry.byteOffset === offset)
        if (index < 0) continue
        const [before, last] = [position - index - 1, position - index - 1 + blobs.length]
        if (position === last) return { slot: row.slot, commands: command + 1 }
        const nearest = before === 0 ? `${last}` : `${before} or ${last}`
        throw new RestorePointError(
          `position ${position} is in the middle of an append, which has the positions ${before + 1} to ${last}: use position ${nearest}`,
        )
      }
    }
    throw new Error(`the backup ${backup.backup.file} has no position ${position}`)
  }

  /**
   * Returns the location of the first event that was recorded after this time. The search begins at the slot `from`.
   */
  async #firstEventAfter(backup: KnownBackup, time: number, from: Slot): Promise<Location | undefined> {
    // The log also contains the records of refused appends, and only the index tells them apart from real events.
    // Searching the index is slow, so remember the location of the next real event. Records before that location can be
    // skipped, because they were refused.
    let next: Location = { slot: 0, offset: 0 }
    for await (const { page, base } of backedUpLog(this.#options.folder, backup.manifest, from, Infinity)) {
      // This search skips reclaimed slots, so its result is too high if one of them held the first event after `time`.
      // That does no harm, because `pointAt` refuses a position if the log before it was reclaimed.
      if (page.kind === 'reclaimed') continue
      for (const { index, entry } of page.slots)
        for (const record of eventsIn(entry)) {
          if (recordTimeOf(record) <= time) continue
          const location = { slot: base + index, offset: record.byteOffset - entry.byteOffset }
          if (isBefore(next, location)) next = await this.#firstEventFrom(backup, location)
          if (!isBefore(location, next)) return location
        }
    }
    return undefined
  }

  /**
   * Returns the location of the first event at or after this location. Its slot is Infinity if there is no such event.
   */
  async #firstEventFrom(backup: KnownBackup, from: Location): Promise<Location> {
    let first: Location = { slot: Infinity, offset: 0 }
    for await (const row of this.#rows(backup)) {
      if (row.slot < from.slot || row.slot > first.slot) continue
      const offset = decodeSlotIndex(row).offsets.find((each) => row.slot > from.slot || each >= from.offset)
      if (offset !== undefined) first = { slot: row.slot, offset }
    }
    return first
  }

  /** Returns the position of the last event before this location in the log. */
  async #positionBefore(backup: KnownBackup, slot: Slot, offset: number): Promise<number> {
    let position = 0
    for await (const row of this.#rows(backup)) {
      if (row.slot > slot) continue
      const events = row.slot < slot ? row.count : decodeSlotIndex(row).offsets.filter((each) => each < offset).length
      position = Math.max(position, row.firstPosition + events - 1)
    }
    return position
  }

  async *#rows({ manifest }: KnownBackup): AsyncIterable<SlotRow> {
    const { folder, readSide } = this.#options
    for (const digest of (await this.#machinePages(manifest)).state) yield* readSide.slotsIn(await folder.page(digest))
  }

  /** Splits the machine's pages into those with its state and those with encryption keys. The key pages come last. */
  async #machinePages({ machinePages }: Manifest): Promise<Readonly<Record<'state' | 'keys', Manifest['machinePages']>>> {
    let end = machinePages.length
    while (end > 0 && isKeyPage(await this.#options.folder.page(machinePages[end - 1]!))) end--
    return { state: machinePages.slice(0, end), keys: machinePages.slice(end) }
  }
}

/** Reads a slot's entry from a backup. Returns undefined if the slot was reclaimed. */
async function entryIn(folder: BackupFolder, manifest: Manifest, slot: Slot): Promise<Bytes | undefined> {
  for await (const { page, base } of backedUpLog(folder, manifest, slot, slot))
    if (page.kind === 'whole') return page.slots[slot - base - page.from]?.entry
  return undefined
}

/**
 * Whether two backups have different entries in the last slot that both contain. This detects slots that were reused
 * after the nodes were set back to older copies of their data. `isOneHistory` misses that case if the chain of epochs
 * stayed the same.
 */
async function endDifferently(folder: BackupFolder, one: Manifest, other: Manifest): Promise<boolean> {
  const slot = Math.min(one.slot, other.slot)
  // Ignore errors here, so that a damaged page only stops the restores that need that page.
  const [left, right] = await Promise.all([one, other].map((each) => entryIn(folder, each, slot).catch(() => undefined)))
  return left !== undefined && right !== undefined && !bytesEqual(left, right)
}

function isBefore(one: Location, other: Location): boolean {
  return one.slot < other.slot || (one.slot === other.slot && one.offset < other.offset)
}

function positionOf({ header }: Manifest): number {
  return readSnapshotHeader(header).mark.position
}

function whole({ backup, position }: KnownBackup): string {
  return `"--backup ${backup.file}" alone, which ends at position ${position}`
}

function commandsOf(entry: Bytes): readonly Envelope[] {
  const decoded = decodeEntry(entry)
  return decoded.kind === 'commands' ? decoded.commands : []
}

/** Returns the records of all appends in an entry, including appends that were refused. */
function eventsIn(entry: Bytes): readonly Bytes[] {
  return commandsOf(entry).flatMap((command) => (commandKind(command) === 'append' ? command.blobs : []))
}
