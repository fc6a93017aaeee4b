/**
 * The keys of subjects on this node. Keys are never written to the log, so the nodes exchange them directly. The log
 * decides which tree of keys the cluster uses, and which subjects are forgotten. A tree is proposed only after a
 * majority of the nodes have it on disk. The other nodes fetch it. They wait up to `patienceMs` for it, and then
 * continue without the keys while they keep asking.
 */
import { hash, randomBytes } from 'node:crypto'
import {
  bytes,
  bytesEqual,
  bytesToHex,
  decode,
  encode,
  hex,
  list,
  messages,
  optional,
  record,
  u32,
  type Bytes,
  type NodeId,
} from '@synod/codec'
import type { LogError, MachinePeers } from '@synod/log'
import { pause, type Scheduler } from '@synod/scheduler'
import { EventStoreError } from '../event-store-error.ts'
import type { KeyStore, SavedKeys } from './key-store.ts'
import { KeyTree, leafOf } from './key-tree.ts'

export const treeIdBytes = 16
const answerMs = 2000
const retryMs = 500
/**
 * How long a node waits to get the keys from the other nodes. After that, it continues without the keys, but keeps
 * asking for them.
 */
const patienceMs = 15_000
/** The target size of a page. Parts of the tree are added to a page until it reaches this size. */
const pageBytes = 1024 * 1024
/** The first byte of a snapshot page that contains keys. No page of a read side begins with this byte. */
const pageMark = 0xff
/** The maximum number of keys that are kept in memory. Computing one takes about 0.1 ms. */
const cachedMax = 65_536

/** Some of the parts of a tree, in the form in which they are sent to peers and stored in snapshots. */
interface TreePage {
  readonly tree: string
  readonly parts: readonly { readonly part: number; readonly nodes: Bytes }[]
  /** The first part that is not in this page. Absent in the last page. */
  readonly next?: number | undefined
}

const treePage = record<TreePage>({ tree: hex(treeIdBytes), parts: list(record({ part: u32, nodes: bytes }), 8), next: optional(u32) })

type Question =
  /** Asks the node to store a new tree. The answer is empty. */
  | { readonly kind: 'hold'; readonly root: Bytes }
  /** Asks for a page of a tree, starting at the part `from`. */
  | { readonly kind: 'page'; readonly tree: string; readonly from: number }

const questions = messages<Question>('question about keys', { hold: { root: bytes }, page: { tree: hex(treeIdBytes), from: u32 } })

/** How many times each subject was forgotten. */
type Forgotten = ReadonlyMap<string, { readonly count: number }>

export interface NodeKeysOptions {
  /**
   * Where the keys are saved. Undefined if this node cannot store keys, in which case it fetches them from the other
   * nodes on every start.
   */
  readonly store: KeyStore | undefined
  readonly forgotten: Forgotten
  readonly scheduler: Scheduler
  /** Called if keys cannot be saved. The node must stop, because forgotten keys may still be on its disk. */
  readonly onFailure: (error: Error) => void
  /** Returns random bytes. By default, they come from `node:crypto`. */
  readonly drawBytes?: ((length: number) => Bytes) | undefined
}

export class NodeKeys {
  readonly #options: NodeKeysOptions
  /** The trees that this node has, by id. There can be several until the log decides on one. */
  readonly #trees = new Map<string, KeyTree>()
  readonly #fetching = new Map<string, Promise<void>>()
  readonly #cached = new Map<string, { readonly generation: number; readonly key: Bytes }>()
  /** The parts of the current tree that have changed since they were last saved. */
  readonly #unsaved = new Set<number>()
  #saving: Promise<void> | undefined
  /** Resolves when all calls of `#keep` so far have ended. */
  #keeping: Promise<void> = Promise.resolve()
  /** The removals of the trees that the log did not choose. */
  readonly #removals: (Promise<void> | undefined)[] = []
  /** The id of the tree that the log has decided on. */
  #used: string | undefined
  #offered: { readonly id: string; readonly root: Bytes } | undefined
  #restored: TreePage[] = []
  #peers: MachinePeers | undefined
  #isLoaded = false
  /** The removed nodes that have not answered, although all other peers have said that they lack the tree too. */
  #unheard: readonly NodeId[] | undefined
  readonly #closed = Promise.withResolvers<void>()
  #isClosed = false

  constructor(options: NodeKeysOptions) {
    this.#options = options
  }

