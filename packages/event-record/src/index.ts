export {
  decodeRecord,
  decodeRecordBody,
  encodeRecord,
  fingerprintedBytes,
  fingerprintOf,
  isRecord,
  recordIdOffset,
  recordTagsAt,
  recordTimeBytes,
  recordTimeOf,
  recordTypeAt,
  stampRecord,
  withPrincipal,
  type EventContent,
  type EventPayload,
  type EventToRecord,
  type RecordBody,
} from './event-record.ts'
export { categoryOf, contentMatches, prefixMatcher, streamMatches, type TypeAndTags } from './filter-matching.ts'
export {
  hasSubject,
  withDecryptedData,
  withEncryptedData,
  encryptedData,
  subjectFormOf,
  subjectOf,
  withoutData,
  type EncryptedData,
} from './personal-data.ts'
export { whyDotSegment, whySystemName } from './reserved-names.ts'
export { readTraceparent, toTraceparent, type TraceContext } from './traceparent.ts'
export { drawUuid, formatUuid, parseUuid } from './uuid.ts'
export * from './consumer-group.ts'
export * from './expected.ts'
export type * from './stream.ts'
export * from './vocabulary.ts'
