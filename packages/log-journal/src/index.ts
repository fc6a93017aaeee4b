export { hasJournalRecords } from './journal-folder.ts'
export { journaledLogStore, type JournalOptions } from './journaled-log-store.ts'
export { openSegment, type SegmentFile } from './segment-file.ts'
export { withoutJournal } from './without-journal.ts'
