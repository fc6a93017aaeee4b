/**
 * Finds streams by a prefix of their names. The read side has an index on names. The newest streams are not in that
 * index yet, so the streams in memory are searched too. Names are sorted by their UTF-8 bytes, as in the read side.
 */
import type { EventIndex } from '../machine/event-machine.ts'
import type { StreamName } from '../read-side/read-side.ts'

/** Returns the first `limit` streams whose names begin with `prefix` and sort after `after`. */
export async function streamNames(
  { streams, readSide }: Pick<EventIndex, 'streams' | 'readSide'>,
  prefix: string,
  after: string,
  limit: number,
): Promise<readonly StreamName[]> {
  // Look in memory first. That way, a stream that is flushed between the two lookups is found twice instead of being
  // missed.
  const recent = new FirstNames(limit)
  for (const stream of streams.unflushed())
    if (stream.name.startsWith(prefix) && compareNames(stream.name, after) > 0) recent.add({ number: stream.number, name: stream.name })
  const flushed = await readSide.streamsWith(prefix, after, limit)
  const all = new Map([...flushed, ...recent.take()].map((stream) => [stream.number, stream]))
  return all.size === flushed.length ? flushed : [...all.values()].toSorted(byName).slice(0, limit)
}

/** Keeps the names that sort first. It avoids sorting all names, since there may be a hundred thousand. */
class FirstNames {
  readonly #limit: number
  #first: StreamName[] = []
  /** The cutoff: a name that sorts after it cannot be among the first `limit` names. */
  #last: string | undefined

  constructor(limit: number) {
    this.#limit = limit
  }

  add(stream: StreamName): void {
    if (this.#last !== undefined && compareNames(stream.name, this.#last) > 0) return
    this.#first.push(stream)
    if (this.#first.length < 2 * this.#limit) return
    this.#first = this.take()
    this.#last = this.#first.at(-1)?.name
  }

  take(): StreamName[] {
    return this.#first.toSorted(byName).slice(0, this.#limit)
  }
}

function byName(left: StreamName, right: StreamName): number {
  return compareNames(left.name, right.name)
}

/** Compares two strings by their UTF-8 bytes without encoding them. */
export function compareNames(left: string, right: string): number {
  const length = Math.min(left.length, right.length)
  for (let at = 0; at < length; at++) {
    const [one, other] = [left.charCodeAt(at), right.charCodeAt(at)]
    if (one !== other) return rank(one) - rank(other)
  }
  return left.length - right.length
}

/** Ranks surrogates above all other UTF-16 code units, because they encode the highest code points. */
function rank(code: number): number {
  return code >= 0xd800 && code < 0xe000 ? code + 0x1_0000 : code
}
