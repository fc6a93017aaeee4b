/**
 * The commands of consumer groups, and the state machine's answers. A consumer in a group is identified by (instance,
 * number). An instance is one run of a node: each time the node opens its store, it becomes a new instance with a
 * unique name. A heartbeat covers all consumers of an instance. If a consumer leaves while its node is running, the
 * node proposes `leave`.
 */
import { bool, checked, list, messages, optional, record, u53, type ByteReader, type Bytes, text, hex } from '@synod/codec'
import { kindWriter } from '../machine/command-kinds.ts'
import { definitionShape, type DefinitionParts } from './group-definition.ts'
import { groupFormat, isGroupName } from './group-format.ts'

/** An event that the consumer rejected or did not answer in time, or that has to be parked without being delivered. */
export interface Failure {
  readonly position: number
  /** How many attempts there were, including this one; 0 if no handler was ever started for the event. */
  readonly attempt: number
  /** The name of the event's key (partition-key.ts). */
  readonly key: string
  /** While the event is parked, its stream and revision are used to check whether retention has hidden it. */
  readonly stream: string
  readonly revision: number
  /**
   * True if the event is to be parked regardless of its number of attempts. If false, the event is only parked once it
   * has reached `attemptsMax`.
   */
  readonly parks: boolean
  readonly reason: string
}

/** A consumer's report about one of its partitions. */
export interface PartitionReport {
  readonly number: number
  readonly partition: number
  /**
   * Every event of the partition up to this position is settled, or has been acknowledged by the consumer. Events that
   * are being replayed are an exception.
   */
  readonly through: number
  /**
   * The positions of events that were acknowledged, skipped or hidden since the last report. A position at or before
   * `through` is listed only if its event was replayed, had failed or was parked.
   */
  readonly settled: readonly number[]
  readonly failures: readonly Failure[]
}

export type GroupCommand =
  | { readonly kind: 'put'; readonly group: string; readonly definition: DefinitionParts }
  | { readonly kind: 'delete'; readonly group: string }
  | {
      readonly kind: 'join'
      readonly group: string
      readonly instance: string
      readonly node: string
      readonly number: number
      readonly consumer: string
    }
  | { readonly kind: 'leave'; readonly group: string; readonly instance: string; readonly numbers: readonly number[] }
  | { readonly kind: 'heartbeat'; readonly instance: string }
  /**
   * Removes all consumers of an instance that has gone silent. `seen` is the slot of the instance's last heartbeat, as
   * far as the proposing node knows.
   */
  | { readonly kind: 'expire'; readonly instance: string; readonly seen: number }
  | {
      readonly kind: 'settle'
      readonly group: string
      readonly instance: string
      readonly generation: number
      readonly parts: readonly PartitionReport[]
    }
  /** Without `positions`, all parked events are replayed. */
  | { readonly kind: 'replay'; readonly group: string; readonly positions?: readonly number[] | undefined }

export type GroupVerdict =
  /**
   * `count` is the number of replayed events for `replay`, the number of removed consumers for `expire`, and 0 for
   * other commands.
   */
  | { readonly result: 'done'; readonly generation: number; readonly count: number }
  | { readonly result: 'notFound' }
  /** The group exists, but the fixed part of its definition is different. */
  | { readonly result: 'exists' }
  /** A `put` would exceed the limit on groups, or a `join` the limit on the group's consumers. */
  | { readonly result: 'full' }
  /**
   * Nothing was changed. This is the answer to a `settle` for another generation, and to a `heartbeat` or `expire` for
   * an instance without consumers. It is also the answer to an `expire` that does not name the instance's last
   * heartbeat.
   */
  | { readonly result: 'stale'; readonly generation: number }
  /** The reports were applied, except for the partitions in `refused`, which are unchanged. */
  | { readonly result: 'settled'; readonly generation: number; readonly refused: readonly number[] }

/** The name of an event's key. The name is a shortened hash of the key, in hexadecimal (partition-key.ts). */
export const keyShape = hex(8)

export const positionsShape = list(u53, 8)

const failure = record<Failure>({
  position: u53,
  attempt: u53,
  key: keyShape,
  stream: text(),
  revision: u53,
  parks: bool,
  reason: text(groupFormat.reasonBytesMax),
})
const part = record<PartitionReport>({
  number: u53,
  partition: u53,
  through: u53,
  settled: positionsShape,
  failures: list(failure, 41),
})
const group = checked(text(128), (name) => (isGroupName(name) ? undefined : 'an invalid group name'))
const instance = checked(text(groupFormat.instanceBytesMax), (name) =>
  /^[A-Za-z0-9-]+$/.test(name) ? undefined : 'an invalid instance name',
)

const commands = messages<GroupCommand>('group', {
  put: { group, definition: definitionShape },
  delete: { group },
  join: { group, instance, node: text(groupFormat.nodeBytesMax), number: u53, consumer: text(groupFormat.consumerBytesMax) },
  leave: { group, instance, numbers: list(u53, 8) },
  heartbeat: { instance },
  expire: { instance, seen: u53 },
  settle: { group, instance, generation: u53, parts: list(part, 32) },
  replay: { group, positions: optional(positionsShape) },
})

/** Encodes a command, including its kind (command-kinds.ts). */
export function encodeGroupCommand(command: GroupCommand): Bytes {
  const encoded = commands.encode(command)
  return kindWriter('group', 1 + encoded.length)
    .raw(encoded)
    .finish()
}

/**
 * Decodes a command from the rest of the reader, which must be positioned after the kind (command-kinds.ts). Throws a
 * MalformedError if the command is invalid.
 */
export function readGroupCommand(reader: ByteReader): GroupCommand {
  return commands.decode(reader.raw(reader.remaining))
}
