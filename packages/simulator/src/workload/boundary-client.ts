/**
 * A client that makes filtered reads and multi-stream appends. The appends have checks and conditions. Like the other
 * clients, it records the answers. It retries an append, at any node, if event ids or an idempotency key make the retry
 * safe.
 */
import type { Appended, EventPlace } from '@synod/event-record'
import type { QueryOptions } from '@synod/events'
import type { BoundaryAppend } from '../checkers/boundary-appends.ts'
import type { QueryOperation } from '../checkers/queries.ts'
import type { Refusal } from '../checkers/refusals.ts'
import { drawCondition, drawExpected, drawFilter, drawLabels, drawName, drawWrites } from './boundaries.ts'
import { codeOf, isTemporary, type Reply } from './request.ts'
import { retainedStreams } from './retention-client.ts'
import { contentOf, idOf, seen, simEvent, toWrite, type SimWrite } from './sim-event.ts'
import { drawIdentifiers, mayTryAgain, remembersKey } from './workload-plan.ts'
import { WorkloadClient } from './workload-client.ts'

export interface BoundaryHistory {
  readonly appends: BoundaryAppend[]
  readonly queries: QueryOperation[]
  readonly refusals: Refusal[]
}

const refusals = [
  'wrong_expected_revision',
  'condition_failed',
  'condition_too_broad',
  'unknown_position',
  'event_hidden',
  'stream_tombstoned',
]

export class BoundaryClient extends WorkloadClient<BoundaryHistory> {
  readonly #revisions = new Map<string, number>()
  readonly #retained = this.options.random.named('retained')
  readonly #reservations = this.options.random.named('reservations')
  /** Events that the client has read. Some of the client's appends require these events to still be visible. */
  #read: readonly EventPlace[] = []
  #head = 0
  #count = 0

  protected operate(): Promise<void> {
    const { random, plan } = this.options
    return random.chance(plan.appendShare) ? this.#append() : this.#query()
  }

