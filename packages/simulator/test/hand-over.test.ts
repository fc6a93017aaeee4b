/** Measures the hand-over of leadership in virtual time, where a busy machine cannot distort the result. */
import type { ProtocolDefinition } from '@synod/consensus'
import { protocol as paxos } from '@synod/consensus-paxos'
import { protocol as raft } from '@synod/consensus-raft'
import { calm, World } from '@synod/consensus/lab'
import { describe, expect, test } from 'vitest'

const members = ['n1', 'n2', 'n3']

/** Returns how long the old leader has to wait until it knows its successor. All nodes keep offering entries. */
function handOverMs<M>(definition: ProtocolDefinition<M>, seed: number): number {
  const world = new World({ definition, members, seed, firstLeader: 'n1', conditions: { ...calm, keepsOrder: true } })
  let offers = 0
  const offer = (): void => void world.offer(members[offers % members.length]!, Uint8Array.of(1, offers++)).run(2)
  world.run(5000, () => world.leader !== undefined)
  const old = world.leader!
  for (let count = 0; count < 20; count++) offer()
  const start = world.now
  old.step({ kind: 'stepDown' })
  while ((old.role?.leader ?? old.id) === old.id && world.now - start < 200) offer()
  return world.now - start
}

describe('a hand-over under load waits for no timeout', () => {
  const seeds = Array.from({ length: 50 }, (_, at) => at + 1)
  // A hand-over of more than 50 ms must have waited for a timer. A message or a write takes at most about 3 ms, whereas
  // even the interval between heartbeats is 100 ms.
  const slowSeeds = <M>(definition: ProtocolDefinition<M>): number[] => seeds.filter((seed) => handOverMs(definition, seed) > 50)
  test('with Multi-Paxos', () => expect(slowSeeds(paxos({}))).toEqual([]))
  test('with Raft', () => expect(slowSeeds(raft({}))).toEqual([]))
})
