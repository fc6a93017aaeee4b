/**
 * Decides which partition an event belongs to. An event's key is its first tag that begins with the group's
 * `tagPrefix`. If there is no such tag, or the group is partitioned by stream, the key is the event's stream. The
 * partition is the first four bytes of SHA-256(key), big-endian, modulo the number of partitions. The next eight bytes
 * of the hash, in hexadecimal, are the name of the key in the replicated state. These rules must never change, because
 * parked events and the progress of partitions depend on them.
 */
import { createHash } from 'node:crypto'
import { decodeRecordBody, type GroupDefinition, type StoredRecord } from '@synod/event-record'

interface PartitionKey {
  /** A number taken from the key's hash. The key's partition is this number modulo the number of partitions. */
  readonly spread: number
  /**
   * Identifies the key: eight bytes of its hash, as 16 hexadecimal digits. If two keys in a partition had the same
   * name, parking an event of one key would also park later events of the other. The chance that two given keys have
   * the same name is 1 in 2^64.
   */
  readonly name: string
}

/**
 * The cache holds up to `cachedMax` keys, and is emptied when it is full. Keys with more than `cachedLengthMax`
 * characters are not cached, and are hashed each time.
 */
const cachedMax = 16_384
const cachedLengthMax = 256
const cached = new Map<string, PartitionKey>()

export function partitionKey(text: string): PartitionKey {
  const known = cached.get(text)
  if (known !== undefined) return known
  const hash = createHash('sha256').update(text).digest()
  const key = { spread: hash.readUInt32BE(0), name: hash.toString('hex', 4, 12) }
  if (text.length > cachedLengthMax) return key
  if (cached.size >= cachedMax) cached.clear()
  cached.set(text, key)
  return key
}

export function keyOf(
  { stream, record }: Pick<StoredRecord, 'stream' | 'record'>,
  partitionBy: GroupDefinition['partitionBy'],
): PartitionKey {
  if (partitionBy === undefined || partitionBy === 'stream') return partitionKey(stream)
  const { tagPrefix } = partitionBy
  return partitionKey(decodeRecordBody(record).tags?.find((tag) => tag.startsWith(tagPrefix)) ?? stream)
}
