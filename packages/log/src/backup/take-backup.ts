import { pause, type Scheduler, systemScheduler } from '@synod/scheduler'
import type { Manifest, PageDigest } from '../snapshot/manifest.ts'
import { PeerSnapshot, type AskForSnapshot } from '../snapshot/peer-snapshot.ts'
import { SnapshotError } from '../snapshot/snapshot-error.ts'
import type { SnapshotPart } from '../snapshot/snapshot-messages.ts'
import { pagePath, type Backup, type BackupTarget } from './backup-folder.ts'

interface BackupProgress {
  /** The number of pages that the backup needs. */
  readonly pages: number
  /** How many of the backup's pages are in the folder. */
  readonly pagesStored: number
  /** The number of bytes that were fetched. The count restarts if the backup begins again with another snapshot. */
  readonly bytes: number
}

export interface TakeBackupOptions {
  readonly folder: BackupTarget
  /** Sends a request to the node, where `OrderedLog.answerSnapshot` answers it. Must reject if there is no answer. */
  readonly ask: AskForSnapshot
  /** The name of the node that answers. */
  readonly node: string
  /**
   * The maximum number of bytes to fetch per second. Use it to keep the backup from slowing the node down. Default: no
   * limit.
   */
  readonly bytesPerSecondMax?: number
  readonly scheduler?: Scheduler
  readonly now?: () => Date
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: BackupProgress) => void
  /** Called with the manifest of each snapshot that the backup begins to fetch. */
  readonly onManifest?: (manifest: Manifest) => void
}

export interface TakenBackup extends BackupProgress {
  readonly backup: Backup
  readonly manifest: Manifest
}

interface WantedPage {
  readonly part: SnapshotPart
  readonly pageNumber: number
  readonly digest: PageDigest
}

const preparingMs = 250
const pauseFactor = 2
/** Limits the pause after a slow transfer. It does not limit the pauses that `bytesPerSecondMax` requires. */
const pauseMsMax = 10_000
/**
 * The maximum number of attempts at a backup. Each attempt reads one snapshot from the node. A node may drop its
 * snapshot, for example if it restarts or if no page is requested for a long time. In that case, the backup begins
 * again with the node's next snapshot, which has mostly the same pages.
 */
const attemptsMax = 5
/** How long to keep retrying a failed request. This is long enough for the node to restart. */
const silenceMsMax = 60_000
const repeatMs = 500
/** The interval between requests that keep the node's snapshot alive, and that make other backups wait. */
const keepAliveMs = 20_000

/**
 * Takes a backup from a running node. Pages that are already in the folder are fetched again only if they are damaged,
 * so an interrupted backup continues where it stopped. Rejects with a SnapshotError, a file system error, or the
 * signal's abort reason. If the node sends damaged data, the code is `unavailable`, because another node may help.
 */
export async function takeBackup(options: TakeBackupOptions): Promise<TakenBackup> {
  const ask = withRetries(options)
  const damaged = new Set<string>()
  for (let attempt = 1; ; attempt++) {
    const peer = new PeerSnapshot(ask)
    try {
      return await take(peer, options, damaged)
    } catch (error) {
      options.signal?.throwIfAborted()
      if (!(error instanceof SnapshotError)) throw error
      if (error.code === 'damaged') throw new SnapshotError('unavailable', error.message, { cause: error })
      if (error.code !== 'unavailable' || attempt === attemptsMax) throw error
    } finally {
      await peer.done()
    }
  }
}

/**
 * Wraps `ask` so that it retries failed requests. Without retries, the backup would start over, and the node would have
 * to take a new snapshot. Retries begin only after the node's first answer. So if the node refuses the very first
 * request, the backup fails immediately. After `silenceMsMax` without a successful request, all further requests fail
 * without being sent. Otherwise, each of them would wait for its own timeout.
 */
