import { setTimeout as sleep } from 'node:timers/promises'
import { runRound, type RoundOptions } from './run-round.ts'
import type { Target } from './target.ts'

const inFlight = 16
const beforeKillMilliseconds = 500

/**
 * Kills a process while clients are appending, and measures the longest time without an acknowledgement after the kill.
 * The parameter `milliseconds` says how long the clients keep appending after the kill.
 */
export async function measurePause(
  target: Target,
  kill: () => Promise<string>,
  { milliseconds, signal }: Pick<RoundOptions, 'milliseconds' | 'signal'>,
): Promise<{ readonly killed: string; readonly milliseconds: number }> {
  let lastAt = performance.now()
  let longest = 0
  const look = (): void => {
    const now = performance.now()
    longest = Math.max(longest, now - lastAt)
    lastAt = now
  }
  const watched = { ...target, append: (turn: number) => target.append(turn).then(look) }
  // Run the round until it is aborted, not for a fixed time. `kill` first waits until all nodes are serving, so we do
  // not know in advance when the kill happens.
  const ending = new AbortController()
  const appending = runRound(watched, {
    inFlight,
    milliseconds: Infinity,
    countsMessages: false, // a killed node cannot report its counters
    signal: AbortSignal.any([signal, ending.signal]),
  }).catch((error: unknown) => {
    if (error !== ending.signal.reason) throw error
  })
  const killing = sleep(beforeKillMilliseconds)
    .then(kill)
    .then((killed) => {
      longest = 0
      return sleep(milliseconds, killed, { signal }).catch(() => killed)
    })
    .finally(() => ending.abort())
  const [killed] = await Promise.all([killing, appending])
  look() // also counts the time since the last acknowledgement, in case the last appends failed
  return { killed, milliseconds: longest }
}
