/**
 * Runs a store without a journal, although it may have had one before. In that case, the journal may contain
 * acknowledged writes that the store lacks, so `open` reports that the store was set back. The next write ends the link
 * to that journal. Otherwise, turning the journal on again would replay its old records over newer data.
 */
import type { LogStore } from '@synod/log'
import { linkKey, linkOperation, storedLink } from './journal-link.ts'
import { RecoveredState } from './recovered-state.ts'

const turnedOff = 'its journal was turned off, and may contain writes that its database lacks'

export function withoutJournal(inner: LogStore): LogStore {
  /** The current boot number while the store is still linked to a journal. Otherwise undefined. */
  let linkedIn: number | undefined
  const own: Pick<LogStore, 'open' | 'write' | 'meta'> = {
    async open(...owner) {
      const found = await inner.open(...owner)
      const link = storedLink(found)
      const isLinked = link !== undefined && 'journal' in link
      linkedIn = isLinked ? found.boot : undefined
      const state = new RecoveredState(found)
      return isLinked ? { ...state.recovered(turnedOff), isJournalAbsent: true } : state.recovered()
    },
    async write(operations) {
      if (linkedIn === undefined || operations.length === 0) return inner.write(operations)
      await inner.write([...operations, linkOperation({ offSince: linkedIn })])
      linkedIn = undefined
    },
    meta: async (epoch) => new Map([...(await inner.meta(epoch))].filter(([key]) => epoch !== 0 || key !== linkKey)),
  }
  return new Proxy(inner, {
    get(_, name) {
      const member: unknown = Reflect.get(own, name) ?? Reflect.get(inner, name)
      return typeof member === 'function' ? (member.bind(inner) as unknown) : member
    },
  })
}
