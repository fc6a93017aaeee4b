/**
 * A client that makes reads and single-stream appends. Appends have event ids, an idempotency key, both, or neither.
 * Those with neither are never retried.
 */
import type { Appended, Expected } from '@synod/event-record'
import { WrongExpectedRevisionError, type AppendRequest } from '@synod/events'
import type { AppendOperation, HistoryOperation } from '../checkers/history.ts'
import type { SimNode } from '../world/sim-node.ts'
import { drawRead, type DrawnRead } from './reads.ts'
import { codeOf, isTemporary, temporaryCodes, type Reply } from './request.ts'
import { contentOf, idOf, simEvent, toWrite, type SimWrite } from './sim-event.ts'
import { drawIdentifiers, mayTryAgain, remembersKey, type Identifiers } from './workload-plan.ts'
import { WorkloadClient } from './workload-client.ts'

/** An append to one stream. */
interface StreamAppend extends Pick<AppendRequest, 'principal' | 'idempotencyKey'> {
  readonly write: SimWrite & { readonly expected: Expected }
}

interface Append {
  readonly identity: string
  readonly request: StreamAppend
  readonly isRetried: boolean
  /** True if the cluster remembers a refusal of this append, so that a retry is refused too. */
  readonly remembersRefusals: boolean
}

/** The errors for an append whose ids or key belong to another append. */
const misuseCodes = ['event_id_conflict', 'idempotency_key_reused']

/**
 * The timeout of the calls that `probe`, `probeRead` and `readLocally` make. If it were shorter, a slow cluster might
 * never answer in time, however often the client retries.
 */
const probeTimeoutMs = 4_000
const localReadCount = 4

export class Client extends WorkloadClient<HistoryOperation[]> {
  #node: SimNode | undefined
  #count = 0
  #misuses = 0
  /** The latest acknowledged append. Its ids and its key are already in use. */
  #acknowledged: StreamAppend | undefined
  readonly #revisions = new Map<string, number>()

  /** Makes one append in the liveness phase, and retries it until it is answered or the time is up. */
  async probe(node: SimNode, withinMs: number): Promise<boolean> {
    const append = this.#drawAppend({ stream: 's1', expected: 'any', hasKey: this.options.plan.forgets === 'ids', hasIds: true })
    return this.#append(append, { untilMs: this.options.world.now + withinMs, at: node, callMs: probeTimeoutMs })
  }

  /** Makes one linearizable read of the newest event, and retries it like `probe`. */
  async probeRead(node: SimNode, withinMs: number): Promise<boolean> {
    const { world } = this.options
    const until = world.now + withinMs
    while (world.now < until) {
      if (await this.#read(this.#drawRead('tail'), node, probeTimeoutMs)) return true
      await world.sleep(100)
    }
    return false
  }

  /** Makes several local reads at once. */
  readLocally(node: SimNode): void {
    for (let left = localReadCount; left > 0; left--) void this.#read(this.#drawRead('local'), node, probeTimeoutMs)
  }

  protected operate(): Promise<void> {
    const { random, plan } = this.options
    return random.chance(plan.appendShare) ? this.#operateAppend() : this.#operateRead()
  }

  async #operateAppend(): Promise<void> {
    const { random, plan } = this.options
    if (this.#acknowledged !== undefined && random.chance(plan.forgets === 'nothing' ? 0.02 : 0.2)) return this.#misuse(this.#acknowledged)
    const identifiers = drawIdentifiers(random)
    const stream = `s${random.integer(1, plan.streams)}`
    const append = this.#drawAppend({ stream, expected: this.#drawExpected(stream), ...identifiers })
    await this.#append(append, { triesMax: plan.triesMax })
  }

  async #operateRead(): Promise<void> {
    const { plan } = this.options
    await this.#read(this.#drawRead(this.drawConsistency()), this.#choose(), plan.callMsMax)
  }

