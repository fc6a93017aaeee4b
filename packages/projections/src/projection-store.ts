/**
 * The port for the database in which a projection keeps its rows. The rows and the checkpoint are saved in one
 * transaction. A lease ensures that one instance of a projection writes at a time: an instance that was paused and has
 * lost its lease can change nothing.
 */

/** Identifies one version of a projection. Each version has its own rows, checkpoint and lease. */
export interface ProjectionVersion {
  readonly name: string
  readonly version: number
}

/** How far a projection has got. */
export interface SavedPosition {
  readonly position: bigint
  /** The checkpoint, as text, from which a subscription resumes. Undefined before the first event. */
  readonly checkpoint: string | undefined
}

export interface VersionState {
  readonly version: number
  readonly position: bigint
  /** True once this version has caught up. Readers use the newest live version. */
  readonly isLive: boolean
}

export interface LeaseOptions<Db> extends ProjectionVersion {
  /** How long the lease lasts after it was acquired, renewed or used. */
  readonly leaseMs: number
  /** Called once for each version, in the transaction that registers it. */
  readonly create: (db: Db) => unknown
}

/** The right to write one version of a projection. */
export interface ProjectionLease<Db> {
  /** Where the previous owner of the lease stopped. */
  readonly start: SavedPosition
  /**
   * Runs `write` and saves the position, in one transaction, and renews the lease. If `hasCaughtUp` is true, readers
   * use this version from now on, unless another live version has got further. If `save` rejects, nothing was saved.
   * @throws LeaseLostError, and whatever `write` throws
   */
  save(next: SavedPosition, hasCaughtUp: boolean, write: (db: Db) => Promise<void>): Promise<void>
  /** @throws LeaseLostError */
  renew(): Promise<void>
  /** Lets another instance take over at once. Has no effect if the lease is lost already. */
  release(): Promise<void>
}

export interface ProjectionStore<Db> {
  /** Returns undefined while another instance holds the lease. The first version of a projection is live at once. */
  acquire(options: LeaseOptions<Db>): Promise<ProjectionLease<Db> | undefined>
  /** Returns all versions that were ever acquired, the newest first. */
  versions(name: string): Promise<readonly VersionState[]>
}

/**
 * Thrown if another instance has taken over, or if the last transaction was rolled back although it seemed to succeed.
 */
export class LeaseLostError extends Error {
  override readonly name = 'LeaseLostError'

  constructor({ name, version }: ProjectionVersion) {
    super(`version ${version} of the projection ${name} belongs to another instance, or its last transaction was rolled back`)
  }
}
