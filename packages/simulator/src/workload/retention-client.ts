/**
 * A client that changes the retention of streams and deletes some of them. It has its own streams, to which the
 * boundary clients (boundary-client.ts) also append. It requests each change only once. If there is no answer, the log
 * shows whether the change was made.
 */
import type { Expected, StreamMetadata, StreamMetadataState } from '@synod/event-record'
import { EventStoreError } from '@synod/events'
import type { HistoryOperation, PageArguments } from '../checkers/history.ts'
import type { Refusal } from '../checkers/refusals.ts'
import type { RetentionOperation } from '../checkers/retention.ts'
import type { Random } from '../world/random.ts'
import { drawLabels } from './boundaries.ts'
import { codeOf, isTemporary, type Reply, type Work } from './request.ts'
import { contentOf, seen, simEvent, toWrite } from './sim-event.ts'
import { WorkloadClient } from './workload-client.ts'

export interface RetentionHistory {
  readonly changes: RetentionOperation[]
  /** The appends and reads of this client. */
  readonly operations: HistoryOperation[]
  readonly refusals: Refusal[]
}

/**
 * The streams whose retention this client changes. The only other clients that append to them are the boundary clients
 * (boundary-client.ts).
 */
export const retainedStreams: readonly string[] = ['gone-1', 'gone-2', 'gone-3', 'gone-4', 'gone-5']

const refusals = ['wrong_expected_revision', 'stream_not_found', 'stream_tombstoned', 'unknown_position']

export class RetentionClient extends WorkloadClient<RetentionHistory> {
  readonly #revisions = new Map<string, number>()
  #count = 0

  protected operate(): Promise<void> {
    const { random } = this.options
    const stream = random.pick(retainedStreams)
    const what = random.unit()
    if (what < 0.2) return this.#setMetadata(stream)
    if (what < 0.28) return this.#delete(stream, what < 0.21)
    if (what < 0.33) return this.#metadata(stream)
    if (what < 0.65) return this.#append(stream)
    return this.#look(stream)
  }