  #drawRead(kind: Parameters<typeof drawRead>[1]): DrawnRead {
    const { random, plan } = this.options
    const streams = Array.from({ length: plan.streams }, (_, at) => `s${at + 1}`)
    return drawRead(random, kind, streams, plan.retentionClients > 0)
  }

  #drawExpected(stream: string): Expected {
    const { random } = this.options
    const known = this.#revisions.get(stream)
    switch (random.integer(0, 5)) {
      case 0:
        return 'noStream'
      case 1:
        return 'streamExists'
      case 2:
        return random.integer(0, (known ?? 0) + 3)
      case 3:
        return known ?? 'noStream'
      default:
        return 'any'
    }
  }

  #drawAppend(wanted: { stream: string; expected: Expected } & Identifiers): Append {
    const { random, plan, name, number } = this.options
    const identity = `${name}.${++this.#count}`
    const { stream, expected, hasKey, hasIds } = wanted
    const isLarge = plan.largeRate > 0 && random.chance(plan.largeRate)
    const events = Array.from({ length: random.integer(1, isLarge ? 4 : plan.eventsMax) }, (_, at) =>
      simEvent(
        identity,
        at,
        isLarge ? 1_000_000 : random.integer(0, plan.paddingBytesMax),
        hasIds ? idOf(number, this.#count, at) : undefined,
      ),
    )
    const request = { write: { stream, events, expected }, principal: name, ...(hasKey ? { idempotencyKey: `key ${this.#count}` } : {}) }
    return { identity, request, isRetried: mayTryAgain(plan, wanted), remembersRefusals: remembersKey(plan, wanted) }
  }

  /** Returns true if the operation was answered. */
  async #append(append: Append, bounds: { triesMax?: number; untilMs?: number; at?: SimNode; callMs?: number }): Promise<boolean> {
    const { world, random, plan, name, trace, history } = this.options
    const { triesMax = Infinity, untilMs = Infinity, at, callMs } = bounds
    const { identity, request: asked, isRetried, remembersRefusals } = append
    const { stream, expected, events } = asked.write
    const call = world.stamp()
    trace.add(name, 'append', `${identity} ${stream} ${expected} ${events.length}`)
    let tries = 0
    let reply: Reply<Appended> = { kind: 'none' }
    let outcome: AppendOperation['outcome'] = { kind: 'unknown' }
    while (outcome.kind === 'unknown' && tries < triesMax && world.now < untilMs && (tries === 0 || isRetried)) {
      if (tries > 0) await world.sleep(random.exponential(100))
      const isHedged = isRetried && callMs === undefined && random.chance(plan.hedgeRate)
      tries += isHedged ? 2 : 1
      const calls = [this.#call(at ?? this.#choose(), asked, callMs)]
      if (isHedged) calls.push(this.#call(at ?? this.drawNode(), asked))
      if (isHedged) void Promise.all(calls).then((replies) => this.#compare(replies, append))
      reply = await firstAnswer(calls)
      outcome = this.#outcomeOf(reply, append)
      if (outcome.kind === 'unknown') this.#node = undefined
    }
    const returned = outcome.kind === 'unknown' ? Infinity : world.stamp()
    const session = reply.kind === 'none' ? {} : { session: reply.session }
    const mayFollowRefusal = tries > 1 && !remembersRefusals
    history.push({
      kind: 'append',
      client: name,
      call,
      returned,
      identity,
      stream,
      expected,
      count: events.length,
      contents: events.map(contentOf),
      outcome,
      ...session,
      ...(mayFollowRefusal ? { mayFollowRefusal } : {}),
    })
    this.#onAppended(asked, outcome, tries, `${identity}${outcomeText(outcome)} ${call} to ${returned}`)
    return outcome.kind !== 'unknown'
  }

  /**
   * Checks that the two replies agree, for an append that was sent to two nodes at once. The final checks cannot do
   * this, because the history records only one reply.
   */
  #compare(replies: readonly Reply<Appended>[], append: Append): void {
    const [one, other = one] = replies
      .map((reply) => this.#outcomeOf(reply, append))
      .filter(({ kind }) => kind === 'appended' || (kind === 'rejected' && append.remembersRefusals))
      .map((outcome) => JSON.stringify(outcome))
    if (one !== other) this.addViolation('verdict', `append ${append.identity} was answered with both ${one} and ${other}`)
  }

  #onAppended(asked: StreamAppend, outcome: AppendOperation['outcome'], tries: number, text: string): void {
    const { tally, trace, name } = this.options
    tally.add('appends')
    tally.add('retries', tries - 1)
    tally.add(`appends ${outcome.kind}`)
    trace.add(name, outcome.kind, text)
    if (outcome.kind === 'appended') {
      this.#acknowledged = asked
      this.#revisions.set(asked.write.stream, outcome.revision)
    } else if (outcome.kind === 'rejected') this.#revisions.set(asked.write.stream, Math.max(0, outcome.actual))
  }

  #outcomeOf(reply: Reply<Appended>, { identity }: Append): AppendOperation['outcome'] {
    if (reply.kind === 'answer') return { kind: 'appended', position: reply.value.position, revision: reply.value.revision }
    if (reply.kind === 'none') return { kind: 'unknown' }
    const { error } = reply
    if (error instanceof WrongExpectedRevisionError) return { kind: 'rejected', actual: error.actual === 'noStream' ? -1 : error.actual }
    // In some runs, the nodes forget event ids or idempotency keys, and this client cannot tell when they do. So in
    // those runs, it cannot check a refusal for a reused id or key, and accepts all such refusals.
    const isTaken = this.options.plan.forgets !== 'nothing' && misuseCodes.includes(codeOf(error))
    if (!isTaken && !isTemporary(error)) this.addViolation('verdict', `append ${identity} failed: ${String(error)}`)
    return { kind: 'unknown' }
  }

  /**
   * Makes an append that reuses the event id or the idempotency key of another append. Ids only have to be unique
   * within a stream, so reusing one in another stream succeeds. In the same stream, an append that contains both the
   * used id and a new event must be refused. An append must also be refused if its key belongs to another request. If
   * the nodes have forgotten the id or the key, the append counts as a new one.
   */
  async #misuse(taken: StreamAppend): Promise<void> {
    const { tally, name, plan } = this.options
    tally.add('misuses')
    const { idempotencyKey, write } = taken
    const id = write.events[0]?.id
    if (idempotencyKey === undefined && id === undefined) return
    const isOfKey = idempotencyKey !== undefined && (id === undefined || plan.forgets !== 'ids')
    const identity = `${name}.misuse${++this.#misuses}`
    const isElsewhere = !isOfKey && this.#misuses % 2 === 0
    const events = isOfKey ? [simEvent(identity, 0, 0, undefined)] : [simEvent(identity, 0, 0, id), simEvent(identity, 1, 0, undefined)]
    const asked: StreamAppend = isOfKey
      ? { ...taken, write: { ...write, events } }
      : { write: { stream: isElsewhere ? `${write.stream}-other` : write.stream, expected: 'any', events } }
    if (isElsewhere || plan.forgets === (isOfKey ? 'keys' : 'ids')) {
      // Whatever its result, this append may become the new owner of the reused id or key. So forget the acknowledged
      // append, and do not reuse its id or key a second time.
      this.#acknowledged = undefined
      await this.#append({ identity, request: asked, isRetried: false, remembersRefusals: false }, { triesMax: 1 })
      return
    }
    const reply = await this.#call(this.#choose(), asked, plan.callMsMax)
    if (reply.kind === 'none') return
    const code = reply.kind === 'error' ? codeOf(reply.error) : 'appended'
    if (![...misuseCodes, ...temporaryCodes].includes(code))
      this.addViolation('verdict', `a taken ${isOfKey ? idempotencyKey : 'event id'} was answered with ${code}`)
  }

  async #read(read: DrawnRead, node: SimNode, withinMs: number): Promise<boolean> {
    const { world, name, history, tally, trace } = this.options
    const call = world.stamp()
    const reply = await this.send(node, read.run, withinMs)
    tally.add('reads')
    if (reply.kind === 'none') {
      this.#node = undefined
      return false
    }
    const code = reply.kind === 'error' ? codeOf(reply.error) : undefined
    const isOutOfBounds = code === 'unknown_position'
    if (reply.kind === 'error' && !isOutOfBounds && code !== 'stream_not_found') {
      if (!isTemporary(reply.error)) this.addViolation('verdict', `${read.text} failed: ${String(reply.error)}`)
      return false
    }
    tally.add('reads answered')
    const operation = isOutOfBounds ? read.refused : read.operation(reply.kind === 'answer' ? reply.value : undefined)
    if (typeof operation === 'string') {
      this.addViolation('verdict', `${read.text}: ${operation}`)
      return false
    }
    const returned = world.stamp()
    trace.add(name, 'read', `${read.text} ${call} to ${returned}`)
    history.push({ ...operation, client: name, call, returned, session: reply.session })
    return true
  }

  #call(node: SimNode, { write, ...rest }: StreamAppend, withinMs?: number): Promise<Reply<Appended>> {
    return this.send(node, (events, signal) => events.append({ writes: [toWrite(write)], ...rest }, { signal }), withinMs)
  }

  #choose(): SimNode {
    const { random, plan, nodes } = this.options
    if (this.#node === undefined || !nodes().includes(this.#node) || !random.chance(plan.sameNodeRate)) this.#node = this.drawNode()
    return this.#node
  }
}

/** Returns the first reply of kind `answer`. If there is none, returns the reply that arrives last. */
async function firstAnswer<T>(calls: readonly Promise<Reply<T>>[]): Promise<Reply<T>> {
  return new Promise((resolve) => {
    let left = calls.length
    for (const call of calls)
      void call.then((reply) => {
        if (--left === 0 || reply.kind === 'answer') resolve(reply)
      })
  })
}

/** Formats the outcome for the trace. */
function outcomeText(outcome: AppendOperation['outcome']): string {
  if (outcome.kind === 'appended') return ` ${outcome.position}`
  return outcome.kind === 'rejected' ? ` ${outcome.actual}` : ''
}
