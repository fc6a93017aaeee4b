import { existsSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { bytesToHex, type Bytes } from '@synod/codec'
import { ServerError } from '@synod/local-servers'
import { SnapshotError } from '@synod/log'
import { BackupFolder } from '@synod/log/backup'
import { counted } from '../../counted.ts'
import { exitCodes } from '../../exit-codes.ts'
import {
  answerMilliseconds,
  backUp,
  takeMeasured,
  type BackupAttempts,
  type BackupResult,
  type MeasuredBackup,
  type TakeFromNode,
} from '../../node/back-up.ts'
import { BackupArchive, standardStream } from './backup-archive.ts'
import { CommandError, NoNodeError, OutputClosedError, UsageError } from '../command-errors.ts'
import { clusterFinder } from '../describe-cluster.ts'
import { keepTrying } from '../keep-trying.ts'
import { notServingMessage, reachableOperatingNodes, wrongListenerError, type OperableNode } from '../operating-request.ts'
import { printable } from '../terminal/printable.ts'
import { ProgressBar } from '../terminal/progress-bar.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

export interface BackupOptions extends ClusterOptions {
  /** The maximum rate at which the backup is fetched, in MiB per second. */
  readonly limit: number
  /** How many backups to keep. By default, none is deleted. */
  readonly keep?: number
}

const mebibyte = 1024 * 1024
/** How long an interrupted command waits for the node to release its snapshot. */
const releaseMilliseconds = 2000

/** The command `backup`. */
export function backup(path: string, { limit, keep, ...options }: BackupOptions): Promise<number> {
  const isStream = path === standardStream
  const isJson = options.json === true
  if (isStream && keep !== undefined) throw new UsageError('--keep deletes backups in a folder, so it makes no sense with standard output')
  if (/\.(tgz|tar(\.\w+)?)$/.test(path) && !existsSync(path))
    throw new UsageError(`${path} would be a folder, not an archive: to get an archive, redirect the output of "synod backup -"`)
  return runCommand(options, async (run) => {
    const last = isStream ? undefined : await nodeOfLastBackup(new BackupFolder(path), run)
    const nodes = await nodesToAsk(options, last, run)
    setPriority(constants.priority.PRIORITY_LOW) // so that the backup does not slow down local nodes
    const attempts: BackupAttempts = (take) => takeFromAnyNode(nodes, limit * mebibyte, take, run)
    const backingUp = isStream ? backUpToOutput(attempts) : backUp({ path, keep, signal: run.signal }, attempts)
    const { file, node, position, bytes, seconds, deleted } = await backingUp.catch((error: unknown) => Promise.reject(described(error)))
    const size = bytes < mebibyte ? `${bytes} bytes` : `${Math.round(bytes / mebibyte)} MiB`
    const text = `${file} has all events up to position ${position}: ${size} added in ${seconds} s`
    const more = deleted === 0 ? '' : `\ndeleted ${counted(deleted, 'older backup')}`
    const line = isJson ? JSON.stringify({ backup: file, node, position, bytes, seconds, deleted }) : text + more
    if (isStream) process.stderr.write(`${line}\n`)
    else await run.output.line(line)
  })
}

/** Also warns if a backup was renamed. Such a file does not prevent new backups, but it does prevent a restore. */
async function nodeOfLastBackup(folder: BackupFolder, run: CommandRun): Promise<string | undefined> {
  const backups = await folder.backups().catch((error: unknown) => {
    if (!(error instanceof SnapshotError)) throw error
    run.warn(`${error.message} Move it out of the folder, because restore refuses a folder with such a file`)
    return folder.backups({ skipsRenamed: true })
  })
  return backups.at(-1)?.node
}

/** Takes the backup from the first node that is able to send it. `nodes` must not be empty. */
async function takeFromAnyNode(
  nodes: readonly OperableNode[],
  bytesPerSecondMax: number,
  take: TakeFromNode,
  run: CommandRun,
): Promise<MeasuredBackup> {
  for (let at = 0; ; at++) {
    const { id, operating } = nodes[at]!
    run.note(`taking a backup from ${id}`)
    const bar = new ProgressBar('{bar} {percentage} %  {mebibytes} MiB fetched', { mebibytes: 0 })
    try {
      return await take({
        node: id,
        bytesPerSecondMax,
        signal: run.signal,
        ask: (request, kind) => askForPart(operating, request, kind === 'done', run),
        onProgress: (now) => bar.update(now.pagesStored, now.pages, { mebibytes: Math.round(now.bytes / mebibyte) }),
      }).finally(() => bar.stop())
    } catch (error) {
      const anotherMayHelp = error instanceof SnapshotError && error.code === 'unavailable'
      if (!anotherMayHelp || at === nodes.length - 1) throw error
      run.note(`the backup from ${id} failed: ${printable(error.message)}`)
    }
  }
}

async function backUpToOutput(attempts: BackupAttempts): Promise<BackupResult> {
  const archive = new BackupArchive(process.stdout)
  const taken = await attempts((options) => takeMeasured({ ...options, folder: archive }))
  await archive.close()
  return { ...taken, deleted: 0 }
}

/**
 * Returns the nodes to back up from, in the order in which they are tried. The node that the last backup came from is
 * first, because that node's pages are already in the folder. Among the other nodes, the leader is last.
 * @throws NoNodeError if no node is serving, UsageError if another cluster answers, CommandError `operated_elsewhere`
 */
export async function nodesToAsk(
  { nodes: urls, timeout, cluster: expected }: ClusterOptions,
  last: string | undefined,
  run: CommandRun,
): Promise<OperableNode[]> {
  const findInCluster = clusterFinder(run.signal, run.ask, expected)
  const { cluster, serving, leader } = await keepTrying(timeout, run, async () => {
    const { answer } = (await findInCluster(urls, { waitsForAll: true })).best
    const serving = answer.nodes.filter(({ state }) => state === 'serving')
    if (serving.length === 0) throw new NoNodeError(notServingMessage(answer.nodes))
    return { ...answer, serving }
  })
  const operable = await reachableOperatingNodes(serving, cluster, run)
  if (operable.length === 0) throw wrongListenerError(serving)
  const rank = ({ id }: OperableNode): number => (id === last ? 0 : id === leader ? 2 : 1)
  return operable.toSorted((one, other) => rank(one) - rank(other))
}

async function askForPart(operating: string, request: Bytes, isRelease: boolean, run: CommandRun): Promise<Bytes> {
  // Release the snapshot even after an interruption. Otherwise, the node would make the next backup wait.
  const signal =
    isRelease && run.signal.aborted
      ? AbortSignal.timeout(releaseMilliseconds)
      : AbortSignal.any([run.signal, AbortSignal.timeout(answerMilliseconds)])
  const response = await run.ask(`${operating}/cluster/snapshot/${bytesToHex(request)}`, { signal })
  if (!response.ok) throw new Error(await response.text())
  return new Uint8Array(await response.arrayBuffer())
}

function described(error: unknown): unknown {
  // Other commands succeed if the process that reads their output goes away. This one fails, because an incomplete
  // backup is useless.
  if (error instanceof OutputClosedError)
    return new CommandError(error.code, exitCodes.failure, 'the output was closed before the backup was complete')
  if (!(error instanceof SnapshotError || error instanceof ServerError)) return error
  const isTemporary = error.code === 'unavailable' || error.code === 'data_folder_in_use'
  return new CommandError(error.code, isTemporary ? exitCodes.unavailable : exitCodes.failure, error.message, { cause: error })
}
