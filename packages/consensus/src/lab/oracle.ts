/**
 * Observes everything that the nodes do, and throws if they break a rule. This class checks the rules that apply to
 * every protocol: each index has only one entry, and a read sees everything that was delivered before the read began.
 * Protocols extend this class with their own rules, without using any of the core's code.
 */
import { type Bytes, bytesToHex, type NodeId } from '@synod/codec'
import type { Index, StoreOperation } from '@synod/log'

export class Oracle<M> {
  /** The decided entries by index, as hexadecimal digits. */
  readonly decided = new Map<Index, string>()
  /** The highest index that any node has delivered in order. */
  deliveredHigh: Index = 0

  /** Returns a copy that checks only the rules that apply to every protocol. */
  fork(): Oracle<M> {
    const copy = new Oracle<M>()
    for (const [index, entry] of this.decided) copy.decided.set(index, entry)
    copy.deliveredHigh = this.deliveredHigh
    return copy
  }

  /** Called when these writes are on the node's disk. */
  onDurable(_node: NodeId, _operations: readonly StoreOperation[]): void {}

  /** Called when the message leaves the node. */
  onRelease(_node: NodeId, _message: M, _to: NodeId): void {}

  onDecide(node: NodeId, index: Index, entry: Bytes): void {
    const hex = bytesToHex(entry)
    const before = this.decided.get(index)
    if (before !== undefined && before !== hex) throw new Error(`${node} decided ${hex} at ${index}, another decided ${before}`)
    this.decided.set(index, hex)
  }

  onReadAt(index: Index, deliveredBefore: Index): void {
    if (index < deliveredBefore) throw new Error(`a read got index ${index}, but began after index ${deliveredBefore} was delivered`)
  }
}
