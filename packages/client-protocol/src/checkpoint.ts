import type { Fingerprinted } from '@synod/event-record'

/**
 * The place after which a subscriber resumes. The subscriber saves it as text, for example `17@5ca1…:1f3a01bc`. The
 * position alone is not enough. If the cluster has been re-created or has lost its last events, new events may reuse
 * the old positions, and the subscriber would skip those events without noticing. So a node also checks `log` and
 * `fingerprint`, if they are present.
 */
export interface Checkpoint extends Fingerprinted {
  readonly position: number
  /** The identity of the log that the position belongs to. */
  readonly log?: string | undefined
}

export function checkpointText({ position, log, fingerprint }: Checkpoint): string {
  return `${position}${log ? `@${log}` : ''}${fingerprint ? `:${fingerprint}` : ''}`
}

/** Returns undefined if the text is not a checkpoint. */
export function parseCheckpoint(text: string): Checkpoint | undefined {
  const [, digits, log, fingerprint] = /^(0|[1-9]\d{0,15})(?:@([0-9a-f]{1,64}))?(?::([0-9a-f]{1,8}))?$/.exec(text) ?? []
  const position = Number(digits)
  return Number.isSafeInteger(position) ? { position, log, fingerprint } : undefined
}
