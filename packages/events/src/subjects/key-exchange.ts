/** Sends trees of keys to the other nodes, and fetches trees from them. */
import { bytes, decode, encode, hex, messages, u32, type Bytes, type NodeId } from '@synod/codec'
import type { LogError, MachinePeers } from '@synod/log'
import type { KeyTree } from './key-tree.ts'
import { pageOf, treeIdBytes, treeOf, treePage, type TreePage } from './tree-pages.ts'

const timeoutMs = 2000

type Question =
  /** Asks the node to store a new tree. The answer is empty. */
  | { readonly kind: 'hold'; readonly root: Bytes }
  /** Asks for a page of a tree, starting at the part `from`. */
  | { readonly kind: 'page'; readonly tree: string; readonly from: number }

const questions = messages<Question>('question about keys', { hold: { root: bytes }, page: { tree: hex(treeIdBytes), from: u32 } })

/** The operations on this node's trees that are needed to answer its peers. */
interface OwnTrees {
  /** The peers get no answers while this is false. */
  isOpen(): boolean
  get(id: string): KeyTree | undefined
  /** Stores the tree that grows from this root. Rejects if this node cannot accept the tree. */
  hold(root: Bytes): Promise<unknown>
}

export class KeyExchange {
  readonly #own: OwnTrees
  #peers: MachinePeers | undefined
  /**
   * Undefined until a search concludes that the tree is lost. From then on, this lists the peers that did not answer
   * that search, and were ignored because they had been removed from the cluster. A peer leaves the list when it
   * answers a later search.
   */
  #ignored: readonly NodeId[] | undefined

  constructor(own: OwnTrees) {
    this.#own = own
  }

  connect(peers: MachinePeers): void {
    this.#peers = peers
    peers.answer((question) => this.#answer(questions.decode(question)))
  }

  /**
   * True once all peers have said that they lack the tree too. A peer that has been removed from the cluster need not
   * answer, unless it is added again.
   *
   * `isLost` stays true if a peer stops answering later. Otherwise two nodes could deadlock: a peer answers no
   * questions while it waits for a snapshot, and a node without the keys provides a snapshot only while `isLost` is
   * true.
   */
  get isLost(): boolean {
    return this.#ignored !== undefined && this.#areRemoved(this.#ignored)
  }

  get hasOtherMembers(): boolean {
    return !this.#areRemoved(this.#peers?.nodes() ?? [])
  }

  /** Asks the other voters to store a new tree. Resolves with the number of voters that have not stored it. */
  async offer(root: Bytes, voters: readonly NodeId[]): Promise<number> {
    const question = questions.encode({ kind: 'hold', root })
    const known = this.#peers?.nodes() ?? []
    // A voter that is not among the peers can only be this node.
    const others = voters.filter((node) => known.includes(node))
    const answers = await Promise.allSettled(others.map((node) => this.#peers!.ask(node, question, timeoutMs)))
    return answers.filter(({ status }) => status === 'rejected').length
  }

  /** Asks each peer once for a tree. Resolves with undefined if none sent it, or with `closed` if the log is closed. */
  async search(id: string): Promise<KeyTree | 'closed' | undefined> {
    const silent: NodeId[] = []
    for (const node of this.#peers?.nodes() ?? []) {
      try {
        return await this.#fetchFrom(node, id)
      } catch (error) {
        // Another peer may have the tree, or a later search may succeed.
        const { code } = error as LogError
        if (code === 'closed') return code
        if (code !== 'refused') silent.push(node)
      }
    }
    this.#ignored = this.#ignored?.filter((node) => silent.includes(node))
    if (!this.isLost && this.#areRemoved(silent)) this.#ignored = silent
    return undefined
  }

  #areRemoved(nodes: readonly NodeId[]): boolean {
    return nodes.every((node) => this.#peers!.isRemoved(node))
  }

  async #fetchFrom(node: NodeId, tree: string): Promise<KeyTree> {
    const pages: TreePage[] = []
    for (let from: number | undefined = 0; from !== undefined;) {
      const page: TreePage = decode(treePage, await this.#peers!.ask(node, questions.encode({ kind: 'page', tree, from }), timeoutMs))
      pages.push(page)
      from = page.next
    }
    return treeOf(pages)
  }

  async #answer(question: Question): Promise<Bytes | undefined> {
    if (!this.#own.isOpen()) return undefined
    if (question.kind === 'hold') {
      await this.#own.hold(question.root)
      return new Uint8Array(0)
    }
    const tree = this.#own.get(question.tree)
    if (tree === undefined) throw new Error('this node does not have these keys')
    try {
      return encode(treePage, pageOf(question.tree, tree, question.from))
    } catch {
      // A key file cannot be read. Do not answer, because the peer would take a refusal to mean that the keys are gone.
      return undefined
    }
  }
}
