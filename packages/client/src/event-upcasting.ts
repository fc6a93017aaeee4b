/**
 * Turns stored events into current events (`Upcasters` in event-types.ts). A node only knows the types under which
 * events are stored. So if a filter or a condition names a current type, `widen` adds the stored types that can be
 * upcast to that type. The node may then return events that do not match the original filter, and `apply` drops those.
 */
import { messageOf } from '@synod/codec'
import { contentMatches, describePlace, formatUuid, parseUuid } from '@synod/event-record'
import { toObject, toText, wrongArgument } from './arguments.ts'
import { InvalidArgumentError, SchemaError } from './client-error.ts'
import type { EventSchemas, RecordedEvent, Upcasters } from './event-types.ts'
import { isBytes } from './json.ts'
import type { EventFilter } from './vocabulary.ts'

const example = '{ NewType: ({ name }) => ({ student: name }) }'

type ToData = (data: unknown, stored: RecordedEvent) => unknown

export class EventUpcasting {
  /** For each stored type, the current types that it is upcast to, each with the function that converts the data. */
  readonly #upcasters = new Map<string, readonly (readonly [type: string, toData: ToData])[]>()
  /** For each current type, the stored types that can be upcast to it. */
  readonly #sources = new Map<string, string[]>()

  /** @throws InvalidArgumentError */
  constructor(upcasters: Upcasters = {}, schemas?: EventSchemas) {
    for (const [stored, upcaster] of Object.entries(toObject(upcasters, 'upcast', `{ OldType: ${example} }`))) {
      const parts = Object.entries(toObject(upcaster, `upcast.${stored}`, example)) as [string, ToData][]
      for (const [type, toData] of parts) {
        if (typeof toData !== 'function')
          throw wrongArgument(`upcast.${stored}.${type}`, 'a function that returns the current data', toData)
        if (schemas !== undefined && !Object.hasOwn(schemas, type))
          throw new InvalidArgumentError(
            `upcast.${stored} returns the type ${JSON.stringify(type)}, which is not declared: add it to events`,
          )
        this.#sources.set(type, [...(this.#sources.get(type) ?? []), stored])
      }
      this.#upcasters.set(toText(stored, 'a type in upcast'), parts)
    }
  }

  get isEmpty(): boolean {
    return this.#upcasters.size === 0
  }

  /** Returns a wider filter that also matches the stored types that can be upcast to the filter's types. */
  widen<F extends EventFilter>(filter: F): F {
    const items = filter.items?.map(({ types, tags }) => ({
      types: types && [...new Set([...types, ...types.flatMap((type) => this.#sources.get(type) ?? [])])],
      tags,
    }))
    return { ...filter, items }
  }

  /**
   * Refuses a filter that names a type that no longer exists after upcasting. A replaced type is allowed only if the
   * same item also names all its replacements. Without this check, a consumer group would acknowledge the stored events
   * without handling them, and a condition would ignore these events.
   * @throws InvalidArgumentError
   */
  requireCurrentTypes({ items = [] }: EventFilter): void {
    for (const { types = [] } of items) {
      for (const type of types) {
        const current = this.#upcasters.get(type)?.map(([name]) => name) ?? [type]
        if (current.includes(type) || (current.length > 0 && current.every((name) => types.includes(name)))) continue
        const instead =
          current.length === 0 ? 'leaves such events out' : `turns such events into ${current.join(' and ')}: name that instead`
        throw new InvalidArgumentError(`the filter names the type ${JSON.stringify(type)}, but upcast ${instead}`)
      }
    }
  }

  /**
   * Upcasts a stored event, and returns the resulting events that pass the filter. An event whose type has no upcaster
   * is returned as it is, because the node has already checked it against the filter.
   * @throws SchemaError
   */
  apply(stored: RecordedEvent, filter: EventFilter = {}): readonly RecordedEvent[] {
    const parts = this.#upcasters.get(stored.type)
    if (parts === undefined) return [stored]
    const { contentType, ...rest } = stored
    // Each part's id is derived from its number. Parts that the filter leaves out are numbered too, so that a part has
    // the same id with any filter.
    let part = 0
    return parts.flatMap(([type, toData]) => {
      const data = stored.forgotten ? undefined : upcast(stored, type, toData)
      if (data === undefined && !stored.forgotten) return []
      const event = { ...rest, id: partId(stored.id, part++), type, data }
      if (!contentMatches(filter, event)) return []
      return [contentType !== undefined && isBytes(data) ? { ...event, contentType } : event]
    })
  }
}

function upcast(stored: RecordedEvent, type: string, toData: ToData): unknown {
  try {
    const data = toData(stored.data, stored)
    if (!(data instanceof Promise)) return data
    // Nobody awaits this promise. Without a handler, its rejection would end the process.
    data.catch(() => undefined)
    throw new TypeError('it must not be async')
  } catch (cause) {
    const { stream, revision, position } = stored
    throw new SchemaError(
      `upcast.${stored.type}.${type} failed at ${describePlace(stored)}: ${messageOf(cause)}`,
      stored.type,
      [],
      { stream, revision, position },
      { cause },
    )
  }
}

/**
 * Returns the id for one of the events (parts) that a stored event is upcast to. The first part keeps the stored
 * event's id. Every other part gets a deterministic version 8 UUID.
 */
function partId(id: string, part: number): string {
  if (part === 0) return id
  const bytes = parseUuid(id)!
  // The part number goes into byte 10, because bytes 0 to 9 identify the decision that led to the event (see
  // DecisionIds).
  bytes[10]! ^= part
  bytes[6] = (bytes[6]! & 0x0f) | 0x80
  return formatUuid(bytes)
}
