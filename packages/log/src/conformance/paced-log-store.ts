/**
 * A LogStore on a slow disk, for tests. It runs one transaction at a time, and the duration of a transaction is
 * proportional to its size. Writes that arrive in the meantime share the next transaction. Everything else is delegated
 * to the inner store.
 */
import type { Scheduler } from '@synod/scheduler'
import type { LogStore, StoreOperation } from '../log-store.ts'

/** The maximum size of a transaction, as in the Postgres store. */
const transactionBytesMax = 8 * 1024 * 1024
/** While the disk is stuck (its speed is 0), the speed is checked again at this interval. */
const checkMs = 10

interface Write {
  readonly bytes: number
  readonly begin: () => void
}

/**
 * Wraps a store so that it behaves like one on a slow disk. `bytesPerSecond` is called before each transaction, so that
 * a test can change the speed. Infinity means as fast as the inner store, and 0 means that the disk is stuck.
 */
export function pacedLogStore(store: LogStore, scheduler: Scheduler, bytesPerSecond: () => number): LogStore {
  const waiting: Write[] = []
  let isBusy = false

  const next = (): void => {
    const rate = bytesPerSecond()
    isBusy = waiting.length > 0
    if (!isBusy) return
    if (rate === 0) return void scheduler.at(scheduler.now() + checkMs, next)
    let bytes = 0
    const rest = waiting.findIndex((write, at) => (bytes += write.bytes) > transactionBytesMax && at > 0)
    const group = waiting.splice(0, rest === -1 ? waiting.length : rest)
    const ms = (group.reduce((sum, write) => sum + write.bytes, 0) * 1000) / rate
    scheduler.at(scheduler.now() + ms, () => {
      for (const { begin } of group) begin()
      next()
    })
  }

  const write = (operations: readonly StoreOperation[]): Promise<void> =>
    new Promise((resolve, reject) => {
      const bytes = operations.reduce((sum, operation) => sum + bytesOf(operation), 0)
      waiting.push({ bytes, begin: () => void store.write(operations).then(resolve, reject) })
      if (!isBusy) next()
    })

  return new Proxy(store, {
    get(target, name) {
      if (name === 'write') return write
      const member: unknown = Reflect.get(target, name, target)
      return typeof member === 'function' ? member.bind(target) : member
    },
  })
}

/**
 * Returns how many bytes an operation counts for. This includes a fixed overhead, because even small operations take
 * time.
 */
function bytesOf(operation: StoreOperation): number {
  return 64 + (operation.op === 'slot' && operation.isEntryThere !== true ? operation.entry.length : 0)
}
