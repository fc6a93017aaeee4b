/** Building blocks for an implementation of Loglet, and for running one without the log around it. */
export { CatchUp } from './epochs/catch-up.ts'
export { entriesAnswerCodec, indexRangeShape, readChunk, type EntriesAnswer } from './epochs/decided-entries.ts'
export { recoverEpoch } from './epochs/recover-epoch.ts'
export { LogExchange } from './peers/log-exchange.ts'
export { PeerNetwork } from './peers/peer-network.ts'
export type { IndexRange } from './slot.ts'
export { DurableEntries } from './store/durable-entries.ts'
