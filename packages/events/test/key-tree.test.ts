import { randomBytes } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { KeyTree, leafOf } from '../src/subjects/key-tree.ts'

const leaf = fc.oneof(fc.bigInt(0n, 2n ** 64n - 1n), fc.bigInt(0n, 7n), fc.bigInt(2n ** 56n - 2n, 2n ** 56n + 2n))

const contentsOf = ({ parts }: KeyTree) => new Map(Array.from(parts, ([part, nodes]) => [part, nodes.subarray()]))

/** Every secret in the tree, in hexadecimal. */
function secretsIn({ parts }: KeyTree): Set<string> {
  const secrets = Array.from(parts.values(), (nodes) =>
    Array.from({ length: nodes.length / 41 }, (_, node) => Buffer.from(nodes.subarray(node * 41 + 9, node * 41 + 41)).toString('hex')),
  )
  return new Set(secrets.flat())
}

test('a forgotten key is gone, and all others stay the same', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(leaf, { maxLength: 12 }), fc.uniqueArray(leaf, { maxLength: 12 }), (forgotten, asked) => {
      const root = randomBytes(32)
      const [tree, whole] = [KeyTree.fromRoot(root), KeyTree.fromRoot(root)]
      for (const gone of forgotten) {
        expect(tree.forget(gone).length).toBeGreaterThan(0)
        expect(tree.forget(gone)).toEqual([])
      }
      for (const each of [...forgotten, ...asked]) expect(tree.key(each)).toEqual(forgotten.includes(each) ? undefined : whole.key(each))
      const saved = new KeyTree(contentsOf(tree))
      for (const each of [...forgotten, ...asked]) expect(saved.key(each)).toEqual(tree.key(each))
    }),
  )
})

test('no secret above a forgotten key is left, so it cannot be computed', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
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
  const [one, other] = [KeyTree.fromRoot(root), KeyTree.fromRoot(root)]
  const leaves = Array.from({ length: 300 }, (_, subject) => leafOf(`customer-${subject}`, 0))
  for (const gone of leaves) one.forget(gone)
  for (const gone of leaves.toReversed()) other.forget(gone)
  expect(contentsOf(one)).toEqual(contentsOf(other))
})

test('a crash between saving a new part and the trunk brings no key back', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
  const before = new Map(tree.parts)
  const gone = leafOf('customer-7', 0)
  const [part, trunk] = tree.forget(gone)
  expect(trunk).toBe(0)
  const crashed = new KeyTree([...before, [part!, tree.parts.get(part!)!]])
  expect(crashed.key(gone)).toBeUndefined()
  expect(contentsOf(crashed)).toEqual(contentsOf(tree))
})

test('forgetting a key that is already gone reads little of its part, so rebuilding a read side is not quadratic', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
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

test('a part is not read as a whole until it is saved, so that forgetting many keys does not block the node', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
  const leaves = Array.from({ length: 60 }, (_, subject) => leafOf(`customer-${subject}`, 0) >> 8n)
  tree.forgetAll(leaves.slice(4))
  const nodes = tree.parts.get(1)!
  let bytesRead = 0
  const subarray = (from = 0, to = nodes.length): Uint8Array => {
    bytesRead += to - from
    return nodes.subarray(from, to)
  }
  tree.onSaved(1, nodes, { length: nodes.length, subarray })
  for (const gone of leaves.slice(0, 4)) expect([tree.forget(gone), tree.key(gone)]).toEqual([[1], undefined])
  expect(bytesRead).toBeLessThan(nodes.length / 4)
  const saved = new KeyTree(contentsOf(tree))
  for (const gone of leaves) expect(saved.key(gone)).toBeUndefined()
})

test('a tree is incomplete if the disk has swapped the contents of two parts', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
  tree.forgetAll([0n, 2n ** 56n])
  const contents = contentsOf(tree)
  expect(new KeyTree(contents).isComplete).toBe(true)
  expect(new KeyTree([...contents, [1, contents.get(2)!], [2, contents.get(1)!]]).isComplete).toBe(false)
})

test('forgetting many keys at once, as in an old copy of the tree, does not copy the part for each key', () => {
  const tree = KeyTree.fromRoot(randomBytes(32))
  tree.forgetAll(Array.from({ length: 200 }, (_, subject) => leafOf(`customer-${subject}`, 0) >> 8n))
  using concat = vi.spyOn(Buffer, 'concat')
  const { length } = tree.parts.get(1)!.subarray()
  expect(concat.mock.results.reduce((sum, { value }) => sum + (value as Buffer).length, 0)).toBeLessThan(3 * length)
})