  async #setMetadata(stream: string): Promise<void> {
    const metadata = drawMetadata(this.options.random)
    const operation = { op: 'setMetadata', stream } as const
    await this.#change(operation, 'any', metadata, (store, signal) => store.retention.setMetadata(stream, metadata, { signal }))
  }

  async #delete(stream: string, isHard: boolean): Promise<void> {
    const { random } = this.options
    const known = this.#revisions.get(stream)
    const expected: Expected = known === undefined || random.chance(0.6) ? 'any' : known
    const operation = { op: isHard ? 'tombstone' : 'delete', stream } as const
    await this.#change(operation, expected, {}, (store, signal) => store.retention.delete(stream, { isHard, expected, signal }))
  }

  async #change(
    operation: Pick<RetentionOperation, 'op' | 'stream'>,
    expected: Expected,
    metadata: object,
    work: Work<StreamMetadataState>,
  ): Promise<void> {
    const { world, history, tally, trace, name } = this.options
    const call = world.stamp()
    const reply = await this.sendToAnyNode(work)
    tally.add('changes of retention')
    const answer = this.#answerOf(reply, {
      what: `${operation.op} of ${operation.stream}`,
      call,
      streams: [{ stream: operation.stream, expected }],
    })
    trace.add(name, 'retain', `${operation.op} ${operation.stream} ${JSON.stringify(metadata)} ${answer?.version ?? ''}`)
    if (answer === undefined) return
    tally.add('changes of retention answered')
    history.changes.push({
      ...operation,
      client: name,
      call,
      returned: world.stamp(),
      metadata,
      version: answer.version,
      state: answer.state,
    })
  }

  async #metadata(stream: string): Promise<void> {
    const { world, history, name } = this.options
    const consistency = this.drawConsistency()
    const call = world.stamp()
    const reply = await this.sendToAnyNode((store, signal) => store.retention.metadata(stream, { consistency, signal }))
    const answer = this.#answerOf(reply, { what: `the metadata of ${stream}`, call, streams: [] })
    if (answer === undefined) return
    const { metadata, version, state } = answer
    history.changes.push({ op: 'metadata', stream, client: name, call, returned: world.stamp(), consistency, metadata, version, state })
  }

  /** Appends one event without retries. */
  async #append(stream: string): Promise<void> {
    const { world, random, history, tally, trace, name } = this.options
    const identity = `${name}.${++this.#count}`
    const expected: Expected = random.chance(0.7) ? 'any' : random.pick(['noStream', 'streamExists'] as const)
    const events = [simEvent(identity, 0, random.integer(0, 100), undefined, drawLabels(random))]
    const asked = { writes: [toWrite({ stream, expected, events })], principal: name }
    const call = world.stamp()
    trace.add(name, 'append', `${identity} ${stream} ${expected}`)
    const reply = await this.sendToAnyNode((store, signal) => store.append(asked, { signal }))
    const answer = this.#answerOf(reply, { what: `append ${identity}`, call, streams: [{ stream, expected }] })
    const isRefused = reply.kind === 'error' && !isTemporary(reply.error)
    trace.add(name, isRefused ? 'refused' : answer === undefined ? 'unknown' : 'appended', `${identity} ${answer?.position ?? ''}`)
    // Do not add a refused append to the operations. If the append turns up in the log anyway, the checks report that
    // no client requested it.
    if (isRefused) return
    const operation = { kind: 'append', client: name, call, identity, stream, expected, count: 1, contents: events.map(contentOf) } as const
    if (answer === undefined || reply.kind === 'none') {
      history.operations.push({ ...operation, returned: Infinity, outcome: { kind: 'unknown' } })
      return
    }
    tally.add('appends to what is kept')
    this.#revisions.set(stream, answer.revision)
    history.operations.push({ ...operation, returned: world.stamp(), session: reply.session, outcome: { kind: 'appended', ...answer } })
  }

  async #look(stream: string): Promise<void> {
    const { world, random, history, tally, trace, name } = this.options
    const isForward = random.chance(0.7)
    const page: PageArguments = {
      consistency: this.drawConsistency(),
      direction: isForward ? 'forward' : 'backward',
      limit: random.integer(1, 30),
      ...(random.chance(0.3) ? { from: random.integer(0, 20) } : {}),
    }
    const call = world.stamp()
    const reply = await this.sendToAnyNode((store, signal) => store.readStream(stream, { ...page, signal }))
    const isMissing = reply.kind === 'error' && reply.error instanceof EventStoreError && reply.error.code === 'stream_not_found'
    const found = isMissing
      ? []
      : this.#answerOf(reply, { what: `a read of ${stream}`, call, streams: [{ stream, expected: 'any' }], from: page.from })
    if (found === undefined || reply.kind === 'none') return
    tally.add('looks at what is kept')
    const events = found.map(seen)
    const last = isForward ? events.at(-1) : events[0]
    if (last !== undefined) this.#revisions.set(stream, last.revision)
    trace.add(name, 'look', `${stream} ${page.consistency} ${page.direction} ${events.map(({ revision }) => revision).join(' ')}`)
    const { consistency } = page
    const answer = { stream, consistency, page, events, client: name, call, returned: world.stamp(), session: reply.session }
    history.operations.push({ kind: 'readStream', revision: { atLeast: -1 }, ...answer })
  }

  /**
   * Returns the value of a reply, or undefined if there was no answer or the request was refused. Reports a violation
   * if the reply is an error that no node should return.
   */
  #answerOf<T>(reply: Reply<T>, asked: Omit<Refusal, 'code' | 'returned'>): T | undefined {
    if (reply.kind === 'answer') return reply.value
    if (reply.kind === 'none') return undefined
    const { world, history } = this.options
    const code = codeOf(reply.error)
    if (refusals.includes(code)) history.refusals.push({ ...asked, code, returned: world.stamp() })
    else if (!isTemporary(reply.error)) this.addViolation('retention', `${asked.what} failed: ${String(reply.error)}`)
    return undefined
  }
}

function drawMetadata(random: Random): StreamMetadata {
  return {
    ...(random.chance(0.4) ? { maxCount: random.integer(1, 6) } : {}),
    ...(random.chance(0.4) ? { maxAgeSeconds: random.integer(1, 4) } : {}),
    ...(random.chance(0.3) ? { truncateBefore: random.integer(0, 15) } : {}),
    ...(random.chance(0.1) ? { custom: { drawn: random.integer(0, 9) } } : {}),
  }
}
