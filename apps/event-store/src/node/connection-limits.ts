/**
 * The number of open files that HTTP connections must leave to the rest of the node: the journal, the databases, the
 * other nodes, and up to 128 connections that the TCP transport has not identified yet.
 */
const reservedFiles = 256

export interface ConnectionLimits {
  readonly clients: number
  readonly operators: number
  /** The number of files that the process may open, and the number that it would need for `connectionsMax`. */
  readonly filesMax: number
  readonly filesNeeded: number
}

/**
 * Returns how many connections each HTTP listener may accept. Every connection is an open file, and a node stops if it
 * cannot open the next file of its journal. An eighth of the available files is kept for the operating listener, so
 * that it still answers when the listener for clients is full.
 */
export function connectionLimits(connectionsMax: number): ConnectionLimits {
  const filesMax = openFilesMax()
  const available = Math.max(16, filesMax - reservedFiles)
  const clients = Math.min(connectionsMax, Math.floor((available * 7) / 8))
  const filesNeeded = Math.ceil((connectionsMax * 8) / 7) + reservedFiles
  return { clients, operators: Math.min(connectionsMax, available - clients), filesMax, filesNeeded }
}

function openFilesMax(): number {
  // Without this, the report looks up the host name of every open socket, and blocks the process while it waits.
  Object.assign(process.report, { excludeNetwork: true })
  const { userLimits } = process.report.getReport() as { userLimits?: { open_files?: { soft: number | 'unlimited' } } }
  const soft = userLimits?.open_files?.soft
  return typeof soft === 'number' ? soft : Infinity
}
