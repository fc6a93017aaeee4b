import { expect, test } from 'vitest'
import { nextWord, words } from '../src/entries.ts'
import { Player } from '../src/player.ts'
import { sceneOf } from '../src/scenes/index.ts'
import { propose } from '../src/scenes/scene.ts'

const playerOf = (id: string): Player => new Player(sceneOf(id)!)

function run(player: Player, seconds: number): void {
  player.play()
  for (let ms = 0; ms < seconds * 1000; ms += 20) player.frame(20)
  player.pause()
}

test('stepping back and then seeking forward restores the same cluster states', () => {
  const player = playerOf('free-multi-3')
  player.change((world) => propose(world, 'n2', 'tea'))
  run(player, 5)
  const seen = [{ time: player.time, text: player.world.digest() }]
  for (let steps = 0; steps < 5; steps++) {
    player.stepBack()
    expect(player.time).toBeLessThan(seen.at(-1)!.time)
    seen.push({ time: player.time, text: player.world.digest() })
  }
  for (const { time, text } of seen.toReversed()) {
    player.seek(time)
    expect(player.world.digest()).toBe(text)
  }
})

test('a step plays up to the next change, and a second step finishes the running one at once', () => {
  const player = playerOf('free-basic-3')
  player.change((world) => propose(world, 'n1', 'tea'))
  const { time } = player
  player.step()
  expect([player.time, player.isPlaying]).toEqual([time, true])
  for (let frames = 0; player.isPlaying && frames < 1_000; frames++) player.frame(16)
  const first = player.time
  expect(first).toBeGreaterThan(time)
  player.step()
  player.step()
  expect(player.time).toBeGreaterThan(first)
  player.stepBack()
  expect(player.time).toBe(first)
})

test('a change in the past discards everything after it, including parts of the scene that had already begun', () => {
  const player = playerOf('repair')
  player.next()
  const { time } = player
  for (let frames = 0; player.isPlaying && frames < 10_000; frames++) player.frame(16)
  player.next()
  expect(player.part).toBe(2)
  player.seek(time + 5)
  expect(player.part).toBe(1)
  player.change((world) => world.crash('n2'))
  expect(player.span.end).toBe(player.time)
  expect(player.hasNext).toBe(true)
  player.next()
  expect(player.part).toBe(2)
})

test('a scene plays to its end even if the visitor has crashed every node', () => {
  const player = playerOf('repair')
  for (const id of player.world.members) player.change((world) => world.crash(id))
  while (player.hasNext) player.next()
  expect(player.part).toBe(player.scene.parts.length - 1)
  expect(player.time).toBeLessThan(60_000)
})

test.for([
  ['repair', 'n3'],
  ['leader-dies', 'n1'],
  ['election', 'n1'],
] as const)('%s: a proposal is answered if the visitor has restarted %s before the scene does', ([scene, node]) => {
  const player = playerOf(scene)
  while (player.part < player.scene.parts.length - 2) player.next()
  for (let frames = 0; player.isPlaying && frames < 10_000; frames++) player.frame(100)
  player.toggleNode(node)
  // The restarted node catches up first, so that the next part begins without fast-forwarding.
  player.change((world) => {
    world.run(500)
    return propose(world, node, 'fig')
  })
  player.next()
  const world = player.world.fork()
  world.run(5_000)
  expect(world.proposals.at(-1)).toMatchObject({ node, outcome: 'offered' })
})

test('earlier parts of a scene can be replayed', () => {
  const player = playerOf('leader-dies')
  player.next()
  for (let frames = 0; player.isPlaying && frames < 10_000; frames++) player.frame(16)
  const text = player.world.digest()
  player.previous()
  expect([player.part, player.isPlaying]).toEqual([1, true])
  for (let frames = 0; player.isPlaying && frames < 10_000; frames++) player.frame(16)
  expect(player.part).toBe(1)
  player.previous()
  player.previous()
  expect([player.part, player.isPlaying]).toEqual([0, false])
  player.next()
  for (let frames = 0; player.isPlaying && frames < 10_000; frames++) player.frame(16)
  expect(player.world.now).toBeGreaterThan(0)
  expect(player.world.digest()).toBe(text)
})

test('without motion, time jumps from change to change and stops where the part ends', () => {
  const player = playerOf('repair')
  player.next()
  let jumps = 0
  for (; player.isPlaying && jumps < 100; jumps++) player.jump()
  expect(player.isPlaying).toBe(false)
  expect(jumps).toBeGreaterThan(4)
  expect(jumps).toBeLessThan(30)
  expect(player.world.node('n3').knows(3)).toBe(true)
})

test('the suggested words cycle, even after all of them have been proposed', () => {
  const player = playerOf('free-multi-3')
  for (const word of [...words, ...words, ...words]) {
    expect(nextWord(player.world.proposals)).toBe(word)
    player.change((world) => propose(world, 'n1', word))
  }
})
