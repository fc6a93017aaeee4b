export { checkpointText, parseCheckpoint, type Checkpoint } from './checkpoint.ts'
export { clientFrameWriter, frameBytesMax, nodeFrameWriter, readClientFrame, readNodeFrame } from './frame-writer.ts'
export { entriesMax, messageStartMax } from './client-message-format.ts'
export { connectionPath, subprotocol, tokenSubprotocol, unauthenticatedCode } from './messages.ts'
export type {
  ClientMessage,
  GroupRecord,
  Member,
  NodeMessage,
  Page,
  PageParameters,
  RequestNumber,
  Selection,
  Start,
  StoredRecord,
} from './messages.ts'
export { storedRecordHeadBytes } from './message-shapes.ts'
