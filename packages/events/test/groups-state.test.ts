/**
 * Compares the replicated state of groups with a simple model after each command: which events are open, settled and
 * parked. Stale commands change nothing, however often they are applied. A state machine that restarts from an earlier
 * flush and applies the later commands again has the same state. Assignments are checked by their properties, not
 * against an algorithm.
 */
import { seededRandom } from '@synod/codec'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Cell } from '@synod/events'
import type { CommandAt, Envelope } from '@synod/log'
import { definitionParts, wholeDefinition } from '../src/groups/group-definition.ts'
import { groupFormat } from '../src/groups/group-format.ts'
import { GroupPart } from '../src/groups/group-part.ts'
import type { Failure, GroupCommand, PartitionReport } from '../src/groups/group-command.ts'
import type { GroupVerdict } from '../src/groups/group-command.ts'
import type { GroupView } from '../src/groups/group-state.ts'
import { PartitionFeed } from '../src/groups/partition-feed.ts'
import type { EventPlace, StoredRecord } from '@synod/event-record'
import { PartitionState, type PartitionView } from '../src/groups/partition-state.ts'

const partitions = 5
const events = 40
const attemptsMax = 3
const parkedMax = 6
const group = 'g'
const definition = definitionParts({ partitions, attemptsMax, parkedMax })
const positionsOf = (partition: number): number[] =>
  Array.from({ length: events }, (_, at) => at + 1).filter((at) => at % partitions === partition)
const keyOf = (position: number): string => (position % 7).toString(16).padStart(16, '0')
const placeOf = (position: number): EventPlace => ({ stream: `s${position % 7}`, revision: position, position })

/** A GroupPart that can be restarted from its last flush. */
class Replica {
  cells = new Map<string, Cell>()
  part: GroupPart
  #flushed = new Map<string, Cell>()
  #since: { readonly command: GroupCommand; readonly slot: number }[] = []

  constructor() {
    this.part = this.#make()
  }

  apply(command: GroupCommand, slot: number): GroupVerdict {
    this.#since.push({ command, slot })
    return this.#judge(command, slot)
  }

  flush(): void {
    this.#flushed = new Map(this.cells)
    this.#since = []
  }

  /** Restarts from the last flush, and applies the later commands again. */
  async restart(): Promise<void> {
    this.cells = new Map(this.#flushed)
    this.part = this.#make()
    await this.part.open()
    for (const { command, slot } of this.#since) this.#judge(command, slot)
  }

  #judge(command: GroupCommand, slot: number): GroupVerdict {
    const verdict = this.part.judge({} as Envelope, command, { slot } as CommandAt)
    if (verdict.kind !== 'group') throw new Error(`a verdict of kind ${verdict.kind}`)
    return verdict.group
  }

  #make(): GroupPart {
    const readSide = {
      cells: (prefix: string, after: string, limit: number) =>
        Promise.resolve(
          [...this.cells.values()]
            .filter(({ key }) => key.startsWith(prefix) && key > after)
            .toSorted((a, b) => (a.key < b.key ? -1 : 1))
            .slice(0, limit),
        ),
    }
    const cell = (key: string, value: Cell['value']): void => {
      if (value === null) this.cells.delete(key)
      else this.cells.set(key, { key, value })
    }
    return new GroupPart(readSide, { cell, head: events })
  }
}

type Place = 'open' | 'settled' | 'parked'

class Model {
  readonly places = new Map<number, Place>(Array.from({ length: events }, (_, at) => [at + 1, 'open']))
  readonly attempts = new Map<number, number>()
  /** Events that were replayed and have not been settled since. They still count towards `parkedMax`. */
  readonly replayed = new Set<number>()
  readonly acknowledged = new Set<number>()

  get parkedOrReplayed(): number {
    return [...this.places.values()].filter((place) => place === 'parked').length + this.replayed.size
  }

  settle({ partition, through, settled, failures }: PartitionReport): void {
    for (const position of settled) this.#done(position, 'settled', ['open', 'parked'])
    for (const { position, attempt, parks } of failures) {
      if (this.places.get(position) !== 'open') continue
      const attempts = Math.max(attempt, this.attempts.get(position) ?? 0)
      if (!parks && attempts < attemptsMax) this.attempts.set(position, attempts)
      else if (this.replayed.has(position) || this.parkedOrReplayed < parkedMax) this.#done(position, 'parked')
      else if (attempts > 0) this.attempts.set(position, attempts)
    }
    for (const position of positionsOf(partition)) if (position <= through && !this.replayed.has(position)) this.#done(position, 'settled')
  }