  /** Returns random bytes for keys and encryption. */
  draw(length: number): Bytes {
    return (this.#options.drawBytes ?? randomBytes)(length)
  }

  connect(peers: MachinePeers): void {
    this.#peers = peers
    peers.answer((question) => this.#answer(questions.decode(question)))
  }

  /** Loads the keys. `used` is the tree that the log had decided on, if any. */
  async open(used: string | undefined): Promise<void> {
    const parts = new Map<string, [number, SavedKeys][]>()
    for (const [name, nodes] of (await this.#options.store?.load()) ?? []) {
      const [tree = '', part] = name.split('-')
      parts.set(tree, [...(parts.get(tree) ?? []), [Number(part), nodes]])
    }
    for (const [id, own] of parts) {
      const trunk = own.find(([part]) => part === 0)?.[1]
      const tree = trunk && new KeyTree(own)
      // Keep only complete trees. A tree with a missing part is fetched again.
      if (trunk === undefined || tree?.isWhole !== true) continue
      // If the node crashed between saving a part and saving the trunk, the trunk on disk still has forgotten keys.
      if (!bytesEqual(trunk.subarray(), tree.parts.get(0)!.subarray())) await this.#savePart(id, tree, 0)
      this.#trees.set(id, tree)
    }
    this.#isLoaded = true
    if (used === undefined) return
    await this.fetch(used)
    this.use(used)
  }

  /** False if the log has decided on a tree that this node does not have yet. */
  get isComplete(): boolean {
    return this.#used === undefined || this.#trees.has(this.#used)
  }

  /**
   * Returns the subject's key for this generation, or undefined if that key has been forgotten. Throws an
   * EventStoreError if this node has no keys.
   */
  key(subject: string, generation: number): Bytes | undefined {
    const cached = this.#cached.get(subject)
    if (cached?.generation === generation) return cached.key
    const key = this.#usedTree().key(leafOf(subject, generation))
    if (key === undefined) return undefined
    if (this.#cached.size >= cachedMax) this.#cached.clear()
    this.#cached.set(subject, { generation, key })
    return key
  }

  /**
   * True once all peers have said that they lack the tree too. A silent peer is ignored if it has been removed from the
   * cluster, unless it is added again. Without the keys, this node provides a snapshot only while the value is true
   * (`pages`). The value stays true even if a peer stops answering, because a peer answers no questions while it waits
   * for a snapshot. Otherwise, the two nodes would wait for each other.
   */
  get #isLost(): boolean {
    return this.#unheard !== undefined && this.#areRemoved(this.#unheard)
  }

  #areRemoved(nodes: readonly NodeId[]): boolean {
    return nodes.every((node) => this.#peers!.isRemoved(node))
  }

  #usedTree(): KeyTree {
    const tree = this.#trees.get(this.#used ?? '')
    if (tree !== undefined) return tree
    const why = this.#isLost
      ? 'no node has the keys for personal data: put back the folder "keys" of a node and restart that node, or restore a backup from before the loss (docs/personal-data.md)'
      : 'this node is still fetching the keys for personal data from its peers: ask another node'
    throw new EventStoreError('unavailable', why)
  }

  /** Stores a new tree on a majority of the voters, and returns its id. */
  async offer(voters: readonly NodeId[]): Promise<string> {
    if (this.#options.store === undefined) throw noPlace()
    const root = this.#offered?.root ?? this.draw(32)
    const id = await this.#hold(root)
    this.#offered = { id, root }
    const question = questions.encode({ kind: 'hold', root })
    const known = this.#peers?.nodes() ?? []
    const others = voters.filter((node) => known.includes(node))
    const answers = await Promise.allSettled(others.map((node) => this.#peers!.ask(node, question, answerMs)))
    // A voter that is not among the peers can only be this node, which has already stored the tree.
    const count = voters.length - others.length + answers.filter(({ status }) => status === 'fulfilled').length
    if (count * 2 > voters.length) return id
    throw new EventStoreError(
      'unavailable',
      `only ${count} of ${voters.length} nodes can store the keys for personal data right now: nothing was written; try again`,
    )
  }

  /**
   * Resolves when this node has the tree on disk, or after `patienceMs`, whichever comes first. After a timeout, the
   * node keeps asking for the tree.
   */
  fetch(id: string): Promise<void> | undefined {
    if (this.#trees.has(id)) return undefined
    const fetching = this.#fetching.get(id) ?? this.#fetch(id).finally(() => this.#fetching.delete(id))
    this.#fetching.set(id, fetching)
    const { scheduler } = this.#options
    return new Promise((resolve) => {
      const cancel = scheduler.at(scheduler.now() + patienceMs, resolve)
      void Promise.race([fetching, this.#closed.promise]).then(() => (cancel(), resolve()))
    })
  }

  /** Called when the log has decided on this tree. */
  use(id: string): void {
    this.#used = id
    this.#offered = undefined
    void this.fetch(id)
    // Keep the other trees until this node has the chosen one. If no node has the chosen tree, the read side that names
    // it may belong to another cluster. One of the other trees may then be the right one.
    if (this.isComplete) for (const other of this.#trees.keys()) if (other !== id) this.#drop(other)
    // A tree that was fetched from a peer may still contain keys that this node has forgotten. So remove every
    // forgotten key from the tree again.
    this.#cached.clear()
    const leaves: bigint[] = []
    for (const [subject, { count }] of this.#options.forgotten)
      for (let generation = 0; generation < count; generation++) leaves.push(leafOf(subject, generation))
    this.#onChanged(this.#trees.get(id)?.forgetAll(leaves))
  }

  /**
   * Destroys a key, first in memory and soon after that on disk. If the node crashes in between, `open` destroys the
   * key on disk.
   */
  forget(subject: string, generation: number): void {
    this.#cached.delete(subject)
    this.#onChanged(this.#trees.get(this.#used ?? '')?.forget(leafOf(subject, generation)))
  }

  #onChanged(parts: readonly number[] = []): void {
    for (const part of parts) this.#unsaved.add(part)
    if (parts.length > 0) this.#saving ??= this.#save()
  }

  /**
   * Yields the pages for a snapshot. Each page is read only when the caller asks for it, because reading blocks the
   * node. Throws an EventStoreError if this node lacks the keys, because a backup without them could not restore any
   * personal data. But if the keys are lost on all nodes, yields no pages, so that all other data can still be backed
   * up.
   */
  *pages(): Iterable<Bytes> {
    if (this.#isLost && !this.isComplete) return
    for (let from: number | undefined = 0; this.#used !== undefined && from !== undefined;) {
      const page = pageOf(this.#used, this.#usedTree(), from)
      yield Buffer.concat([Buffer.of(pageMark), encode(treePage, page)])
      from = page.next
    }
  }

  /** Restores a page of a snapshot. The keys are durable once the last page has been added. */
  async addPage(page: Bytes): Promise<void> {
    const added = decode(treePage, page.subarray(1))
    if (added.parts[0]?.part === 0) this.#restored = []
    this.#restored.push(added)
    if (added.next !== undefined) return
    await this.#keep(added.tree, treeOf(this.#restored), { replaces: true })
    this.#restored = []
  }

  counters(): Readonly<Record<string, number>> {
    return { forgottenSubjects: this.#options.forgotten.size, missingKeys: Number(!this.isComplete) }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#closed.resolve()
    await this.#keeping
    await this.#saving
    for (const removal of this.#removals) await removal
  }

  async #answer(question: Question): Promise<Bytes | undefined> {
    if (!this.#isLoaded || this.#isClosed) return undefined
    if (question.kind === 'hold') {
      if (this.#options.store === undefined) throw noPlace()
      if (this.#used !== undefined) throw new Error('the cluster already has keys')
      await this.#hold(question.root)
      return new Uint8Array(0)
    }
    const tree = this.#trees.get(question.tree)
    if (tree === undefined) throw new Error('this node does not have these keys')
    return encode(treePage, pageOf(question.tree, tree, question.from))
  }

  async #hold(root: Bytes): Promise<string> {
    const id = bytesToHex(hash('sha256', root, 'buffer').subarray(0, treeIdBytes))
    await this.#keep(id, KeyTree.grow(root))
    return id
  }

  /**
   * Saves a tree that this node has received. Calls run one after another, because the same tree may arrive again while
   * it is being saved. A second copy is ignored unless `replaces` is set, because it may still contain keys that were
   * already removed from the first copy.
   */
  #keep(id: string, tree: KeyTree, { replaces = false } = {}): Promise<void> {
    const keeping = this.#keeping.then(async () => {
      if (this.#trees.has(id) && !replaces) return
      // Save the trunk last. Until the trunk is on disk, the saved tree counts as incomplete.
      for (const part of [...tree.parts.keys()].toSorted((one, other) => other - one)) await this.#savePart(id, tree, part)
      if (replaces) await this.#removeOtherParts(id, tree)
      this.#trees.set(id, tree)
      // Subjects may have been forgotten while this node did not have the tree.
      if (this.#used === id) this.use(id)
    })
    this.#keeping = keeping.catch(() => {}) // the caller gets the error
    return keeping
  }

  /**
   * Removes the saved parts that do not belong to this copy of the tree. Such a part comes from a history that has been
   * discarded. It would override the trunk, and it may lack keys that were forgotten only in that history.
   */
  async #removeOtherParts(id: string, { parts }: KeyTree): Promise<void> {
    const { store } = this.#options
    for (const [name] of (await store?.load()) ?? []) {
      const [tree, part] = name.split('-')
      if (tree === id && !parts.has(Number(part))) await store?.remove(name)
    }
  }

  async #savePart(id: string, tree: KeyTree, part: number): Promise<void> {
    const nodes = tree.parts.get(part)!
    // Read the part even if there is no store, because that removes the forgotten keys from it.
    const content = nodes.subarray()
    const saved = await this.#options.store?.save(`${id}-${part}`, content)
    if (saved !== undefined) tree.onSaved(part, nodes, saved)
  }

  #drop(id: string): void {
    for (const part of this.#trees.get(id)?.parts.keys() ?? [])
      this.#removals.push(this.#options.store?.remove(`${id}-${part}`).catch(this.#options.onFailure))
    this.#trees.delete(id)
  }

  /**
   * Asks the peers for the tree, and retries until the tree arrives or is no longer needed. Never rejects: if the tree
   * cannot be saved, the error goes to `onFailure`.
   */
  async #fetch(id: string): Promise<void> {
    while (!this.#isClosed && (this.#used ?? id) === id) {
      const silent: NodeId[] = []
      for (const node of this.#peers?.nodes() ?? []) {
        try {
          return await this.#keep(id, await this.#ask(node, id)).catch(this.#options.onFailure)
        } catch (error) {
          // Another peer may have the tree, or a later attempt may succeed.
          const { code } = error as LogError
          if (code === 'closed') return
          if (code !== 'refused') silent.push(node)
        }
      }
      this.#unheard = this.#unheard?.filter((node) => silent.includes(node))
      if (!this.#isLost && this.#areRemoved(silent)) this.#unheard = silent
      await pause(this.#options.scheduler, retryMs)
    }
  }

  async #ask(node: NodeId, tree: string): Promise<KeyTree> {
    const pages: TreePage[] = []
    for (let from: number | undefined = 0; from !== undefined;) {
      const page: TreePage = decode(treePage, await this.#peers!.ask(node, questions.encode({ kind: 'page', tree, from }), answerMs))
      pages.push(page)
      from = page.next
    }
    return treeOf(pages)
  }

  /** Saves the parts that have changed. Never rejects: errors go to `onFailure`. */
  async #save(): Promise<void> {
    try {
      while (this.#unsaved.size > 0) {
        // Save the trunk (part 0) last. A part that was split off from the trunk must be on disk before the trunk is
        // saved without it. The other parts take turns, so that none of them collects forgotten keys for long.
        const part = this.#unsaved.values().find((each) => each !== 0) ?? 0
        this.#unsaved.delete(part)
        const id = this.#used!
        const tree = this.#trees.get(id)
        // The part may be missing if the tree has just arrived from a peer. It is safe to skip, because `use` removes
        // the forgotten keys from the new tree as well.
        if (tree?.parts.has(part) === true) await this.#savePart(id, tree, part)
      }
      this.#saving = undefined
    } catch (error) {
      this.#options.onFailure(error as Error)
    }
  }
}

export function isKeyPage(page: Bytes): boolean {
  return page[0] === pageMark
}

function pageOf(tree: string, { parts }: KeyTree, from: number): TreePage {
  const taken: { part: number; nodes: Bytes }[] = []
  let size = 0
  for (const part of [...parts.keys()].toSorted((one, other) => one - other)) {
    if (part < from) continue
    if (size >= pageBytes) return { tree, parts: taken, next: part }
    const nodes = parts.get(part)!.subarray()
    taken.push({ part, nodes })
    size += nodes.length
  }
  return { tree, parts: taken }
}

/**
 * Builds a tree from its pages. A key may have been forgotten after one page was created and before the next. In that
 * case, the trunk on the first page may still contain secrets that a part on a later page no longer has. KeyTree
 * resolves this conflict in favour of the part.
 */
function treeOf(pages: readonly TreePage[]): KeyTree {
  return new KeyTree(pages.flatMap(({ parts }) => parts.map(({ part, nodes }) => [part, nodes] as const)))
}

function noPlace(): EventStoreError {
  return new EventStoreError(
    'unavailable',
    'this node has nowhere to store the keys for personal data: give it a journal, whose folder also holds the keys (docs/personal-data.md)',
  )
}
