/**
 * The events of a run, expressed in the terms of the specification. There are two kinds: steps and claims. The steps
 * are the Paxos phases 1a, 1b, 2a and 2b for each slot, as well as learning and applying an entry. A 1b or 2b happens
 * when the acceptor's write is durable, whether or not the message is sent. A claim records either what a node says
 * about its promises, votes and decisions, or what the node has on disk after a restart. A claim does not change the
 * Paxos model, except that a vote which was sent but never written can count as a step (`SlotReplay.compareVote`).
 */
import { ByteReader, type Bytes, bytesToHex, type NodeId } from '@synod/codec'
import type { Effect } from '@synod/consensus'
import { decodeSlotHeader, type Ballot, type PaxosMessage } from '@synod/consensus-paxos'
import type { Index, RecoveredEpoch, StoreOperation } from '@synod/log'
import { hash } from 'node:crypto'
import { sameBallot } from './ballot.ts'

/** A vote that an acceptor reports in phase 1b. `value` is the entry as text (see the function `valueOf` below). */
interface ReportedVote {
  readonly index: Index
  readonly ballot: Ballot
  readonly value: string
}

/**
 * The decisions and votes that a promise reports for the slots that it covers. Slots that are not mentioned are empty.
 */
export interface Report {
  readonly decidedThrough: Index
  readonly decided: readonly { readonly index: Index; readonly value: string }[]
  readonly votes: readonly ReportedVote[]
}

/** A slot above the decided prefix, as it is stored on disk. */
export interface HeldSlot {
  readonly index: Index
  readonly promised: Ballot | undefined
  readonly accepted: Ballot | undefined
  readonly isDecided: boolean
  readonly value: string
}

export type SpecificationEvent =
  /** A prepare request. It covers one slot or, if `scope` is `suffix`, every slot starting at `index`. */
  | { readonly kind: '1a'; readonly ballot: Ballot; readonly scope: 'suffix' | 'slot'; readonly index: Index }
  /**
   * A promise for the slots that the 1a covers. If the promise is written to a slot in which the node has voted before,
   * `report` contains that vote.
   */
  | { readonly kind: '1b'; readonly node: NodeId; readonly ballot: Ballot; readonly index?: Index; readonly report?: Report }
  | { readonly kind: '2a'; readonly ballot: Ballot; readonly index: Index; readonly value: string }
  | { readonly kind: '2b'; readonly node: NodeId; readonly ballot: Ballot; readonly index: Index; readonly value: string }
  | { readonly kind: 'learned'; readonly node: NodeId; readonly index: Index; readonly value: string }
  | { readonly kind: 'applied'; readonly node: NodeId; readonly index: Index }
  /** A promise was sent. */
  | { readonly kind: 'says1b'; readonly node: NodeId; readonly ballot: Ballot; readonly report: Report }
  /** A vote was sent. If the node already knows that the slot is decided, it may vote without writing to disk. */
  | { readonly kind: 'says2b'; readonly node: NodeId; readonly ballot: Ballot; readonly index: Index }
  /** The node reports that every slot up to this one is decided. */
  | { readonly kind: 'saysDecided'; readonly node: NodeId; readonly through: Index }
  /** The node reports that the value proposed under this ballot is decided. */
  | { readonly kind: 'saysChosen'; readonly node: NodeId; readonly ballot: Ballot; readonly index: Index }
  | {
      readonly kind: 'restarts'
      readonly node: NodeId
      /** The promise that covers every slot, or undefined. */
      readonly promised: Ballot | undefined
      readonly decidedThrough: Index
      /** The slots above `decidedThrough`. */
      readonly slots: readonly HeldSlot[]
    }

const wholeBytesMax = 64
const shownBytes = 16

/**
 * Caches the results of `valueOf` for long entries. Most entries occur several times: in a message, in a write and in a
 * decision.
 */
const values = new WeakMap<Bytes, string>()

/** Returns the entry in hexadecimal. A long entry is represented by its first bytes and its hash. */
function valueOf(entry: Bytes): string {
  if (entry.length <= wholeBytesMax) return bytesToHex(entry)
  return values.getOrInsertComputed(entry, () => `${bytesToHex(entry.subarray(0, shownBytes))}…${hash('sha1', entry)}`)
}