  #done(position: number, place: Place, from: readonly Place[] = ['open']): void {
    if (!from.includes(this.places.get(position)!)) return
    this.places.set(position, place)
    this.attempts.delete(position)
    this.replayed.delete(position)
    if (place === 'settled') this.acknowledged.add(position)
  }

  replay(wanted: readonly number[] | undefined): number {
    let count = 0
    for (const [position, place] of this.places) {
      if (place !== 'parked' || (wanted !== undefined && !wanted.includes(position))) continue
      this.places.set(position, 'open')
      this.replayed.add(position)
      count++
    }
    return count
  }
}

/**
 * Returns a report that a correct node could send. Some open events are answered. Some parked events are reported as
 * settled, as if they had been acknowledged late or hidden.
 */
function honestPart(model: Model, partition: number, number: number, random: () => number): PartitionReport {
  const open = positionsOf(partition).filter((position) => model.places.get(position) === 'open')
  const settled: number[] = []
  const failures: Failure[] = []
  let through = 0
  let isWhole = true
  for (const position of positionsOf(partition)) {
    const answer = open.includes(position) ? random() : 0
    if (!open.includes(position)) {
      if (isWhole) through = position
      if (model.places.get(position) === 'parked' && random() < 0.2) settled.push(position)
    } else if (answer < 0.5) {
      settled.push(position)
      if (isWhole && !model.replayed.has(position)) through = position
    } else {
      if (!model.replayed.has(position)) isWhole = false
      const parks = answer < 0.6
      if (answer < 0.75)
        failures.push({ ...placeOf(position), attempt: (model.attempts.get(position) ?? 0) + 1, key: keyOf(position), parks, reason: 'r' })
    }
  }
  return { number, partition, through, settled, failures }
}

/** Describes the state of each event as text. */
function told(view: GroupView): string {
  const words: string[] = []
  for (let position = 1; position <= events; position++) {
    const { parked, attempts, ...state } = partitionOf(view, position)
    const place = parked.has(position)
      ? `parked ${parked.get(position)?.key} ${parked.get(position)?.stream}@${parked.get(position)?.revision}`
      : state.isOpen
        ? `open ${attempts.get(position) ?? 0}`
        : 'settled'
    words.push(`${position} ${place}`)
  }
  return words.join(', ')
}

function partitionOf(view: GroupView, position: number): Pick<PartitionView, 'parked' | 'attempts'> & { readonly isOpen: boolean } {
  const state = view.partition(position % partitions)
  return { parked: state.parked, attempts: state.attempts, isOpen: state.isOpen(position) }
}

function expected({ places, attempts }: Model): string {
  const word = {
    open: (at: number) => `open ${attempts.get(at) ?? 0}`,
    settled: () => 'settled',
    parked: (at: number) => `parked ${keyOf(at)} ${placeOf(at).stream}@${placeOf(at).revision}`,
  }
  return [...places].map(([position, place]) => `${position} ${word[place](position)}`).join(', ')
}

function checkAgainst(view: GroupView, model: Model): void {
  expect(told(view)).toBe(expected(model))
  expect(view.parkedOrReplayed).toBe(model.parkedOrReplayed)
  for (const position of model.acknowledged)
    if (model.places.get(position) === 'parked') throw new Error(`${position} was acknowledged and is parked`)
}

/** Checks that the assignment is even, includes no consumer that has left, and moves no partition unnecessarily. */
function checkAssignment(view: GroupView, before: readonly (string | undefined)[]): void {
  const ids = [...view.consumers.keys()]
  const counts = ids.map((id) => view.owners.filter((owner) => owner === id).length)
  if (ids.length === 0) return expect(new Set(view.owners)).toEqual(new Set([undefined]))
  expect(view.owners.every((owner) => owner !== undefined && view.consumers.has(owner))).toBe(true)
  expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1)
  const had = ids.map((id) => before.filter((owner) => owner === id).length)
  const larger = partitions % ids.length
  const share = Math.floor(partitions / ids.length)
  // The largest number of partitions that an even assignment can leave with their owners. This maximum is reached by
  // giving the larger shares to the consumers that had the most partitions.
  const kept = had.toSorted((a, b) => b - a).reduce((sum, count, at) => sum + Math.min(count, at < larger ? share + 1 : share), 0)
  expect(view.owners.filter((owner, partition) => owner === before[partition]).length - (ids.length === 0 ? partitions : 0)).toBe(kept)
}

