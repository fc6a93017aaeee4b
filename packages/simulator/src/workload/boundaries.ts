/**
 * Generates random requests for the clients that test consistency boundaries: queries, and multi-stream appends with
 * checks and conditions. The requests use only a few types and tags, so they often affect each other. The streams
 * belong to two categories, so that filters can tell them apart.
 */
import type { AppendCondition, EventFilter, QueryItem, StreamCheck } from '@synod/event-record'
import type { BoundaryAppend } from '../checkers/boundary-appends.ts'
import type { Dice } from '../world/dice.ts'
import type { Labels } from './sim-event.ts'

const types = ['opened', 'joined', 'left']
const tags = ['a:1', 'a:2', 'b:1', 'b:2', 'b:3']
const streams = ['desk-1', 'desk-2', 'room-1', 'room-2', 'room']

export function drawLabels(dice: Dice): Labels {
  return { type: dice.pick(types), tags: dice.shuffled(tags).slice(0, dice.whole(0, 3)) }
}

function drawItem(dice: Dice): QueryItem {
  return {
    ...(dice.chance(0.6) ? { types: dice.shuffled(types).slice(0, dice.whole(1, 2)) } : {}),
    ...(dice.chance(0.7) ? { tags: dice.shuffled(tags).slice(0, dice.whole(1, 2)) } : {}),
  }
}

export function drawFilter(dice: Dice): EventFilter {
  const items = Array.from({ length: dice.whole(1, 2) }, () => drawItem(dice))
  switch (dice.whole(0, 4)) {
    case 0:
      return { prefixes: [dice.pick(['room', 'desk-', 's', 'nothing'])] }
    case 1:
      return { categories: dice.shuffled(['room', 'desk']).slice(0, dice.whole(1, 2)) }
    case 2:
      return { items, categories: ['room'] }
    default:
      return { items }
  }
}

/** Draws a condition for an append, or none. `head` is a position that the client has seen. */
export function drawCondition(dice: Dice, head: number): AppendCondition | undefined {
  if (dice.chance(0.35)) return undefined
  const failIfEventsMatch = { items: Array.from({ length: dice.whole(1, 2) }, () => drawItem(dice)) }
  if (dice.chance(0.2)) return { failIfEventsMatch }
  return { failIfEventsMatch, after: dice.chance(0.6) ? head : dice.whole(0, head + 5) }
}

type Write = BoundaryAppend['writes'][number]

/**
 * Draws the writes and checks of an append. One append can write to a stream several times, and also check it. For each
 * stream, `known` contains the latest revision that the client knows of.
 */
export function drawWrites(
  dice: Dice,
  eventsMax: number,
  known: ReadonlyMap<string, number>,
): { readonly writes: readonly Write[]; readonly checks: readonly StreamCheck[] } {
  const draw = (): StreamCheck => {
    const stream = dice.pick(streams)
    return { stream, expected: drawExpected(dice, known.get(stream)) }
  }
  const writes = Array.from({ length: dice.whole(1, 3) }, () => ({ ...draw(), count: dice.whole(1, eventsMax) }))
  const checks = Array.from({ length: dice.chance(0.3) ? dice.whole(1, 2) : 0 }, draw)
  return { writes, checks }
}

export function drawExpected(dice: Dice, known: number | undefined): Write['expected'] {
  if (dice.chance(0.7)) return 'any'
  if (dice.chance(0.2)) return dice.pick(['noStream', 'streamExists'] as const)
  return known === undefined ? 'noStream' : dice.chance(0.8) ? known : known + 1
}
