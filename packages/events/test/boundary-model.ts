/**
 * The simplest possible model of appends. It searches whole lists, and has no index, no flushes and no cache. It
 * returns verdicts as text.
 */
import type { Expected } from '@synod/event-record'

export interface ModelWrite {
  readonly stream: string
  readonly expected: Expected
  readonly events: readonly ProposedModelEvent[]
}

interface ProposedModelEvent {
  readonly id: number
  readonly type: string
  readonly tags: readonly string[]
}

interface ModelItem {
  readonly types: readonly string[]
  readonly tags: readonly string[]
}

export interface ModelCondition {
  readonly after: number
  readonly items: readonly ModelItem[]
}

/** The result of looking up a condition, before the append was proposed. */
export interface ModelLookup {
  readonly through: number
  readonly found: { readonly stream: string; readonly revision: number; readonly position: number } | 'tooBroad' | undefined
}

export interface ModelAppend {
  readonly kind: 'append'
  readonly writes: readonly ModelWrite[]
  readonly checks?: readonly { readonly stream: string; readonly expected: Expected }[]
  readonly condition?: ModelCondition & ModelLookup
  readonly visible?: readonly { readonly stream: string; readonly revision: number; readonly position: number }[]
  readonly key?: string
}

export type ModelCommand =
  | ModelAppend
  | { readonly kind: 'keep'; readonly stream: string; readonly maxCount?: number; readonly truncateBefore?: number }
  | { readonly kind: 'delete' | 'tombstone'; readonly stream: string }

interface ModelEvent extends ProposedModelEvent {
  readonly stream: string
  readonly revision: number
  readonly position: number
}

/** An id identifies an event in its stream. */
type Identity = Pick<ModelEvent, 'stream' | 'id'>

interface Kept {
  /** Revisions below this one were hidden by earlier changes. */
  below: number
  truncateBefore: number
  maxCount: number
  deleted: number
  tombstoned: boolean
}

export interface ModelLimits {
  readonly idWindow: number
  readonly keysMax: number
  readonly conditionWindow: number
}

export class BoundaryModel {
  readonly events: ModelEvent[] = []
  readonly #limits: ModelLimits
  readonly #kept = new Map<string, Kept>()
  readonly #keys: { readonly key: string; readonly request: string; readonly answer: string }[] = []

  constructor(limits: ModelLimits) {
    this.#limits = limits
  }