const step = fc.oneof(
  { weight: 2, arbitrary: fc.record({ do: fc.constant('join' as const), instance: fc.nat(2), number: fc.nat(3) }) },
  {
    weight: 1,
    arbitrary: fc.record({ do: fc.constant('leave' as const), instance: fc.nat(2), numbers: fc.array(fc.nat(3), { maxLength: 2 }) }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('heartbeat' as const), instance: fc.nat(2) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('expire' as const), instance: fc.nat(2), late: fc.boolean() }) },
  {
    weight: 6,
    arbitrary: fc.record({ do: fc.constant('settle' as const), random: fc.integer(), stale: fc.boolean(), foreign: fc.boolean() }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('repeat' as const) }) },
  {
    weight: 1,
    arbitrary: fc.record({ do: fc.constant('replay' as const), positions: fc.option(fc.array(fc.integer({ min: 1, max: events }))) }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('flush' as const) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('restart' as const) }) },
)

test('groups match the model after every command, repetition, flush and restart', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 20, maxLength: 60, size: 'max' }), async (steps) => {
      const replica = new Replica()
      const twin = new Replica()
      const model = new Model()
      let slot = 1
      let last: Extract<GroupCommand, { kind: 'settle' }> | undefined
      const both = (command: GroupCommand): GroupVerdict => {
        slot++
        const verdict = replica.apply(command, slot)
        expect(twin.apply(command, slot)).toEqual(verdict)
        return verdict
      }
      both({ kind: 'put', group, definition })
      for (const next of steps) {
        const view = replica.part.get(group)!
        const { generation, owners } = view
        const before = [...owners]
        switch (next.do) {
          case 'join':
            both({ kind: 'join', group, instance: `i${next.instance}`, node: 'n', number: next.number, consumer: 'c' })
            break
          case 'leave':
            both({ kind: 'leave', group, instance: `i${next.instance}`, numbers: next.numbers })
            break
          case 'heartbeat':
            both({ kind: 'heartbeat', instance: `i${next.instance}` })
            break
          case 'expire': {
            const instance = `i${next.instance}`
            const seen = replica.part.instances().get(instance)?.seen
            const verdict = both({ kind: 'expire', instance, seen: next.late ? (seen ?? 0) - 1 : (seen ?? 7) })
            const isGone = seen !== undefined && !next.late
            expect(verdict.result).toBe(isGone ? 'done' : 'stale')
            if (isGone)
              expect([...replica.part.get(group)!.consumers.values()].some((consumer) => consumer.instance === instance)).toBe(false)
            break
          }
          case 'settle': {
            const random = seededRandom(String(next.random))
            const partition = Math.floor(random() * partitions)
            const owner = view.consumers.get(owners[partition] ?? '')
            const instance = owner?.instance ?? 'i0'
            const part = honestPart(model, partition, next.foreign ? 9 : (owner?.number ?? 9), random)
            const command: GroupCommand = {
              kind: 'settle',
              group,
              instance,
              generation: next.stale ? generation - 1 : generation,
              parts: [part],
            }
            const verdict = both(command)
            if (next.stale) expect(verdict).toEqual({ result: 'stale', generation })
            else if (next.foreign || owner === undefined) expect(verdict).toEqual({ result: 'settled', generation, refused: [partition] })
            else {
              expect(verdict).toEqual({ result: 'settled', generation, refused: [] })
              model.settle(part)
              last = command
            }
            break
          }
          case 'repeat':
            // The report is applied a second time. In the same generation it changes nothing, and in another one it is
            // stale.
            if (last !== undefined) both(last)
            break
          case 'replay': {
            const positions = next.positions ?? undefined
            const count = model.replay(positions)
            const verdict = both({ kind: 'replay', group, ...(positions !== undefined && { positions }) })
            expect(verdict).toEqual({ result: 'done', generation: generation + (count > 0 ? 1 : 0), count })
            break
          }
          case 'flush':
            replica.flush()
            break
          case 'restart':
            await replica.restart()
            break
        }
        const after = replica.part.get(group)!
        checkAgainst(after, model)
        if (['join', 'leave', 'expire'].includes(next.do)) {
          checkAssignment(after, before)
          const hasMoved = after.owners.some((owner, partition) => owner !== before[partition])
          expect(after.generation).toBe(generation + (hasMoved ? 1 : 0))
        }
      }
      await replica.restart()
      expect(replica.cells).toEqual(twin.cells)
      checkAgainst(twin.part.get(group)!, model)
      expect(new Map(replica.part.instances())).toEqual(new Map(twin.part.instances()))
      const deleted = both({ kind: 'delete', group })
      expect(deleted.result).toBe('done')
      expect(replica.cells.size).toBe(0)
    }),
    { numRuns: 120 },
  )
})

