/**
 * The replicated state of one group, as a pure state machine. Its generation goes up whenever a partition gets a new
 * owner, or events are replayed. A progress report is ignored if it is for an earlier generation, or if it comes from a
 * consumer that does not own the partition.
 *
 * Until its first report, a partition counts as settled up to the group's `start`.
 */
import { firstWhere, list, record, text, u53, type Bytes } from '@synod/codec'
import type { GroupDefinition } from '@synod/event-record'
import { decodeCell, encodeCell } from '../read-side/cells.ts'
import { assign } from './assignment.ts'
import type { PartitionReport } from './group-command.ts'
import { definitionShape, wholeDefinition, type DefinitionParts } from './group-definition.ts'
import { PartitionState, type Parked, type PartitionView } from './partition-state.ts'

interface GroupConsumer {
  /** `consumerId(instance, number)`. */
  readonly id: string
  readonly instance: string
  readonly number: number
  readonly name: string
}

export function consumerId(instance: string, number: number): string {
  return `${instance}/${number}`
}

/**
 * Returns a function that says whether a replay covers a position. It does not use a Set: V8 hashes numbers without a
 * seed, so a client could choose colliding positions that make a Set take quadratic time.
 */
export function replayFilter(positions: readonly number[] | undefined): (position: number) => boolean {
  if (positions === undefined) return () => true
  const sorted = Float64Array.from(positions).sort()
  return (position) => sorted[firstWhere(0, sorted.length, (at) => sorted[at]! >= position)] === position
}

const consumersShape = list(record<Omit<GroupConsumer, 'id'>>({ instance: text(), number: u53, name: text() }), 16)

/** A read-only view of a group's state. It is not a copy, so it changes when a command is applied. */
export interface GroupView {
  readonly name: string
  readonly definition: Required<GroupDefinition>
  readonly generation: number
  /** The consumers by id, in the order in which they joined. */
  readonly consumers: ReadonlyMap<string, GroupConsumer>
  /** The owner of each partition, as a consumer id, indexed by partition. */
  readonly owners: readonly (string | undefined)[]
  /** How many events are parked, or were replayed and have not been settled since. `parkedMax` limits this number. */
  readonly parkedOrReplayed: number
  /** Whether `parts` has the same filter, start and partitioning as the group's current definition. */
  isSame(parts: DefinitionParts): boolean
  partition(partition: number): PartitionView
  /** Yields every parked event of the group, in no particular order. */
  parked(): Iterable<Parked & { readonly position: number; readonly partition: number }>
}

export class GroupState implements GroupView {
  readonly name: string
  readonly start: number
  definition: Required<GroupDefinition>
  generation = 0
  parkedOrReplayed = 0
  consumers = new Map<string, GroupConsumer>()
  owners: readonly (string | undefined)[]
  /** True if anything except the partitions has changed since the group was last written. */
  isChanged = true
  #parts: DefinitionParts
  readonly #partitions: (PartitionState | undefined)[]
  readonly #unreported: PartitionState
  readonly #changed = new Set<number>()

  constructor(name: string, parts: DefinitionParts, start: number) {
    this.name = name
    this.start = start
    this.#parts = parts
    this.definition = wholeDefinition(parts)
    this.owners = Array.from({ length: this.definition.partitions }, () => undefined)
    this.#partitions = Array.from({ length: this.definition.partitions }, () => undefined)
    this.#unreported = new PartitionState(start)
  }

  partition(partition: number): PartitionView {
    return this.#partitions[partition] ?? this.#unreported
  }

  *parked(): ReturnType<GroupView['parked']> {
    for (const [partition, { parked }] of this.partitions()) for (const [position, event] of parked) yield { ...event, position, partition }
  }

