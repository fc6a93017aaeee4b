/**
 * The types of events. A caller declares them once: either as a union of `{ type, data, metadata? }` or as a map of
 * Standard Schemas. Only schemas are checked at run time. Events are stored as they were given. So if a schema
 * transforms data, the events to append have its input type, and the events that are read have its output type.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import type { EventFilter, QueryItem } from './vocabulary.ts'

/** The shape of every event. Data and metadata can be anything that JSON can represent, or a Uint8Array. */
export interface EventType {
  readonly type: string
  readonly data: unknown
  readonly metadata?: unknown
}

/** The schema for the `data` of each event type, by the type's name. */
export type EventSchemas = Readonly<Record<string, StandardSchemaV1>>

/** The events that a client with these schemas can append. */
export type InputsOf<S extends EventSchemas> = {
  readonly [T in keyof S & string]: { readonly type: T; readonly data: StandardSchemaV1.InferInput<S[T]>; readonly metadata?: unknown }
}[keyof S & string]

/** The events that a client with these schemas reads. */
export type OutputsOf<S extends EventSchemas> = {
  readonly [T in keyof S & string]: { readonly type: T; readonly data: StandardSchemaV1.InferOutput<S[T]>; readonly metadata?: unknown }
}[keyof S & string]

/**
 * Defines how events that were stored under an old type are converted when they are read. Each key is an old type, and
 * its value has one function for each current type that replaces it. For example,
 * `{ Registered: { StudentEnrolled: toData } }` reads stored `Registered` events as `StudentEnrolled` events. The
 * function `toData` converts the stored data to the current data. Give one function if the event was renamed or its
 * data has changed, several if it was split, and none if it is no longer needed. If a function returns undefined, its
 * event is left out.
 */
export type Upcasters<E extends EventType = EventType> = Readonly<Record<string, Upcaster<E>>>

/**
 * The upcast functions for one stored type. `data` is typed as `never` so that each function can declare its own type
 * for the stored data.
 */
type Upcaster<E extends EventType> = {
  readonly [T in E['type']]?: (data: never, stored: RecordedEvent) => OfTypes<E, T>['data'] | undefined
}

/** The media types of binary data and metadata (a Uint8Array). JSON data and metadata have no content type. */
export interface ContentTypes {
  /** For data that is a Uint8Array. Defaults to `application/octet-stream`. */
  readonly contentType?: string
  readonly metadataContentType?: string
}

/** An event to append. The id and the tags are optional. */
export type NewEvent<E extends EventType = EventType> = E extends EventType
  ? Pick<E, 'type' | 'data' | Extract<keyof E, 'metadata'>> &
      (E extends { readonly metadata?: infer M } ? { readonly metadata?: M } : unknown) & {
        /**
         * A UUID. The client generates one if it is absent. If two appends to a stream have the same event ids, the
         * events are stored only once. The cluster only recognises the ids of its newest events.
         */
        readonly id?: string
        readonly tags?: readonly string[]
        /**
         * The person whom the data is about, such as `customer-7`. The nodes store the data encrypted, and
         * `forgetSubject` destroys the key. The subject is also the event's first tag. Everything except the data stays
         * readable.
         */
        readonly subject?: string
      } & ContentTypes
  : never

/**
 * The event types listed in the items of a filter or a query. This is `string` if they are not known at compile time.
 */
type TypesIn<F> = F extends { readonly items: readonly (infer I)[] }
  ? I extends { readonly types: readonly (infer T)[] }
    ? T
    : never
  : never

/** A filter that may list only the event types of `E`. */
export interface FilterOf<E extends EventType> extends EventFilter {
  readonly items?: readonly (QueryItem & { readonly types?: readonly E['type'][] })[]
}

/** Causes a compile error if the filter `F` lists an event type that is not in `T`. */
export type OnlyTypes<F, T extends string> =
  string extends TypesIn<F> ? unknown : [TypesIn<F>] extends [T] ? unknown : { readonly items: readonly { readonly types: readonly T[] }[] }

/** The events that may pass the filter or query `F`. Only the event types listed in `F` are taken into account. */
export type Selected<E extends EventType, F> = string extends E['type']
  ? E
  : F extends { readonly items: readonly [unknown, ...unknown[]] }
    ? OfItem<E, F['items'][number]>
    : E

/** The events that the query item `I` selects. If `I` is a union of items, the result is the union of their events. */
type OfItem<E extends EventType, I> = I extends { readonly types: readonly [string, ...string[]] } ? OfTypes<E, I['types'][number]> : E

/**
 * The events of `E` whose type is in `T`. If an event's `type` is declared as a union, the union is narrowed to the
 * types in `T`.
 */
type OfTypes<E extends EventType, T extends string> = E extends { readonly type: T }
  ? E
  : [Extract<E['type'], T>] extends [never]
    ? never
    : E & { readonly type: Extract<E['type'], T> }

/**
 * The event as it comes back from the store. `connect` uses this type to reject, at compile time, event types that
 * would not survive the round trip. A Date comes back as a string, and functions, bigints, symbols, Maps and Sets do
 * not come back at all.
 */
export type Stored<E> = { readonly [K in keyof E]: K extends 'data' | 'metadata' ? StoredPayload<E[K]> : E[K] }

type StoredPayload<T> = T extends Uint8Array ? T : Json<T>

type Json<T> = unknown extends T
  ? T
  : T extends string | number | boolean | null | undefined
    ? T
    : T extends Date
      ? string
      : T extends bigint | symbol | Uint8Array | ReadonlyMap<never, unknown> | ReadonlySet<never> | ((...parameters: never[]) => unknown)
        ? never
        : { readonly [K in keyof T]: Json<T[K]> }

/** An event that was read, with its stream, revision and position. */
export type RecordedEvent<E extends EventType = EventType> = E extends EventType
  ? {
      readonly stream: string
      /** The event's place in its stream, counted from 0. */
      readonly revision: bigint
      /** The event's place among all events, counted from 1. */
      readonly position: bigint
      readonly id: string
      readonly type: E['type']
      readonly data: E['data']
      /** Undefined if the event has no metadata. */
      readonly metadata: E['metadata']
      readonly tags: readonly string[]
      /** The person whom the data is about. Absent if the event was appended without a subject. */
      readonly subject?: string
      /** True if the subject was forgotten. In that case, `data` is undefined, regardless of its declared type. */
      readonly forgotten?: true
      /**
       * The time on the clock of the node that received the append. Neither the order of events nor retention depends
       * on it.
       */
      readonly recordedAt: Date
      /**
       * The name of whoever appended the event. Absent if the cluster did not require clients to identify themselves.
       */
      readonly principal?: string
    } & ContentTypes
  : never
