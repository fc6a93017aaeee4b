/**
 * Shifts the wall clock of a process by a number of milliseconds that it reads from a file. A node loads this module
 * before its own program. Monotonic clocks and timers are not affected, just as when someone changes the clock of a
 * real machine.
 */
import { readFileSync } from 'node:fs'

export const clockVariable = 'SYNOD_CHAOS_CLOCK'
const lookMilliseconds = 200

const file = process.env[clockVariable]
if (file !== undefined) {
  const now = Date.now.bind(Date)
  let ahead = 0
  const look = (): void => void (ahead = Number(readFileSync(file, 'utf8')))
  look()
  setInterval(look, lookMilliseconds).unref()
  const shifted = (): number => now() + ahead
  globalThis.Date = new Proxy(Date, {
    construct: (target, given: readonly unknown[], self) =>
      Reflect.construct(target, given.length === 0 ? [shifted()] : given, self) as Date,
    get: (target, name, self) => (name === 'now' ? shifted : (Reflect.get(target, name, self) as unknown)),
  })
}
