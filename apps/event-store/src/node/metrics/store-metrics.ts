/** Metrics of the disks, of the stored log, and of the read side. */
import { byLabel, counter, fromCounter, gauge, milli, type SampledMetric } from './sampled-metric.ts'

export const storeMetrics: readonly SampledMetric[] = [
  gauge(
    'synod_store_commit_under_way_seconds',
    'Seconds that the current transaction has taken so far, or 0 if there is none. If a disk hangs, this number grows while synod_store_commit_seconds shows nothing new.',
    fromCounter('store', 'commit_under_way_ms', milli),
  ),
  counter('synod_store_writes_total', 'Durable writes of the log. Several writes share a transaction.', fromCounter('store', 'writes')),
  counter(
    'synod_store_written_rows_total',
    'Rows written to the log in the database. With a journal, they are counted when they are copied there.',
    fromCounter('store', 'rows_written'),
  ),
  counter(
    'synod_store_written_bytes_total',
    'Bytes of entries, headers and values written to the log.',
    fromCounter('store', 'bytes_written'),
  ),
  gauge(
    'synod_store_bytes',
    'Size of the log in the database, including indexes. Measured at most every 10 seconds.',
    fromCounter('store', 'storage_bytes'),
  ),
  gauge(
    'synod_disk_bytes',
    'Size of the disk that holds the journal or the store, without reserved space. Absent if the node cannot measure it.',
    byLabel('of', [
      ['journal', 'store', 'journal_disk_bytes'],
      ['store', 'store', 'disk_bytes'],
    ]),
  ),
  gauge(
    'synod_disk_free_bytes',
    'Free space on the disk that holds the journal or the store.',
    byLabel('of', [
      ['journal', 'store', 'journal_disk_free_bytes'],
      ['store', 'store', 'disk_free_bytes'],
    ]),
  ),
  counter(
    'synod_store_reconnects_total',
    'Write connections to the database that were lost and opened again.',
    fromCounter('store', 'reconnects'),
  ),
  counter(
    'synod_store_unknown_commits_total',
    'Transactions whose answer was lost, so that their outcome had to be looked up.',
    fromCounter('store', 'unknown_commits'),
  ),
  counter(
    'synod_damaged_slots_total',
    'Slots of this node’s log that were damaged or missing. If this is not 0, the disk is failing.',
    fromCounter('log', 'damagedSlots'),
  ),
  counter(
    'synod_repaired_slots_total',
    'Damaged or missing slots that were fetched from a peer and written again.',
    fromCounter('log', 'repairedSlots'),
  ),
  counter(
    'synod_scrubbed_bytes_total',
    'Bytes of the log that were reread in the background to find damage.',
    fromCounter('log', 'scrubbedBytes'),
  ),
  gauge(
    'synod_scrubbed_slot',
    'The slot that the current background check of the log has reached, or 0 between checks.',
    fromCounter('log', 'scrubbedThrough'),
  ),
  gauge('synod_missing_keys', '1 while this node lacks the keys for personal data, otherwise 0.', fromCounter('machine', 'missingKeys')),
  gauge(
    'synod_read_side_lag_events',
    'Events that are applied but not yet in the read side. They are counted as for unflushedEventsMax, which includes other pending rows.',
    fromCounter('machine', 'unflushedEvents'),
  ),
  gauge(
    'synod_read_side_lag_bytes',
    'Bytes of the entries that are applied but not yet in the read side.',
    fromCounter('machine', 'unflushedBytes'),
  ),
  counter(
    'synod_read_side_counts_failed_total',
    'Times that a table of the read side could not be checked for missing rows.',
    fromCounter('machine', 'read_side_counts_failed'),
  ),
  counter('synod_read_side_flushes_total', 'Transactions that brought the read side up to date.', fromCounter('machine', 'flushes')),
  counter('synod_read_side_flushed_events_total', 'Events flushed to the read side.', fromCounter('machine', 'flushedEvents')),
  counter(
    'synod_read_side_flush_seconds_total',
    'Total seconds spent flushing events to the read side.',
    fromCounter('machine', 'read_side_flush_ms', milli),
  ),
]
