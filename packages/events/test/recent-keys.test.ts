/** Tests that RecentKeys always gives the same answer as searching a list from the end. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { RecentKeys } from '../src/machine/recent-keys.ts'

interface Key {
  readonly id: Uint8Array
  readonly stream: number
  readonly revision: number
}

/** There are only a few distinct keys, so that many steps use a key that is already present. */
const key = fc.record({
  id: fc.tuple(fc.nat(3), fc.nat(20)).map(([first, last]) => Uint8Array.of(first, ...Array.from({ length: 14 }, () => 0), last)),
  stream: fc.nat(2),
  revision: fc.nat(1000),
})
const step = fc.record({ kind: fc.constantFrom('add' as const, 'addBefore' as const, 'setRevision' as const), key })

test('the most recent keys are found, whether they were added at the front or at the end', async () => {
  await fc.assert(
    fc.property(fc.array(step, { size: 'max', maxLength: 400 }), fc.integer({ min: 1, max: 150 }), fc.integer({ min: 1, max: 200 }), run),
    { numRuns: 200 },
  )
})

test('a client that knows the numbers of its streams cannot choose ids that all have the same hash', () => {
  const keys = new RecentKeys(1_000_000)
  const id = Buffer.alloc(16)
  // An earlier hash function had a random seed, but these ids cancelled out the stream number, so all hashes collided.
  // Each key was then compared with all earlier ones, and this loop made the test time out.
  for (let stream = 1; stream <= 150_000; stream++) {
    id.writeInt32BE(Math.imul(stream, 0xc2b2_ae35))
    keys.add(id, 0, stream, 0)
  }
  expect(keys.find(id, 0, 150_000)).toBe(150_000)
})

function run(
  steps: readonly { readonly kind: 'add' | 'addBefore' | 'setRevision'; readonly key: Key }[],
  window: number,
  begin: number,
): void {
  const keys = new RecentKeys(window)
  keys.restart(begin)
  const list: Key[] = []
  let first = begin
  for (const { kind, key: given } of steps) {
    const { id, stream, revision } = given
    const at = list.findIndex((one) => one.stream === stream && Buffer.compare(one.id, id) === 0)
    const number = keys.find(id, 0, stream)
    expect(number).toBe(at < 0 ? 0 : first + at)
    if (at >= 0) {
      expect(keys.revision(number)).toBe(list[at]!.revision)
      if (kind === 'setRevision') keys.setRevision(number, (list[at] = given).revision)
    } else if (kind === 'addBefore') {
      const hasRoom = first > 1 && list.length < window
      expect(keys.addBefore(id, 0, stream, revision)).toBe(hasRoom)
      if (hasRoom) {
        list.unshift(given)
        first--
      }
    } else {
      keys.add(id, 0, stream, revision)
      list.push(given)
      if (list.length > window) {
        list.shift()
        first++
      }
    }
    expect(keys.first).toBe(first)
  }
}
