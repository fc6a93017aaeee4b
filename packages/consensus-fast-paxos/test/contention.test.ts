/**
 * Tests in which all nodes offer entries without a pause, as if they had 64 clients. Each node has up to four undecided
 * offers.
 */
import { expect, test } from 'vitest'
import { calm, value, World } from '@synod/consensus/lab'
import { protocol } from '@synod/consensus-fast-paxos'
import { Oracle } from './oracle.ts'

const offersMax = 4

/** Returns the latencies of the offers, in ascending order, and the number of collisions. */
function contend(seed: number, down?: string): { latencies: number[]; collisions: number } {
  const world = new World({ definition: protocol({}), members: ['n1', 'n2', 'n3'], seed, oracle: ({ members }) => new Oracle(members) })
  world.run(1_000)
  if (down !== undefined) world.crash(down)
  const latencies: number[] = []
  const open = new Map<string, { node: string; id: number; at: number }>()
  let count = 0
  world.run(down === undefined ? 600 : 1_200, () => {
    for (const node of world.up) {
      for (let place = 0; place < offersMax; place++) {
        const last = open.get(`${node.id} ${place}`)
        const outcome = last === undefined ? 'offered' : node.offers.get(last.id)
        if (outcome === 'open') continue
        expect(outcome).toBe('offered')
        if (last !== undefined) latencies.push(world.now - last.at)
        open.set(`${node.id} ${place}`, { node: node.id, id: node.offer(value(`v${++count}`)), at: world.now })
      }
    }
    return false
  })
  const collisions = world.up.reduce((sum, { traces }) => sum + traces.filter((event) => event === 'collision').length, 0)
  return { latencies: latencies.toSorted((left, right) => left - right), collisions }
}

test('three nodes that offer continuously only collide at the beginning', () => {
  for (let seed = 1; seed <= 3; seed++) {
    const { latencies, collisions } = contend(seed)
    expect(latencies.length).toBeGreaterThan(800)
    expect(latencies[Math.floor(latencies.length * 0.98)]).toBeLessThan(20)
    expect(latencies.at(-1)).toBeLessThan(300)
    expect(collisions).toBeLessThan(30)
  }
})

test.each(['n1', 'n3'])('offers are also fast with %s down, when every round is classic', (down) => {
  const { latencies } = contend(1, down)
  expect(latencies.length).toBeGreaterThan(250)
  expect(latencies[Math.floor(latencies.length * 0.95)]).toBeLessThan(40)
  expect(latencies.at(-1)).toBeLessThan(500)
})

test.each([
  ['disks', { writeMs: [450, 550] }],
  ['links', { messageMs: [225, 275] }],
] as const)('slow %s delay an offer by about one round, not by a series of competing rounds', (_, slow) => {
  const world = new World({ definition: protocol({}), members: ['n1', 'n2', 'n3'], seed: 1, oracle: ({ members }) => new Oracle(members) })
  world.conditions = { ...calm, ...slow }
  world.run(1_000)
  const node = world.node('n1')
  for (let turn = 0; turn < 5; turn++) {
    const id = node.offer(value(`v${turn}`))
    world.run(1_200, () => node.offers.get(id) !== 'open')
    expect(node.offers.get(id)).toBe('offered')
  }
})
