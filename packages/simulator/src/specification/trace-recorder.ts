/**
 * Records the steps of consensus cores in the terms of the specification. The recorder wraps a protocol, so it works in
 * any runtime, with real or simulated disks. Promises and votes are recorded when the core learns that they are
 * durable, in the order in which the core emitted them. If a node crashes while writes are pending, only the writes
 * that reached the disk are recorded.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import type { Effect, Protocol, ProtocolDefinition, ProtocolOptions, Token } from '@synod/consensus'
import type { PaxosMessage } from '@synod/consensus-paxos'
import type { Index, RecoveredEpoch, StoreOperation } from '@synod/log'
import {
  eventOfDecision,
  eventOfRestart,
  eventsOfMessage,
  eventsOfWrite,
  prefixOfMessage,
  type SpecificationEvent,
} from './specification-event.ts'

interface OutstandingWrite {
  readonly token: Token
  readonly operations: readonly StoreOperation[]
  /** The specification events for this write, and for the messages that cannot be sent until it is durable. */
  readonly events: SpecificationEvent[]
}

export class TraceRecorder {
  readonly trace: SpecificationEvent[] = []
  readonly #outstanding = new Map<NodeId, OutstandingWrite[]>()
  readonly #starts = new Map<NodeId, number>()
  /** The last decided prefix that each node reported. A report is added to the trace only if the prefix has grown. */
  readonly #prefixes = new Map<NodeId, Index>()

  /** Returns the same protocol, with its steps recorded. Use one recorder for each cluster. */
  watch(definition: ProtocolDefinition<PaxosMessage>): ProtocolDefinition<PaxosMessage> {
    return { ...definition, open: (options) => this.#open(definition, options) }
  }

  #open(definition: ProtocolDefinition<PaxosMessage>, options: ProtocolOptions): Protocol<PaxosMessage> {
    const { self, members, recovered } = options
    const writes = this.#outstanding.get(self) ?? []
    for (const { events } of writes.slice(0, survivors(writes, recovered))) this.trace.push(...events)
    this.#outstanding.set(self, [])
    const start = (this.#starts.get(self) ?? 0) + 1
    this.#starts.set(self, start)
    this.#prefixes.set(self, 0)
    this.trace.push(eventOfRestart(self, recovered, members))
    const core = definition.open(options)
    return {
      step: (input) => {
        const isCurrent = this.#starts.get(self) === start
        if (isCurrent && input.kind === 'durable') this.#onDurable(self, input.token)
        const effects = core.step(input)
        if (isCurrent) for (const effect of effects) this.#onEffect(self, effect, members)
        return effects
      },
      // The steps of a copy are not recorded, because they are not part of the run.
      fork: () => core.fork(),
      digest: (rename) => core.digest(rename),
      get decidedHigh() {
        return core.decidedHigh
      },
      codec: core.codec,
    }
  }

  /** Records that the node's state machine has applied this slot. */
  onApplied(node: NodeId, index: Index): void {
    this.trace.push({ kind: 'applied', node, index })
  }

  #onDurable(node: NodeId, token: Token): void {
    const writes = this.#outstanding.get(node)!
    while (writes[0] !== undefined && writes[0].token <= token) this.trace.push(...writes.shift()!.events)
  }

  #onEffect(node: NodeId, effect: Effect<PaxosMessage>, members: readonly NodeId[]): void {
    const writes = this.#outstanding.get(node)!
    if (effect.kind === 'persist') {
      const { token, operations } = effect
      writes.push({ token, operations, events: eventsOfWrite(node, operations, members) })
    } else if (effect.kind === 'send') {
      const events = effect.reveals === 'nothing' ? this.trace : (writes.at(-1)?.events ?? this.trace)
      events.push(...eventsOfMessage(node, effect.message))
      this.#onPrefix(node, prefixOfMessage(effect.message))
    } else if (effect.kind === 'decide') {
      this.trace.push(eventOfDecision(node, effect))
    }
  }

  /** Records the decided prefix that a message reports. Such a report does not wait for a write. */
  #onPrefix(node: NodeId, through: Index): void {
    if (through <= (this.#prefixes.get(node) ?? 0)) return
    this.#prefixes.set(node, through)
    this.trace.push({ kind: 'saysDecided', node, through })
  }
}

/**
 * Returns how many of these writes reached the disk before a crash. A crash loses only the most recent writes. So the
 * result is the largest n for which the disk matches the combined effect of the first n writes. The comparison covers
 * slots and promises as well as the decided prefix, because many writes leave the prefix unchanged.
 */
function survivors(writes: readonly OutstandingWrite[], recovered: RecoveredEpoch): number {
  for (let count = writes.length; count > 0; count--) {
    const last = new Map<Index | string, StoreOperation>()
    for (const { operations } of writes.slice(0, count)) {
      for (const operation of operations) {
        if (operation.op === 'slot') last.set(operation.index, operation)
        else if (operation.op === 'meta') last.set(operation.key, operation)
        else if (operation.op === 'decidedThrough') last.set('decidedThrough', operation)
      }
    }
    if ([...last.values()].every((operation) => isHeld(operation, recovered))) return count
  }
  return 0
}

/**
 * True if the disk contains the result of this operation. A write to a slot in the decided prefix cannot be checked,
 * because `recovered` does not contain those slots. Such a write may have reached the disk, so the function returns
 * true for it.
 */
function isHeld(operation: StoreOperation, recovered: RecoveredEpoch): boolean {
  const isSame = (left: Bytes | undefined, right: Bytes): boolean => left !== undefined && bytesEqual(left, right)
  if (operation.op === 'meta') return isSame(recovered.meta.get(operation.key), operation.value)
  if (operation.op === 'decidedThrough') return operation.index <= recovered.decidedThrough
  if (operation.op !== 'slot') return true
  const slot = recovered.window.find(({ index }) => index === operation.index)
  if (slot === undefined) return operation.index <= recovered.decidedThrough
  return isSame(slot.header, operation.header) && isSame(slot.entry, operation.entry)
}
