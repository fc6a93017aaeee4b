export { connect } from './connect.ts'
export * from './client-error.ts'
export type * from './client.ts'
export type { ClientCounters, ClientStatus, ConnectionStatus } from './client-status.ts'
export type * from './consumer-groups.ts'
export type { Decided, DecideOptions, Fold, QueryDecider, StreamDecider } from './decision.ts'
export type {
  ContentTypes,
  EventSchemas,
  EventType,
  FilterOf,
  InputsOf,
  NewEvent,
  OnlyTypes,
  OutputsOf,
  RecordedEvent,
  Selected,
  Stored,
  Upcasters,
} from './event-types.ts'
export type { ConnectOptions, SchemaOptions, Token, UpcastOptions } from './options.ts'
export { handleEvent } from './handle-event.ts'
export type { SignalOption } from './signal-option.ts'
export type * from './stream-facts.ts'
export type * from './vocabulary.ts'
export { withMetadata, type AddedMetadata } from './with-metadata.ts'