  async #append(): Promise<void> {
    const { world, random, plan, name, number, tally, trace, history } = this.options
    const identity = `${name}.${++this.#count}`
    const drawn = drawWrites(random, plan.eventsMax, this.#revisions)
    const { checks } = drawn
    const writes =
      plan.retentionClients === 0 ? drawn.writes : drawn.writes.map((write, at) => (at === 0 ? this.#toRetained(write) : write))
    const reserved = this.#drawReservation()
    const condition = reserved === undefined ? drawCondition(random, this.#head) : { failIfEventsMatch: { items: [reserved] } }
    const identifiers = drawIdentifiers(random)
    const isRetried = mayTryAgain(plan, identifiers)
    let event = 0
    const drawnWrites = writes.map(({ stream, expected, count }, write): SimWrite => {
      const events = Array.from({ length: count }, (_, at) => {
        const id = identifiers.hasIds ? idOf(0xb000_0000 + number, this.#count, event++) : undefined
        return simEvent(`${identity}/${write}`, at, random.integer(0, plan.paddingBytesMax), id, { ...drawLabels(random), ...reserved })
      })
      return { stream, expected, events }
    })
    const demands = {
      ...(checks.length === 0 ? {} : { checks }),
      ...(condition === undefined ? {} : { condition }),
      visible: this.#retained.chance(0.5) ? this.#retained.shuffled(this.#read).slice(0, 2) : [],
    }
    const asked = { ...demands, principal: name, ...(identifiers.hasKey ? { idempotencyKey: `key ${this.#count}` } : {}) }
    const call = world.stamp()
    trace.add(name, 'append', `${identity} ${writes.map(({ stream }) => stream).join(' ')}`)
    let tries = 0
    let reply: Reply<Appended> = { kind: 'none' }
    let outcome: BoundaryAppend['outcome'] = { kind: 'unknown' }
    while (outcome.kind === 'unknown' && tries < plan.triesMax && (tries === 0 || isRetried) && !(this.isOver && tries > 0)) {
      if (tries++ > 0) await world.sleep(random.exponential(100))
      reply = await this.send(this.drawNode(), (events, signal) =>
        events.append({ writes: drawnWrites.map(toWrite), ...asked }, { signal }),
      )
      const isRepeated = reply.kind === 'answer' && isRetried && tries < plan.triesMax && random.chance(plan.repeatRate)
      if (isRepeated) tally.add('boundary appends repeated')
      else outcome = this.#outcomeOf(reply, identity)
    }
    tally.add(`boundary appends ${outcome.kind}`)
    if (reserved !== undefined) tally.add(`reservations ${outcome.kind}`)
    trace.add(name, outcome.kind, identity)
    const returned = outcome.kind === 'unknown' ? Infinity : world.stamp()
    if (outcome.kind === 'refused' && reply.kind === 'error')
      history.refusals.push({
        what: `append ${identity}`,
        call,
        returned,
        code: codeOf(reply.error),
        streams: [...writes, ...checks],
        ...demands,
      })
    history.appends.push({
      client: name,
      call,
      returned,
      ...(reply.kind === 'none' ? {} : { session: reply.session }),
      identity,
      writes: writes.map((write, at) => ({ ...write, contents: drawnWrites[at]?.events.map(contentOf) })),
      ...demands,
      outcome,
      mayFollowRefusal: tries > 1 && !remembersKey(plan, identifiers),
    })
    if (outcome.kind !== 'appended') return
    this.#head = Math.max(this.#head, outcome.position)
    for (const [write, { stream }] of writes.entries()) this.#revisions.set(stream, outcome.revisions[write] ?? -1)
  }

  /** Sometimes draws the tag of a name to reserve or to search for. */
  #drawReservation(): { readonly tags: readonly string[] } | undefined {
    const { world, plan } = this.options
    return this.#reservations.chance(plan.reservationShare) ? { tags: [drawName(this.#reservations, world.now)] } : undefined
  }

  /** Sometimes redirects the write to one of the streams whose retention the retention clients change. */
  #toRetained(write: BoundaryAppend['writes'][number]): BoundaryAppend['writes'][number] {
    const random = this.#retained
    if (random.chance(0.4)) return write
    const stream = random.pick(retainedStreams)
    return { ...write, stream, expected: random.chance(0.5) ? 'any' : drawExpected(random, this.#revisions.get(stream)) }
  }

  #outcomeOf(reply: Reply<Appended>, identity: string): BoundaryAppend['outcome'] {
    if (reply.kind === 'answer') {
      const { position, revisions } = reply.value
      return { kind: 'appended', position, revisions }
    }
    if (reply.kind === 'none') return { kind: 'unknown' }
    const { error } = reply
    if (refusals.includes(codeOf(error))) return { kind: 'refused' }
    if (!isTemporary(error)) this.addViolation('verdict', `append ${identity} failed: ${String(error)}`)
    return { kind: 'unknown' }
  }

  async #query(): Promise<void> {
    const { world, random, name, tally, trace, history } = this.options
    const direction = random.chance(0.7) ? 'forward' : 'backward'
    const from = direction === 'forward' || random.chance(0.5) ? random.integer(1, Math.max(1, this.#head)) : undefined
    const reserved = this.#drawReservation()
    const asked: QueryOptions = {
      filter: reserved === undefined ? drawFilter(random) : { items: [reserved] },
      direction,
      limit: random.integer(1, 20),
      consistency: this.drawConsistency(),
      ...(from === undefined ? {} : { from }),
      ...(random.chance(0.3) ? { atLeast: this.#head } : {}),
    }
    const call = world.stamp()
    const reply = await this.send(this.drawNode(), (events, signal) => events.query({ ...asked, signal }))
    tally.add('queries')
    if (reply.kind === 'none') return
    if (reply.kind === 'error') {
      if (!isTemporary(reply.error)) this.addViolation('verdict', `a query failed: ${String(reply.error)}`)
      return
    }
    tally.add('queries answered')
    const { events, considered, isEnd } = reply.value
    if (events.length > 0) this.#read = events.map(({ stream, revision, position }) => ({ stream, revision, position }))
    const { filter, consistency, limit, atLeast } = asked
    trace.add(name, 'query', `${JSON.stringify(filter)} ${events.length} ${considered}`)
    history.queries.push({
      client: name,
      call,
      returned: world.stamp(),
      session: reply.session,
      consistency,
      direction,
      filter,
      limit,
      ...(from === undefined ? {} : { from }),
      ...(atLeast === undefined ? {} : { atLeast }),
      events: events.map(seen),
      considered,
      isEnd,
    })
  }
}
