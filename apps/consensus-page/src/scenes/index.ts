import { protocols, type ProtocolKey } from '../protocols/index.ts'
import { collision } from './collision.ts'
import { duel } from './duel.ts'
import { election } from './election.ts'
import { leaderDies } from './leader-dies.ts'
import { repair } from './repair.ts'
import { withDecided, type Scene } from './scene.ts'
import { twoLeaders } from './two-leaders.ts'

/** The guided scenes, in the order of the menu. */
export const scenes: readonly Scene[] = [repair, duel, leaderDies, twoLeaders, election, collision]

/** Returns a scene without a script, in which visitors do what they like. */
function freeScene(protocol: ProtocolKey, nodes: number): Scene {
  const { name, hasLeader } = protocols[protocol]
  return {
    id: `free-${protocol}-${nodes}`,
    title: `${name}, ${nodes} nodes`,
    protocol,
    nodes,
    prepare: withDecided(),
    parts: [
      {
        text: hasLeader
          ? 'Propose entries, crash the leader, cut links. As long as a majority of the nodes can reach each other, they keep working. Whatever you do, no two nodes ever decide differently in the same slot.'
          : 'There is no leader: propose at any node, or at several at once. Crash nodes and cut links. Whatever you do, no two nodes ever decide differently in the same slot.',
      },
    ],
  }
}

const freeName = /^free-(\w+)-([35])$/

/** Finds a scene by its id. Undefined if there is none. */
export function sceneOf(id: string): Scene | undefined {
  const [, protocol = '', nodes] = freeName.exec(id) ?? []
  return isProtocol(protocol) ? freeScene(protocol, Number(nodes)) : scenes.find((scene) => scene.id === id)
}

function isProtocol(key: string): key is ProtocolKey {
  return Object.hasOwn(protocols, key)
}
