/**
 * The cluster-wide limits on events, requests and names. They are part of the replicated state, so they are the same on
 * every node. A node checks a request against them when it receives the request, but not again when it applies the
 * command. So a request that was accepted before the limits changed is still carried out.
 *
 *   command = keepsOthers bool · limits
 *   limits  = count u16 · [name string · value u32]…
 */
import type { ByteReader, ByteWriter } from '@synod/codec'
import type { Envelope } from '@synod/log'
import { clusterLimitsMax, type EventLimits } from './event-limits.ts'
import { kindWriter, type CommandPart } from '../machine/command-kinds.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import type { Verdict } from '../machine/verdict.ts'
import { encodeCell, readCell } from '../read-side/cells.ts'
import type { ReadSide } from '../read-side/read-side.ts'
import type { ChangeOptions } from '../event-store.ts'
import { invalid } from '../event-store-error.ts'
import type { StoreParts } from '../open-event-store.ts'

const cell = 'limits'

export type ClusterLimits = Readonly<Record<keyof typeof clusterLimitsMax, number>>

/** When a method fails, it rejects with an EventStoreError. */
export interface ClusterLimitsControl {
  /** Returns all limits, including every change that was acknowledged before this call. */
  get(options?: Pick<ChangeOptions, 'signal'>): Promise<ClusterLimits>
  /** Replaces all limits that were set before. Any limit that is omitted returns to its default. */
  set(limits: Partial<ClusterLimits>, options?: ChangeOptions): Promise<ClusterLimits>
  /** Changes only the given limits. Concurrent calls for different limits do not undo each other. */
  update(limits: Partial<ClusterLimits>, options?: ChangeOptions): Promise<ClusterLimits>
}

export interface LimitsCommand {
  readonly limits: Partial<ClusterLimits>
  /** If false, every limit that is omitted returns to its default. */
  readonly keepsOthers: boolean
}

export function writeLimitsCommand(writer: ByteWriter, { limits, keepsOthers }: LimitsCommand): ByteWriter {
  return writeLimits(writer.bool(keepsOthers), limits)
}

/** Decodes a whole command, or throws a MalformedError. */
export function readLimitsCommand(reader: ByteReader): LimitsCommand {
  const command = { keepsOthers: reader.bool(), limits: readLimits(reader) }
  reader.end()
  return command
}

function writeLimits(writer: ByteWriter, limits: Partial<ClusterLimits>): ByteWriter {
  const entries = Object.entries(limits)
  writer.u16(entries.length)
  for (const [name, value] of entries) writer.string(name).u32(value)
  return writer
}

/**
 * Decodes the limits, or throws a MalformedError. Names and values are not validated here, because the proposing node
 * has already done that. Validating them here would also be unsafe: two builds that know different limits could reach
 * different verdicts.
 */
function readLimits(reader: ByteReader): Partial<ClusterLimits> {
  const limits: Record<string, number> = {}
  for (let left = reader.u16(); left > 0; left--) limits[reader.string(64)] = reader.u32()
  return limits
}

/** The part of the state machine that handles the limits. It stores them in a cell. */
export class LimitsPart implements CommandPart<LimitsCommand> {
  readonly #readSide: ReadSide
  readonly #builder: SlotBuilder
  readonly #listeners: (() => void)[] = []
  #set: Partial<ClusterLimits> = {}

  constructor(readSide: ReadSide, builder: SlotBuilder) {
    this.#readSide = readSide
    this.#builder = builder
  }

  /**
   * Returns the limits that apply at a node: the cluster's limits take precedence over the node's own. The returned
   * object is updated in place whenever the cluster's limits change.
   */
  effective(own: EventLimits): EventLimits {
    const limits = { ...own }
    const refresh = (): void => void Object.assign(limits, own, this.#set)
    this.#listeners.push(refresh)
    refresh()
    return limits
  }

  async open(): Promise<void> {
    this.#update((await readCell(this.#readSide, cell, readLimits)) ?? {})
  }

  decode(reader: ByteReader): LimitsCommand {
    return readLimitsCommand(reader)
  }

  judge(_envelope: Envelope, command: LimitsCommand): Verdict {
    const limits = { ...(command.keepsOthers && this.#set), ...command.limits }
    this.#builder.cell(
      cell,
      encodeCell((writer) => writeLimits(writer, limits)),
    )
    this.#update(limits)
    return { kind: 'limitsSet' }
  }

  #update(limits: Partial<ClusterLimits>): void {
    this.#set = limits
    for (const refresh of this.#listeners) refresh()
  }
}

const names = Object.keys(clusterLimitsMax) as (keyof ClusterLimits)[]

export class StoreLimits implements ClusterLimitsControl {
  readonly #parts: StoreParts

  constructor(parts: StoreParts) {
    this.#parts = parts
  }

  async get({ signal }: Pick<ChangeOptions, 'signal'> = {}): Promise<ClusterLimits> {
    this.#parts.proposer.checkOpen()
    await this.#parts.barrier.linearize('linearizable', signal)
    return this.#current()
  }

  set(limits: Partial<ClusterLimits>, options?: ChangeOptions): Promise<ClusterLimits> {
    return this.#change({ limits, keepsOthers: false }, options)
  }

  update(limits: Partial<ClusterLimits>, options?: ChangeOptions): Promise<ClusterLimits> {
    return this.#change({ limits, keepsOthers: true }, options)
  }

  async #change(command: LimitsCommand, options: ChangeOptions = {}): Promise<ClusterLimits> {
    checkLimits(command.limits)
    const verdict = await this.#parts.proposer.change(writeLimitsCommand(kindWriter('limits'), command).finish(), options)
    if (verdict.kind !== 'limitsSet') throw new Error(`a change to the limits was answered with ${verdict.kind}`)
    return this.#current()
  }

  #current(): ClusterLimits {
    return Object.fromEntries(names.map((name) => [name, this.#parts.limits[name]])) as ClusterLimits
  }
}

function checkLimits(limits: Partial<ClusterLimits>): void {
  for (const [name, value] of Object.entries(limits)) {
    if (!isClusterLimit(name)) throw invalid(`${JSON.stringify(name.slice(0, 64))} is not the name of a cluster limit`)
    const max = clusterLimitsMax[name]
    if (!Number.isInteger(value) || value < 1 || value > max) throw invalid(`${name} must be an integer from 1 to ${max}`)
  }
}

function isClusterLimit(name: string): name is keyof ClusterLimits {
  return Object.hasOwn(clusterLimitsMax, name)
}
