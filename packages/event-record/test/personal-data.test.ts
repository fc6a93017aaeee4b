import {
  decodeRecord,
  drawUuid,
  encodeRecord,
  isRecord,
  withDecryptedData,
  recordTagsAt,
  withEncryptedData,
  encryptedData,
  subjectFormOf,
  subjectOf,
  withoutData,
  withPrincipal,
} from '@synod/event-record'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

const text = fc.string({ unit: 'binary', maxLength: 20 })
const bytes = fc.uint8Array({ maxLength: 60 })
const event = fc.record(
  { type: text, data: bytes, contentType: text, metadata: bytes, subject: text, tags: fc.array(text, { maxLength: 3 }) },
  { requiredKeys: ['type', 'data', 'subject'] },
)

test('a record keeps everything but its data when it is encrypted, decrypted or forgotten', async () => {
  await fc.assert(
    fc.property(event, bytes, fc.nat(), fc.boolean(), (given, ciphertext, keyVersion, hasPrincipal) => {
      const plain = encodeRecord(given, drawUuid(), 7)
      const record = hasPrincipal ? withPrincipal(plain, 'shop') : plain
      const whole = decodeRecord(record)
      expect(whole).toMatchObject({ subject: given.subject, data: given.data })
      expect(whole.tags[0]).toBe(given.subject)
      expect(subjectOf(record, recordTagsAt(record))).toBe(given.subject)

      const encrypted = withEncryptedData(record, keyVersion, (data) => {
        expect(data).toEqual(given.data)
        return ciphertext
      })
      expect([record, encrypted].map(subjectFormOf)).toEqual(['plaintext', 'encrypted'])
      expect(isRecord(encrypted)).toBe(true)
      expect(encryptedData(encrypted, recordTagsAt(encrypted))).toEqual({ subject: given.subject, keyVersion, ciphertext })
      expect(withDecryptedData(encrypted, given.data)).toEqual(record)

      const forgotten = withDecryptedData(encrypted, undefined)
      expect(subjectFormOf(forgotten)).toBe('forgotten')
      expect(decodeRecord(forgotten)).toEqual({ ...whole, contentType: undefined, data: new Uint8Array(0), forgotten: true })
      expect(decodeRecord(withoutData(record))).toEqual({ ...whole, data: new Uint8Array(0) })
    }),
  )
})

test('`encryptedData` refuses a record whose data is not encrypted', () => {
  const record = encodeRecord({ type: 'T', data: new Uint8Array(40), subject: 's' }, drawUuid(), 0)
  expect(() => encryptedData(record, recordTagsAt(record))).toThrow('not encrypted')
  const short = withEncryptedData(record, 0, () => new Uint8Array(0))
  expect(encryptedData(short, recordTagsAt(short)).ciphertext).toHaveLength(0)
  // A subject is stored as the first tag, so a record with a subject needs a tag.
  const tagless = encodeRecord({ type: 'T', data: new Uint8Array(0) }, drawUuid(), 0)
  tagless[25]! |= 16
  expect(isRecord(tagless)).toBe(false)
  expect(() => decodeRecord(tagless)).toThrow('no tags')
})
