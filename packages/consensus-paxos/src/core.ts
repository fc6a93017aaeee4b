import type { CoreParts, Learner, ReadRounds, Role, SlotWindow } from '@synod/consensus/core-parts'
import type { Bytes, NodeId, RandomState } from '@synod/codec'
import type { Index } from '@synod/log'
import type { Acceptor } from './acceptor.ts'
import type { PaxosMessage } from './messages.ts'
import type { Settings } from './settings.ts'

/** The objects that all parts of the core share. */
export interface Core extends CoreParts<PaxosMessage, Settings> {
  readonly random: RandomState
  readonly window: SlotWindow
  readonly acceptor: Acceptor
  readonly learner: Learner
  readonly reads: ReadRounds
}

/** The parts of the core that differ between the two modes. */
export interface Mode {
  onFirstTick(): void
  onTick(): void
  onMessage(from: NodeId, message: PaxosMessage): void
  onOffer(id: number, entry: Bytes): void
  onBarrier(id: number): void
  onStepDown(): void
  onLearned(index: Index, entry: Bytes): void
  /** Called at the end of every step, and after each message from the node to itself. */
  afterInput(): void
  role(): Role
}
