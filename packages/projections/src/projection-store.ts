/**
 * The port for the database in which a projection keeps its rows. The rows and the checkpoint are saved in one
 * transaction. A lease ensures that only one instance of a projection writes at a time. An instance that has lost its
 * lease during a pause cannot change anything.
 */

/** Identifies one version of a projection. Each version has its own rows, checkpoint and lease. */
export interface ProjectionVersion {
  readonly name: string
  readonly version: number
}

/** A projection's saved progress. */
export interface SavedPosition {
  readonly position: bigint
  /** The checkpoint, as text, from which a subscription resumes. Undefined until the first save. */
  readonly checkpoint: string | undefined
}

export interface VersionState {
  readonly version: number
  readonly position: bigint
  /**
   * True once this version has caught up. The first version of a projection is live from the start. Readers use the
   * newest live version.
   */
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
   * Runs `write`, saves the position and renews the lease, all in one transaction. If `hasCaughtUp` is true, this
   * version becomes live, unless another live version is further ahead in the same log. (In a checkpoint, the part
   * after the `@` identifies the log.)
   *
   * If `save` rejects, the transaction was normally rolled back. The exception is a COMMIT that got no answer, for
   * example because the connection was lost. That transaction may have been committed.
   * @throws LeaseLostError, and whatever `write` throws
   */
  save(next: SavedPosition, hasCaughtUp: boolean, write: (db: Db) => Promise<void>): Promise<void>
  /** @throws LeaseLostError */
  renew(): Promise<void>
  /**
   * Releases the lease, so that another instance can take over immediately. Has no effect if the lease has already been
   * lost.
   */
  release(): Promise<void>
}

export interface ProjectionStore<Db> {
  /**
   * Acquires the lease for a version, or returns undefined if another instance holds it. The first version of a
   * projection becomes live immediately.
   */
  acquire(options: LeaseOptions<Db>): Promise<ProjectionLease<Db> | undefined>
  /** Returns all versions that were ever acquired, the newest first. */
  versions(name: string): Promise<readonly VersionState[]>
}

/**
 * Thrown if another instance has taken over the lease, or if the last transaction appeared to succeed but was in fact
 * rolled back.
 */
export class LeaseLostError extends Error {
  override readonly name = 'LeaseLostError'

  constructor({ name, version }: ProjectionVersion) {
    super(`version ${version} of the projection ${name} belongs to another instance, or its last transaction was rolled back`)
  }
}
