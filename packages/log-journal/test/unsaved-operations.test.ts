/** The conformance suites write too little to reach the size limit of a copy. Here, a few records reach it. */
import type { StoreOperation } from '@synod/log'
import { MemoryDisk } from '@synod/log/memory'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { UnsavedOperations } from '../src/unsaved-operations.ts'

const epochs = [1, 2]
const epoch = fc.constantFrom(...epochs)
const bytes = fc.nat(255).map((byte) => Uint8Array.of(byte))
// Only the slots 1 to 3 are ever decided, so every truncation is allowed.
const undecided = fc.integer({ min: 4, max: 7 })
const operation = fc.oneof<fc.Arbitrary<StoreOperation>[]>(
  fc.record({ op: fc.constant('slot'), epoch, index: undecided, header: bytes, entry: bytes }),
  fc.record({ op: fc.constant('truncateFrom'), epoch, index: undecided }),
  fc.record({ op: fc.constant('decidedThrough'), epoch, index: fc.integer({ min: 1, max: 3 }) }),
  fc.record({ op: fc.constant('meta'), epoch, key: fc.constantFrom('a', 'b'), value: bytes }),
)
const record = fc.record({ operations: fc.array(operation, { maxLength: 4 }), MiB: fc.nat(9) })
/** Each step adds a record, or lets the inner store finish one write. */
const steps = fc.array(fc.option(record, { freq: 3 }), { maxLength: 30, size: 'max' })

/** Returns what a reader sees on the disk, with the unsaved operations on top. */
function seen(disk: MemoryDisk, unsaved = new UnsavedOperations()) {
  return epochs.map((each) => {
    const slots = [...disk.slots(each, 1, Math.min(7, unsaved.voidFrom(each) - 1), Infinity), ...unsaved.slots(each, 1, 7)]
    return { slots: new Map(slots.map((slot) => [slot.index, slot])), meta: new Map([...disk.meta(each), ...unsaved.meta(each)]) }
  })
}

function stored(disk: MemoryDisk) {
  return { seen: seen(disk), decided: epochs.map((each) => disk.copy().epochs.get(each)?.decidedThrough ?? 0) }
}

test('after each copy, the inner store matches the log as of some record, and reads always see the latest record', async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      const [log, inner, unsaved] = [new MemoryDisk(), new MemoryDisk(), new UnsavedOperations()]
      const history = [stored(log)]
      let copying: ReturnType<UnsavedOperations['copies']> = []
      const copyOne = (): void => {
        if (copying.length === 0) copying = unsaved.copies()
        const [copy, ...rest] = copying
        if (copy === undefined) return
        inner.apply(0, copy.operations)
        unsaved.onCopied()
        copying = rest
        expect(stored(inner)).toEqual(history[copy.sequence])
      }
      for (const step of all) {
        if (step === null) copyOne()
        else {
          log.apply(0, step.operations)
          unsaved.add(history.length, step.operations, step.MiB * 1024 * 1024)
          history.push(stored(log))
        }
        expect(seen(inner, unsaved)).toEqual(seen(log))
      }
      while (unsaved.copies().length > 0) copyOne()
      expect(stored(inner)).toEqual(stored(log))
      expect(unsaved.bytes).toBe(0)
    }),
  )
})
