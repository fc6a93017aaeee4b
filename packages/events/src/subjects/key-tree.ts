/**
 * The keys of all subjects. They are derived from a single secret, the root of a binary tree of 64 levels. The secrets
 * of a tree node's two children are computed by hashing that node's own secret, and a leaf is the key of one subject.
 * To forget a subject, all secrets on the path from the root to its leaf are deleted, and the siblings of the nodes on
 * that path are kept. All other keys can still be computed from these siblings. MLS deletes keys in the same way (RFC
 * 9420, section 9).
 *
 *        root              without the third leaf:
 *       /    \
 *      a      b                  a      .
 *     / \    / \                       / \
 *    1   2  3   4                     .   4
 *
 * Every cluster node that knows the root therefore computes the same keys, and has the same tree after forgetting the
 * same subjects. A subject takes no space until it is forgotten. After that, it takes about 2 KB on disk.
 *
 * The tree is saved in parts, so that forgetting a subject rewrites only a small file. Part 0 is the trunk. At first,
 * it covers the whole tree. When a key is forgotten, the subtree around it moves into a part of its own. That subtree
 * consists of all leaves with the same first eight bits as the key's leaf. The trunk is always in memory. Any other
 * part stays in memory only until it has been saved, and is then read from disk as needed. A part is a list of tree
 * nodes, in the order of their leaves:
 *
 *   node = first leaf u64 · level u8 · secret 32 bytes
 */
import { hash } from 'node:crypto'
import { firstWhere, type Bytes } from '@synod/codec'
import type { SavedKeys } from './key-store.ts'

const levels = 64
/** The level at which the trunk ends. */
const trunkLevels = 8
const secretAt = 9
const nodeBytes = 41
const trunk = 0

export class KeyTree {
  readonly #parts: Map<number, SavedKeys>

