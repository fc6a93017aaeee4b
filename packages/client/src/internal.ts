/** Other Synod packages share these functions with the client. They are not part of the public API. */
export { messageOf } from '@synod/codec'
export { abortable } from './abortable.ts'
export { toFilter, toStrictObject } from './arguments.ts'
export { checkFollowUp } from './check-follow-up.ts'
export { toUnencodedAppend } from './client-appends.ts'
export { checkDecider } from './decision.ts'
export { EventCodec, type EventJson } from './event-codec.ts'
export { projectionKeys, reactorKeys } from './handler-keys.ts'
