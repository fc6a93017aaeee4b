/**
 * A checkpoint is a position and the identity of the log that it belongs to. A subscriber saves it as text, for example
 * `17@5f0c…`. The position alone is not enough: if the cluster has been re-created, the new log may already be past
 * that position, and the subscriber would skip events without noticing.
 */
export interface Checkpoint {
  readonly position: number
  /** The identity of the log. If it is absent, a node cannot check that the position belongs to its log. */
  readonly log?: string
}

export function checkpointText(position: number, log: string): string {
  return log === '' ? String(position) : `${position}@${log}`
}

/** Returns undefined if the text is not a checkpoint. */
export function parseCheckpoint(text: string): Checkpoint | undefined {
  const [, digits, log] = /^(0|[1-9]\d{0,15})(?:@([0-9a-f]{1,64}))?$/.exec(text) ?? []
  const position = Number(digits)
  return Number.isSafeInteger(position) ? { position, ...(log !== undefined && { log }) } : undefined
}
