/** Clients that append to a few streams, often with an expected revision, and read in between. */
import { randomUUID } from 'node:crypto'
import { StreamNotFoundError, UnavailableError, WrongExpectedRevisionError, type RecordedEvent } from '@synod/client'
import type { Consistency, Expected } from '@synod/event-record'
import type { SeenEvent } from '@synod/simulator/checkers'
import type { Random } from '@synod/simulator/random'
import { seen, type ChaosClient, type ChaosEvent, type History } from './history.ts'
import type { Pace } from './pace.ts'

const streams = Array.from({ length: 12 }, (_, at) => `order-${at}`)
const pageEvents = 10

export async function write(name: string, client: ChaosClient, history: History, random: Random, pace: Pace): Promise<void> {
  const known = new Map<string, number>()
  for (let count = 1; await pace.next(); count++) {
    if (random.chance(0.85)) await append(name, `${name}.${count}`, known, client, history, random, pace)
    else await read(name, client, history, random)
  }
}

async function append(
  name: string,
  identity: string,
  known: Map<string, number>,
  client: ChaosClient,
  history: History,
  random: Random,
  pace: Pace,
): Promise<void> {
  const stream = random.pick(streams)
  const last = known.get(stream)
  const expected: Expected = last === undefined ? 'any' : random.pick(['any', 'any', 'streamExists', last, last + 1])
  const count = random.chance(0.8) ? 1 : random.integer(2, 4)
  const events = Array.from({ length: count }, (_, ordinal) => ({
    id: randomUUID(),
    type: random.pick(['Placed', 'Paid', 'Sent']),
    data: { identity, ordinal },
  }))
  const call = performance.now()
  const operation = { kind: 'append', client: name, identity, stream, expected, count, call } as const
  try {
    const given = { expected: typeof expected === 'number' ? BigInt(expected) : expected }
    const answer = await pace.untilKnown(() => client.append(stream, events, given))
    if (answer === undefined) return void history.appends.push({ ...operation, returned: Infinity, outcome: { kind: 'unknown' } })
    const [revision, position] = [Number(answer.revision), Number(answer.position)]
    known.set(stream, revision)
    history.acknowledge(call, count)
    history.appends.push({ ...operation, returned: performance.now(), outcome: { kind: 'appended', revision, position } })
  } catch (error) {
    if (!(error instanceof WrongExpectedRevisionError)) throw error
    const actual = error.actual === 'noStream' ? -1 : Number(error.actual)
    known.set(stream, Math.max(0, actual))
    // Set `mayFollowRefusal`, because an earlier attempt may still be in progress and take effect after this refusal.
    // The refusal only shows that no attempt has taken effect so far. (If an earlier attempt had taken effect, the node
    // would have recognised the event ids, and answered this retry with that attempt's result.)
    history.appends.push({ ...operation, returned: performance.now(), outcome: { kind: 'rejected', actual }, mayFollowRefusal: true })
  }
}

async function read(name: string, client: ChaosClient, history: History, random: Random): Promise<void> {
  const page = {
    consistency: random.pick<Consistency>(['linearizable', 'linearizable', 'local']),
    direction: 'backward',
    limit: pageEvents,
  } as const
  const stream = random.chance(0.5) ? undefined : random.pick(streams)
  const call = performance.now()
  try {
    const events = await eventsOf(stream === undefined ? client.readAll(page) : client.readStream(stream, page))
    const common = { client: name, call, returned: performance.now(), consistency: page.consistency, events, page }
    // Retention may have hidden some events, so the page may not show where the log or the stream ends. Record the
    // weakest lower bound for that end here. The final checks work out a tighter bound.
    if (stream === undefined) history.reads.push({ ...common, kind: 'readAll', head: { atLeast: 0 } })
    else history.reads.push({ ...common, kind: 'readStream', stream, revision: { atLeast: -1 } })
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error
  }
}

/** A stream that was not found counts as an empty page, so that the checkers judge this answer too. */
async function eventsOf(read: AsyncIterable<RecordedEvent<ChaosEvent>>): Promise<SeenEvent[]> {
  try {
    return await Array.fromAsync(read, seen)
  } catch (error) {
    if (error instanceof StreamNotFoundError) return []
    throw error
  }
}