function withRetries({ ask, scheduler = systemScheduler, signal }: TakeBackupOptions): AskForSnapshot {
  let hasAnswered = false
  let silence: { readonly deadline: number; readonly error: unknown } | undefined
  return async (request, kind) => {
    for (; ; await pause(scheduler, repeatMs)) {
      if (silence !== undefined && scheduler.now() >= silence.deadline) throw silence.error
      try {
        const answer = await ask(request, kind)
        hasAnswered = true
        silence = undefined
        return answer
      } catch (error) {
        silence = { deadline: silence?.deadline ?? scheduler.now() + silenceMsMax, error }
        if (!hasAnswered || kind === 'done' || signal?.aborted === true) throw error
      }
    }
  }
}

/** `damaged` holds the paths of the pages that still have to be replaced. All attempts share this set. */
async function take(peer: PeerSnapshot, options: TakeBackupOptions, damaged: Set<string>): Promise<TakenBackup> {
  const { folder, node, scheduler = systemScheduler, now = () => new Date(), signal, onProgress = () => {} } = options
  const takenAt = now()
  let manifest = await peer.latest('fresh')
  while (manifest === undefined) {
    signal?.throwIfAborted()
    await pause(scheduler, preparingMs, signal)
    manifest = await peer.latest()
  }
  options.onManifest?.(manifest)
  const wanted = wantedPages(manifest)
  const pace = pacer(scheduler, signal, options.bytesPerSecondMax)
  const progress = { pages: wanted.length, pagesStored: 0, bytes: 0 }
  const countStored = async (fetchedBytes: number): Promise<void> => {
    progress.bytes += fetchedBytes
    await pace(fetchedBytes)
    progress.pagesStored++
    onProgress({ ...progress })
  }
  const fetchPage = async ({ part, pageNumber, digest }: WantedPage): Promise<void> => {
    signal?.throwIfAborted()
    await folder.addPage(digest, await peer.page(part, pageNumber, digest))
    damaged.delete(pagePath(digest))
    await countStored(digest.size)
  }
  const found: WantedPage[] = []
  let keptAliveAt = scheduler.now()
  for (const page of wanted) {
    // Request a page now and then, so that the node keeps its snapshot. With a long log on a network file system, this
    // loop may run for many minutes before it finds a page that it has to fetch.
    if (scheduler.now() - keptAliveAt >= keepAliveMs) {
      await peer.page(page.part, page.pageNumber, page.digest)
      keptAliveAt = scheduler.now()
    }
    if (!damaged.has(pagePath(page.digest)) && (await folder.hasPage(page.digest))) found.push(page)
    else await fetchPage(page)
  }
  // Check the pages that were already in the folder, because a damaged page would make every later backup unusable.
  // This check comes after the missing pages have been fetched, because it may take so long that the node drops its
  // snapshot. If the snapshot is gone after the check, the next attempt fetches the damaged pages first.
  const toReplace: WantedPage[] = []
  for (const page of found) {
    if ((await folder.isDamaged?.(page.digest)) === true) {
      damaged.add(pagePath(page.digest))
      toReplace.push(page)
    } else {
      signal?.throwIfAborted()
      await countStored(0)
    }
  }
  for (const page of toReplace) await fetchPage(page)
  return { ...progress, manifest, backup: await folder.add(peer.encoded, node, takenAt) }
}

function wantedPages({ logPages, machinePages }: Manifest): readonly WantedPage[] {
  return [
    ...logPages.map((digest, pageNumber) => ({ part: 'log' as const, pageNumber, digest })),
    ...machinePages.map((digest, pageNumber) => ({ part: 'machine' as const, pageNumber, digest })),
  ]
}

/**
 * Returns a function that must be awaited after each transfer. That function waits until the average speed is within
 * the limit. It also waits `pauseFactor` times as long as the transfer took, but at most `pauseMsMax`. This way, a busy
 * node that answers slowly gets fewer requests.
 */
function pacer(scheduler: Scheduler, signal: AbortSignal | undefined, bytesPerSecondMax = Infinity): (bytes: number) => Promise<void> {
  let due = scheduler.now()
  let begun = due
  return async (bytes) => {
    const now = scheduler.now()
    due = Math.max(due, now - 1000) + (bytes / bytesPerSecondMax) * 1000
    const until = Math.max(due, now + Math.min(pauseMsMax, (now - begun) * pauseFactor))
    if (until > now) await pause(scheduler, until - now, signal)
    begun = scheduler.now()
  }
}
