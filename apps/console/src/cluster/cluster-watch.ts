/**
 * Asks for the state of the cluster once a second while the page is visible, and remembers the last few minutes for the
 * charts. All views share one watch.
 */
import { messageOf } from '@synod/codec'
import { useEffect } from 'preact/hooks'
import { pause } from '../parts/pause.ts'
import { useRedraw } from '../parts/use-redraw.ts'
import { token } from '../session.ts'
import { nodeUrl } from '../store.ts'
import { endOf, type ClusterAnswer } from './cluster-answer.ts'
import { ReadTimer } from './read-timer.ts'

interface Sample {
  /** Seconds since 1970. */
  readonly time: number
  /** The appends per second that each node has acknowledged, by node id. A node is left out if its rate is unknown. */
  readonly appends: ReadonlyMap<string, number>
  /** New events per second, or undefined if the rate is unknown. One append may contain many events. */
  readonly events: number | undefined
  /** How long a linearizable read from this page took, in milliseconds. */
  readonly readMilliseconds: number | undefined
}

/** Something that changed while the page was open. */
export interface Change {
  readonly time: Date
  readonly text: string
}

const intervalMilliseconds = 1000
const samplesMax = 300
const changesMax = 100
const answerMillisecondsMax = 5000

/**
 * Whether requests carry the browser's cookies and passwords. Normally they do not, because a 401 answer would then
 * make the browser prompt for a name and a password before the page could ask for a token.
 *
 * But if a proxy in front of the node authenticates users, it needs those credentials. To detect such a proxy, the page
 * fetches its own URL without credentials. A node serves the page to anybody, so a failure is taken to mean that there
 * is a proxy.
 */
const credentials: Promise<RequestCredentials> = fetch(nodeUrl, {
  method: 'HEAD',
  credentials: 'omit',
  cache: 'no-store',
  signal: AbortSignal.timeout(answerMillisecondsMax),
}).then(
  ({ ok }) => (ok ? 'omit' : 'same-origin'),
  () => 'same-origin',
)

class ClusterWatch {
  readonly #listeners = new Set<() => void>()
  readonly #reads = new ReadTimer()
  answer: ClusterAnswer | undefined
  /** Whether the user must sign in: the node requires a token, and the page's token is missing or invalid. */
  isSignInNeeded = false
  /** Set while the node that served the page refuses the page's requests or does not answer. Says what went wrong. */
  problem: string | undefined
  samples: readonly Sample[] = []
  changes: readonly Change[] = []
  #answeredAt = 0

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    if (this.#listeners.size === 1) void this.#run()
    return () => this.#listeners.delete(listener)
  }

  async #run(): Promise<void> {
    while (this.#listeners.size > 0) {
      const begun = performance.now()
      if (!document.hidden) {
        await this.#look()
        for (const listener of this.#listeners) listener()
      }
      await pause(Math.max(100, intervalMilliseconds - (performance.now() - begun)))
    }
  }

  async #look(): Promise<void> {
    const [answer, readMilliseconds] = await Promise.all([this.#ask(), this.#reads.measure(this.answer?.caller, intervalMilliseconds)])
    const now = performance.now()
    const seconds = (now - this.#answeredAt) / 1000
    const appends = answer === undefined ? new Map<string, number>() : ratesBetween(this.answer, answer, seconds)
    const events = this.answer && answer && Math.max(0, endOf(answer) - endOf(this.answer)) / seconds
    this.samples = [...this.samples, { time: Date.now() / 1000, appends, events, readMilliseconds }].slice(-samplesMax)
    if (answer === undefined) return
    const changes = this.answer === undefined ? [] : describeChanges(this.answer, answer)
    this.changes = [...changes.map((text) => ({ time: new Date(), text })), ...this.changes].slice(0, changesMax)
    this.answer = answer
    this.#answeredAt = now
  }

  async #ask(): Promise<ClusterAnswer | undefined> {
    try {
      const response = await fetch(`${nodeUrl}cluster`, {
        credentials: await credentials,
        headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
        signal: AbortSignal.timeout(answerMillisecondsMax),
      })
      this.isSignInNeeded = response.status === 401
      if (!response.ok) {
        // A node explains its refusal in JSON, but a proxy may send anything.
        const refusal = (await response.json().catch(() => null)) as { readonly message?: string } | null
        throw new Error(refusal?.message ?? `the node responded with status ${response.status}`)
      }
      const answer = (await response.json()) as ClusterAnswer
      this.problem = undefined
      return answer
    } catch (error) {
      this.problem = messageOf(error)
      return undefined
    }
  }
}

const watch = new ClusterWatch()

export function useCluster(): ClusterWatch {
  const redraw = useRedraw()
  useEffect(() => watch.subscribe(redraw), [])
  return watch
}

function ratesBetween(before: ClusterAnswer | undefined, now: ClusterAnswer, seconds: number): ReadonlyMap<string, number> {
  const rates = new Map<string, number>()
  for (const { id, pid, appended } of now.nodes) {
    const earlier = before?.nodes.find((node) => node.id === id)
    // Skip the node unless both counts come from the same process, because a restart resets the count to 0.
    if (appended === null || earlier?.appended === undefined || earlier.appended === null || earlier.pid !== pid) continue
    rates.set(id, Math.max(0, appended - earlier.appended) / seconds)
  }
  return rates
}

function describeChanges(before: ClusterAnswer, now: ClusterAnswer): readonly string[] {
  const changes: string[] = []
  if (now.epoch !== before.epoch) changes.push(`epoch ${now.epoch} began with ${now.protocol} (${now.mode})`)
  if (now.leader !== before.leader)
    changes.push(now.leader === null ? `${before.leader} is no longer the leader` : `${now.leader} is the leader`)
  for (const { id, state } of now.nodes) {
    const earlier = before.nodes.find((node) => node.id === id)
    if (earlier === undefined) changes.push(`${id} was added`)
    else if (earlier.state !== state) changes.push(`${id} is ${state}`)
  }
  for (const { id } of before.nodes) if (!now.nodes.some((node) => node.id === id)) changes.push(`${id} was removed`)
  return changes
}
