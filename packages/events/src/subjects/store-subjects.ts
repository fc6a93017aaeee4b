/**
 * If an event has a subject, its data is encrypted here before the event is proposed, and decrypted when the event
 * leaves the store. So the log, its journal, its database, and any copies of them contain only the encrypted data.
 *
 *   encrypted bytes = nonce 12 bytes · data, encrypted with AES-256-GCM · tag 16 bytes
 *
 * The event's id is authenticated as well, so that data cannot be moved to another event.
 */
import { createCipheriv, createDecipheriv } from 'node:crypto'
import type { Bytes } from '@synod/codec'
import {
  encryptedData,
  hasSubject,
  recordIdOffset,
  recordTagsAt,
  subjectOf,
  withDecryptedData,
  withEncryptedData,
  type ForgottenSubject,
  type StoredRecord,
} from '@synod/event-record'
import { within } from '@synod/scheduler'
import { checkName } from '../check-arguments.ts'
import { EventStoreError } from '../event-store-error.ts'
import type { ChangeOptions } from '../event-store.ts'
import { formatLimits } from '../limits/event-limits.ts'
import type { StoreParts } from '../open-event-store.ts'
import { Semaphore } from '../semaphore.ts'
import { TurnBudget } from '../turn-budget.ts'
import { encodeSubjectCommand, forgottenSubjectsMax, type SubjectCommand } from './subjects-part.ts'

const cipher = 'aes-256-gcm'
const nonceBytes = 12
const tagBytes = 16
/** How long to wait for the log to decide the command that sets up the cluster's keys. */
const timeoutMs = 3000
/**
 * Encryption and decryption yield to other requests after this many events. Each event may have a different subject,
 * and computing a key takes 0.1 ms.
 */
const eventsPerTurn = 256
/** How many large pages are decrypted at the same time. If hundreds took turns, their reads could all time out. */
const decryptedPagesAtOnceMax = 4
/**
 * Large pages are refused while the pages awaiting decryption take this much memory. Pages with few personal events are
 * refused only at twice this limit, so that bulk readers cannot lock out small reads.
 */
const encryptedPageBytesMax = 256 * 1024 * 1024
/** The approximate memory that an event takes in addition to its record. */
const eventOverheadBytes = 256

/** Operations on subjects. They reject with an EventStoreError. */
export interface Subjects {
  /**
   * Destroys the key of a subject. From now on, every read shows the subject's events without their data. Later events
   * get a new key. Does nothing if the subject was forgotten before, and no append has used its new key. A subject that
   * never had events is recorded as forgotten like any other.
   */
  forget(subject: string, options?: ChangeOptions): Promise<ForgottenSubject>
}

export class StoreSubjects implements Subjects {
  readonly #parts: Pick<StoreParts, 'log' | 'machine' | 'proposer'>
  // Separate budgets keep appends from waiting behind readers, and reads from waiting behind subscribers.
  readonly #encrypting: TurnBudget
  readonly #decrypting: Readonly<Record<'page' | 'message', TurnBudget>>
  readonly #largePages: Semaphore
  #pageBytes = 0
  #creatingKeys: Promise<void> | undefined

  constructor(parts: Pick<StoreParts, 'log' | 'machine' | 'proposer'>) {
    this.#parts = parts
    const { scheduler } = parts.machine.index
    this.#encrypting = new TurnBudget(scheduler, eventsPerTurn)
    this.#decrypting = { page: new TurnBudget(scheduler, eventsPerTurn), message: new TurnBudget(scheduler, eventsPerTurn) }
    this.#largePages = new Semaphore(scheduler, decryptedPagesAtOnceMax)
  }

