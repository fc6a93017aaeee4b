/** How many times each person was forgotten, according to the log. */
import type { EncryptedData } from '@synod/event-record'
import type { CommandBodies } from '@synod/events'

/** The person that an event is about, and how many times that person had been forgotten before the event. */
export type EventSubject = Pick<EncryptedData, 'subject' | 'keyVersion'>

export class SubjectModel {
  readonly #counts = new Map<string, number>()
  /** The people whose current key has been used by an append. An append that added no events counts too. */
  readonly #present = new Set<string>()
  /** Identifies the tree of encryption keys that the cluster uses. */
  tree: string | undefined

  /** All keys that must have been destroyed, because their subjects were forgotten. */
  get forgotten(): readonly EventSubject[] {
    return [...this.#counts].flatMap(([subject, count]) => Array.from({ length: count }, (_, keyVersion) => ({ subject, keyVersion })))
  }

  change(command: CommandBodies['subject']): void {
    if (command.op === 'use') {
      this.tree ??= command.tree
      return
    }
    const { subject } = command
    const count = this.#countOf(subject)
    if (command.op === 'renew' ? command.keyVersion !== count : count > 0 && !this.#present.has(subject)) return
    this.#counts.set(subject, count + 1)
    this.#present.delete(subject)
  }

  isCurrent({ subject, keyVersion }: EventSubject): boolean {
    return keyVersion === this.#countOf(subject)
  }

  add({ subject }: EventSubject): void {
    this.#present.add(subject)
  }

  #countOf(subject: string): number {
    return this.#counts.get(subject) ?? 0
  }
}
