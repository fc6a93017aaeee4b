import type { World } from './world.ts'

/**
 * A line of the trace. The trace lists everything that happened in a run, in order, and docs/simulation.md explains its
 * columns.
 */
export interface TraceLine {
  /** Virtual milliseconds since the start of the run. */
  readonly time: number
  /** A node, a client, or `world`. */
  readonly who: string
  readonly event: string
  readonly detail: string
}

/**
 * The trace of a run. It always computes a hash, so that two runs of a seed can be compared. It keeps the lines only if
 * they are needed.
 */
export class Trace {
  readonly lines: TraceLine[] = []
  readonly #world: World
  readonly #isKept: boolean
  readonly #float = new Float64Array(1)
  readonly #words = new Uint32Array(this.#float.buffer)
  #high = 0x9e37_79b9
  #low = 0x85eb_ca6b

  constructor(world: World, isKept: boolean) {
    this.#world = world
    this.#isKept = isKept
  }

  get hash(): string {
    return (this.#high >>> 0).toString(16).padStart(8, '0') + (this.#low >>> 0).toString(16).padStart(8, '0')
  }

  /** Adds a line at the current virtual time. */
  add(who: string, event: string, detail: string): void {
    const time = this.#world.now
    this.number(time)
    this.#text(who)
    this.#text(event)
    this.#text(detail)
    if (this.#isKept) this.lines.push({ time, who, event, detail })
  }

  /** Mixes `value` into the trace's hash without adding a line. Used for events that are too frequent to be shown. */
  number(value: number): void {
    this.#float[0] = value
    this.#mix(this.#words[0] ?? 0)
    this.#mix(this.#words[1] ?? 0)
  }

  #text(text: string): void {
    for (let at = 0; at < text.length; at++) this.#low = Math.imul(this.#low ^ text.charCodeAt(at), 0x0100_0193)
    this.#mix(text.length)
  }

  #mix(word: number): void {
    this.#low = Math.imul(this.#low ^ word, 0x0100_0193)
    this.#high = Math.imul(this.#high ^ this.#low, 0x85eb_ca6b)
    this.#high ^= this.#high >>> 15
  }
}

/** Formats the lines in columns: seconds, source, event, detail. */
export function traceText(lines: readonly TraceLine[]): string {
  const [who, event] = lines.reduce(([a, b], line) => [Math.max(a, line.who.length), Math.max(b, line.event.length)], [0, 0])
  return lines
    .map((line) => `${(line.time / 1000).toFixed(6).padStart(12)}  ${line.who.padEnd(who)}  ${line.event.padEnd(event)}  ${line.detail}\n`)
    .join('')
}
