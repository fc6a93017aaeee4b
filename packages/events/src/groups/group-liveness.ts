/**
 * Finds out which nodes with consumers are alive. Each such node proposes a heartbeat every few seconds. A node
 * proposes to expire another node when it has applied no heartbeat from that node for `groupMemberSilenceMs`, measured
 * by its own monotonic clock. The proposal names the last known heartbeat. The machine refuses the proposal if a later
 * heartbeat was decided. So a node that lags behind cannot expire a live node, and the verdict does not depend on any
 * clock.
 *
 * After a restart, a node immediately proposes to expire its earlier instance.
 *
 * A node whose own heartbeats are not answered ends its consumers with an error, so that they can move to another node.
 */
import type { Scheduler } from '@synod/scheduler'
import type { EventLimits } from '../limits/event-limits.ts'
import type { GroupCommand } from './group-command.ts'
import type { GroupsView } from './group-part.ts'

export interface GroupLivenessOptions {
  readonly instance: string
  /** The name of the node, which stays the same when it is restarted. Empty if it has none. */
  readonly node: string
  readonly groups: GroupsView
  readonly scheduler: Scheduler
  readonly limits: Pick<EventLimits, 'groupHeartbeatMs' | 'groupMemberSilenceMs'>
  /** Rejects if the outcome is unknown. */
  readonly propose: (command: GroupCommand) => Promise<unknown>
  /** Called when no heartbeat of this node has been decided for too long. */
  readonly onSilent: () => void
  /** Called whenever the other nodes are checked, as long as there are consumers anywhere. */
  readonly onLook: (now: number) => void
}

export class GroupLiveness {
  readonly #options: GroupLivenessOptions
  /** The last known heartbeat of each instance, and when it was first seen. */
  readonly #heard = new Map<string, { readonly seen: number; readonly at: number }>()
  readonly #stopListening: () => void
  #isBeating = false
  #beatenAt: number | undefined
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

  /** While there are no consumers anywhere, a store needs no timer. */
  #arm(): void {
    const { scheduler, groups, limits } = this.#options
    if (this.#isStopped || this.#cancelTimer !== undefined || groups.instances().size === 0) return
    this.#cancelTimer = scheduler.at(scheduler.now() + limits.groupHeartbeatMs, () => {
      this.#cancelTimer = undefined
      this.#beat()
      this.#expireOthers()
      this.#arm()
    })
  }

  #beat(): void {
    const { instance, groups, scheduler, limits, onSilent } = this.#options
    if (!groups.instances().has(instance)) {
      this.#beatenAt = undefined
      return
    }
    const now = scheduler.now()
    this.#beatenAt ??= now
    if (now - this.#beatenAt > limits.groupMemberSilenceMs) {
      this.#beatenAt = now
      onSilent()
    }
    if (!this.#isBeating) void this.#propose()
  }

  async #propose(): Promise<void> {
    const { instance, propose, scheduler } = this.#options
    this.#isBeating = true
    try {
      await propose({ kind: 'heartbeat', instance })
      this.#beatenAt = scheduler.now()
    } catch {
      // The next heartbeat is due soon. If none succeeds for a long time, `onSilent` is called.
    } finally {
      this.#isBeating = false
    }
  }

  #expireOthers(): void {
    if (this.#isStopped) return
    const { instance: self, node: ownNode, groups, scheduler, limits, propose, onLook } = this.#options
    const now = scheduler.now()
    onLook(now)
    const instances = groups.instances()
    for (const instance of this.#heard.keys()) if (!instances.has(instance)) this.#heard.delete(instance)
    for (const [instance, { seen, node }] of instances) {
      const heard = this.#heard.get(instance)
      const wasThisNode = node !== '' && node === ownNode
      if (heard?.seen !== seen) this.#heard.set(instance, { seen, at: now })
      if (instance === self) continue
      const isSilent = heard?.seen === seen && now - heard.at >= limits.groupMemberSilenceMs
      if (isSilent || wasThisNode) {
        this.#heard.set(instance, { seen, at: now })
        // If there is no answer, the command is proposed again after another period of silence. The other nodes do the
        // same.
        void propose({ kind: 'expire', instance, seen }).catch(() => {})
      }
    }
  }
}
