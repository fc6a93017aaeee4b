/**
 * The part of the state machine that handles consumer groups. It holds all groups in memory and applies the commands
 * that change them. It also tracks instances: a node becomes a new instance each time it opens its store
 * (group-command.ts). Changes are written as cells, so that the cost of a flush depends only on what has changed:
 *
 *   group/<name>                                 definition, consumers, owners, generation
 *   group/<name>/p/<partition>                   how far the partition has got
 *   group/<name>/parked/<partition>/<position>   one parked event
 *   group-instance/<instance>                    the name of its node, and the slot of its last heartbeat
 *
 * This part never reads events. The node that delivers an event checks it against the group's filter and determines its
 * partition.
 */
import { record, text, u53 } from '@synod/codec'
import type { CommandAt, Envelope } from '@synod/log'
import type { CommandPart } from '../machine/command-kinds.ts'
import type { Verdict } from '../machine/verdict.ts'
import { cellsWith, decodeCell, encodeCell } from '../read-side/cells.ts'
import type { ReadSide } from '../read-side/read-side.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import { readGroupCommand, type GroupCommand, type GroupVerdict } from './group-command.ts'
import { groupFormat } from './group-format.ts'
import { GroupState, consumerId, type GroupView } from './group-state.ts'
import { parkedShape, PartitionState } from './partition-state.ts'

export interface GroupInstance {
  readonly node: string
  /**
   * The slot of the instance's last heartbeat. Until the first heartbeat, it is the slot of the instance's first join.
   * It grows with every heartbeat.
   */
  readonly seen: number
}

/** The state of all groups, as far as this node has applied the log. */
export interface GroupsView {
  get(group: string): GroupView | undefined
  all(): Iterable<GroupView>
  instances(): ReadonlyMap<string, GroupInstance>
  /**
   * Registers a listener for changes. It is called while a command is being applied. Its argument is the name of the
   * group that changed. The listener must be quick and never throw.
   */
  listen(listener: (group: string) => void): () => void
}

const instanceShape = record<GroupInstance>({ node: text(), seen: u53 })

export class GroupPart implements CommandPart<GroupCommand>, GroupsView {
  readonly decode = readGroupCommand
  readonly #readSide: Pick<ReadSide, 'cells'>
  readonly #builder: Pick<SlotBuilder, 'cell' | 'head'>
  readonly #groups = new Map<string, GroupState>()
  readonly #instances = new Map<string, { readonly node: string; seen: number; consumers: number }>()
  readonly #listeners = new Set<(group: string) => void>()

  constructor(readSide: Pick<ReadSide, 'cells'>, builder: Pick<SlotBuilder, 'cell' | 'head'>) {
    this.#readSide = readSide
    this.#builder = builder
  }

  get(group: string): GroupView | undefined {
    return this.#groups.get(group)
  }

  all(): Iterable<GroupView> {
    return this.#groups.values()
  }

  instances(): ReadonlyMap<string, GroupInstance> {
    return this.#instances
  }

