/**
 * The data of an event with a subject has three forms. It is plaintext between a client and a node, encrypted in the
 * log, and forgotten once its key is destroyed. A record is converted from one form to another without being decoded:
 * only its flags and its data change. How data is encrypted is up to the store.
 *
 *   encrypted data = key version u32 · ciphertext
 */
import { ByteReader, ByteWriter, MalformedError, u32At, type Bytes } from '@synod/codec'
import { contentOffset, dataHasType, recordTypeAt, subjectForms, subjectShift } from './event-record.ts'

export interface EncryptedData {
  readonly subject: string
  /** How many times the subject had been forgotten when the data was encrypted. */
  readonly keyVersion: number
  readonly ciphertext: Bytes
}

const keyVersionBytes = 4
const formMask = 3 << subjectShift
const nothing: Bytes = new Uint8Array(0)

/** Returns true if the event has a subject. The record must be valid. */
export function hasSubject(record: Bytes): boolean {
  return subjectFormOf(record) !== 'none'
}

/**
 * Returns the form of the record's data: plaintext, encrypted or forgotten, or `none` if the record has no subject. The
 * record must be valid.
 */
export function subjectFormOf(record: Bytes): keyof typeof subjectForms {
  const form = (record[contentOffset]! & formMask) >> subjectShift
  return form === subjectForms.none
    ? 'none'
    : form === subjectForms.plaintext
      ? 'plaintext'
      : form === subjectForms.encrypted
        ? 'encrypted'
        : 'forgotten'
}

/**
 * Returns the subject, which is the record's first tag. `tagsAt` is what `recordTagsAt` returned for the record. Throws
 * a MalformedError if the record is malformed.
 */
export function subjectOf(record: Bytes, tagsAt: number): string {
  return new ByteReader(record.subarray(tagsAt + 4)).string()
}

/** Returns the record with its data encrypted. `encrypt` is called with the plaintext. */
export function withEncryptedData(record: Bytes, keyVersion: number, encrypt: (data: Bytes) => Bytes): Bytes {
  const ciphertext = encrypt(dataOf(record))
  return withData(
    record,
    subjectForms.encrypted,
    new ByteWriter(keyVersionBytes + ciphertext.length).u32(keyVersion).raw(ciphertext).finish(),
  )
}

/** Returns the record with its decrypted data. If `data` is undefined, returns the record marked as forgotten. */
export function withDecryptedData(record: Bytes, data: Bytes | undefined): Bytes {
  return withData(record, data === undefined ? subjectForms.forgotten : subjectForms.plaintext, data ?? nothing)
}

/**
 * Returns the subject, key version and ciphertext of an encrypted record. `tagsAt` is what `recordTagsAt` returned for
 * the record. Throws a MalformedError if the record's data is not encrypted.
 */
export function encryptedData(record: Bytes, tagsAt: number): EncryptedData {
  const data = dataOf(record)
  if (subjectFormOf(record) !== 'encrypted' || data.length < keyVersionBytes)
    throw new MalformedError('the data of a subject is not encrypted')
  return {
    subject: subjectOf(record, tagsAt),
    keyVersion: u32At(data, 0),
    ciphertext: data.subarray(keyVersionBytes),
  }
}

/** Returns a copy of the record with empty data, marked as plaintext. The record must have a subject. */
export function withoutData(record: Bytes): Bytes {
  return withData(record, subjectForms.plaintext, nothing)
}

function dataOf(record: Bytes): Bytes {
  const at = dataAt(record)
  return record.subarray(at + 4, at + 4 + u32At(record, at))
}

/** Returns the offset of the data's length, which is followed by the data. */
function dataAt(record: Bytes): number {
  const at = recordTypeAt + 4 + u32At(record, recordTypeAt)
  return (record[contentOffset]! & dataHasType) === 0 ? at : at + 4 + u32At(record, at)
}

function withData(record: Bytes, form: number, data: Bytes): Bytes {
  const at = dataAt(record)
  const changed = new ByteWriter(record.length + data.length)
    .raw(record.subarray(0, at))
    .bytes(data)
    .raw(record.subarray(at + 4 + u32At(record, at)))
    .finish()
  changed[contentOffset] = (changed[contentOffset]! & ~formMask) | (form << subjectShift)
  return changed
}
