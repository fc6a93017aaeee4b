import { constants, setPriority } from 'node:os'
import { bytesToHex, type Bytes } from '@synod/codec'
import { ServerError } from '@synod/local-servers'
import { BackupFolder, SnapshotError, type BackupProgress } from '@synod/log'
import { counted } from '../../counted.ts'
import { exitCodes } from '../../exit-codes.ts'
import { backUp, takeMeasured, type BackedUp } from '../../node/back-up.ts'
import { BackupArchive, standardStream } from './backup-archive.ts'
import { CommandError, OutputClosedError, UsageError } from '../command-errors.ts'
import { describeCluster } from '../describe-cluster.ts'
import { keepTrying } from '../keep-trying.ts'
import { operableFromHere, operatedElsewhere, type OperableNode } from '../operating-request.ts'
import { ProgressBar } from '../terminal/progress-bar.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

export interface BackupOptions extends ClusterOptions {
  /** The maximum rate at which the backup is fetched, in MiB per second. */
  readonly limit: number
  /** How many backups to keep. By default, none is deleted. */
  readonly keep?: number
}

const mebibyte = 1024 * 1024
/** The timeout for one request. To answer it, a node has to read and hash a page of a few megabytes. */
const answerMilliseconds = 60_000

/** The command `backup`. */
export function backup(path: string, { limit, keep, ...options }: BackupOptions): Promise<number> {
  const isStream = path === standardStream
  const isJson = options.json === true
  if (isStream && keep !== undefined) throw new UsageError('--keep deletes backups in a folder, so it makes no sense with standard output')
  return runCommand(options, async (run) => {
    const last = isStream ? undefined : (await new BackupFolder(path).backups()).at(-1)?.node
    const { id, operating } = await nodeToAsk(options, last, run)
    run.note(`taking a backup from ${id}`)
    setPriority(constants.priority.PRIORITY_LOW) // the nodes on this machine come first
    const bar = new ProgressBar('{bar} {percentage} %  {mebibytes} MiB fetched', { mebibytes: 0 })
    const taking = {
      node: id,
      bytesPerSecondMax: limit * mebibyte,
      signal: run.signal,
      ask: (request: Bytes) => askForPart(operating, request, run),
      onProgress: (now: BackupProgress) => bar.update(now.pagesStored, now.pages, { mebibytes: Math.round(now.bytes / mebibyte) }),
    }
    const { file, position, bytes, seconds, deleted } = await (isStream ? backUpToOutput(taking) : backUp({ path, keep, ...taking }))
      .catch((error: unknown) => {
        throw described(error)
      })
      .finally(() => bar.stop())
    const size = bytes < mebibyte ? `${bytes} bytes` : `${Math.round(bytes / mebibyte)} MiB`
    const text = `${file} has all events up to position ${position}: ${size} added in ${seconds} s`
    const more = deleted === 0 ? '' : `\ndeleted ${counted(deleted, 'older backup')}`
    const line = isJson ? JSON.stringify({ backup: file, node: id, position, bytes, seconds, deleted }) : text + more
    if (isStream) process.stderr.write(`${line}\n`)
    else await run.output.line(line)
  })
}

async function backUpToOutput(options: Omit<Parameters<typeof takeMeasured>[0], 'folder'>): Promise<BackedUp> {
  const archive = new BackupArchive(process.stdout)
  const taken = await takeMeasured({ ...options, folder: archive })
  await archive.close()
  return { ...taken, deleted: 0 }
}

/**
 * Chooses the node to back up from. Prefers the node that the last backup came from, because that node's pages are
 * already in the folder. The second choice is a node that is not the leader.
 * @throws CommandError `operated_elsewhere`
 */
async function nodeToAsk({ nodes: urls, timeout }: ClusterOptions, last: string | undefined, run: CommandRun): Promise<OperableNode> {
  const { cluster, nodes, leader } = await keepTrying(timeout, run, () => describeCluster(urls, run.signal, run.ask))
  const operable = await operableFromHere(
    nodes.filter(({ state }) => state === 'serving'),
    cluster,
    run,
  )
  const found = operable.find(({ id }) => id === last) ?? operable.find(({ id }) => id !== leader) ?? operable[0]
  if (found === undefined) throw operatedElsewhere(nodes)
  return found
}

async function askForPart(operating: string, request: Bytes, { ask, signal }: CommandRun): Promise<Bytes> {
  const either = AbortSignal.any([signal, AbortSignal.timeout(answerMilliseconds)])
  const response = await ask(`${operating}/cluster/snapshot/${bytesToHex(request)}`, { signal: either })
  if (!response.ok) throw new Error(await response.text())
  return new Uint8Array(await response.arrayBuffer())
}

function described(error: unknown): unknown {
  // Other commands succeed if the process that reads their output goes away. This one fails, because an incomplete
  // backup is useless.
  if (error instanceof OutputClosedError)
    return new CommandError(error.code, exitCodes.failure, 'the output was closed before the backup was complete')
  if (!(error instanceof SnapshotError || error instanceof ServerError)) return error
  return new CommandError(error.code, exitCodes.unavailable, error.message, { cause: error })
}
