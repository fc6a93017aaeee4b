/**
 * Generates random requests for the clients that test consistency boundaries: queries, and multi-stream appends with
 * checks and conditions. The requests use only a few types and tags, so they often affect each other. The streams
 * belong to two categories, so that filters can tell them apart.
 */
import type { AppendCondition, EventFilter, QueryItem, StreamCheck } from '@synod/event-record'
import type { BoundaryAppend } from '../checkers/boundary-appends.ts'
import type { Random } from '../world/random.ts'
import type { Labels } from './sim-event.ts'

const types = ['opened', 'joined', 'left']
const tags = ['a:1', 'a:2', 'b:1', 'b:2', 'b:3']
const streams = ['desk-1', 'desk-2', 'room-1', 'room-2', 'room']

/** How often a new name can be reserved. */
const newNameEveryMs = 500

/**
 * Draws the tag of a name that clients compete for. It is one of the three newest names, so it is either unused or was
 * reserved only recently.
 */
export function drawName(random: Random, nowMs: number): string {
  return `name:${Math.floor(nowMs / newNameEveryMs) + random.integer(0, 2)}`
}

export function drawLabels(random: Random): Labels {
  return { type: random.pick(types), tags: random.shuffled(tags).slice(0, random.integer(0, 3)) }
}

function drawItem(random: Random): QueryItem {
  return {
    ...(random.chance(0.6) ? { types: random.shuffled(types).slice(0, random.integer(1, 2)) } : {}),
    ...(random.chance(0.7) ? { tags: random.shuffled(tags).slice(0, random.integer(1, 2)) } : {}),
  }
}

export function drawFilter(random: Random): EventFilter {
  const items = Array.from({ length: random.integer(1, 2) }, () => drawItem(random))
  switch (random.integer(0, 4)) {
    case 0:
      return { prefixes: [random.pick(['room', 'desk-', 's', 'nothing'])] }
    case 1:
      return { categories: random.shuffled(['room', 'desk']).slice(0, random.integer(1, 2)) }
    case 2:
      return { items, categories: ['room'] }
    default:
      return { items }
  }
}

/** Draws a condition for an append, or none. `head` is a position that the client has seen. */
export function drawCondition(random: Random, head: number): AppendCondition | undefined {
  if (random.chance(0.35)) return undefined
  const failIfEventsMatch = { items: Array.from({ length: random.integer(1, 2) }, () => drawItem(random)) }
  if (random.chance(0.2)) return { failIfEventsMatch }
  return { failIfEventsMatch, after: random.chance(0.6) ? head : random.integer(0, head + 5) }
}

type Write = BoundaryAppend['writes'][number]

/**
 * Draws the writes and checks of an append. One append can write to a stream several times, and also check it. For each
 * stream, `known` contains the latest revision that the client knows of.
 */
export function drawWrites(
  random: Random,
  eventsMax: number,
  known: ReadonlyMap<string, number>,
): { readonly writes: readonly Write[]; readonly checks: readonly StreamCheck[] } {
  const draw = (): StreamCheck => {
    const stream = random.pick(streams)
    return { stream, expected: drawExpected(random, known.get(stream)) }
  }
  const writes = Array.from({ length: random.integer(1, 3) }, () => ({ ...draw(), count: random.integer(1, eventsMax) }))
  const checks = Array.from({ length: random.chance(0.3) ? random.integer(1, 2) : 0 }, draw)
  return { writes, checks }
}

export function drawExpected(random: Random, known: number | undefined): Write['expected'] {
  if (random.chance(0.7)) return 'any'
  if (random.chance(0.2)) return random.pick(['noStream', 'streamExists'] as const)
  return known === undefined ? 'noStream' : random.chance(0.8) ? known : known + 1
}
