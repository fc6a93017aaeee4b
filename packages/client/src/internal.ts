/** Other Synod packages use these exports to check input as the client does. They are not part of the public API. */
export { toFilter } from './arguments.ts'
export { EventCodec, type EventJson } from './event-codec.ts'
