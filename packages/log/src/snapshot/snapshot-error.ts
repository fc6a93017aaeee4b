import { recogniseByName } from '@synod/codec'

export class SnapshotError extends Error {
  static {
    recogniseByName(this, 'SnapshotError')
  }

  readonly code:
    /** No peer has sent the next part for a long time. The installed parts are kept: start the installation again. */
    | 'unavailable'
    /** A page does not have the hash that the manifest gives, or cannot be decoded. */
    | 'damaged'
    | 'wrong_cluster'
    | 'unknown_version'
    /** The snapshot is too old for this node's log: the node has reclaimed slots that the snapshot requires. */
    | 'outdated'
  constructor(code: SnapshotError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'SnapshotError'
    this.code = code
  }
}
