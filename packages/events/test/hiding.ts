import type { EventMachine } from '@synod/events'

interface Hidden {
  readonly belowRevision: number
  readonly throughPosition: number
}

const nothing: Hidden = { belowRevision: 0, throughPosition: 0 }

/** Stands in for retention, so that a test can choose which events are hidden. Hidden events stay hidden. */
export class Hiding {
  readonly #hidden = new Map<string, Hidden>()
  hidesNothing = true

  constructor(machine: EventMachine) {
    const visibility: EventMachine['index']['visibility'] = {
      hiddenIn: ({ name, revision }) => {
        const { belowRevision, throughPosition } = this.of(name)
        return { belowRevision: Math.min(belowRevision, revision + 1), throughPosition }
      },
      hiddenInNamed: async (names) => {
        await Promise.resolve()
        return new Map([...this.#hidden].filter(([name]) => names.has(name)))
      },
      hidesNothing: true,
      version: 0,
      beforeAppend: () => {},
    }
    Object.defineProperty(visibility, 'hidesNothing', { get: () => this.hidesNothing })
    Object.assign(machine.index, { visibility })
  }

  of(stream: string): Hidden {
    return this.#hidden.get(stream) ?? nothing
  }

  hide(stream: string, more: Partial<Hidden>): void {
    const before = this.of(stream)
    this.hidesNothing = false
    this.#hidden.set(stream, {
      belowRevision: Math.max(before.belowRevision, more.belowRevision ?? 0),
      throughPosition: Math.max(before.throughPosition, more.throughPosition ?? 0),
    })
  }

  shows({ stream, revision, position }: { readonly stream: string; readonly revision: number; readonly position: number }): boolean {
    const { belowRevision, throughPosition } = this.of(stream)
    return revision >= belowRevision && position > throughPosition
  }
}
