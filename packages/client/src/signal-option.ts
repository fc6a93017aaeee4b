export interface SignalOption {
  /** If the signal aborts, the operation rejects with the signal's reason. A change may still be carried out. */
  readonly signal?: AbortSignal | undefined
}
