/**
 * The keys of subjects on this node. Keys are never written to the log, so the nodes exchange them directly. The log
 * decides which tree of keys the cluster uses, and which subjects are forgotten. A tree is proposed only after a
 * majority of the nodes have it on disk. The other nodes fetch it. They wait up to `fetchTimeoutMs` for it, and then
 * continue without the keys while they keep asking.
 */
import { hash, randomBytes } from 'node:crypto'
import { bytesEqual, bytesToHex, type Bytes, type NodeId } from '@synod/codec'
import { StoreError, type MachinePeers } from '@synod/log'
import { atMost, JobQueue, pause, type Scheduler } from '@synod/scheduler'
import { EventStoreError } from '../event-store-error.ts'
import { KeyExchange } from './key-exchange.ts'
import { strayKeyFile, type KeyStore, type SavedKeys } from './key-store.ts'
import { KeyTree, leafOf } from './key-tree.ts'
import { decodeKeyPage, encodeKeyPage, pageOf, treeIdBytes, treeOf, type TreePage } from './tree-pages.ts'

const retryMs = 500
/**
 * How long a node waits to get the keys from the other nodes. After that, it continues without the keys, but keeps
 * asking for them.
 */
export const fetchTimeoutMs = 15_000
/** The maximum number of keys that are kept in memory. Computing one takes about 0.1 ms. */
const cachedMax = 65_536

/** How many times each subject was forgotten. */
type Forgotten = ReadonlyMap<string, { readonly count: number }>

interface NodeKeysOptions {
  /**
   * Where the keys are saved. Undefined if this node cannot store keys, in which case it fetches them from the other
   * nodes on every start.
   */
  readonly store: KeyStore | undefined
  readonly forgotten: Forgotten
  readonly scheduler: Scheduler
  /**
   * Stops the node. Called if keys cannot be saved, because forgotten keys may then still be on the disk. Also called
   * if saved keys are damaged, so that the node fetches them again when it restarts.
   */
  readonly onFailure: (error: Error) => void
  /** Returns random bytes. By default, they come from `node:crypto`. */
  readonly drawBytes?: ((length: number) => Bytes) | undefined
}

