/**
 * A client that appends data about people, and asks the cluster to forget some of these people. It checks what it
 * reads: an event must show all of its data until the person is forgotten, and none of it afterwards. The final checks
 * do the same on every node (`checkers/personal-data.ts`).
 */
import type { AppendOperation, HistoryOperation } from '../checkers/history.ts'
import { codeOf, isTemporary, type Reply, type Work } from './request.ts'
import { contentOf, personalDataOf, personalEvent, seen, toWrite } from './sim-event.ts'
import { WorkloadClient, type ClientOptions } from './workload-client.ts'

const people = ['ada', 'bob', 'eve']
const stream = 'people'
/**
 * The upper limit for the mean pause between operations. A seed has at most one client that appends personal data, so
 * this client needs short pauses to produce enough operations.
 */
const thinkMsMax = 200

export class SubjectClient extends WorkloadClient<HistoryOperation[]> {
  /** For each person, the position up to which their data has been forgotten. */
  readonly #forgotten = new Map<string, number>()
  /** The people whom the cluster may forget at any time, because a request to forget them got no answer. */
  readonly #maybeForgotten = new Set<string>()
  /** The position of the last acknowledged append. */
  #position = 0
  #count = 0

  constructor({ plan, ...options }: ClientOptions, history: HistoryOperation[]) {
    super({ ...options, plan: { ...plan, thinkMsMean: Math.min(plan.thinkMsMean, thinkMsMax) } }, history)
  }

  protected operate(): Promise<void> {
    const { random } = this.options
    const what = random.unit()
    if (what < 0.45) return this.#append(random.pick(people))
    if (what < 0.6) return this.#forget(random.pick(people))
    return this.#look()
  }

  async #append(subject: string): Promise<void> {
    const { world, history, tally, trace, name } = this.options
    const identity = `${name}.${++this.#count}`
    const events = [personalEvent(identity, subject)]
    const asked = { writes: [toWrite({ stream, expected: 'any', events })], principal: name }
    const call = world.stamp()
    trace.add(name, 'append', `${identity} ${subject}`)
    const reply = await this.#call((store, signal) => store.append(asked, { signal }))
    const isAnswered = reply.kind === 'answer'
    const outcome: AppendOperation['outcome'] = isAnswered
      ? { kind: 'appended', position: reply.value.position, revision: reply.value.revision }
      : { kind: 'unknown' }
    trace.add(name, outcome.kind, identity)
    if (isAnswered) {
      tally.add('appends of personal data')
      this.#position = reply.value.position
    }
    const returned = isAnswered ? { returned: world.stamp(), session: reply.session } : { returned: Infinity }
    const contents = events.map(contentOf)
    history.push({ kind: 'append', client: name, call, identity, stream, expected: 'any', count: 1, contents, outcome, ...returned })
  }

  async #forget(subject: string): Promise<void> {
    const { tally, trace, name } = this.options
    trace.add(name, 'forget', subject)
    const reply = await this.#call((store, signal) => store.subjects.forget(subject, { signal }))
    if (reply.kind !== 'answer') return void this.#maybeForgotten.add(subject)
    tally.add('people forgotten')
    trace.add(name, 'forgotten', `${subject} ${reply.value.position}`)
    // The data of all appends acknowledged so far must be forgotten, even if the node reports a lower position.
    this.#forgotten.set(subject, Math.max(reply.value.position, this.#position))
  }

  async #look(): Promise<void> {
    const { tally, name, onViolation } = this.options
    const page = { direction: 'backward', limit: 20, consistency: 'linearizable' } as const
    const reply = await this.#call((store, signal) => store.readStream(stream, { ...page, signal }))
    if (reply.kind !== 'answer') return
    tally.add('looks at personal data')
    for (const event of reply.value) {
      const shown = personalDataOf(event)
      const [subject = ''] = seen(event).tags ?? []
      const isForgotten = event.position <= (this.#forgotten.get(subject) ?? 0)
      const isRight = shown === 'forgotten' ? isForgotten || this.#maybeForgotten.has(subject) : shown === 'shown' && !isForgotten
      if (isRight) continue
      const should = isForgotten ? 'forgotten' : 'shown'
      const message = `${name} asked ${reply.session}: the data of ${subject} at position ${event.position} is ${shown}, and should be ${should}`
      onViolation({ kind: 'personal data', message })
    }
  }

  /** Sends a request to a random node. Reports a violation if the reply is an error that no node should return. */
  async #call<T>(work: Work<T>): Promise<Reply<T>> {
    const reply = await this.sendToAnyNode(work)
    if (reply.kind === 'error' && !isTemporary(reply.error) && codeOf(reply.error) !== 'stream_not_found')
      this.addViolation('personal data', `a request to ${reply.session} failed: ${String(reply.error)}`)
    return reply
  }
}
