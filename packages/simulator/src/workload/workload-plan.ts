import type { Random } from '../world/random.ts'

/**
 * Which data the nodes remember only briefly in this seed: event ids, idempotency keys, or neither
 * (`window-limits.ts`).
 */
export type Forgotten = 'ids' | 'keys' | 'nothing'

export interface WorkloadPlan {
  readonly clients: number
  readonly streams: number
  readonly thinkMsMean: number
  /** The share of appends among all operations. The others are reads. */
  readonly appendShare: number
  readonly localShare: number
  readonly eventsMax: number
  readonly paddingBytesMax: number
  /** The share of appends that are large, up to 4 MB. */
  readonly largeRate: number
  readonly callMsMax: number
  readonly triesMax: number
  /** The share of requests and answers that are lost between clients and nodes. */
  readonly lossRate: number
  /** The chance that an append is sent to two nodes at once. It applies only to appends that can be retried safely. */
  readonly hedgeRate: number
  /** The share of operations that a client sends to the same node as its previous operation. */
  readonly sameNodeRate: number
  readonly subscribers: number
  /** How long a subscriber waits after each message, on average. */
  readonly slowSubscriberMs: number
  /**
   * The number of clients that only read. They read so often that a node has several reads in progress at the same
   * time.
   */
  readonly readers: number
  readonly readerThinkMsMean: number
  /**
   * The number of clients that make filtered reads and conditional appends to several streams (`boundary-client.ts`).
   * If it is 0, the run has no filtered subscribers and no consumer group either.
   */
  readonly boundaryClients: number
  /**
   * The chance that a boundary client ignores an acknowledgement, and sends the append again. This tests the retry of a
   * successful append whose own events match its condition. Network faults alone rarely cause such a retry.
   */
  readonly repeatRate: number
  /**
   * The share of a boundary client's requests that reserve a name or search for one. Other requests use only a few
   * tags, so without reservations, a tag would rarely be new.
   */
  readonly reservationShare: number
  readonly filteredSubscribers: number
  readonly consumers: number
  /**
   * The number of clients that change retention. If there are any, nodes tick and reclaim space. A run has retention
   * clients only if it also has boundary clients, because they work on the same streams.
   */
  readonly retentionClients: number
  /**
   * The number of clients that append personal data and forget people. If there are any, the nodes have encryption
   * keys.
   */
  readonly subjectClients: number
  readonly forgets: Forgotten
}

/** An append can carry event ids, an idempotency key, both, or neither. The nodes use them to recognise a retry. */
export interface Identifiers {
  readonly hasIds: boolean
  readonly hasKey: boolean
}

export function drawIdentifiers(random: Random): Identifiers {
  const way = random.pick(['ids', 'key', 'both', 'neither'])
  return { hasIds: way === 'ids' || way === 'both', hasKey: way === 'key' || way === 'both' }
}

/**
 * True if an append can be retried safely. The append must have event ids or an idempotency key that the nodes of this
 * seed do not forget early.
 */
export function mayTryAgain(plan: WorkloadPlan, identifiers: Identifiers): boolean {
  return (identifiers.hasIds && plan.forgets !== 'ids') || remembersKey(plan, identifiers)
}

/** True if the append has an idempotency key that the nodes remember. The nodes then also remember a refusal. */
export function remembersKey({ forgets }: WorkloadPlan, { hasKey }: Identifiers): boolean {
  return hasKey && forgets !== 'keys'
}

export const noBoundaries = { boundaryClients: 0, filteredSubscribers: 0, consumers: 0, retentionClients: 0, subjectClients: 0 } as const

export function drawWorkload(random: Random, forgets: Forgotten): Omit<WorkloadPlan, 'largeRate'> {
  const clients = random.integer(1, 6)
  // Values that were added to the plan later are drawn from separate generators, as in `seed-plan.ts`. So adding them
  // did not change the other values that a seed draws.
  const readRandom = random.named('reads')
  const boundaries = random.named('boundaries')
  const hasBoundaries = boundaries.chance(0.4)
  const hasGroup = hasBoundaries && boundaries.chance(0.5)
  const retention = random.named('retention')
  const hasRetention = hasBoundaries && retention.chance(0.6)
  // Do not change this generator's name. It determines which seeds get a subject client, and the regression tests rely
  // on specific seeds.
  const subjects = random.named('forgetting')
  return {
    clients,
    streams: random.integer(1, 6),
    // The number of operations per second is about the same for any number of clients.
    thinkMsMean: clients * random.logUniform(20, 400),
    appendShare: random.between(0.3, 0.9),
    localShare: random.between(0, 0.5),
    eventsMax: random.chance(0.7) ? random.integer(1, 4) : 1,
    paddingBytesMax: random.chance(0.1) ? 5_000 : random.integer(0, 200),
    callMsMax: random.logUniform(200, 5_000),
    triesMax: random.integer(1, 8),
    lossRate: random.chance(0.3) ? random.logUniform(0.001, 0.1) : 0,
    hedgeRate: random.chance(0.3) ? random.between(0, 0.3) : 0,
    sameNodeRate: random.unit(),
    subscribers: random.integer(0, 4),
    slowSubscriberMs: random.chance(0.3) ? random.logUniform(1, 200) : 0,
    readers: readRandom.chance(0.15) ? readRandom.integer(2, 4) : 0,
    readerThinkMsMean: readRandom.logUniform(20, 100),
    boundaryClients: hasBoundaries ? boundaries.integer(1, 4) : 0,
    repeatRate: random.named('repeats').chance(0.4) ? 0.5 : 0,
    reservationShare: random.named('reservations').chance(0.3) ? 0.5 : 0,
    filteredSubscribers: hasBoundaries ? boundaries.integer(0, 3) : 0,
    consumers: hasGroup ? boundaries.integer(1, 4) : 0,
    retentionClients: hasRetention ? retention.integer(1, 2) : 0,
    subjectClients: subjects.chance(0.1) ? 1 : 0,
    forgets,
  }
}
