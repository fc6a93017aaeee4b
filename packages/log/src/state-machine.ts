/**
 * The StateMachine port: what the log replicates. `apply` depends only on the state and the command, and uses no clock,
 * no randomness and no I/O. So every node has the same state (Schneider, "Implementing Fault-Tolerant Services Using
 * the State Machine Approach", 1990).
 */
import type { Bytes } from '@synod/codec'
import type { Envelope } from './entries/entry.ts'
import type { MachinePeers } from './peers/machine-peers.ts'
import type { Slot } from './slot.ts'
import type { MachineSnapshots } from './snapshot/machine-snapshots.ts'

export interface CommandAt {
  readonly slot: Slot
  /** The index of the command within its slot's batch, counted from 0. */
  readonly index: number
  /** The encoded entry. The command's blobs are views into these bytes. */
  readonly entry: Bytes
}

export interface StateMachine<O> {
  /**
   * The highest version of a command (`Envelope.version`) that this build knows. The log refuses to propose a version
   * that a voter may not know yet. Default 1.
   */
  readonly commandVersion?: number
  /**
   * Gives the machine a way to query the state machines on other nodes. Called once, before `open`. Such queries are
   * meant for data that must not be in the log, and the result of a command must not depend on their answers. A machine
   * that never queries its peers can omit this method.
   */
  connect?(peers: MachinePeers): void
  /**
   * Loads the flushed state, and resolves with the last slot that this state includes. The log continues with the next
   * slot. If a snapshot was not restored completely, this rejects with an error whose `code` is `incomplete`, and the
   * next start of the node continues the restoration.
   */
  open(): Promise<Slot>
  /**
   * Called before these commands are applied. Loads what they need into memory, and waits if too much has been applied
   * but not flushed. Does not change the state. Returns undefined if there is nothing to wait for. Machines that never
   * have to wait can omit this method.
   */
  prefetch?(commands: readonly Envelope[]): Promise<void> | undefined
  /**
   * Applies a command. Must be synchronous and deterministic. Throws if the machine does not know the command's
   * version. The node then halts, because a command must never be skipped.
   */
  apply(command: Envelope, at: CommandAt): O
  /**
   * Called for every slot, after its commands have been applied. Slots without commands are included. `hash` is the
   * hash of the log up to this slot (32 bytes).
   */
  slotApplied(slot: Slot, hash: Bytes): void
  /**
   * Returns the slot up to which the machine has flushed its state to its own storage. The flushed state survives a
   * crash once it is synced.
   */
  flushed(): Slot
  /**
   * Returns the hash that `slotApplied` was given for the flushed slot. The log compares it with its own hash at every
   * start, and so notices a state that was built from different entries. Without this method, such a state goes
   * unnoticed. The method is not called until something has been flushed.
   */
  flushedHash?(): Bytes | undefined
  /**
   * Makes everything that has been flushed so far durable. A machine whose flushes are immediately durable can omit
   * this method.
   */
  sync?(): Promise<void>
  /**
   * Returns false if so much data is waiting to be flushed that new commands must be refused as `busy`. A machine that
   * always accepts commands can omit this method.
   */
  accepting?(): boolean
  /**
   * Snapshots transfer the state to nodes that are too far behind to catch up from the log. If the machine does not
   * support snapshots, this is absent, and an operator has to replace such nodes.
   */
  readonly snapshots?: MachineSnapshots
  /** Flushes and syncs as much as possible before closing. */
  close(): Promise<void>
}
