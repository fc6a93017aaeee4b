/** Tests the worlds and timelines of `@synod/consensus/lab` with Paxos nodes. */
import { calm, Timeline, World } from '@synod/consensus/lab'
import { protocol, type PaxosMessage } from '@synod/consensus-paxos'
import { expect, test } from 'vitest'
import { name, value } from './lab.ts'

const members = ['n1', 'n2', 'n3']
const conditions = { ...calm, messageMs: [8, 12], writeMs: [2, 4], keepsOrder: true } as const

const start = (mode: 'basic' | 'multi' = 'basic'): World<PaxosMessage> =>
  new World({ definition: protocol({ mode }), members, seed: 7, firstLeader: 'n2', conditions })

/** Returns a copy of the world at a later time. */
const later = (world: World<PaxosMessage>, time: number): World<PaxosMessage> => {
  const copy = world.fork()
  copy.runTo(time)
  return copy
}

const logs = (world: World<PaxosMessage>): string[][] =>
  world.members.map((id) => {
    const node = world.node(id)
    return [...node.slots.values()].filter(({ index }) => node.knows(index)).map(({ entry }) => name(entry))
  })

test('changing a copy does not change the original world', () => {
  const before = later(start(), 100)
  const text = before.digest()
  const [one, other] = [later(before.fork().offer('n1', value('a')), 400), later(before.fork().offer('n3', value('b')), 400)]
  expect(logs(one)).toEqual([['a'], ['a'], ['a']])
  expect(logs(other)).toEqual([['b'], ['b'], ['b']])
  expect(logs(before)).toEqual([[], [], []])
  expect(before.digest()).toBe(text)
})

test('many small steps lead to the same world as a large one', () => {
  const begin = later(start('multi'), 200).offer('n1', value('a'))
  let small = begin
  while (small.nextAt <= 900) small = later(small, small.nextAt)
  expect(later(small, 900).digest()).toBe(later(begin, 900).digest())
  expect(logs(small)).toEqual([['a'], ['a'], ['a']])
})

test('the first leader leads, and another one takes over after its crash', () => {
  const led = later(start('multi'), 150)
  expect(led.members.map((id) => led.node(id).role?.role)).toEqual(['follower', 'leader', 'follower'])
  led.crash('n2').runTo(4_000)
  expect(['n1', 'n3'].map((id) => led.node(id).role?.role)).toContain('leader')
  expect(led.node('n2').core).toBeUndefined()
})

test('a message is lost if the link is cut before the message is halfway across', () => {
  const sent = later(start(), 100).offer('n1', value('a'))
  const prepare = sent.flights.find(({ to, payload }) => to === 'n2' && payload.kind === 'message' && payload.message.kind === 'prepare')!
  const half = (prepare.sentAt + prepare.arrivesAt) / 2
  const promised = (world: World<PaxosMessage>): boolean =>
    later(world, prepare.arrivesAt + 10)
      .node('n2')
      .slots.has(1)
  expect(promised(later(sent, half - 0.1).cut('n2', 'n1'))).toBe(false)
  expect(promised(later(sent, half + 0.1).cut('n2', 'n1'))).toBe(true)
  expect(promised(sent.fork().cut('n1', 'n2').reconnect('n2', 'n1'))).toBe(true)
})

test('a node that was away fetches the decisions that it missed', () => {
  const world = later(start(), 100).crash('n3')
  for (const entry of ['a', 'b', 'c']) world.offer('n1', value(entry)).run(300)
  expect(logs(world)).toEqual([['a', 'b', 'c'], ['a', 'b', 'c'], []])
  world.start('n3').run(1_000)
  expect(logs(world)[2]).toEqual(['a', 'b', 'c'])
})

test('a timeline returns to the same worlds, and a change in the past replaces the future', () => {
  const timeline = new Timeline(start())
  timeline.change(100, (world) => world.offer('n1', value('a')))
  timeline.change(333.3, (world) => world.crash('n2'))
  const times = [99, 100, 117.5, 250, 333.2, 333.3, 500]
  const texts = times.map((time) => timeline.at(time).digest())
  expect(times.toReversed().map((time) => timeline.at(time).digest())).toEqual(texts.toReversed())
  expect(new Set(texts).size).toBe(times.length)
  expect(timeline.end).toBe(500)
  timeline.change(100, (world) => world.offer('n3', value('b')))
  expect(timeline.end).toBe(100)
  // Both offers were made at the same time, so their order may differ.
  expect(logs(timeline.at(900)).map((log) => log.toSorted())).toEqual([
    ['a', 'b'],
    ['a', 'b'],
    ['a', 'b'],
  ])
  timeline.change(50, (world) => world)
  expect(logs(timeline.at(900))).toEqual([[], [], []])
})

test('a timeline keeps the last 100 seconds', () => {
  const timeline = new Timeline(start())
  expect(timeline.at(130_000).now).toBe(130_000)
  expect(timeline.start).toBeGreaterThan(29_000)
  expect(timeline.at(0).now).toBe(timeline.start)
})