/** Returns the specification events for a write. They count as happening when the write becomes durable. */
export function eventsOfWrite(node: NodeId, operations: readonly StoreOperation[], members: readonly NodeId[]): SpecificationEvent[] {
  const events: SpecificationEvent[] = []
  let promised: Ballot | undefined
  for (const operation of operations) {
    if (operation.op === 'meta') promised = readPromise(operation.value, members)
    if (operation.op !== 'slot') continue
    const { index } = operation
    const header = decodeSlotHeader(operation.header, members)
    // A decision that was learned from another node is not a vote.
    if (header.decided) continue
    const value = valueOf(operation.entry)
    if (sameBallot(header.accepted, header.promised)) {
      events.push({ kind: '2b', node, ballot: header.accepted, index, value })
    } else {
      const votes = header.accepted.round === 0 ? [] : [{ index, ballot: header.accepted, value }]
      events.push({ kind: '1b', node, ballot: header.promised, index, report: { decidedThrough: 0, decided: [], votes } })
    }
  }
  // If the write contains a promise that covers every slot, that promise comes before any votes in the same write.
  return promised === undefined ? events : [{ kind: '1b', node, ballot: promised }, ...events]
}

/** Returns the specification events for a message. They count as happening when the message is sent. */
export function eventsOfMessage(node: NodeId, message: PaxosMessage): SpecificationEvent[] {
  switch (message.kind) {
    case 'prepare':
      return [{ kind: '1a', ballot: message.ballot, scope: message.scope, index: message.index }]
    case 'promise': {
      const { ballot, decidedThrough, slots } = message
      const decided = slots.filter((slot) => slot.decided).map(({ index, entry }) => ({ index, value: valueOf(entry) }))
      const votes = slots
        .filter((slot) => !slot.decided)
        .map((slot) => ({ index: slot.index, ballot: slot.ballot, value: valueOf(slot.entry) }))
      return [{ kind: 'says1b', node, ballot, report: { decidedThrough, decided, votes } }]
    }
    case 'accept':
      return message.slots.map(({ index, entry }) => ({ kind: '2a', ballot: message.ballot, index, value: valueOf(entry) }))
    case 'accepted':
      return message.indexes.map((index) => ({ kind: 'says2b', node, ballot: message.ballot, index }))
    case 'chosen':
      return [{ kind: 'saysChosen', node, ballot: message.ballot, index: message.index }]
    case 'decision':
      return [{ kind: 'learned', node, index: message.index, value: valueOf(message.entry) }]
    default:
      return []
  }
}

/** Returns the end of the decided prefix that a message reports, or 0. */
export function prefixOfMessage(message: PaxosMessage): Index {
  if ('decidedThrough' in message) return message.decidedThrough
  return 'commit' in message ? message.commit : 0
}

export function eventOfDecision(node: NodeId, { index, entry }: Extract<Effect<PaxosMessage>, { kind: 'decide' }>): SpecificationEvent {
  return { kind: 'learned', node, index, value: valueOf(entry) }
}

/** Returns the event for the start of a node. The event includes the content of the node's disk. */
export function eventOfRestart(node: NodeId, recovered: RecoveredEpoch, members: readonly NodeId[]): SpecificationEvent {
  const promises = [...recovered.meta.values()].map((value) => readPromise(value, members))
  const some = (ballot: Ballot): Ballot | undefined => (ballot.round === 0 ? undefined : ballot)
  const slots = recovered.window
    .filter(({ index }) => index > recovered.decidedThrough)
    .map(({ index, header, entry }) => {
      const { promised, accepted, decided } = decodeSlotHeader(header, members)
      return { index, promised: some(promised), accepted: some(accepted), isDecided: decided, value: valueOf(entry) }
    })
  return { kind: 'restarts', node, promised: promises[0], decidedThrough: recovered.decidedThrough, slots }
}

/** Reads the promise that covers every slot, as Multi-Paxos stores it: round u53, member u16, boot u53. */
function readPromise(value: Bytes, members: readonly NodeId[]): Ballot {
  const reader = new ByteReader(value)
  const round = reader.u53()
  if (round === 0) throw new Error('a promise without a ballot was stored')
  const member = reader.u16()
  const node = members[member]
  if (node === undefined) throw new Error(`a promise to member ${member} of ${members.length} was stored`)
  const ballot = { round, node, boot: reader.u53() }
  reader.end()
  return ballot
}
