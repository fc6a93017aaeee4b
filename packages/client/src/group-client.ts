/**
 * The client's API for consumer groups. Each administrative method makes one call to the cluster, and each consumer
 * gets its own membership. Nodes answer with JSON numbers, which are converted to bigints here.
 */
import { parseJsonExactly } from '@synod/codec'
import type * as shared from '@synod/event-record'
import type { Call } from './call-request.ts'
import { ProtocolViolationError } from './client-error.ts'
import type {
  ConsumeOptions,
  ConsumerGroups,
  GroupConsumption,
  GroupDefinition,
  GroupStatus,
  GroupSummary,
  HandleOptions,
  ParkedEvent,
  ParkedOptions,
  PartitionStatus,
} from './consumer-groups.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec, EventJson } from './event-codec.ts'
import { GroupHandling, type Handler } from './group-handling.ts'
import { GroupIteration } from './group-iteration.ts'
import { GroupMembership } from './group-membership.ts'
import { toArray, toFilter, toLimit, toName, toObject, toOptions, toPlace } from './arguments.ts'
import type { SignalOption } from './signal-option.ts'
import type { EventFilter } from './vocabulary.ts'

/** The number of parked events requested per page. */
const parkedPageEvents = 256

export class GroupClient implements ConsumerGroups {
  readonly #codec: EventCodec
  readonly #dispatcher: Dispatcher
  /**
   * The filters of the groups for which this client has called `put`. A node can filter only by the types under which
   * events are stored. So if a delivered event is upcast to several events, the client uses the filter to select the
   * ones that the consumer wants. A client that upcasts nothing keeps no filters.
   */
  readonly #filters = new Map<string, EventFilter | undefined>()

  constructor(codec: EventCodec, dispatcher: Dispatcher) {
    this.#codec = codec
    this.#dispatcher = dispatcher
  }

  async put(group: string, definition: GroupDefinition = {}, options: SignalOption = {}): Promise<GroupStatus> {
    const { signal } = toOptions(options)
    const { from, ...rest } = toObject(definition, 'definition', '{ filter, partitionBy }')
    const filter = toFilter(rest['filter'])
    const start = from === 'end' ? from : toPlace(from, 'from')
    const { upcasting } = this.#codec
    if (filter !== undefined) upcasting.requireCurrentTypes(filter)
    const given = { ...rest, filter: filter && upcasting.widen(filter), from: start }
    const status = await this.#askGroup('putGroup', group, { definition: given }, 'repeatable', signal)
    if (!upcasting.isEmpty) this.#filters.set(group, filter)
    return toStatus(JSON.parse(status) as shared.GroupStatus)
  }

  async get(group: string, options: SignalOption = {}): Promise<GroupStatus> {
    const { signal } = toOptions(options)
    return toStatus(JSON.parse(await this.#askGroup('getGroup', group, {}, 'none', signal)) as shared.GroupStatus)
  }

  async list(options: SignalOption = {}): Promise<readonly GroupSummary[]> {
    const { signal } = toOptions(options)
    const json = await this.#dispatcher.call({ method: 'listGroups', argument: {}, effect: 'none' }, signal)
    return (JSON.parse(json) as readonly shared.GroupSummary[]).map(toSummary)
  }

  async delete(group: string, options: SignalOption = {}): Promise<void> {
    const { signal } = toOptions(options)
    // Forget the filter even if the call fails, because the group may have been deleted anyway. With an outdated
    // filter, this client could not join a new group with the same name.
    this.#filters.delete(group)
    await this.#askGroup('deleteGroup', group, {}, 'once', signal)
  }

  parked(group: string, options: ParkedOptions = {}): AsyncIterable<ParkedEvent> {
    toName(group, 'a group')
    const { signal } = toOptions(options, 'after', 'limit')
    const after = toPlace(options.after, 'after')
    const limit = toLimit(options.limit)
    return { [Symbol.asyncIterator]: () => this.#parked(group, after, limit, signal) }
  }

  async replay(
    group: string,
    options: SignalOption & { readonly positions?: readonly bigint[] } = {},
  ): Promise<{ readonly replayed: number }> {
    const { positions: given, signal } = toOptions(options, 'positions')
    const positions = given === undefined ? undefined : toArray(given, 'positions').map((position) => toPlace(position, 'a position'))
    const json = await this.#askGroup('replayParked', group, { positions }, 'once', signal)
    return JSON.parse(json) as { readonly replayed: number }
  }

  consume(group: string, options: ConsumeOptions = {}): GroupConsumption {
    const { consumer, signal, onFailure } = toConsumeOptions(group, options)
    return this.#codec.iterable(() => new GroupIteration(this.#join(group, consumer, signal), onFailure))
  }

  async handle(group: string, handler: Handler, options: HandleOptions = {}): Promise<void> {
    const { consumer, signal } = toConsumeOptions(group, options, 'concurrencyMax', 'retryDelay')
    // The membership does not get the signal, because it must stay open until the running handlers have finished.
    await new GroupHandling(group, handler, options).run(this.#join(group, consumer), signal)
  }

  #join(group: string, consumer: string | undefined, signal?: AbortSignal): GroupMembership {
    return new GroupMembership({ group, consumer, filter: this.#filters.get(group), signal }, this.#codec, this.#dispatcher)
  }

  async *#parked(group: string, after: number | undefined, limit: number, signal: AbortSignal | undefined): AsyncGenerator<ParkedEvent> {
    for (let left = limit; left > 0;) {
      const argument = { after, limit: Math.min(left, parkedPageEvents) }
      const page = parseJsonExactly(
        await this.#askGroup('parkedEvents', group, argument, 'none', signal),
      ) as readonly shared.ParkedEvent<EventJson>[]
      if (page.length === 0) return
      for (const { event: json, ...rest } of page) {
        if (json.position <= (after ?? 0)) {
          throw new ProtocolViolationError(`a node listed the parked event at position ${json.position} after position ${after}`)
        }
        after = json.position
        yield { ...rest, event: this.#codec.decodeJsonAsStored(json) }
      }
      left -= page.length
    }
  }

  #askGroup(
    method: string,
    group: string,
    argument: Readonly<Record<string, unknown>>,
    effect: Call['effect'],
    signal: AbortSignal | undefined,
  ): Promise<string> {
    return this.#dispatcher.call({ method, argument: { group: toName(group, 'a group'), ...argument }, effect }, signal)
  }
}

/** Checks the arguments that `consume` and `handle` share. `keys` lists any further options that are allowed. */
function toConsumeOptions<O extends ConsumeOptions>(group: string, options: O, ...keys: readonly (keyof O & string)[]): O {
  const { consumer } = toOptions(options, 'consumer', 'onFailure', ...keys)
  toName(group, 'a group')
  if (consumer !== undefined) toName(consumer, 'a consumer')
  return options
}

function toStatus(status: shared.GroupStatus): GroupStatus {
  return { ...toSummary(status), partitions: status.partitions.map(toPartition) }
}

function toSummary(summary: shared.GroupSummary): GroupSummary {
  const { definition, settled, lag } = summary
  const from = definition.from === 'end' ? definition.from : BigInt(definition.from)
  return { ...summary, definition: { ...definition, from }, settled: BigInt(settled), lag: BigInt(lag) }
}

function toPartition({ oldest, ...partition }: shared.PartitionStatus): PartitionStatus {
  return {
    ...partition,
    settled: BigInt(partition.settled),
    ...(oldest !== undefined && { oldest: { ...oldest, position: BigInt(oldest.position) } }),
  }
}