test('a partition accepts repeated failures and those of replayed events, but only a limited number of others', () => {
  const room = groupFormat.settledAboveMax
  const state = new PartitionState(0)
  /** Reports a failure for each of `room` consecutive events, starting at position `run * room + 1`. */
  const fail = (run: number, attempt: number, parks = false): boolean => {
    const positions = Array.from({ length: room }, (_, at) => run * room + at + 1)
    const failures = positions.map((position) => ({ ...placeOf(position), attempt, key: keyOf(position), parks, reason: 'r' }))
    const report = { number: 1, partition: 0, through: parks ? positions.at(-1)! : 0, settled: [], failures }
    return state.settle(report, { generation: 1, attemptsMax: 10, hasRoom: () => true })
  }
  const replay = (run: number): void => {
    for (let at = 1; at <= room; at++) state.replay([run * room + at], 2)
  }
  expect([fail(0, 1, true), fail(1, 1, true), fail(2, 1)]).toEqual([true, true, true])
  // A node reads replayed events first, before the other failed events can fill the partition's feed. So replayed
  // events can fail even when many other failures are already recorded.
  replay(1)
  expect([fail(1, 1), fail(1, 2)]).toEqual([true, true])
  replay(0)
  expect([fail(0, 1), fail(0, 2)]).toEqual([true, true])
  // The second report exceeds the limit on recorded failures. No correct node gets this far ahead of the open events.
  expect([fail(3, 1), fail(4, 1)]).toEqual([true, false])
})

test('the events of a key are parked in order, even if the first one is rejected again while it is being parked', () => {
  const state = new PartitionState(0)
  const feed = new PartitionFeed({ partition: 0, number: 1, group: { partition: () => state, definition: wholeDefinition(definition) } })
  const read = (position: number): void => feed.take({ ...placeOf(position), record: new Uint8Array(1) } as StoredRecord, 'key')
  const report = (): boolean => state.settle(feed.begin(), { generation: 1, attemptsMax: 1, hasRoom: () => state.parkedOrReplayed < 2 })
  read(1)
  read(2)
  feed.deliver(feed.peek()!)
  feed.reject(1, false, 'late')
  report()
  feed.reject(1, true, 'broken')
  const settled = feed.applied()
  read(3)
  report()
  expect([...state.parked.keys()]).toEqual([1, 2])
  expect(settled).toEqual([1])
})

test('the events of a key are parked in order, even if the consumer has a replayed event of the key while they wait for room', () => {
  const state = new PartitionState(0)
  let room = 2
  const rules = { generation: 1, attemptsMax, hasRoom: () => state.parkedOrReplayed < room }
  const failures = [1, 2].map((position) => ({ ...placeOf(position), attempt: 1, key: 'key', parks: true, reason: '' }))
  state.settle({ number: 1, partition: 0, through: 2, settled: [], failures }, rules)
  state.replay([1], 2)
  const feed = new PartitionFeed({ partition: 0, number: 1, group: { partition: () => state, definition: wholeDefinition(definition) } })
  const eventAt = (position: number): StoredRecord => ({ ...placeOf(position), record: new Uint8Array(1) }) as StoredRecord
  feed.takeReplayed(eventAt(1), 'key')
  feed.deliver(feed.peek()!)
  feed.take(eventAt(3), 'key')
  state.settle(feed.begin(), rules)
  feed.take(eventAt(4), 'key')
  feed.applied()
  // Another partition makes room before the next report is applied.
  room++
  state.settle(feed.begin(), rules)
  feed.applied()
  feed.resume()
  state.settle(feed.begin(), rules)
  expect([...state.parked.keys()]).toEqual([2, 3])
})