  listen(listener: (group: string) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  async open(): Promise<void> {
    for await (const { key, value } of cellsWith(this.#readSide, 'group-instance/'))
      this.#instances.set(key.slice('group-instance/'.length), { ...decodeCell(key, value, instanceShape.read), consumers: 0 })
    for await (const { key, value } of cellsWith(this.#readSide, 'group/')) {
      const [, name = '', what, partition, position] = key.split('/')
      const state = this.#groups.get(name)
      if (what === undefined || state === undefined) this.#groups.set(name, GroupState.decode(name, value))
      else if (what === 'p') state.loadPartition(Number(partition), PartitionState.decode(key, value))
      else state.loadParked(Number(partition), Number(position), decodeCell(key, value, parkedShape.read))
    }
    for (const { consumers } of this.#groups.values()) for (const { instance } of consumers.values()) this.#count(instance, 1)
  }

  judge(_envelope: Envelope, command: GroupCommand, at: CommandAt): Verdict {
    return { kind: 'group', group: this.#judge(command, at) }
  }

  #judge(command: GroupCommand, at: CommandAt): GroupVerdict {
    if (command.kind === 'put') return this.#put(command)
    if (command.kind === 'heartbeat') return this.#heartbeat(command.instance, at.slot)
    if (command.kind === 'expire') return this.#expire(command.instance, command.seen)
    const state = this.#groups.get(command.group)
    if (state === undefined) return { result: 'notFound' }
    switch (command.kind) {
      case 'delete':
        return this.#delete(state)
      case 'join':
        return this.#join(state, command, at.slot)
      case 'leave':
        return this.#leave(state, command.instance, command.numbers)
      case 'settle':
        return this.#settle(state, command)
      case 'replay':
        return this.#done(state, state.replay(command.positions))
    }
  }

  #put({ group, definition }: Extract<GroupCommand, { kind: 'put' }>): GroupVerdict {
    const known = this.#groups.get(group)
    if (known !== undefined) {
      if (!known.isSame(definition)) return { result: 'exists' }
      known.change(definition)
      return this.#done(known)
    }
    if (this.#groups.size >= groupFormat.groupsMax) return { result: 'full' }
    const { from } = JSON.parse(definition.fixed) as { from: number | 'end' }
    const state = new GroupState(group, definition, from === 'end' ? this.#builder.head : from - 1)
    this.#groups.set(group, state)
    return this.#done(state)
  }

  #delete(state: GroupState): GroupVerdict {
    const { name } = state
    this.#groups.delete(name)
    this.#builder.cell(`group/${name}`, null)
    for (const [partition, { parked }] of state.partitions()) {
      this.#builder.cell(partitionKeyOf(name, partition), null)
      for (const position of parked.keys()) this.#builder.cell(parkedKeyOf(name, partition, position), null)
    }
    for (const { instance } of state.consumers.values()) this.#count(instance, -1)
    this.#notify(name)
    return { result: 'done', generation: state.generation, count: 0 }
  }

  #join(state: GroupState, { instance, node, number, consumer }: Extract<GroupCommand, { kind: 'join' }>, slot: number): GroupVerdict {
    const id = consumerId(instance, number)
    if (!state.consumers.has(id)) {
      if (state.consumers.size >= groupFormat.consumersMax) return { result: 'full' }
      if (!this.#instances.has(instance)) {
        this.#instances.set(instance, { node, seen: slot, consumers: 0 })
        this.#writeInstance(instance)
      }
      state.join({ id, instance, number, name: consumer })
      this.#count(instance, 1)
    }
    return this.#done(state)
  }

  #leave(state: GroupState, instance: string, numbers: readonly number[]): GroupVerdict {
    this.#count(instance, -state.leave(numbers.map((number) => consumerId(instance, number))))
    return this.#done(state)
  }

  #heartbeat(instance: string, slot: number): GroupVerdict {
    const known = this.#instances.get(instance)
    if (known === undefined) return { result: 'stale', generation: 0 }
    known.seen = slot
    this.#writeInstance(instance)
    return { result: 'done', generation: 0, count: 0 }
  }

  /**
   * Removes a silent instance's consumers from all groups. The command is refused if there has been a heartbeat after
   * `seen`, which means that the proposing node had outdated information.
   */
  #expire(instance: string, seen: number): GroupVerdict {
    const known = this.#instances.get(instance)
    if (known === undefined || /* @fault expired-on-an-old-heartbeat */ known.seen !== seen) return { result: 'stale', generation: 0 }
    let count = 0
    for (const state of this.#groups.values()) {
      const ids = [...state.consumers.values()].filter((consumer) => consumer.instance === instance).map(({ id }) => id)
      if (ids.length === 0) continue
      count += state.leave(ids)
      this.#done(state)
    }
    this.#count(instance, -count)
    return { result: 'done', generation: 0, count }
  }

  #settle(state: GroupState, { instance, generation, parts }: Extract<GroupCommand, { kind: 'settle' }>): GroupVerdict {
    // @fault stale-acknowledgement-accepted
    if (generation !== state.generation) return { result: 'stale', generation: state.generation }
    const refused = state.settle(instance, parts)
    this.#done(state)
    return { result: 'settled', generation, refused }
  }

  #done(state: GroupState, count = 0): GroupVerdict {
    const { name } = state
    if (state.isChanged) this.#builder.cell(`group/${name}`, state.encode())
    state.isChanged = false
    for (const [partition, part] of state.takeChanged()) {
      this.#builder.cell(partitionKeyOf(name, partition), part.encode())
      for (const position of part.changed) {
        const parked = part.parked.get(position)
        const value = parked === undefined ? null : encodeCell((writer) => parkedShape.write(writer, parked))
        this.#builder.cell(parkedKeyOf(name, partition, position), value)
      }
      part.changed.clear()
    }
    this.#notify(name)
    return { result: 'done', generation: state.generation, count }
  }

  /** Adds `more` to an instance's number of consumers, and forgets the instance if it has none left. */
  #count(instance: string, more: number): void {
    const known = this.#instances.get(instance)
    if (known === undefined || more === 0) return
    known.consumers += more
    if (known.consumers > 0) return
    this.#instances.delete(instance)
    this.#builder.cell(`group-instance/${instance}`, null)
  }

  #writeInstance(instance: string): void {
    const known = this.#instances.get(instance)!
    this.#builder.cell(
      `group-instance/${instance}`,
      encodeCell((writer) => instanceShape.write(writer, known)),
    )
  }

  #notify(group: string): void {
    for (const listener of this.#listeners) listener(group)
  }
}

function partitionKeyOf(group: string, partition: number): string {
  return `group/${group}/p/${partition}`
}

function parkedKeyOf(group: string, partition: number, position: number): string {
  return `group/${group}/parked/${partition}/${position}`
}