export class NodeKeys {
  readonly #options: NodeKeysOptions
  /** The trees that this node has, by id. There can be several until the log decides on one. */
  readonly #trees = new Map<string, KeyTree>()
  /** The ids of the complete trees that were already on disk when this node started. */
  readonly #foundOnDisk = new Set<string>()
  /** The names that were in the store at the start. Loading them again would destroy the files that are being saved. */
  readonly #loadedNames: string[] = []
  readonly #fetching = new Map<string, Promise<void>>()
  readonly #cached = new Map<string, { readonly keyVersion: number; readonly key: Bytes }>()
  /** The parts of the current tree that have changed since they were last saved. */
  readonly #unsaved = new Set<number>()
  #saving: Promise<void> | undefined
  /** Runs the calls of `#keep` one at a time. */
  readonly #keeping = new JobQueue()
  /** The removals of the trees that the log did not choose. */
  readonly #removals: (Promise<void> | undefined)[] = []
  /** The id of the tree that the log has decided on. */
  #used: string | undefined
  #offered: { readonly id: string; readonly root: Bytes } | undefined
  #restored: TreePage[] = []
  readonly #exchange = new KeyExchange({
    isOpen: () => this.#isLoaded && !this.#isClosed,
    get: (id) => this.#trees.get(id),
    hold: (root) => (this.#used === undefined ? this.#hold(root) : Promise.reject(new Error('the cluster already has keys'))),
  })
  /** A file that was found damaged when the keys were loaded. */
  #damagedFile: string | undefined
  #isLoaded = false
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
    this.#exchange.connect(peers)
  }

  /** Loads the keys. `used` is the tree that the log had decided on, if any. */
  async open(used: string | undefined): Promise<void> {
    const parts = new Map<string, [number, SavedKeys][]>()
    for (const [name, nodes] of (await this.#options.store?.load((path) => (this.#damagedFile = path))) ?? []) {
      const [, tree, part] = /^([0-9a-f]{32})-(0|[1-9]\d*)$/.exec(name) ?? []
      if (tree === undefined) throw strayKeyFile(`${name}.keys`)
      this.#loadedNames.push(name)
      parts.set(tree, [...(parts.get(tree) ?? []), [Number(part), this.#stopIfDamaged(nodes)]])
    }
    for (const [id, own] of parts) {
      const trunk = own.find(([part]) => part === 0)?.[1]
      const tree = trunk && new KeyTree(own)
      // Keep only complete trees. A tree with a missing part is fetched again.
      if (trunk === undefined || tree?.isComplete !== true) continue
      // If the node crashed between saving a part and saving the trunk, the trunk on disk still has forgotten keys.
      if (!bytesEqual(trunk.subarray(), tree.parts.get(0)!.subarray())) await this.#savePart(id, tree, 0)
      this.#trees.set(id, tree)
      this.#foundOnDisk.add(id)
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
   * Returns this version of the subject's key, or undefined if that key has been forgotten. Throws an EventStoreError
   * if the key is not forgotten, but this node has no keys.
   */
  key(subject: string, keyVersion: number): Bytes | undefined {
    const cached = this.#cached.get(subject)
    if (cached?.keyVersion === keyVersion) return cached.key
    // Even without the keys, the node knows from the log which of them are forgotten.
    if (!this.isComplete && keyVersion < (this.#options.forgotten.get(subject)?.count ?? 0)) return undefined
    const key = this.#usedTree().key(leafOf(subject, keyVersion))
    if (key === undefined) return undefined
    if (this.#cached.size >= cachedMax) this.#cached.clear()
    this.#cached.set(subject, { keyVersion, key })
    return key
  }

  #usedTree(): KeyTree {
    const tree = this.#trees.get(this.#used ?? '')
    if (tree !== undefined) return tree
    const damage = this.#damagedFile === undefined ? '' : `${this.#damagedFile} is damaged, and `
    const remedy =
      this.#options.store === undefined
        ? 'turn on the journal, whose folder holds them, and restart this node'
        : 'put back the folder "keys" of a node and restart that node'
    const why = this.#exchange.isLost
      ? `${damage}no node has the keys for personal data: ${remedy}, or restore a backup from before the loss (docs/personal-data.md)`
      : 'this node is still fetching the keys for personal data from its peers: ask another node'
    throw new EventStoreError('unavailable', why)
  }

  /** Stores a new tree on a majority of the voters, and returns its id. */
  async offer(voters: readonly NodeId[]): Promise<string> {
    const root = this.#offered?.root ?? this.draw(32)
    const id = await this.#hold(root)
    this.#offered = { id, root }
    const count = voters.length - (await this.#exchange.offer(root, voters))
    if (count * 2 > voters.length) return id
    throw new EventStoreError(
      'unavailable',
      `only ${count} of ${voters.length} nodes can store the keys for personal data right now: nothing was written; try again`,
    )
  }

  /**
   * Resolves when this node has the tree on disk, or after `fetchTimeoutMs`, whichever comes first. After a timeout,
   * the node keeps asking for the tree.
   */
  fetch(id: string): Promise<void> | undefined {
    if (this.#trees.has(id)) return undefined
    const fetching = this.#fetching.get(id) ?? this.#fetch(id).finally(() => this.#fetching.delete(id))
    this.#fetching.set(id, fetching)
    return atMost(this.#options.scheduler, fetchTimeoutMs, Promise.race([fetching, this.#closed.promise]))
  }

  /** Called when the log has decided on this tree. */
  use(id: string): void {
    this.#used = id
    this.#offered = undefined
    void this.fetch(id)
    // Remove the offered trees that the log did not choose. But keep every tree that was on disk at startup, because
    // the node may have been given another cluster's key folder or read side by mistake. Such a tree may be the only
    // copy of a cluster's keys.
    if (this.isComplete) for (const other of this.#trees.keys()) if (other !== id && !this.#foundOnDisk.has(other)) this.#drop(other)
    // A tree that was fetched from a peer may still contain keys that this node has forgotten. So remove every
    // forgotten key from the tree again.
    this.#cached.clear()
    const leaves: bigint[] = []
    for (const [subject, { count }] of this.#options.forgotten)
      for (let keyVersion = 0; keyVersion < count; keyVersion++) leaves.push(leafOf(subject, keyVersion))
    this.#onChanged(this.#trees.get(id)?.forgetAll(leaves))
  }

  /**
   * Destroys a key, first in memory and soon after that on disk. If the node crashes in between, `open` destroys the
   * key on disk.
   */
  forget(subject: string, keyVersion: number): void {
    // @fault forgotten-key-stays-in-memory
    this.#cached.delete(subject)
    this.#onChanged(this.#trees.get(this.#used ?? '')?.forget(leafOf(subject, keyVersion)))
  }

  #onChanged(parts: readonly number[] = []): void {
    for (const part of parts) this.#unsaved.add(part)
    // @fault keys-saved
    if (parts.length > 0) this.#saving ??= this.#save()
  }

  /**
   * Yields the pages for a snapshot. Each page is read only when the caller asks for it, because reading blocks the
   * node. Throws an EventStoreError if this node lacks the keys, because a backup without them could not restore any
   * personal data. But if the keys are lost on all nodes, yields no pages, so that all other data can still be backed
   * up.
   */
  *pages(): Iterable<Bytes> {
    if (this.#exchange.isLost && !this.isComplete) return
    for (let from: number | undefined = 0; this.#used !== undefined && from !== undefined;) {
      const page = pageOf(this.#used, this.#usedTree(), from)
      yield encodeKeyPage(page)
      from = page.next
    }
  }

  /** Restores a page of a snapshot. The keys are durable once the last page has been added. */
  async addPage(page: Bytes): Promise<void> {
    const added = decodeKeyPage(page)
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
    await this.#keeping.settled()
    await this.#saving
    for (const removal of this.#removals) await removal
  }

  async #hold(root: Bytes): Promise<string> {
    if (this.#options.store === undefined) throw noKeyStore()
    const id = bytesToHex(hash('sha256', root, 'buffer').subarray(0, treeIdBytes))
    await this.#keep(id, KeyTree.fromRoot(root))
    return id
  }

  /**
   * Saves a tree that this node has received. Calls run one after another, because the same tree may arrive again while
   * it is being saved. Unless `replaces` is set, a second copy is ignored, because it may still contain keys that were
   * already removed from the first copy.
   */
  #keep(id: string, tree: KeyTree, { replaces = false } = {}): Promise<void> {
    return this.#keeping.run(async () => {
      if (this.#trees.has(id) && !replaces) return
      await this.#removeOtherParts(id, tree, this.#loadedNames)
      // Save the trunk last. Until the trunk is on disk, the saved tree counts as incomplete.
      for (const part of [...tree.parts.keys()].toSorted((one, other) => other - one)) await this.#savePart(id, tree, part)
      if (replaces) await this.#removeOtherParts(id, tree, (await this.#options.store?.load())?.keys() ?? [])
      this.#trees.set(id, tree)
      // Subjects may have been forgotten while this node did not have the tree.
      if (this.#used === id) this.use(id)
    })
  }

  /**
   * Removes the saved parts that do not belong to this copy of the tree. Such a part was saved in a history of the log
   * that has been discarded. If it stayed, it would override the trunk. Keys that were forgotten only in the discarded
   * history would then be lost. `saved` lists the names in the store.
   */
  async #removeOtherParts(id: string, { parts }: KeyTree, saved: Iterable<string>): Promise<void> {
    for (const name of saved) {
      const [tree, part] = name.split('-')
      if (tree === id && !parts.has(Number(part))) await this.#options.store?.remove(name)
    }
  }

  async #savePart(id: string, tree: KeyTree, part: number): Promise<void> {
    const nodes = tree.parts.get(part)!
    // Read the part even if there is no store, because that removes the forgotten keys from it.
    const content = nodes.subarray()
    const saved = await this.#options.store?.save(`${id}-${part}`, content)
    if (saved !== undefined) tree.onSaved(part, nodes, this.#stopIfDamaged(saved))
  }

  #stopIfDamaged(saved: SavedKeys): SavedKeys {
    return {
      length: saved.length,
      subarray: (from, to) => {
        try {
          return saved.subarray(from, to)
        } catch (cause) {
          // Stop the node, so that it fetches the keys from its peers when it restarts. But keep a cluster's only
          // member running: it has no peers to ask, and after a restart it could not even use its intact keys.
          if (cause instanceof StoreError && cause.code === 'damaged' && this.#exchange.hasOtherMembers) this.#options.onFailure(cause)
          throw new EventStoreError(
            'unavailable',
            cause instanceof StoreError
              ? cause.message
              : 'this node cannot read its keys for personal data: ask another node, or see docs/personal-data.md',
            { cause },
          )
        }
      },
    }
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
      const found = await this.#exchange.search(id)
      if (found === 'closed') return
      if (found !== undefined) return this.#keep(id, found).catch(this.#options.onFailure)
      await pause(this.#options.scheduler, retryMs)
    }
  }

  /** Saves the parts that have changed. Never rejects: errors go to `onFailure`. */
  async #save(): Promise<void> {
    try {
      while (this.#unsaved.size > 0) {
        // Save the trunk (part 0) last. A part that was split off from the trunk must be on disk before the trunk is
        // saved without it. The other parts are saved in the order in which they changed, so that forgotten keys do not
        // stay on disk for long in any part.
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

function noKeyStore(): EventStoreError {
  return new EventStoreError(
    'unavailable',
    'this node has nowhere to store the keys for personal data: give it a journal, whose folder also holds the keys (docs/personal-data.md)',
  )
}
