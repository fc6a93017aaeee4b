/** What other Synod packages need in order to check input as the client does. This is not part of the public API. */
export { toFilter } from './arguments.ts'
export { EventCodec, type EventJson } from './event-codec.ts'