  /**
   * Applies a command, and returns the verdict as text. For a change of retention, returns an empty string, because
   * another model covers those verdicts.
   */
  apply(command: ModelCommand): string {
    switch (command.kind) {
      case 'append':
        return this.#keyed(command)
      case 'keep': {
        const { stream, maxCount = Infinity, truncateBefore = 0 } = command
        const kept = this.#of(stream)
        if (!kept.tombstoned) Object.assign(kept, { below: this.#hiddenBelow(stream), truncateBefore, maxCount })
        return ''
      }
      case 'delete':
      case 'tombstone': {
        const kept = this.#of(command.stream)
        const last = this.#last(command.stream)
        if (kept.tombstoned || last < 0) return ''
        Object.assign(kept, { below: last + 1, truncateBefore: 0, maxCount: Infinity, deleted: last })
        kept.tombstoned = command.kind === 'tombstone'
        return ''
      }
    }
  }

  #keyed(request: ModelAppend): string {
    const { key } = request
    if (key === undefined) return this.#append(request)
    const { condition } = request
    const text = JSON.stringify({ ...request, condition: condition && { after: condition.after, items: condition.items } })
    const known = this.#keys.find((entry) => entry.key === key)
    if (known !== undefined) return known.request === text ? known.answer : 'keyReused'
    const answer = this.#append(request)
    if (answer === 'conditionOutdated') return answer
    this.#keys.push({ key, request: text, answer })
    if (this.#keys.length > this.#limits.keysMax) this.#keys.shift()
    return answer
  }

  #append(request: ModelAppend): string {
    const { writes, checks = [], condition, visible = [] } = request
    const before = this.#before(writes)
    if (before !== undefined) return before
    const dead = writes.findIndex(({ stream }) => this.#of(stream).tombstoned)
    if (dead >= 0) return `streamTombstoned ${dead}`
    const newest = Math.max(condition?.after ?? 0, ...visible.map(({ position }) => position))
    if (newest > this.events.length) return `unknownPosition ${newest} ${this.events.length}`
    if (condition !== undefined && this.#isOutdated(condition)) return 'conditionOutdated'
    const violations = [...writes, ...checks].flatMap(({ stream, expected }, index) => {
      const last = this.#last(stream) === this.#of(stream).deleted ? -1 : this.#last(stream)
      const isAsExpected =
        expected === 'any' ||
        (expected === 'noStream' ? last < 0 : expected === 'streamExists' ? last >= 0 : this.#last(stream) === expected)
      return isAsExpected ? [] : [`${index}:${last}`]
    })
    const isTooBroad = condition?.found === 'tooBroad'
    // If the lookup found an event, that event was the newest match up to `through`, so search only that far. If the
    // lookup found nothing, there must be no match anywhere, so search all events.
    const match = condition === undefined || isTooBroad ? undefined : this.#match(condition, condition.found && condition.through)
    if (violations.length > 0 || match !== undefined) return `violated ${violations.join()} ${match?.position ?? 0}`
    const hidden = visible.findIndex(({ stream, revision }) => revision < this.#hiddenBelow(stream))
    if (hidden >= 0) return `eventHidden ${hidden}`
    if (isTooBroad) return 'conditionTooBroad'
    const revisions = writes.map(({ stream, events }) => {
      for (const event of events) this.events.push({ ...event, stream, revision: this.#last(stream) + 1, position: this.events.length + 1 })
      return this.#last(stream)
    })
    return `appended ${this.events.length} ${revisions.join()}`
  }

  #before(writes: readonly ModelWrite[]): string | undefined {
    const known = this.events.filter(({ position }) => position > this.events.length - this.#limits.idWindow)
    const asked = writes.flatMap(({ stream, events }) => events.map(({ id }) => ({ stream, id })))
    const isSame = (one: Identity, other: Identity): boolean => one.id === other.id && one.stream === other.stream
    const find = (wanted: Identity): ModelEvent | undefined => known.find((event) => isSame(event, wanted))
    const first = asked.find(find)
    if (first === undefined) {
      const twice = asked.find((event, at) => asked.findIndex((other) => isSame(event, other)) < at)
      return twice === undefined ? undefined : `eventIdConflict ${twice.id}`
    }
    let before = 0
    for (const { stream, events } of writes) {
      for (const { id } of events) {
        const stands = find({ stream, id })
        if (stands === undefined) return `eventIdConflict ${first.id}`
        if (stands.position <= before) return `eventIdConflict ${id}`
        before = stands.position
      }
    }
    const revisions = writes.map(({ stream, events }) => find({ stream, id: events.at(-1)!.id })!.revision)
    return `appended ${find(asked.at(-1)!)!.position} ${revisions.join()}`
  }

  /** Returns what a node finds if it has applied the same commands as this model. */
  lookUp(condition: ModelCondition): ModelLookup {
    const match = this.#match(condition)
    const found = match && { stream: match.stream, revision: match.revision, position: match.position }
    return { through: this.events.length, found }
  }

  #isOutdated({ after, items, through, found }: ModelCondition & ModelLookup): boolean {
    if (found === 'tooBroad') return false
    if (found !== undefined) return found.revision < this.#hiddenBelow(found.stream)
    const since = Math.max(after, through)
    return since < this.events.length - this.#limits.conditionWindow || this.events.slice(since).some((event) => matches(event, items))
  }

  /** The newest visible match up to a position. */
  #match({ after, items }: ModelCondition, to = this.events.length): ModelEvent | undefined {
    return this.events.slice(after, to).findLast((event) => matches(event, items) && event.revision >= this.#hiddenBelow(event.stream))
  }

  #of(stream: string): Kept {
    const known = this.#kept.get(stream)
    if (known !== undefined) return known
    const kept: Kept = { below: 0, truncateBefore: 0, maxCount: Infinity, deleted: -2, tombstoned: false }
    this.#kept.set(stream, kept)
    return kept
  }

  #last(stream: string): number {
    return this.events.filter((event) => event.stream === stream).length - 1
  }

  #hiddenBelow(stream: string): number {
    const { below, truncateBefore, maxCount } = this.#of(stream)
    const last = this.#last(stream)
    return Math.min(last + 1, Math.max(below, truncateBefore, last - maxCount + 1))
  }
}

function matches(event: ModelEvent, items: readonly ModelItem[]): boolean {
  return items.some(
    ({ types, tags }) => (types.length === 0 || types.includes(event.type)) && tags.every((tag) => event.tags.includes(tag)),
  )
}
