import type { Expected, StreamMetadata } from '@synod/event-record'
import type { Tick } from '../src/retention/tick-command.ts'

export interface ModelStream {
  revision: number
  metadata: StreamMetadata
  version: number
  state: 'absent' | 'open' | 'deleted' | 'tombstoned'
}

interface ModelEvent {
  readonly stream: string
  readonly revision: number
  readonly position: number
  isHidden: boolean
}

interface Told extends Pick<Tick, 'nonce' | 'clock'> {
  readonly head: number
  /**
   * The clock reading from which the node measures the next step of retention time. Undefined until the node begins to
   * measure.
   */
  from: number | undefined
}

export type ModelChange = { readonly version: number; readonly state: ModelStream['state'] } | { readonly code: string }

/**
 * The simplest possible model of retention. It looks at every event after every command, and hidden events stay hidden.
 */
export class RetentionModel {
  readonly events: ModelEvent[] = []
  readonly streams = new Map<string, ModelStream>()
  readonly #told = new Map<string, Told>()
  /** Only the ticks that matter: each is in a later second than the previous one, and covers new events. */
  readonly #ticks: { readonly time: number; readonly head: number }[] = []
  readonly #voters: readonly string[]
  #now = { time: 0, head: 0 }

  constructor(voters: readonly string[]) {
    this.#voters = voters
  }

  get time(): number {
    return this.#now.time
  }

  stream(name: string): ModelStream {
    const known = this.streams.get(name)
    if (known !== undefined) return known
    const stream: ModelStream = { revision: -1, metadata: {}, version: 0, state: 'absent' }
    this.streams.set(name, stream)
    return stream
  }

  lastRevision(name: string): number {
    const { state, revision } = this.stream(name)
    return state === 'open' ? revision : -1
  }

  visible(name: string): readonly number[] {
    return this.events.filter(({ stream, isHidden }) => stream === name && !isHidden).map(({ position }) => position)
  }

  append(name: string, count: number): { readonly revision: number } | { readonly code: string } {
    const stream = this.stream(name)
    if (stream.state === 'tombstoned') return { code: 'stream_tombstoned' }
    for (let event = 0; event < count; event++)
      this.events.push({ stream: name, revision: ++stream.revision, position: this.events.length + 1, isHidden: false })
    stream.state = 'open'
    this.#hide()
    return { revision: stream.revision }
  }

  setMetadata(name: string, metadata: StreamMetadata): ModelChange {
    const stream = this.stream(name)
    if (stream.state === 'tombstoned') return { code: 'stream_tombstoned' }
    stream.metadata = metadata
    stream.version++
    this.#hide()
    return { version: stream.version, state: stream.state }
  }

  delete(name: string, isHard: boolean, expected: Expected): ModelChange {
    const stream = this.stream(name)
    const wanted = isHard ? 'tombstoned' : 'deleted'
    if (stream.state === 'tombstoned' && !isHard) return { code: 'stream_tombstoned' }
    if (stream.state === 'absent') return { code: 'stream_not_found' }
    const isAgain = stream.state === wanted && Object.keys(stream.metadata).length === 0
    if (isAgain) return { version: stream.version, state: wanted }
    const isOpen = stream.state === 'open'
    const isAsExpected =
      expected === 'any' || (expected === 'noStream' ? !isOpen : expected === 'streamExists' ? isOpen : stream.revision === expected)
    if (!isAsExpected) return { code: 'wrong_expected_revision' }
    for (const event of this.events) if (event.stream === name) event.isHidden = true
    stream.metadata = {}
    stream.version++
    stream.state = wanted
    return { version: stream.version, state: wanted }
  }

  tick({ node, nonce, clock, time }: Pick<Tick, 'node' | 'nonce' | 'clock' | 'time'>): void {
    const known = this.#told.get(node)
    const from = known?.nonce === nonce ? known.from : undefined
    this.#told.set(node, { nonce, clock, head: this.events.length, from: from ?? (time === this.time ? clock : undefined) })
    const seen = (told: Told | undefined): number => (told?.from === undefined ? 0 : told.clock - told.from + (this.time === 0 ? 1000 : 0))
    const ms = this.#voters.map((voter) => seen(this.#told.get(voter))).toSorted((a, b) => a - b)[
      Math.floor((this.#voters.length - 1) / 2)
    ]!
    if (ms > 0) {
      const counted = [...this.#told.values()].filter((told) => seen(told) >= ms)
      for (const told of this.#told.values()) told.from = counted.includes(told) ? told.clock : undefined
      this.#now = { time: this.time + ms, head: Math.min(...counted.map(({ head }) => head)) }
    }
    const last = this.#ticks.at(-1) ?? { time: 0, head: 0 }
    const isLater = Math.floor(this.time / 1000) > Math.floor(last.time / 1000)
    if (isLater && this.#now.head > last.head) this.#ticks.push(this.#now)
    this.#hide()
  }

  #hide(): void {
    for (const event of this.events) {
      const { metadata, revision } = this.stream(event.stream)
      const { maxCount = Infinity, maxAgeSeconds = Infinity, truncateBefore = 0 } = metadata
      const seen = this.#ticks.find(({ head }) => head >= event.position)
      const isOld = seen !== undefined && seen.time + maxAgeSeconds * 1000 <= this.time
      if (event.revision <= revision - maxCount || event.revision < truncateBefore || isOld) event.isHidden = true
    }
  }
}
