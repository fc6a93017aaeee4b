import { dirname, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '@synod/codec'
import { BackupFolder, clusterOf, type Backup } from '@synod/log/backup'
import { atMost, systemScheduler, untilAborted } from '@synod/scheduler'
import type { NodeConfig } from '../config/node-config.ts'
import { answerMilliseconds, backUp } from './back-up.ts'
import type { Checkup } from './http/json/checkup-json.ts'
import type { NodeLog } from './node-log.ts'
import type { NodeView } from './node-view.ts'

const mebibyte = 1024 * 1024
const minute = 60_000
/** How long the node waits before taking a backup, both after startup and after a failed backup. */
const pauseMilliseconds = 5 * minute
/** How often the node checks the folder for backups that it did not take itself. */
const scanMilliseconds = minute

/** Takes backups of this node at regular intervals. */
export class ScheduledBackups {
  readonly #options: NonNullable<NodeConfig['backup']>
  readonly #path: string
  readonly #node: Pick<NodeView, 'id' | 'cluster' | 'answerSnapshot'>
  readonly #log: Pick<NodeLog, 'event'>
  readonly #ending = new AbortController()
  readonly #running: Promise<void>
  /** The cluster of each backup whose manifest has been read, by file name. Reading a manifest pauses the node. */
  readonly #clusters = new Map<string, string>()
  #lastAt: number | undefined
  /** Why the last attempt failed. Undefined after a success. */
  #failure: string | undefined

  constructor(
    options: NonNullable<NodeConfig['backup']>,
    configFile: string,
    node: Pick<NodeView, 'id' | 'cluster' | 'answerSnapshot'>,
    log: Pick<NodeLog, 'event'>,
    firstPauseMilliseconds = pauseMilliseconds,
  ) {
    this.#options = options
    this.#path = resolve(dirname(configFile), options.folder)
    this.#node = node
    this.#log = log
    this.#running = this.#run(firstPauseMilliseconds)
  }

  get status(): NonNullable<Checkup['backup']> {
    return {
      folder: this.#path,
      everyMinutes: this.#options.everyMinutes,
      ...(this.#lastAt !== undefined && { ageSeconds: (Date.now() - this.#lastAt) / 1000 }),
      ...(this.#failure !== undefined && { failure: this.#failure }),
    }
  }

  async stop(): Promise<void> {
    this.#ending.abort()
    await this.#running
  }

  async #run(firstPauseMilliseconds: number): Promise<void> {
    const { signal } = this.#ending
    for (let earliest = performance.now() + firstPauseMilliseconds; !signal.aborted;) {
      await this.#findNewest()
      const due = (this.#lastAt ?? 0) + this.#options.everyMinutes * minute
      const wait = Math.max(due - Date.now(), earliest - performance.now())
      // Ignore the rejection, which only means that the signal has aborted. The next line checks the signal.
      await sleep(Math.max(0, Math.min(wait, scanMilliseconds)), undefined, { signal, ref: false }).catch(() => undefined)
      if (wait > scanMilliseconds || signal.aborted) continue
      earliest = performance.now() + ((await this.#take()) ? 0 : pauseMilliseconds)
    }
  }

  /** Finds this cluster's newest backup, which may have been taken by `synod backup` rather than by this node. */
  async #findNewest(): Promise<void> {
    const folder = new BackupFolder(this.#path)
    // Ignore errors and renamed backups here. Both are reported when the next backup is taken.
    const backups = await folder.backups({ skipsRenamed: true }).catch(() => [])
    const files = new Set(backups.map(({ file }) => file))
    for (const file of this.#clusters.keys()) if (!files.has(file)) this.#clusters.delete(file)
    let lastAt: number | undefined
    for (const backup of backups.toReversed()) {
      if (this.#ending.signal.aborted) return
      // Ignore backups that are dated in the future because the clock was wrong. They would otherwise delay all further
      // backups until that date.
      if (backup.takenAt.getTime() > Date.now() || !(await this.#isOwn(folder, backup))) continue
      lastAt = backup.takenAt.getTime()
      break
    }
    if ((lastAt ?? 0) > (this.#lastAt ?? 0)) this.#failure = undefined
    this.#lastAt = lastAt
  }

  /** Whether a backup is of this node's cluster. A backup whose manifest cannot be read does not count. */
  async #isOwn(folder: BackupFolder, backup: Backup): Promise<boolean> {
    const cluster =
      this.#clusters.get(backup.file) ??
      (await folder
        .manifest(backup)
        .then(clusterOf)
        .catch(() => undefined))
    if (cluster !== undefined) this.#clusters.set(backup.file, cluster)
    return cluster === this.#node.cluster
  }

  async #take(): Promise<boolean> {
    const { keep, mebibytesPerSecondMax } = this.#options
    const { signal } = this.#ending
    try {
      // Every line of the log already names the node.
      const { node: _, ...taken } = await backUp({ path: this.#path, keep, signal }, (take) =>
        take({ node: this.#node.id, bytesPerSecondMax: mebibytesPerSecondMax * mebibyte, signal, ask: (request) => this.#ask(request) }),
      )
      this.#failure = undefined
      this.#log.event('backupTaken', taken, `took a backup up to position ${taken.position}`)
      return true
    } catch (error) {
      if (signal.aborted) return false
      // This attempt may have added a backup, and then failed to delete the old ones. `#findNewest` clears `#failure`
      // when it first sees a new backup. So call it now, before `#failure` is set, or its next call would hide this
      // failure.
      await this.#findNewest()
      this.#failure = (error as Error).message
      this.#log.event('backupFailed', { why: this.#failure }, `the backup failed: ${this.#failure}`)
      return false
    }
  }

  /** Sends a request to this node. The disk may hang, so the request fails after a timeout, or when the node stops. */
  async #ask(request: Bytes): Promise<Bytes> {
    const { id } = this.#node
    const { signal } = this.#ending
    signal.throwIfAborted()
    // Back up even without a quorum, because this may be the last node that has the data.
    const answering = this.#node.answerSnapshot(request, { acceptsStale: true }).then((answer) => ({ answer }))
    const result = await atMost(systemScheduler, answerMilliseconds, untilAborted(signal, answering, undefined))
    signal.throwIfAborted()
    if (result === undefined) throw new Error(`${id} has not answered within ${answerMilliseconds / 1000} seconds: check its disk`)
    const { answer } = result
    if (answer === undefined) throw new Error(`${id} is not taking part in the cluster, or is busy`)
    return answer
  }
}
