/**
 * Computes what a page of a read reveals about the order of events. A page shows what the last position (or a stream's
 * last revision) must have been at the time of the read. If the page is wrong, the result is a message that says why:
 * the page has a gap, starts in the wrong place, or contains more than was requested.
 */
import type { AllRead, PageArguments, SeenEvent, StreamRead } from './history.ts'

export type { PageArguments } from './history.ts'

type Common = 'client' | 'call' | 'returned' | 'session'
export type Revealed = Omit<AllRead, Common> | Omit<StreamRead, Common>

/** Checks a page of all events. Returns a message if the page is wrong. */
export function revealedByAll(events: readonly SeenEvent[], options: PageArguments): Revealed | string {
  const { from, direction, consistency } = options
  const positions = events.map(({ position }) => position)
  const wrong = pageProblem(positions, options, 1)
  if (wrong !== undefined) return wrong
  const [first] = positions
  const common = { kind: 'readAll', consistency, events } as const
  if (direction === 'backward') {
    if (from === undefined) return { ...common, head: { is: first ?? 0 } }
    if (first === undefined) return from < 1 ? { ...common, head: { atLeast: 0 } } : { ...common, head: { is: 0 } }
    return { ...common, head: first < from ? { is: first } : { atLeast: first } }
  }
  const last = positions.at(-1)
  return { ...common, head: last === undefined ? { below: Math.max(1, from ?? 1) } : { atLeast: last } }
}

/** Checks a page of a stream. `events` is undefined if there is no such stream. */
export function revealedByStream(events: readonly SeenEvent[] | undefined, stream: string, options: PageArguments): Revealed | string {
  const { from, direction, consistency } = options
  const common = { kind: 'readStream', consistency, stream, events: events ?? [] } as const
  if (events === undefined) return { ...common, revision: { is: -1 } }
  const revisions = events.map(({ revision }) => revision)
  const wrong = pageProblem(revisions, options, 0)
  if (wrong !== undefined) return wrong
  if (events.some((event) => event.stream !== stream)) return 'an event of another stream'
  const [first] = revisions
  if (direction === 'backward') {
    if (first === undefined) return 'an existing stream without an event'
    return { ...common, revision: first < (from ?? Infinity) ? { is: first } : { atLeast: first } }
  }
  const last = revisions.at(-1)
  return { ...common, revision: last === undefined ? { atLeast: 0, below: from ?? 0 } : { atLeast: last } }
}

/**
 * Checks that a page has no gaps, runs in the requested direction, starts in the right place and does not exceed the
 * limit. Returns a description of the problem, or undefined if there is none.
 */
function pageProblem(numbers: readonly number[], { from, direction, limit }: PageArguments, first: number): string | undefined {
  if (numbers.length > limit) return `${numbers.length} events, but the limit was ${limit}`
  const step = direction === 'backward' ? -1 : 1
  const hole = numbers.findIndex((number, at) => at > 0 && number !== (numbers[at - 1] ?? 0) + step)
  if (hole >= 0) return `${numbers[hole]} after ${numbers[hole - 1]}`
  const [begins] = numbers
  if (begins === undefined || direction === 'backward')
    return begins !== undefined && begins > (from ?? Infinity) ? `it began at ${begins}` : undefined
  return begins === Math.max(first, from ?? first) ? undefined : `it began at ${begins}`
}
