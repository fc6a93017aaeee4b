/**
 * The replicated state of one group, as a pure state machine. Its generation goes up whenever a partition gets a new
 * owner, or events are replayed. A progress report is ignored if it is for an earlier generation, or if it comes from a
 * member that does not own the partition.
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

interface GroupMember {
  /** `memberId(instance, number)`. */
  readonly id: string
  readonly instance: string
  readonly number: number
  /** The consumer's name. */
  readonly consumer: string
}

export function memberId(instance: string, number: number): string {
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

const membersShape = list(record<Omit<GroupMember, 'id'>>({ instance: text(), number: u53, consumer: text() }), 16)

/** A read-only view of a group's state. It is not a copy, so it changes when a command is applied. */
export interface GroupView {
  readonly name: string
  readonly definition: Required<GroupDefinition>
  readonly generation: number
  /** The members by id, in the order in which they joined. */
  readonly members: ReadonlyMap<string, GroupMember>
  /** The owner of each partition, as a member id, indexed by partition. */
  readonly owners: readonly (string | undefined)[]
  /** How many events are parked, or were replayed and have not been settled since. `parkedMax` limits this number. */
  readonly setAside: number
  partition(partition: number): PartitionView
  /** Yields every parked event of the group, in no particular order. */
  parked(): Iterable<Parked & { readonly position: number; readonly partition: number }>
}

export class GroupState implements GroupView {
  readonly name: string
  readonly start: number
  generation = 0
  setAside = 0
  members = new Map<string, GroupMember>()
  owners: readonly (string | undefined)[]
  /** True if anything except the partitions has changed since the group was last written. */
  isChanged = true
  #parts: DefinitionParts
  #definition: Required<GroupDefinition>
  readonly #partitions: (PartitionState | undefined)[]
  readonly #unreported: PartitionState
  readonly #changed = new Set<number>()

  constructor(name: string, parts: DefinitionParts, start: number) {
    this.name = name
    this.start = start
    this.#parts = parts
    this.#definition = wholeDefinition(parts)
    this.owners = Array.from({ length: this.#definition.partitions }, () => undefined)
    this.#partitions = Array.from({ length: this.#definition.partitions }, () => undefined)
    this.#unreported = new PartitionState(start)
  }

  get definition(): Required<GroupDefinition> {
    return this.#definition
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
    this.#parts = parts
    this.#definition = wholeDefinition(parts)
    this.isChanged = true
  }

  join(member: GroupMember): void {
    if (this.members.has(member.id)) return
    this.members.set(member.id, member)
    this.isChanged = true
    this.#assign()
  }

  /** Removes the members with these ids, and returns how many were removed. */
  leave(ids: readonly string[]): number {
    const gone = ids.filter((id) => this.members.delete(id)).length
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
    const { attemptsMax, parkedMax } = this.#definition
    const refused: number[] = []
    for (const part of parts) {
      if (
        part.partition >= this.owners.length ||
        /* @fault acknowledgement-of-another-member */ this.owners[part.partition] !== memberId(instance, part.number)
      ) {
        refused.push(part.partition)
        continue
      }
      const state = this.#writable(part.partition)
      const { setAside } = state
      const others = this.setAside - setAside
      const hasRoom = (): boolean => others + state.setAside < parkedMax
      if (!state.settle(part, { generation: this.generation, attemptsMax, hasRoom })) refused.push(part.partition)
      this.setAside += state.setAside - setAside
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
      for (const position of found) state.reopen(position, this.generation + 1)
      state.order()
      this.#changed.add(partition)
      replayed += found.length
    }
    if (replayed > 0) this.#newGeneration()
    return replayed
  }

  #assign(): void {
    const owners = assign(this.owners, [...this.members.keys()])
    if (owners.every((owner, partition) => owner === this.owners[partition])) return
    this.owners = owners
    // @fault generation-stays-when-a-partition-moves
    this.#newGeneration()
  }

  #newGeneration(): void {
    this.generation++
    this.isChanged = true
    // Resume the stopped partitions. A partition stops at an event if there is no room to park that event. The event is
    // delivered again in the new generation, and may be acknowledged this time.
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
    const places = new Map([...this.members.keys()].map((id, at) => [id, at + 1]))
    return encodeCell((writer) => {
      definitionShape.write(writer, this.#parts)
      writer.u53(this.start).u53(this.generation)
      membersShape.write(writer, [...this.members.values()])
      for (const owner of this.owners) writer.u16(owner === undefined ? 0 : places.get(owner)!)
    })
  }

  /** Throws a ReadSideError if the bytes cannot be decoded. */
  static decode(name: string, bytes: Bytes): GroupState {
    return decodeCell(`group/${name}`, bytes, (reader) => {
      const state = new GroupState(name, definitionShape.read(reader), reader.u53())
      state.generation = reader.u53()
      const members = membersShape.read(reader).map((member) => ({ ...member, id: memberId(member.instance, member.number) }))
      for (const member of members) state.members.set(member.id, member)
      state.owners = state.owners.map(() => members[reader.u16() - 1]?.id)
      state.isChanged = false
      return state
    })
  }

  /** Restores the saved state of a partition. Called when the node starts. */
  loadPartition(partition: number, state: PartitionState): void {
    this.#partitions[partition] = state
    this.setAside += state.setAside
  }

  loadParked(partition: number, position: number, parked: Parked): void {
    const state = (this.#partitions[partition] ??= new PartitionState(this.start))
    state.parked.set(position, parked)
    this.setAside++
  }
}
