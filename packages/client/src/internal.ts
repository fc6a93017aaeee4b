/** Other Synod packages share these functions with the client. They are not part of the public API. */
export { abortable } from './abortable.ts'
export { toFilter, toStream, toStrictObject } from './arguments.ts'
export { EventCodec, type EventJson } from './event-codec.ts'
