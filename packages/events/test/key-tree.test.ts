import { randomBytes } from 'node:crypto'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { KeyTree, leafOf } from '../src/subjects/key-tree.ts'

const leaf = fc.oneof(fc.bigInt(0n, 2n ** 64n - 1n), fc.bigInt(0n, 7n), fc.bigInt(2n ** 56n - 2n, 2n ** 56n + 2n))

/** Every secret in the tree, in hexadecimal. */
function secretsIn({ parts }: KeyTree): Set<string> {
  const secrets = Array.from(parts.values(), (nodes) =>
    Array.from({ length: nodes.length / 41 }, (_, node) => Buffer.from(nodes.subarray(node * 41 + 9, node * 41 + 41)).toString('hex')),
  )
  return new Set(secrets.flat())
}

test('a forgotten key is gone, and all others stay the same', () => {
  fc.assert(
    fc.property(fc.uniqueArray(leaf, { maxLength: 12 }), fc.uniqueArray(leaf, { maxLength: 12 }), (forgotten, asked) => {
      const root = randomBytes(32)
      const [tree, whole] = [KeyTree.grow(root), KeyTree.grow(root)]
      for (const gone of forgotten) {
        expect(tree.forget(gone).length).toBeGreaterThan(0)
        expect(tree.forget(gone)).toEqual([])
      }
      for (const each of [...forgotten, ...asked]) expect(tree.key(each)).toEqual(forgotten.includes(each) ? undefined : whole.key(each))
      const saved = new KeyTree(tree.parts)
      for (const each of [...forgotten, ...asked]) expect(saved.key(each)).toEqual(tree.key(each))
    }),
  )
})

test('no secret above a forgotten key is left, so it cannot be computed', () => {
  const tree = KeyTree.grow(randomBytes(32))
  const gone = leafOf('customer-7', 0)
  // Before the first subject is forgotten, the trunk has only the secret of the root.
  const [root] = secretsIn(tree)
  tree.forget(gone)
  expect(secretsIn(tree)).not.toContain(root)
  expect(secretsIn(tree).size).toBe(64)
  const above = [...secretsIn(tree)]
  tree.forget(leafOf('customer-8', 0))
  expect(above.filter((secret) => !secretsIn(tree).has(secret))).toHaveLength(1)
})

test('the order in which subjects are forgotten does not matter', () => {
  const root = randomBytes(32)
  const [one, other] = [KeyTree.grow(root), KeyTree.grow(root)]
  const leaves = Array.from({ length: 300 }, (_, subject) => leafOf(`customer-${subject}`, 0))
  for (const gone of leaves) one.forget(gone)
  for (const gone of leaves.toReversed()) other.forget(gone)
  expect(one.parts).toEqual(other.parts)
})

test('a crash between saving a new part and the trunk brings no key back', () => {
  const tree = KeyTree.grow(randomBytes(32))
  const before = new Map(tree.parts)
  const gone = leafOf('customer-7', 0)
  const [part, trunk] = tree.forget(gone)
  expect(trunk).toBe(0)
  const crashed = new KeyTree([...before, [part!, tree.parts.get(part!)!]])
  expect(crashed.key(gone)).toBeUndefined()
  expect(crashed.parts).toEqual(tree.parts)
})

test('forgetting a key that is already gone reads little of its part, so rebuilding a read side is not quadratic', () => {
  const tree = KeyTree.grow(randomBytes(32))
  const [part] = tree.forget(7n)
  const nodes = tree.parts.get(part!)!
  let bytesRead = 0
  const subarray = (from = 0, to = nodes.length): Uint8Array => {
    bytesRead += to - from
    return nodes.subarray(from, to)
  }
  tree.onSaved(part!, nodes, { length: nodes.length, subarray })
  expect(tree.forget(7n)).toEqual([])
  expect(bytesRead).toBeLessThan(nodes.length / 4)
})
