/** Plays every scene to its end without a browser, as a visitor who only presses "Next". */
import { expect, test } from 'vitest'
import { wordOf } from '../src/entries.ts'
import { Player } from '../src/player.ts'
import { sceneOf, scenes } from '../src/scenes/index.ts'
import { leaders } from '../src/scenes/scene.ts'

const frameMs = 16

/** Plays the current part to its end. Returns how many seconds a visitor would spend watching it. */
function watch(player: Player): number {
  let seconds = 0
  for (; player.isPlaying; seconds += frameMs / 1000) {
    if (seconds > 120) throw new Error(`part ${player.part + 1} of ${player.scene.id} does not end`)
    player.frame(frameMs)
  }
  return seconds
}

/** Returns the decided words of each node, without no-ops. */
function logs({ world }: Player): Record<string, string> {
  const known = (id: string): string =>
    [...world.node(id).slots.values()]
      .filter(({ index }) => world.node(id).knows(index))
      .toSorted((left, right) => left.index - right.index)
      .map(({ entry }) => wordOf(entry))
      .filter((word) => word !== 'no-op')
      .join(' ')
  return Object.fromEntries(world.members.map((id) => [id, known(id)]))
}

const same = (nodes: number, log: string): Record<string, string> =>
  Object.fromEntries(Array.from({ length: nodes }, (_, at) => [`n${at + 1}`, log]))

const ends: Readonly<Record<string, Record<string, string>>> = {
  repair: same(3, 'tea rice plum salt'),
  'leader-dies': same(3, 'tea rice plum'),
  'two-leaders': same(3, 'tea plum'),
  election: same(5, 'tea rice plum'),
}

test.for(scenes.map((scene) => [scene.id, scene] as const))('%s: each part ends in a short time, and all logs are equal', ([id, scene]) => {
  const player = new Player(scene)
  const seconds: number[] = []
  while (player.hasNext) {
    player.next()
    seconds.push(watch(player))
  }
  expect(player.part).toBe(scene.parts.length - 1)
  expect(Math.max(...seconds), `seconds of the parts: ${seconds.map(Math.round).join(', ')}`).toBeLessThan(30)
  const all = logs(player)
  expect(new Set(Object.values(all)).size).toBe(1)
  expect(all['n1']).not.toBe('')
  if (ends[id] !== undefined) expect(all).toEqual(ends[id])
})

test('the repair: when n3 dies, n1 has missed plum, n2 has accepted it, and neither knows that it is decided', () => {
  const player = new Player(sceneOf('repair')!)
  player.next()
  watch(player)
  expect(logs(player)).toEqual({ n1: 'tea rice', n2: 'tea rice', n3: 'tea rice plum' })
  player.next()
  const { world } = player
  expect(world.node('n3').core).toBeUndefined()
  expect(world.node('n1').slots.has(3)).toBe(false)
  expect(wordOf(world.node('n2').slots.get(3)!.entry)).toBe('plum')
  player.next()
  watch(player)
  expect(logs(player)).toMatchObject({ n1: 'tea rice plum salt', n2: 'tea rice plum salt' })
})

test('two leaders: for a moment, both nodes believe that they lead', () => {
  const player = new Player(sceneOf('two-leaders')!)
  player.next()
  watch(player)
  expect(leaders(player.world)).toHaveLength(2)
  expect(leaders(player.world)).toContain('n1')
})

test('an address selects a scene, or a protocol to experiment with', () => {
  expect(sceneOf('free-raft-5')).toMatchObject({ protocol: 'raft', nodes: 5 })
  expect(sceneOf('free-constructor-3')).toBeUndefined()
  expect(sceneOf('free-raft-4')).toBeUndefined()
  expect(sceneOf('')).toBeUndefined()
})
