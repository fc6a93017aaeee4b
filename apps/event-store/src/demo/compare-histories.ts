/**
 * Compares what the demo sent with what it found. These are plain functions on plain data, so that a test can show that
 * each kind of damage (lost, duplicated, reordered or altered events) is detected. Each returns the differences as
 * text, or an empty list if there are none.
 */
import { isDeepStrictEqual } from 'node:util'
import type { EventJson } from '../node/http/json/event-shapes.ts'
import type { FlightEvent } from './flights.ts'

/** All events that one observer saw, in the order in which it saw them. */
export interface History {
  /** The observer, for example `n1` or `the subscriber`. */
  readonly name: string
  readonly events: readonly EventJson[]
}

export type Input = ReadonlyMap<string, readonly FlightEvent[]>

/**
 * Checks that the history has every event of the input exactly once, unaltered and in the order of its stream. Also
 * checks that the positions have no gaps, and that the history has no other events.
 */
export function compareWithInput(input: Input, { name, events }: History): string[] {
  const differences: string[] = []
  const next = new Map<string, number>()
  const positionOf = new Map<string, number>()
  let position = 0
  for (const event of events) {
    const at = `${name}, position ${event.position}, ${event.stream} revision ${event.revision}`
    if (event.position !== position + 1) differences.push(`${at}: comes after position ${position}`)
    position = event.position
    const earlier = positionOf.get(event.id)
    if (earlier !== undefined) differences.push(`${at}: event ${event.id} is duplicated: it was already at position ${earlier}`)
    positionOf.set(event.id, event.position)
    const revision = next.get(event.stream) ?? 0
    if (event.revision !== revision) differences.push(`${at}: revision ${revision} should be next in this stream`)
    next.set(event.stream, event.revision + 1)
    const difference = differenceOf(input.get(event.stream)?.[event.revision], event)
    if (difference !== undefined) differences.push(`${at}: ${difference}`)
  }
  for (const [stream, sent] of input) {
    for (const [revision, { id }] of sent.entries()) {
      if (!positionOf.has(id)) differences.push(`${name}: event ${id}, ${stream} revision ${revision}, is lost`)
    }
  }
  return differences
}

/**
 * Checks that both histories have the same events at the same positions and revisions, with the same recording time.
 */
export function compareHistories(one: History, other: History): string[] {
  const differences: string[] = []
  if (one.events.length !== other.events.length) {
    differences.push(`${one.name} has ${one.events.length} events, ${other.name} has ${other.events.length}`)
  }
  for (const [index, event] of one.events.entries()) {
    const counterpart = other.events[index]
    if (counterpart === undefined) break
    const fields = Object.keys({ ...event, ...counterpart }) as (keyof EventJson)[]
    const unequal = fields.filter((field) => !isDeepStrictEqual(event[field], counterpart[field]))
    for (const field of unequal) {
      const values = `${JSON.stringify(event[field])} at ${one.name} and ${JSON.stringify(counterpart[field])} at ${other.name}`
      differences.push(`event ${index + 1}: ${field} is ${values}`)
    }
  }
  return differences
}

function differenceOf(sent: FlightEvent | undefined, { id, type, data, metadata, tags }: EventJson): string | undefined {
  if (sent === undefined) return `event ${id} was never sent`
  if (sent.id !== id) return `found event ${id}, but expected ${sent.id}`
  const found = { id, type, data, metadata, tags }
  const wanted = { ...sent, metadata: null }
  if (isDeepStrictEqual(found, wanted)) return undefined
  return `altered to ${JSON.stringify(found)} from ${JSON.stringify(wanted)}`
}
