import { describe, expect, it } from 'vitest'
import { compareHistories, compareWithInput, type Input } from '../../src/demo/compare-histories.ts'
import { flightStreams, loadFlights } from '../../src/demo/flights.ts'
import type { EventJson } from '../../src/node/http/json/event-shapes.ts'

// These tests check the demo's own comparison: each one damages a history in one way, and the comparison must find
// exactly that.

const input: Input = flightStreams(loadFlights(300))
const intact = recordedFrom(input)

describe('the comparison with the input', () => {
  it('finds nothing in a correct history', () => {
    expect(intact).toHaveLength(300)
    expect(differences(intact)).toEqual([])
  })

  it('ignores how streams are interleaved', () => {
    const sorted = intact.toSorted((a, b) => (a.stream < b.stream ? -1 : a.stream > b.stream ? 1 : a.revision - b.revision))
    expect(differences(renumbered(sorted))).toEqual([])
  })

  it('finds a lost event that leaves a gap in the positions', () => {
    const found = differences(intact.toSpliced(100, 1))
    expect(found).toContainEqual(
      expect.stringContaining(`event ${intact[100]?.id}, ${intact[100]?.stream} revision ${intact[100]?.revision}, is lost`),
    )
    expect(found).toContainEqual(expect.stringContaining('comes after position 100'))
  })

  it('finds a lost event without a gap in the positions', () => {
    expect(differences(renumbered(intact.toSpliced(100, 1)))).toContainEqual(expect.stringContaining('is lost'))
  })

  it('finds a lost last event, which leaves no gap', () => {
    expect(differences(intact.slice(0, -1))).toEqual([expect.stringMatching(/is lost$/)])
  })

  it('finds a lost stream', () => {
    const { stream } = intact[0] as EventJson
    const rest = renumbered(intact.filter((event) => event.stream !== stream))
    expect(differences(rest)).toHaveLength(input.get(stream)?.length ?? -1)
  })

  it('finds a duplicated event in an otherwise correct history, as if a retry had been appended twice', () => {
    const twin = intact[100] as EventJson
    const later = intact.slice(101).map((event) => (event.stream === twin.stream ? { ...event, revision: event.revision + 1 } : event))
    const doubled = renumbered([...intact.slice(0, 101), { ...twin, revision: twin.revision + 1 }, ...later])
    expect(differences(doubled)).toContainEqual(expect.stringContaining(`event ${twin.id} is duplicated: it was already at position 101`))
  })

  it('finds an event delivered twice', () => {
    expect(differences(intact.toSpliced(101, 0, intact[100] as EventJson))).toContainEqual(expect.stringContaining('is duplicated'))
  })

  it('finds two events of a stream in the wrong order, with correct revisions', () => {
    const [one, two] = [...Map.groupBy(intact, ({ stream }) => stream).values()].find(({ length }) => length > 1) as [EventJson, EventJson]
    const swapped = intact.map((event) => {
      if (event === one) return { ...two, revision: one.revision, position: one.position }
      return event === two ? { ...one, revision: two.revision, position: two.position } : event
    })
    const found = differences(swapped)
    expect(found).toHaveLength(2)
    expect(found[0]).toContain(`but expected ${one.id}`)
  })

  it('finds events that are delivered out of order', () => {
    const [one, two] = intact.slice(100, 102) as [EventJson, EventJson]
    expect(differences(intact.toSpliced(100, 2, two, one))).toContainEqual(expect.stringContaining('comes after position 100'))
  })

  it.each<[string, (event: EventJson) => EventJson]>([
    ['data', (event) => ({ ...event, data: { ...(event.data as object), delay: 1_000_000 } })],
    ['data (a missing key)', (event) => ({ ...event, data: {} })],
    ['type', (event) => ({ ...event, type: 'FlightCancelled' })],
    ['tags', (event) => ({ ...event, tags: [] })],
    ['metadata', (event) => ({ ...event, metadata: {} })],
  ])('finds an event with altered %s', (_, alter) => {
    const altered = intact.with(100, alter(intact[100] as EventJson))
    expect(differences(altered)).toEqual([expect.stringContaining('altered to')])
  })

  it('finds an event in the stream of another airport', () => {
    const other = [...input.keys()].find((stream) => stream !== intact[100]?.stream) ?? ''
    expect(differences(intact.with(100, { ...(intact[100] as EventJson), stream: other }))).not.toEqual([])
  })

  it('finds an event that was never sent', () => {
    const stranger: EventJson = { ...(intact[0] as EventJson), stream: 'airport-???', revision: 0, position: 301, id: 'stranger' }
    expect(differences([...intact, stranger])).toEqual([expect.stringContaining('event stranger was never sent')])
  })

  it('finds a skipped revision', () => {
    const last = intact.at(-1) as EventJson
    expect(differences(intact.with(-1, { ...last, revision: last.revision + 1 }))).toContainEqual(
      expect.stringContaining('should be next in this stream'),
    )
  })
})

describe('the comparison of two nodes', () => {
  it('finds a different time, a misplaced event, or a missing event', () => {
    const one = { name: 'n1', events: intact }
    const other = (events: readonly EventJson[]): string[] => compareHistories(one, { name: 'n2', events })
    expect(other(intact.map((event) => ({ ...event })))).toEqual([])
    expect(other(intact.with(7, { ...(intact[7] as EventJson), recordedAt: 'later' }))).toEqual([
      expect.stringContaining('event 8: recordedAt is'),
    ])
    expect(other(intact.with(7, intact[8] as EventJson))).not.toEqual([])
    expect(other(intact.slice(0, -1))).toEqual(['n1 has 300 events, n2 has 299'])
  })
})

function differences(events: readonly EventJson[]): string[] {
  return compareWithInput(input, { name: 'n1', events })
}

/** Returns the history that a correct store would show, with the streams interleaved. */
function recordedFrom(streams: Input): EventJson[] {
  const longest = Math.max(...[...streams.values()].map((events) => events.length))
  const recordedAt = '2026-11-23T00:00:00.000Z'
  return Array.from({ length: longest }, (_, revision) => revision)
    .flatMap((revision) =>
      [...streams].flatMap(([stream, events]) => {
        const sent = events[revision]
        return sent === undefined
          ? []
          : [{ ...sent, data: structuredClone(sent.data), stream, revision, position: 0, metadata: null, recordedAt }]
      }),
    )
    .map((event, index) => ({ ...event, position: index + 1 }))
}

function renumbered(events: readonly EventJson[]): EventJson[] {
  return events.map((event, index) => ({ ...event, position: index + 1 }))
}
