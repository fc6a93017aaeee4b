/**
 * Tracks which of the nodes that have consumers are alive. Each such node proposes a heartbeat every few seconds. If
 * node A has applied no heartbeat from node B for `groupNodeSilenceMs`, measured on A's monotonic clock, A proposes
 * to expire B. The proposal names the last heartbeat that A knows of. The state machine refuses the proposal if a later
 * heartbeat was decided. So a node that lags behind cannot expire a live node, and the verdict does not depend on any
 * clock.
 *
 * After a restart, a node immediately proposes to expire its earlier instance.
 *
 * If a node's own heartbeats go unanswered, it ends its consumers with an error, so that they can move to another node.
 */
import type { Scheduler } from '@synod/scheduler'
import type { EventLimits } from '../limits/event-limits.ts'
import type { GroupCommand } from './group-command.ts'
import type { GroupsView } from './group-part.ts'

interface GroupLivenessOptions {
  readonly instance: string
  /** The node's name, which stays the same across restarts. Empty if the node has no name. */
  readonly node: string
  readonly groups: GroupsView
  readonly scheduler: Scheduler
  readonly limits: Pick<EventLimits, 'groupHeartbeatMs' | 'groupNodeSilenceMs'>
  /** Proposes a command to the log. Rejects if the outcome is unknown. */
  readonly propose: (command: GroupCommand) => Promise<unknown>
  /** Called when none of this node's heartbeats has been decided for more than `groupNodeSilenceMs`. */
  readonly onSilent: () => void
  /** Called at each periodic check of the other nodes. These checks only run while some node has consumers. */
  readonly onCheck: (now: number) => void
}

export class GroupLiveness {
  readonly #options: GroupLivenessOptions
  /** The last known heartbeat of each instance, and when this node first saw that heartbeat. */
  readonly #heard = new Map<string, { readonly seen: number; readonly at: number }>()
  readonly #stopListening: () => void
  #isSending = false
  #lastHeartbeatAt: number | undefined
  #cancelTimer: (() => void) | undefined
  #isStopped = false

  constructor(options: GroupLivenessOptions) {
    this.#options = options
    this.#stopListening = options.groups.listen(() => this.#arm())
    if (options.groups.instances().size > 0) options.scheduler.defer(() => this.#expireOthers())
    this.#arm()
  }

  stop(): void {
    this.#isStopped = true
    this.#stopListening()
    this.#cancelTimer?.()
  }

  /** Sets the timer for the next heartbeat and check. No timer is needed while no node has consumers. */
  #arm(): void {
    const { scheduler, groups, limits } = this.#options
    if (this.#isStopped || this.#cancelTimer !== undefined || groups.instances().size === 0) return
    this.#cancelTimer = scheduler.at(scheduler.now() + limits.groupHeartbeatMs, () => {
      this.#cancelTimer = undefined
      this.#sendHeartbeat()
      this.#expireOthers()
      this.#arm()
    })
  }

  #sendHeartbeat(): void {
    const { instance, groups, scheduler, limits, onSilent } = this.#options
    if (!groups.instances().has(instance)) {
      this.#lastHeartbeatAt = undefined
      return
    }
    const now = scheduler.now()
    this.#lastHeartbeatAt ??= now
    if (now - this.#lastHeartbeatAt > limits.groupNodeSilenceMs) {
      this.#lastHeartbeatAt = now
      onSilent()
    }
    if (!this.#isSending) void this.#propose()
  }

  async #propose(): Promise<void> {
    const { instance, propose, scheduler } = this.#options
    this.#isSending = true
    try {
      await propose({ kind: 'heartbeat', instance })
      this.#lastHeartbeatAt = scheduler.now()
    } catch {
      // Ignore the failure, because the next heartbeat is due soon. If no heartbeat succeeds for a long time,
      // `onSilent` is called.
    } finally {
      this.#isSending = false
    }
  }

  #expireOthers(): void {
    if (this.#isStopped) return
    const { instance: self, node: ownNode, groups, scheduler, limits, propose, onCheck } = this.#options
    const now = scheduler.now()
    onCheck(now)
    const instances = groups.instances()
    for (const instance of this.#heard.keys()) if (!instances.has(instance)) this.#heard.delete(instance)
    for (const [instance, { seen, node }] of instances) {
      const heard = this.#heard.get(instance)
      const wasThisNode = node !== '' && node === ownNode
      if (heard?.seen !== seen) this.#heard.set(instance, { seen, at: now })
      if (instance === self) continue
      const isSilent = heard?.seen === seen && now - heard.at >= limits.groupNodeSilenceMs
      if (isSilent || wasThisNode) {
        this.#heard.set(instance, { seen, at: now })
        // A failure can be ignored, because this node repeats the proposal after another `groupNodeSilenceMs`, or at
        // the next check if the instance is an earlier run of this node. Other nodes make the same proposal too.
        void propose({ kind: 'expire', instance, seen }).catch(() => {})
      }
    }
  }
}