  async forget(subject: string, options: ChangeOptions = {}): Promise<ForgottenSubject> {
    checkName('subject', subject, formatLimits.subjectBytesMax)
    return { subject, position: /* @fault forget-only-answered */ await this.#change({ op: 'forget', subject }, options) }
  }

  /**
   * Returns the records with their personal data encrypted, ready for the log. Call it only if at least one of the
   * events has a subject, because it creates the cluster's keys if there are none yet.
   */
  async encrypt(records: readonly Bytes[], options: ChangeOptions): Promise<readonly Bytes[]> {
    if (!this.#parts.machine.index.subjects.hasKeys)
      await (this.#creatingKeys ??= this.#createKeys().finally(() => (this.#creatingKeys = undefined)))
    const encrypted: Bytes[] = []
    while (encrypted.length < records.length) {
      const batch = records.slice(encrypted.length, encrypted.length + eventsPerTurn)
      await this.#encrypting.spend(batch.filter(hasSubject).length, options.signal)
      for (const record of batch) encrypted.push(hasSubject(record) ? await this.#encrypt(record, options) : record)
    }
    return encrypted
  }

  /**
   * Decrypts the events of a subscriber's or a consumer's message. Call it just before the message is delivered,
   * because events that were read ahead may wait a long time for a slow reader. If their subject is forgotten in that
   * time, they must be delivered without their data.
   */
  decryptMessage<M extends { readonly events: readonly StoredRecord[] }>(message: M, signal?: AbortSignal): M | Promise<M> {
    const events = this.#decryptBatch('message', message.events, signal)
    return events instanceof Promise ? events.then((decrypted) => ({ ...message, events: decrypted })) : { ...message, events }
  }

  /**
   * Decrypts the result of a read. Spreads a large page over several turns. Rejects with an EventStoreError `busy` if
   * too many pages are waiting already.
   */
  async decryptPage<E extends StoredRecord>(events: readonly E[], signal?: AbortSignal): Promise<readonly E[]> {
    const count = countPersonal(events)
    if (count === 0) return events
    const bytes = events.reduce((sum, { record }) => sum + record.length + eventOverheadBytes, 0)
    const isLarge = count > eventsPerTurn
    if (this.#pageBytes >= encryptedPageBytesMax * (isLarge ? 1 : 2))
      throw new EventStoreError('busy', 'too many reads of personal data are in progress: try again in a moment')
    this.#pageBytes += bytes
    try {
      if (!isLarge) return await this.#decryptBatch('page', events, signal, count)
      return await this.#largePages.run(() => this.#decryptInTurns(events, signal), signal)
    } finally {
      this.#pageBytes -= bytes
    }
  }

  async #decryptInTurns<E extends StoredRecord>(events: readonly E[], signal?: AbortSignal): Promise<readonly E[]> {
    const decrypted: E[] = []
    while (decrypted.length < events.length)
      decrypted.push(...(await this.#decryptBatch('page', events.slice(decrypted.length, decrypted.length + eventsPerTurn), signal)))
    return decrypted
  }

  /**
   * Decrypts the data of events, taking turns with other readers. Events of forgotten subjects have no data, even
   * if the subject is forgotten while this call waits for its turn.
   */
  #decryptBatch<E extends StoredRecord>(
    kind: 'page' | 'message',
    events: readonly E[],
    signal?: AbortSignal,
    count = countPersonal(events),
  ): readonly E[] | Promise<readonly E[]> {
    if (count === 0) return events
    const run = (): readonly E[] =>
      events.map((event) => (hasSubject(event.record) ? { ...event, record: this.#decrypt(event.record) } : event))
    return this.#decrypting[kind].spend(count, signal)?.then(run) ?? run()
  }

  /**
   * Creates the cluster's keys. All waiting appends share one call, so aborting an append does not cancel the call.
   */
  async #createKeys(): Promise<void> {
    const { machine, log } = this.#parts
    const { keys, scheduler } = machine.index
    const configuration = log.configuration()
    if (configuration === undefined) throw new EventStoreError('unavailable', 'this node does not know its cluster yet: ask another one')
    const tree = await keys.offer(configuration.voters.map(({ node }) => node))
    await within(scheduler, timeoutMs, (signal) => this.#change({ op: 'use', tree }, { signal }))
  }

  async #encrypt(record: Bytes, options: ChangeOptions): Promise<Bytes> {
    const { subjects, keys } = this.#parts.machine.index
    const subject = subjectOf(record, recordTagsAt(record))
    const keyVersion = subjects.keyVersionOf(subject)
    const key = keys.key(subject, keyVersion)
    if (key !== undefined) return withEncryptedData(record, keyVersion, (data) => encrypt(key, data, idOf(record), keys.draw(nonceBytes)))
    // The key is gone, but this node does not know that the subject was forgotten. This happens if the node got its
    // keys from a backup, or from another node that had already forgotten the subject.
    await this.#change({ op: 'renew', subject, keyVersion }, options)
    return this.#encrypt(record, options)
  }

  #decrypt(record: Bytes): Bytes {
    const { subject, keyVersion, ciphertext } = encryptedData(record, recordTagsAt(record))
    const key = this.#parts.machine.index.keys.key(subject, keyVersion)
    return withDecryptedData(record, key && decrypt(key, ciphertext, idOf(record)))
  }

  async #change(command: SubjectCommand, options: ChangeOptions): Promise<number> {
    const verdict = await this.#parts.proposer.change(encodeSubjectCommand(command), options)
    if (verdict.kind === 'tooManySubjects')
      throw new EventStoreError(
        'too_large',
        `the subject was not forgotten, because the cluster has reached its limit of ${forgottenSubjectsMax} forgotten subjects: delete the subject's streams instead`,
      )
    if (verdict.kind !== 'subjects') throw new Error(`a change of subjects was answered with ${verdict.kind}`)
    return verdict.position
  }
}

function idOf(record: Bytes): Bytes {
  return record.subarray(recordIdOffset, recordIdOffset + 16)
}

function encrypt(key: Bytes, data: Bytes, id: Bytes, nonce: Bytes): Bytes {
  const encryption = createCipheriv(cipher, key, nonce, { authTagLength: tagBytes }).setAAD(id)
  return Buffer.concat([nonce, encryption.update(data), encryption.final(), encryption.getAuthTag()])
}

/** Throws an EventStoreError if the data has been altered since it was encrypted, or if the key is wrong. */
function decrypt(key: Bytes, ciphertext: Bytes, id: Bytes): Bytes {
  const tagAt = ciphertext.length - tagBytes
  const decryption = createDecipheriv(cipher, key, ciphertext.subarray(0, nonceBytes), { authTagLength: tagBytes })
    .setAAD(id)
    .setAuthTag(ciphertext.subarray(tagAt))
  try {
    return Buffer.concat([decryption.update(ciphertext.subarray(nonceBytes, tagAt)), decryption.final()])
  } catch (cause) {
    throw new EventStoreError(
      'unavailable',
      'this node cannot decrypt the data of an event, because its keys or its log are damaged: ask another node, and replace this one only if that node can read the event',
      { cause },
    )
  }
}

function countPersonal(events: readonly StoredRecord[]): number {
  return events.reduce((sum, { record }) => sum + Number(hasSubject(record)), 0)
}
