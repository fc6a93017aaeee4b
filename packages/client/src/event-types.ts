/**
 * The types of events. A caller declares them once: either as a union of `{ type, data, metadata? }`, which is not
 * checked at run time, or as a map of Standard Schemas, which is. Events are stored as they were given. So if a schema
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
 * Says how events that were stored under an old type are read now. For each stored type that has changed, it names the
 * current types, each with a function from the stored data to the current data. There is one current type if the event
 * was renamed or its data has changed, several if it was split, and none if nobody needs it any more. If a function
 * returns undefined, its event is left out.
 */
export type Upcasters<E extends EventType = EventType> = Readonly<Record<string, Upcaster<E>>>

/** The parameter is `never` so that each function can declare the type that the stored data had. */
type Upcaster<E extends EventType> = {
  readonly [T in E['type']]?: (data: never, stored: RecordedEvent) => OfTypes<E, T>['data'] | undefined
}

/** The media types of data and metadata that are bytes (a Uint8Array). JSON has none. */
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
         * A UUID. The client generates one if it is absent. If two appends to a stream have the same ids, the events
         * are stored once.
         */
        readonly id?: string
        readonly tags?: readonly string[]
        /**
         * The person whom the data is about, such as `customer-7`. The nodes store the data encrypted, until
         * `forgetSubject` destroys the key. The subject is also the event's first tag. Everything except the data stays
         * readable.
         */
        readonly subject?: string
      } & ContentTypes
  : never

/** The types that the items of a filter or a query name. `string` if the compiler does not know them. */
type TypesIn<F> = F extends { readonly items: readonly (infer I)[] }
  ? I extends { readonly types: readonly (infer T)[] }
    ? T
    : never
  : never

/** A filter whose types are those of `E`. */
export interface FilterOf<E extends EventType> extends EventFilter {
  readonly items?: readonly (QueryItem & { readonly types?: readonly E['type'][] })[]
}

/** Refuses a filter that names a type which is not one of `T`. */
export type OnlyTypes<F, T extends string> =
  string extends TypesIn<F> ? unknown : [TypesIn<F>] extends [T] ? unknown : { readonly items: readonly { readonly types: readonly T[] }[] }

/** The events that may pass a filter or match a query, judged only by the types that it names. */
export type Selected<E extends EventType, F> = string extends E['type']
  ? E
  : F extends { readonly items: readonly [unknown, ...unknown[]] }
    ? OfItem<E, F['items'][number]>
    : E

/** For several items, this is the union of the events that each item selects. */
type OfItem<E extends EventType, I> = I extends { readonly types: readonly [string, ...string[]] } ? OfTypes<E, I['types'][number]> : E

/** If an event is declared with a union as its type, only the selected types of the union remain. */
type OfTypes<E extends EventType, T extends string> = E extends { readonly type: T }
  ? E
  : [Extract<E['type'], T>] extends [never]
    ? never
    : E & { readonly type: Extract<E['type'], T> }

/**
 * The event as it comes back from the store. An event type that would come back changed does not compile: a Date comes
 * back as a string, and functions, bigints, symbols, Maps and Sets do not come back at all.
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
      /** True if the subject was forgotten. If so, `data` is undefined, whatever its type says. */
      readonly forgotten?: true
      /** The time on the clock of the node that took the append. It is for information only; nothing depends on it. */
      readonly recordedAt: Date
      /** The name of whoever appended the event. Absent if the cluster did not ask for a name. */
      readonly principal?: string
    } & ContentTypes
  : never
