import type { NodeId } from '@synod/codec'
import type { Split } from './epochs/other-epochs.ts'
import type { LogStatus } from './ordered-log.ts'
import type { LogParts } from './log-parts.ts'

/** The grace period for an election. Callers are only told that there is no quorum after this much time has passed. */
const graceMs = 3000
/** A node counts as behind if more than this many decided slots are still waiting to be applied. */
const behindSlots = 256

/** Returns the message for a log that has split into two branches. It tells the operator what decision to make. */
function splitText(self: NodeId, { members, isOurs, isChosen }: Split, isAvailable: boolean): string {
  const others = members.join(' and ')
  const discarded = isOurs ? [self] : members
  const commands = discarded.map((id) => `synod members replace ${id}`).join('; ')
  const advice = `stop ${discarded.join(' and ')}, and start ${discarded.length === 1 ? 'it' : 'each'} with an empty database and journal folder to copy the log again (${commands})`
  if (isOurs)
    return `the epoch that ${self} ended by force continues at ${others}, so ${self} accepts no appends: the log is split, and one branch has to be discarded. To keep what ${others} acknowledged, ${advice}. To keep what ${self} has instead, stop ${others}`
  if (isAvailable)
    return `an epoch that continues here was ended by force at ${others}, which has events of its own: the log is split, and one branch has to be discarded. To keep what was acknowledged here, ${advice}`
  if (isChosen)
    return `${self} has no quorum, and ${others} did not follow when an epoch was ended by force: the log is split. Keep the store of ${self}, and stop ${others}. Then start the missing members, or end this epoch by force too. Start only members of the current epoch, because the abandoned nodes could regain their old quorum`
  return `an epoch was ended by force at ${others} without ${self}, so ${self} serves no requests. It may have the only copy of some acknowledged events: look for them with synod compare, and save those that you need. Then give ${self} an empty database and journal folder, start it, and add it to the cluster again (synod members add ${self})`
}

/** The reason that an unavailable node gives if it does not know of a more specific one. */
export const noQuorumReason = 'this node cannot reach a quorum of the cluster'

/** Returns the message for two nodes whose histories differ, while no majority shares either history. */
function disagreementText(difference: string | undefined): string | undefined {
  return (
    difference &&
    `${difference}, so they ignore each other. Decide which node is wrong (synod compare shows the first difference), and stop it before you start another member. Otherwise, that member could adopt the wrong history`
  )
}

/** Determines whether this node can serve in the running epoch, and if not, why. */
export class Health {
  readonly #parts: LogParts
  readonly #undecided: () => string | undefined
  readonly #openedAt: number
  /**
   * The time at which the epoch lost its quorum, as far as this node can tell. Infinity while the epoch has a quorum.
   * The initial value is -Infinity, so a node that has just started reports itself as unavailable immediately.
   * Otherwise, it would count as ready before it has reached any peer.
   */
  #unavailableSince = -Infinity

  /** `undecided` describes how this node's history differs from a peer's, while no majority shares either of them. */
  constructor(parts: LogParts, undecided: () => string | undefined) {
    this.#parts = parts
    this.#undecided = undecided
    this.#openedAt = parts.scheduler.now()
  }

  onStatus(): void {
    const { epochs, scheduler } = this.#parts
    if (epochs.running.loglet.status().available) this.#unavailableSince = Infinity
    else if (this.#unavailableSince === Infinity) this.#unavailableSince = scheduler.now()
  }

  current(): Pick<LogStatus, 'state' | 'why' | 'split'> {
    const { self, epochs } = this.#parts
    const { split } = epochs
    if (split === undefined) return this.#epochStatus()
    const text = splitText(self, split, epochs.running.loglet.status().available)
    const found = this.#epochStatus()
    return split.isOurs || found.state === 'unavailable' ? { state: 'unavailable', why: text, split: text } : { ...found, split: text }
  }

  #epochStatus(): Pick<LogStatus, 'state' | 'why'> {
    const { epochs, scheduler, state, diverged, setBack } = this.#parts
    const { record, loglet, isFollowed } = epochs.running
    const { available, why, decidedHigh } = loglet.status()
    if (isFollowed && (diverged !== undefined || setBack !== undefined))
      return { state: diverged === undefined ? 'recovering' : 'diverged', ...(why !== undefined && { why }) }
    if (!available && scheduler.now() - this.#unavailableSince >= graceMs)
      return { state: 'unavailable', why: disagreementText(this.#undecided()) ?? why ?? noQuorumReason }
    const behind = record.base + decidedHigh - state.slot
    return behind > behindSlots
      ? { state: 'catchingUp', why: `${behind} decided slots have not been applied here yet` }
      : { state: 'serving' }
  }

  /** Whether this node has been open long enough for an election to have finished. */
  get hadTimeToElect(): boolean {
    return this.#parts.scheduler.now() - this.#openedAt >= graceMs
  }
}
