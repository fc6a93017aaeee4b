/** Proposes a group's commands one at a time. If the outcome of a command is unknown, pauses before the next one. */
import { pause, type Scheduler } from '@synod/scheduler'
import { EventStoreError } from '../event-store-error.ts'
import type { GroupCommand, GroupVerdict } from './group-command.ts'

/** A command, with a callback for its verdict, and optionally one that is called if its outcome is unknown. */
export interface Step {
  readonly command: GroupCommand
  readonly onVerdict: (verdict: GroupVerdict) => void
  readonly onUnknown?: () => void
}

interface GroupPumpOptions {
  readonly scheduler: Scheduler
  /** Rejects if the outcome is unknown, or if the command was not carried out. */
  readonly propose: (command: GroupCommand) => Promise<GroupVerdict>
  /** Returns the next command, or undefined if there is nothing to propose. */
  readonly next: () => Step | undefined
  /** Called whenever `propose` rejects, after the step's own `onUnknown`. */
  readonly onUnknown: (error: EventStoreError) => void
}

const restMs = { first: 50, most: 1000 }

/** Returns a function that must be called when there may be something to propose. */
export function groupPump({ scheduler, propose, next, onUnknown }: GroupPumpOptions): () => void {
  let isRunning = false
  const run = async (): Promise<void> => {
    let ms = restMs.first
    for (let step = next(); step !== undefined; step = next()) {
      const outcome = await propose(step.command).catch((error: unknown) => asStoreError(error))
      if (outcome instanceof EventStoreError) {
        step.onUnknown?.()
        onUnknown(outcome)
        await pause(scheduler, ms)
        ms = Math.min(restMs.most, ms * 2)
      } else {
        step.onVerdict(outcome)
        ms = restMs.first
      }
    }
    isRunning = false
  }
  return () => {
    if (isRunning) return
    isRunning = true
    void run()
  }
}

/** Returns the error for a consumer whose node can no longer serve the group. */
export function asStoreError(error: unknown): EventStoreError {
  if (error instanceof EventStoreError) return error
  const message = error instanceof Error ? error.message : String(error)
  return new EventStoreError('unavailable', `this node can no longer serve the group: ${message}. Consume at another node`, {
    cause: error,
  })
}