  /** The partitions for which a report has been received. */
  *partitions(): Iterable<readonly [number, PartitionState]> {
    for (const [partition, state] of this.#partitions.entries()) if (state !== undefined) yield [partition, state]
  }

  /** The partitions whose state has changed since the last call. */
  *takeChanged(): Iterable<readonly [number, PartitionState]> {
    for (const partition of this.#changed) {
      const state = this.#partitions[partition]
      if (state !== undefined) yield [partition, state]
    }
    this.#changed.clear()
  }

  isSame(parts: DefinitionParts): boolean {
    return parts.fixed === this.#parts.fixed
  }

  change(parts: DefinitionParts): void {
    const { attemptsMax } = this.definition
    this.#parts = parts
    this.definition = wholeDefinition(parts)
    this.isChanged = true
    if (this.definition.attemptsMax > attemptsMax) this.#resumeStopped()
  }

  join(consumer: GroupConsumer): void {
    this.consumers.set(consumer.id, consumer)
    this.isChanged = true
    this.#assign()
  }

  /** Removes the consumers with these ids, and returns how many were removed. */
  leave(ids: readonly string[]): number {
    const gone = ids.filter((id) => this.consumers.delete(id)).length
    if (gone === 0) return 0
    this.isChanged = true
    this.#assign()
    return gone
  }

  /**
   * Applies the progress reports from an instance. Returns the partitions whose reports were refused. A refused report
   * changes nothing.
   */
  settle(instance: string, parts: readonly PartitionReport[]): readonly number[] {
    const { attemptsMax, parkedMax } = this.definition
    const refused: number[] = []
    for (const part of parts) {
      if (
        part.partition >= this.owners.length ||
        /* @fault acknowledgement-of-another-consumer */ this.owners[part.partition] !== consumerId(instance, part.number)
      ) {
        refused.push(part.partition)
        continue
      }
      const state = this.#writable(part.partition)
      const { parkedOrReplayed } = state
      const others = this.parkedOrReplayed - parkedOrReplayed
      const hasRoom = (): boolean => others + state.parkedOrReplayed < parkedMax
      if (!state.settle(part, { generation: this.generation, attemptsMax, hasRoom })) refused.push(part.partition)
      this.parkedOrReplayed += state.parkedOrReplayed - parkedOrReplayed
    }
    return refused
  }

  /**
   * Replays the parked events at `positions`, or all parked events if `positions` is undefined. Returns how many events
   * were replayed.
   */
  replay(positions: readonly number[] | undefined): number {
    const isWanted = replayFilter(positions)
    let replayed = 0
    for (const [partition, state] of this.partitions()) {
      const found = [...state.parked.keys()].filter(isWanted)
      if (found.length === 0) continue
      state.replay(found, this.generation + 1)
      this.#changed.add(partition)
      replayed += found.length
    }
    if (replayed > 0) this.#newGeneration()
    return replayed
  }

  #assign(): void {
    const owners = assign(this.owners, [...this.consumers.keys()])
    if (owners.every((owner, partition) => owner === this.owners[partition])) return
    this.owners = owners
    // @fault generation-stays-when-a-partition-moves
    this.#newGeneration()
  }

  #newGeneration(): void {
    this.generation++
    this.isChanged = true
    this.#resumeStopped()
  }

  /**
   * Resumes the partitions that stopped because there was no room to park an event. The event is delivered again if it
   * has attempts left. Otherwise, its partition tries again to park it.
   */
  #resumeStopped(): void {
    for (const [partition, state] of this.partitions()) {
      if (state.stoppedAt === 0) continue
      state.stoppedAt = 0
      this.#changed.add(partition)
    }
  }

  #writable(partition: number): PartitionState {
    this.#changed.add(partition)
    return (this.#partitions[partition] ??= new PartitionState(this.start))
  }

  /** Encodes everything but the partitions. */
  encode(): Bytes {
    const ownerNumbers = new Map([...this.consumers.keys()].map((id, at) => [id, at + 1]))
    return encodeCell((writer) => {
      definitionShape.write(writer, this.#parts)
      writer.u53(this.start).u53(this.generation)
      consumersShape.write(writer, [...this.consumers.values()])
      for (const owner of this.owners) writer.u16(owner === undefined ? 0 : ownerNumbers.get(owner)!)
    })
  }

  /** Throws a ReadSideError if the bytes cannot be decoded. */
  static decode(name: string, bytes: Bytes): GroupState {
    return decodeCell(`group/${name}`, bytes, (reader) => {
      const state = new GroupState(name, definitionShape.read(reader), reader.u53())
      state.generation = reader.u53()
      const consumers = consumersShape.read(reader).map((consumer) => ({ ...consumer, id: consumerId(consumer.instance, consumer.number) }))
      for (const consumer of consumers) state.consumers.set(consumer.id, consumer)
      state.owners = state.owners.map(() => consumers[reader.u16() - 1]?.id)
      state.isChanged = false
      return state
    })
  }

  /** Restores the saved state of a partition. Called when the node starts. */
  loadPartition(partition: number, state: PartitionState): void {
    this.#partitions[partition] = state
    this.parkedOrReplayed += state.parkedOrReplayed
  }

  loadParked(partition: number, position: number, parked: Parked): void {
    const state = (this.#partitions[partition] ??= new PartitionState(this.start))
    state.parked.set(position, parked)
    this.parkedOrReplayed++
  }
}
