import type { NodeId } from '@synod/codec'
import { calm, World, type Conditions } from '@synod/consensus/lab'
import { entryOf, wordOf } from '../entries.ts'
import { protocols, type ProtocolKey, type ShownProtocol } from '../protocols/index.ts'

export type AnyWorld = World<unknown>

export interface Scene {
  /** Identifies the scene in links to the page. */
  readonly id: string
  readonly title: string
  readonly protocol: ProtocolKey
  readonly nodes: number
  /** Puts the new cluster into the state in which the scene begins. */
  readonly prepare: (world: AnyWorld) => AnyWorld
  readonly parts: readonly Part[]
}

export interface Part {
  readonly text: string
  /** Changes the simulated cluster when this part of the scene begins. */
  readonly begin?: (world: AnyWorld) => AnyWorld
  /**
   * The part ends when this function returns true. In a part without `until`, the simulation stays paused until the
   * visitor resumes it.
   */
  readonly until?: (world: AnyWorld) => boolean
}

const conditions: Conditions = { ...calm, messageMs: [9.6, 14.4], writeMs: [3.2, 4.8], keepsOrder: true }

/** Starts the cluster of a scene. If the protocol has a leader, n1 is the first leader. */
export function startScene({ protocol, nodes, prepare }: Pick<Scene, 'protocol' | 'nodes' | 'prepare'>): AnyWorld {
  const members = Array.from({ length: nodes }, (_, at) => `n${at + 1}`)
  const { definition }: ShownProtocol<unknown> = protocols[protocol]
  return prepare(new World({ definition, members, seed: 1, firstLeader: 'n1', conditions }))
}

/** Proposes a word at a node. Does nothing if the visitor has crashed the node. */
export function propose(world: AnyWorld, node: NodeId, word: string): AnyWorld {
  return world.node(node).core === undefined ? world : world.offer(node, entryOf(word, `${node} ${world.now}`))
}

/** Restarts a crashed node. Does nothing if the visitor has already restarted it. */
export function restart(world: AnyWorld, node: NodeId): AnyWorld {
  return world.node(node).core === undefined ? world.start(node) : world
}

const running = (world: AnyWorld): readonly NodeId[] => world.up.map(({ id }) => id)

/** Returns the nodes that consider themselves the leader. */
export const leaders = (world: AnyWorld): readonly NodeId[] => running(world).filter((id) => world.node(id).role?.role === 'leader')

/** True if the node has an entry with this word on its disk, decided or not. */
export function holds(world: AnyWorld, word: string, id: NodeId): boolean {
  return [...world.node(id).slots.values()].some(({ entry }) => wordOf(entry) === word)
}

/** True if all these nodes know that an entry with this word is decided. `nodes` defaults to all running nodes. */
export function know(world: AnyWorld, word: string, nodes = running(world)): boolean {
  return nodes.every((id) => {
    const node = world.node(id)
    return [...node.slots.values()].some(({ index, entry }) => wordOf(entry) === word && node.knows(index))
  })
}

/** By this time after the start, every node has heard from all the other nodes. */
const startedMs = 200
const decidedMsMax = 10_000

/** Starts the cluster, and proposes these words at n1 one after another, waiting for each to be decided. */
export function withDecided(...decided: readonly string[]): Scene['prepare'] {
  return (world) => {
    world.run(startedMs)
    const wait = (until: () => boolean): void => {
      if (!world.run(decidedMsMax, until)) throw new Error(`setting up the scene timed out after ${decidedMsMax} ms`)
    }
    wait(() => world.members.every((id) => world.node(id).role?.available))
    for (const word of decided) {
      propose(world, 'n1', word)
      wait(() => know(world, word))
    }
    return world
  }
}