  /** The parts must include the trunk. */
  constructor(parts: Iterable<readonly [part: number, nodes: SavedKeys]>) {
    this.#parts = new Map(parts)
    this.#parts.set(trunk, this.#parts.get(trunk)!.subarray())
    // Remove every part's subtree from the trunk. The trunk may still contain such a subtree if the process crashed
    // after saving a new part, but before saving the trunk.
    for (const part of this.#parts.keys()) if (part !== trunk) this.#cut(part)
  }

  /** Creates a new tree from its root secret, which is 32 random bytes. */
  static fromRoot(root: Bytes): KeyTree {
    return new KeyTree([[trunk, nodeOf(0n, 0, root)]])
  }

  /**
   * The parts, by part number. When a part changes, a new object replaces it, and the old object must not be used any
   * more.
   */
  get parts(): ReadonlyMap<number, SavedKeys> {
    return this.#parts
  }

  /**
   * False if a part is missing, or has the contents of another part. If such a tree were used, all keys in that part
   * would seem to be forgotten.
   */
  get isComplete(): boolean {
    const nodes = this.#parts.get(trunk)!
    for (let part = 1; part <= 2 ** trunkLevels; part++) {
      const own = this.#parts.get(part)
      if (own === undefined) {
        if (nodeAbove(nodes, firstLeafOf(part)) === undefined) return false
      } else if (own.length === 0 || partOf(nodeAt(own, 0).readBigUInt64BE()) !== part) return false
    }
    return true
  }

  /**
   * Called when a part has been saved. From now on, the part is read from disk, unless it changed while it was being
   * saved.
   */
  onSaved(part: number, nodes: SavedKeys, saved: SavedKeys): void {
    if (part !== trunk && this.#parts.get(part) === nodes) this.#parts.set(part, saved)
  }

  /** Returns the 32 bytes of a key, or undefined if it was forgotten. */
  key(leaf: bigint): Bytes | undefined {
    const { nodes, forgotten } = ChangedPart.of(this.#parts.get(partOf(leaf)) ?? this.#parts.get(trunk)!)
    return forgotten.has(leaf) ? undefined : secretOf(nodes, leaf, levels)
  }

  /**
   * Forgets a key. Returns the numbers of the parts that have changed. The caller must save the trunk after the other
   * parts.
   */
  forget(leaf: bigint): readonly number[] {
    const part = partOf(leaf)
    const own = this.#parts.get(part)
    const secret = own === undefined ? secretOf(this.#parts.get(trunk)!, leaf, trunkLevels) : undefined
    const before = own ?? (secret && nodeOf(leaf, trunkLevels, secret))
    if (before === undefined) return []
    const { nodes, forgotten } = ChangedPart.of(before)
    if (forgotten.has(leaf) || nodeAbove(nodes, leaf) === undefined) return []
    this.#parts.set(part, new ChangedPart(nodes, forgotten.add(leaf)))
    return own === undefined && this.#cut(part) ? [part, trunk] : [part]
  }

  /** Like `forget`, for many keys. Reads each part only once. */
  forgetAll(leaves: readonly bigint[]): readonly number[] {
    const changed = new Set<number>()
    for (const [part, own] of Map.groupBy(leaves, partOf)) {
      const saved = this.#parts.get(part)
      const nodes = saved?.subarray()
      if (nodes !== undefined) this.#parts.set(part, nodes)
      for (const each of own.flatMap((leaf) => this.forget(leaf))) changed.add(each)
      if (saved !== undefined && this.#parts.get(part) === nodes) this.#parts.set(part, saved)
    }
    return [...changed]
  }

  /** Removes a part's subtree from the trunk, because that subtree is now stored in the part. */
  #cut(part: number): boolean {
    const nodes = this.#parts.get(trunk)!
    const leaf = firstLeafOf(part)
    if (nodeAbove(nodes, leaf) === undefined) return false
    this.#parts.set(trunk, without(nodes, [leaf], trunkLevels))
    return true
  }
}

/**
 * A part in which keys have been forgotten. Removing a key means copying the part, so the keys are collected, and
 * removed together when the part is next read (usually to be saved). With a million forgotten subjects, a part takes up
 * 8 MB. If it were copied for every key, a slot that forgets many subjects would block the node for seconds.
 */
class ChangedPart implements SavedKeys {
  nodes: SavedKeys
  /** The leaves that are forgotten, but can still be computed from `nodes`. */
  forgotten: Set<bigint>

  constructor(nodes: SavedKeys, forgotten: Set<bigint>) {
    this.nodes = nodes
    this.forgotten = forgotten
  }

  static of(part: SavedKeys): ChangedPart {
    return part instanceof ChangedPart ? part : new ChangedPart(part, new Set())
  }

  get length(): number {
    return this.subarray().length
  }

  subarray(from?: number, to?: number): Bytes {
    if (this.forgotten.size > 0) this.nodes = without(this.nodes.subarray(), [...this.forgotten], levels)
    this.forgotten = new Set()
    return this.nodes.subarray(from, to)
  }
}

/**
 * Returns the leaf that holds the subject's key. `keyVersion` is the number of times that the subject has been
 * forgotten.
 */
export function leafOf(subject: string, keyVersion: number): bigint {
  return hash('sha256', `${keyVersion} ${subject}`, 'buffer').readBigUInt64BE()
}

function partOf(leaf: bigint): number {
  return Number(leaf >> BigInt(levels - trunkLevels)) + 1
}

function firstLeafOf(part: number): bigint {
  return BigInt(part - 1) << BigInt(levels - trunkLevels)
}

function nodeOf(leaf: bigint, level: number, secret: Bytes): Buffer {
  const node = Buffer.alloc(nodeBytes)
  node.writeBigUInt64BE(firstLeaf(leaf, level))
  node[secretAt - 1] = level
  node.set(secret, secretAt)
  return node
}

/** Returns the first leaf of the subtree that is rooted at this level and contains `leaf`. */
function firstLeaf(leaf: bigint, level: number): bigint {
  const below = BigInt(levels - level)
  return (leaf >> below) << below
}

interface FoundNode {
  readonly at: number
  readonly level: number
  readonly secret: Buffer
}

/** Returns the stored node whose subtree contains the leaf, with the node's offset, or undefined if there is none. */
function nodeAbove(nodes: SavedKeys, leaf: bigint): FoundNode | undefined {
  const next = firstWhere(0, nodes.length / nodeBytes, (index) => nodeAt(nodes, index * nodeBytes).readBigUInt64BE() > leaf)
  if (next === 0) return undefined
  const at = (next - 1) * nodeBytes
  const node = nodeAt(nodes, at)
  const level = node[secretAt - 1]!
  return firstLeaf(leaf, level) === node.readBigUInt64BE() ? { at, level, secret: node.subarray(secretAt) } : undefined
}

function nodeAt(nodes: SavedKeys, at: number): Buffer {
  const { buffer, byteOffset, length } = nodes.subarray(at, at + nodeBytes)
  return Buffer.from(buffer, byteOffset, length)
}

/** Computes the secret of the leaf's ancestor at this level. */
function secretOf(nodes: SavedKeys, leaf: bigint, level: number): Buffer | undefined {
  const above = nodeAbove(nodes, leaf)
  if (above === undefined) return undefined
  let { secret } = above
  for (let from = above.level; from < level; from++) secret = childrenOf(secret)[sideOf(leaf, from)]
  return secret
}

/**
 * Returns `nodes` without the subtrees that are rooted at this level and contain the `leaves`. All secrets outside
 * these subtrees can still be computed from the result. Each of the leaves must lie below one of the `nodes`.
 */
function without(nodes: SavedKeys, leaves: readonly bigint[], level: number): Bytes {
  const pieces: Bytes[] = []
  /** Adds what is left of a subtree. `removed` lists the leaves to remove that lie in it. */
  const split = (first: bigint, from: number, secret: Bytes, removed: readonly bigint[]): void => {
    if (removed.length === 0) return void pieces.push(nodeOf(first, from, secret))
    if (from >= level) return
    const children = childrenOf(secret)
    for (const side of [0, 1] as const) {
      const below = removed.filter((leaf) => sideOf(leaf, from) === side)
      split(first | (BigInt(side) << BigInt(levels - 1 - from)), from + 1, children[side], below)
    }
  }
  let copiedTo = 0
  const byNode = Map.groupBy(leaves, (leaf) => nodeAbove(nodes, leaf)!.at)
  for (const [at, own] of [...byNode].toSorted(([one], [other]) => one - other)) {
    const above = nodeAbove(nodes, own[0]!)!
    pieces.push(nodes.subarray(copiedTo, at))
    split(firstLeaf(own[0]!, above.level), above.level, above.secret, own)
    copiedTo = at + nodeBytes
  }
  return Buffer.concat([...pieces, nodes.subarray(copiedTo)])
}

/** Returns 0 if the path from a node at this level to the leaf goes to the left, and 1 if it goes to the right. */
function sideOf(leaf: bigint, level: number): 0 | 1 {
  return ((leaf >> BigInt(levels - 1 - level)) & 1n) === 0n ? 0 : 1
}

function childrenOf(secret: Bytes): readonly [Buffer, Buffer] {
  const both = hash('sha512', secret, 'buffer')
  return [both.subarray(0, 32), both.subarray(32)]
}
