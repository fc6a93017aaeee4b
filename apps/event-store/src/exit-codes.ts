/**
 * The exit codes of all programs (docs/command-line.md). The supervisor does not restart a node that exited with 78.
 */
export const exitCodes = {
  ok: 0,
  failure: 1,
  /** An option, argument or command does not exist or makes no sense. */
  usage: 2,
  /**
   * A conflict, such as a wrong expected revision, a failed condition, or event ids that are already in use. Nothing
   * was written.
   */
  conflict: 3,
  /** The stream or group does not exist. */
  notFound: 4,
  /** No node answered before the timeout, or all were too busy (EX_UNAVAILABLE). Try again. */
  unavailable: 69,
  /**
   * An invariant was broken, or the store failed, at the start or later (EX_SOFTWARE). Start the node again. Damaged
   * data also gives this code, because a restart repairs some damage. So does a refused Postgres login, because a later
   * one may succeed.
   */
  nodeFailed: 70,
  /** The nodes do not know who you are, or you lack a right (EX_NOPERM). */
  noPermission: 77,
  /** The node refuses its configuration, its store or one of its packages (EX_CONFIG). A restart does not help. */
  nodeRefused: 78,
  /** Interrupted with Ctrl-C. Other signals give 128 plus their number, as in shells. */
  interrupted: 130,
} as const
