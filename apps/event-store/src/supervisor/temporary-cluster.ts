import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { reservePortBlock, runAfterExit, type PortReservation } from '@synod/local-servers'
import { Supervisor } from './supervisor.ts'

export interface TemporaryClusterOptions {
  /** The number of nodes, up to 15. Defaults to three. */
  readonly nodes?: number
  /** Reports progress to the user. */
  readonly report: (message: string) => void
}

const host = '127.0.0.1'
/** Stops the Postgres servers in the folder `$1`, and deletes the folder. The nodes stop on their own. */
const cleanUpScript = `
  for file in "$1"/*/postgres/postmaster.pid; do
    pid=$(head -n 1 "$file" | tr -cd 0-9)
    case $(cat "/proc/$pid/comm" || ps -o comm= -p "$pid") in *postgres) kill -QUIT "$pid" ;; esac
  done
  for _ in $(seq 30); do sleep 1; ls "$1"/*/node.lock || break; done
  rm -rf -- "$1"`

/** Supervised nodes on free ports. Their data is in a temporary folder, which is deleted with them. */
export class TemporaryCluster {
  readonly folder: string
  readonly #ports: PortReservation
  readonly #supervisor: Supervisor
  /** Cleans up if this process is killed. */
  readonly #watchdog: { dismiss(): void }

  private constructor(folder: string, ports: PortReservation, supervisor: Supervisor) {
    this.folder = folder
    this.#ports = ports
    this.#supervisor = supervisor
    this.#watchdog = runAfterExit(cleanUpScript, [folder])
  }

  /** Creates the folder. Nothing runs yet. */
  static async create({ nodes = 3, report }: TemporaryClusterOptions): Promise<TemporaryCluster> {
    const ports = await reservePortBlock()
    const folder = mkdtempSync(join(tmpdir(), 'synod-'))
    // If this process runs as root, Postgres runs as a different user, who needs permission to enter the folder.
    chmodSync(folder, 0o711)
    const common = { nodes, consensus: {}, transport: '@synod/transport-tcp', restarts: true }
    return new TemporaryCluster(folder, ports, new Supervisor({ ...common, data: folder, host, port: ports.port, report }))
  }

  /** The URLs of the nodes, in order. Empty until the cluster has started. */
  get urls(): readonly string[] {
    return this.#supervisor.urls
  }

  /** Resolves when all nodes are ready, or when the cluster is stopped. */
  start(): Promise<void> {
    return this.#supervisor.start()
  }

  /**
   * Whether `pid` is the process of this cluster's node `id`. A node writes its process id into the lock file in its
   * folder, and no other cluster uses that folder.
   */
  isProcessOf(id: string, pid: number): boolean {
    try {
      return readFileSync(join(this.folder, id, 'node.lock'), 'utf8').startsWith(`${pid} `)
    } catch {
      return false // the node does not exist or is not running
    }
  }

  /** Stops everything and deletes the data. Safe to call more than once, or while the cluster is still starting. */
  async remove(): Promise<void> {
    try {
      await this.#supervisor.stop('immediate')
    } finally {
      this.#watchdog.dismiss()
      this.#ports.release()
      rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
    }
  }
}
