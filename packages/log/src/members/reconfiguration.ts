/**
 * Changes the members and the protocol while the log is running: a seal ends the current epoch and names the next
 * configuration. The node that carries out a change may die at any time. For that reason, a change is expressed as the
 * desired end result, and the request can be repeated at any node. The node that receives it completes the change, or
 * does nothing if the change is already complete.
 *
 * Before a node becomes a voter, it catches up as a learner (`join`), so that it does not hold up the next epoch.
 */
import { bytesEqual, record, u53, unlessMalformed, type Bytes, type NodeId, type Shape, decode, encode, hex } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { withProtocol, type Change, type WantedProtocol } from './change.ts'
import { configurationShape, votersMax, type Configuration, type Genesis, type Voter } from './configuration.ts'
import { encodeEntriesQuestion, entriesAnswerCodec } from '../epochs/decided-entries.ts'
import { encodeEntry } from '../entries/entry-codec.ts'
import { commonFormats, firstFormats, formatsShape, formatsText, isKnown, type Formats } from '../formats.ts'
import { ForcedEnd, type ForcedEndOptions } from '../forced-end/forced-end.ts'
import { answerMs, type LogExchange } from '../peers/log-exchange.ts'
import type { LogletFactory } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'
import { until } from '../waiting.ts'

/** The highest epoch number that changes may reach. This is enough for a change every minute for almost a year. */
const epochsMax = 524_288

interface ReconfigurationOptions extends Omit<ForcedEndOptions, 'provide'> {
  /** Resolves with true if `node` answers, and its history agrees with this node's history. */
  readonly agreesOnHistory: (node: NodeId) => Promise<boolean>
  /**
   * Connects to a node that is about to be added. Only the given address is tried, to verify that it works, because the
   * other members will use it too. If `node` is this node itself, only the format of the address is checked.
   */
  readonly connect: (node: NodeId, address: string) => void
  /** Connects to every member at its known addresses, unless a new address is being tried for it. */
  readonly connectMembers: () => void
  /**
   * Undoes `connect`. A member, or a node in the config, is connected at its known addresses again. Any other node is
   * disconnected if it has never answered, because its name may have been mistyped.
   */
  readonly undoConnect: (node: NodeId) => void
}

type Admission = Extract<Change, { kind: 'add' | 'replace' }>

/** A request's attempt to reach a node at the address that the operator has given. */
interface AddressTrial {
  readonly node: NodeId
  readonly address: string
  /** False while the request is waiting for its turn. */
  hasBegun: boolean
}

const pauseMs = 50
/**
 * A learner is promoted to voter once it is at most this many slots behind. It will have caught up before the next
 * epoch elects a leader.
 */
const nearSlots = 64

export class Reconfiguration {
  readonly #options: ReconfigurationOptions
  readonly #forcedEnd: ForcedEnd
  /** The trials that are running or waiting for their turn, oldest first. */
  readonly #trials = new Set<AddressTrial>()

  constructor(options: ReconfigurationOptions) {
    this.#options = options
    this.#forcedEnd = new ForcedEnd({ ...options, provide: (next, to) => this.#provide(next, to) })
    // Answer only while this node is serving, so that an operator can still roll back an upgraded node that fails to
    // start serving. The answer allows the cluster to raise its formats for good, and after that, the previous build
    // can no longer run.
    options.exchange.answer('formats', () => (options.refusal() === undefined ? encode(formatsShape, options.known) : undefined))
  }

  /**
   * Resolves with the current configuration when the change is complete and a quorum is serving. Rejects with a
   * LogError: `refused` if the change is impossible, `unavailable` if the change is not complete yet, or an error
   * of `OrderedLog.read`. After any error but `refused`, the change may still happen, and can be requested again.
   */
  async apply(change: Change, signal?: AbortSignal): Promise<Configuration> {
    if (change.kind === 'force') return this.#forcedEnd.apply(change, signal)
    const { epochs, read } = this.#options
    const { configuration } = epochs.running.record
    try {
      return await this.#attempt(change, signal)
    } catch (error) {
      if (!(error instanceof LogError && error.code === 'refused')) throw error
      // A refusal is final, so make sure that it is not based on an outdated configuration.
      await read(signal)
      if (epochs.running.record.configuration === configuration) throw error
      return this.#attempt(change, signal)
    }
  }

  /**
   * Whether a request is waiting for `node` to answer at a given address. While it waits, the transport must try no
   * other address. Otherwise, a moved node would not be found, or a wrong address would seem to work.
   */
  isTryingAddressOf(node: NodeId): boolean {
    return [...this.#trials].some((trial) => trial.node === node && trial.hasBegun)
  }

  /** Makes the change. After an `add`, the transport uses the known addresses again. */
  async #attempt(change: Exclude<Change, { kind: 'force' }>, signal: AbortSignal | undefined): Promise<Configuration> {
    if (change.kind !== 'add') return this.#change(change, signal)
    try {
      return await this.#change(change, signal)
    } catch (error) {
      if (!this.isTryingAddressOf(change.node)) this.#options.undoConnect(change.node)
      throw error
    } finally {
      // This comes after `undoConnect`, because the node may have taken over the address of a member.
      this.#options.connectMembers()
    }
  }

  async #change(change: Exclude<Change, { kind: 'force' }>, signal: AbortSignal | undefined): Promise<Configuration> {
    const { self, epochs } = this.#options
    let admitted: Voter | undefined
    let hasCaughtUp = false
    for (;;) {
      if (signal?.aborted === true || this.#options.hasEnded()) throw incompleteChangeError()
      const { configuration } = epochs.running.record
      if (
        (change.kind === 'add' || change.kind === 'replace') &&
        !configuration.voters.some((voter) => /* @fault vote-of-an-earlier-incarnation-admitted */ isSame(voter, admitted))
      ) {
        admitted = await this.#admit(change, signal)
        // In the meantime, another node may have changed the configuration, and may even have made a later incarnation
        // of the new member a voter. If so, start over with the current configuration.
        // @fault vote-of-an-earlier-incarnation-changed
        if (epochs.running.record.configuration !== configuration) continue
      }
      const next = change.kind === 'raiseFormats' ? await this.#withCommonFormats(configuration) : wanted(configuration, change, admitted)
      if (next === undefined) {
        await this.#options.read(signal)
        if (change.kind === 'remove' && !epochs.chain.hasEverHad(change.node))
          throw new LogError('refused', `${change.node} has never been a member, so nothing was removed: check the name`)
        if (hasCaughtUp || epochs.running.record.configuration === configuration) return epochs.running.record.configuration
        // The read has shown that `configuration` was outdated, so the change may be needed after all. Check again, but
        // only once, so that two opposite requests cannot keep undoing each other.
        hasCaughtUp = true
        continue
      }
      if (configuration.voters.every(({ node }) => node !== self)) throw removed(self)
      if (change.kind === 'remove') await this.#requireQuorum(next, change.node)
      await this.#seal({ /* @fault two-members-changed-at-once */ ...next, epoch: configuration.epoch + 1 }, change)
    }
  }

  /**
   * Asks every voter which formats it supports, and returns the configuration with the newest formats that they all
   * support. Returns undefined if the epoch already uses those formats.
   */
  async #withCommonFormats(configuration: Configuration): Promise<Configuration | undefined> {
    const { self, known, exchange } = this.#options
    const { formats = firstFormats, voters } = configuration
    const answers = await Promise.all(
      voters.filter(({ node }) => node !== self).map(({ node }) => exchange.ask(node, 'formats', new Uint8Array(0), answerMs)),
    )
    const common = commonFormats([known, ...answers.map((answer) => readAnswer(formatsShape, answer))])
    return isKnown(common, formats) ? undefined : { ...configuration, formats: common }
  }

  /**
   * Resolves as soon as a majority of the remaining voters is known to be serving. Without that majority, the next
   * epoch would be stuck, and could not even undo the removal.
   */
  async #requireQuorum(next: Configuration, leaving: NodeId): Promise<void> {
    // With external durability, a minority of the nodes can continue, and must be able to remove the others.
    if ((await this.#load(next)).capabilities.durability === 'external') return
    const { self, exchange } = this.#options
    const { voters } = next
    const silent = new Set(voters.map(({ node }) => node))
    const answers = [...silent].map(async (node) => {
      // Only a node that is serving answers this question, so a node that has lost its vote does not count.
      if (node !== self) await exchange.ask(node, 'formats', new Uint8Array(0), answerMs)
      silent.delete(node)
      if (silent.size * 2 >= voters.length) throw incompleteChangeError()
    })
    await Promise.any(answers).catch(() => {
      throw new LogError(
        'unavailable',
        `without ${leaving}, the cluster would have no quorum: first start, replace or remove the members that are not serving (${[...silent].join(', ')})`,
      )
    })
  }

  async #seal(next: Configuration, change: Change): Promise<void> {
    const { epochs, scheduler } = this.#options
    const { loglet } = epochs.running
    if (next.epoch > epochsMax)
      throw new LogError('refused', `this cluster has reached the limit of ${epochsMax} epochs: copy its events to a new cluster`)
    await this.#provide(next, change.kind === 'switch' ? change : undefined)
    const leader = loglet.status().leader ?? this.#options.self
    const firstLeader = next.voters.some(({ node }) => node === leader) ? leader : next.voters[0]!.node
    const outcome = await loglet.offer(encodeEntry({ kind: 'seal', next: { ...next, firstLeader } }))
    // The offer may have been refused because there is no leader. Or it may have been abandoned, in which case the seal
    // may still be decided. In both cases, the seal can be offered again, because only the first seal of an epoch
    // counts.
    await until(
      scheduler,
      () => epochs.chain.endOf(next.epoch - 1) !== undefined && epochs.running.record.configuration.epoch >= next.epoch,
      outcome === 'offered' ? answerMs : pauseMs,
    )
  }

  /**
   * Ensures that an epoch with this configuration can be opened. `to` is present if the protocol changes. This must
   * succeed before the seal is offered: if the current epoch ended and no node could open the next one, the log would
   * be stuck.
   */
  async #provide(next: Configuration, to: WantedProtocol | undefined): Promise<void> {
    // Check that the configuration can be decoded. Every node would halt at a seal that it cannot decode, and would
    // halt there again after each restart.
    if (unlessMalformed(() => decode(configurationShape, encode(configurationShape, next))) === undefined)
      throw new LogError('refused', 'a name, an address or the options of the new configuration are too long')
    const factory = await this.#load(next)
    if (to !== undefined) await this.#checkSwitch(factory, next, to)
    try {
      await factory.prepare?.(next)
    } catch (cause) {
      throw new LogError('refused', `${next.protocol} cannot begin epoch ${next.epoch}: ${(cause as Error).message}`, { cause })
    }
  }

  #load({ protocol, protocolOptions }: Configuration): Promise<LogletFactory> {
    const { self, loadLoglet } = this.#options
    return loadLoglet(protocol, protocolOptions).catch((cause: unknown) => {
      throw new LogError('refused', `${self} cannot load ${protocol}: ${(cause as Error).message}`, { cause })
    })
  }

  /**
   * Ensures that a majority of the members can load the new protocol's package, and that no member has reported a
   * failure to load it. Also ensures that the operator has accepted external durability, if the protocol has it.
   */
  async #checkSwitch(factory: LogletFactory, next: Configuration, { acceptDurability }: WantedProtocol): Promise<void> {
    const { self, exchange } = this.#options
    if (factory.capabilities.durability === 'external' && acceptDurability !== 'external')
      throw new LogError(
        'refused',
        `${next.protocol} acknowledges an entry before a quorum of the nodes have it on disk: if that is acceptable, add --accept-durability external (over HTTP: "acceptDurability": "external")`,
      )
    const question = encode(configurationShape, next)
    const others = next.voters.filter(({ node }) => node !== self)
    const answers = await Promise.allSettled(others.map(({ node }) => exchange.ask(node, 'prepare', question, answerMs)))
    let loaded = next.voters.length - others.length
    for (const [at, answer] of answers.entries()) {
      if (answer.status === 'fulfilled') loaded++
      else if ((answer.reason as LogError).code === 'refused')
        throw new LogError('refused', `${others[at]!.node} cannot load ${next.protocol}: ${(answer.reason as Error).message}`)
    }
    if (loaded * 2 <= next.voters.length)
      throw new LogError(
        'unavailable',
        `a majority of the nodes must confirm that they can load ${next.protocol}, and too few have answered`,
      )
  }

  /** Connects to the node, and resolves when it is ready to become a voter. */
  async #admit(change: Admission, signal: AbortSignal | undefined): Promise<Voter> {
    if (change.kind === 'replace') return this.#catchUp(change, signal)
    const trial: AddressTrial = { node: change.node, address: change.address, hasBegun: false }
    const rivals = [...this.#trials].filter((earlier) => this.#mustTakeTurns(earlier, trial))
    this.#trials.add(trial)
    try {
      for (const rival of rivals) await this.#waitForEnd(rival, signal)
      trial.hasBegun = true
      this.#options.connect(trial.node, trial.address)
      return await this.#catchUp(change, signal)
    } finally {
      this.#trials.delete(trial)
    }
  }

  /**
   * Whether two trials must not overlap. A node can be tried at only one address at a time. During its trial, its known
   * addresses stay reserved for it. NATS allows only one node at an address, so if another node took one of them, that
   * address could not be restored.
   */
  #mustTakeTurns(one: AddressTrial, other: AddressTrial): boolean {
    if (one.node === other.node) return one.address !== other.address
    return this.#isKnownAddress(one.node, other.address) || this.#isKnownAddress(other.node, one.address)
  }

  /** Whether the config or the log has this address for the node. */
  #isKnownAddress(node: NodeId, address: string): boolean {
    const { addresses, epochs } = this.#options
    const { voters } = epochs.running.record.configuration
    return addresses?.get(node) === address || voters.some((voter) => voter.node === node && voter.address === address)
  }

  async #waitForEnd(trial: AddressTrial, signal: AbortSignal | undefined): Promise<void> {
    const { scheduler, hasEnded } = this.#options
    while (this.#trials.has(trial)) {
      if (signal?.aborted === true || hasEnded())
        throw new LogError(
          'unavailable',
          `another request is trying to reach ${trial.node} at ${trial.address}: stop it if that address is wrong`,
        )
      await pause(scheduler, pauseMs)
    }
  }

  /** Asks the node to catch up as a learner, and resolves when it has applied nearly every slot. */
  async #catchUp(change: Admission, signal: AbortSignal | undefined): Promise<Voter> {
    const { self, epochs, exchange, scheduler, addresses, state, hasEnded } = this.#options
    const { node } = change
    const former = epochs.running.record.configuration.voters.find((voter) => voter.node === node)
    const place = change.kind === 'add' && { address: change.address, url: change.url }
    // The node to admit may be this node itself. Since this node is serving, it is already a voter, unless it has just
    // been removed.
    if (node === self) {
      if (former === undefined) throw removed(self)
      // Refuse a new address that is not in this node's config. This node cannot test its own address, and a wrong
      // address would cut it off from the other members.
      if (place && place.address !== former.address && place.address !== addresses?.get(self))
        throw new LogError(
          'refused',
          `${place.address} is not the address of ${self} in its own config: correct the address, or send the request to another member, which can test the address`,
        )
      return { ...former, ...place }
    }
    if (change.kind === 'replace' && former === undefined) throw new LogError('refused', `${node} is not a member: add it with its address`)
    const question = encode(configurationShape, epochs.chain.first.configuration)
    for (let problem = `${node} has not answered yet`; ; await pause(scheduler, pauseMs * 2)) {
      if (signal?.aborted === true || hasEnded()) throw new LogError('unavailable', problem)
      if (epochs.split?.members.includes(node) === true) {
        problem = `${node} has accepted different events since an epoch was ended by force: stop ${node}, give it an empty database and journal folder, and start it again`
        continue
      }
      try {
        const [joined] = await Promise.all([
          exchange.ask(node, 'join', question, answerMs),
          // Check that a new member can load the protocol. Otherwise, it would make the quorum larger without ever
          // voting.
          former === undefined && exchange.ask(node, 'prepare', encode(configurationShape, epochs.running.record.configuration), answerMs),
        ])
        const learner = readAnswer(joinedShape, joined)
        const { formats = firstFormats } = epochs.running.record.configuration
        // @fault older-build-joins
        if (!isKnown(formats, learner.formats))
          throw new LogError(
            'refused',
            `it runs an older version of Synod, which only knows the formats ${formatsText(learner.formats)}. The cluster uses ${formatsText(formats)}: upgrade ${node} first`,
          )
        const behind = state.slot - learner.applied
        // @fault learner-never-admitted
        if (behind > nearSlots) {
          problem = `${node} is ${behind} slots behind`
          continue
        }
        // A node with an empty store restarts after it has answered `join`. To confirm that it is back, ask it for
        // entries: only a node that has opened its log answers that request. Without this check, an empty node would
        // count as caught up if the log has at most `nearSlots` slots. It would become a voter, even though it may
        // never come back from its restart.
        const epochHash = epochs.chain.first.hash
        if (learner.applied === 0) await exchange.ask(node, 'entries', encodeEntriesQuestion({ epoch: 1, epochHash }, 1), answerMs)
        if (!(await this.#hasPassedForcedEnd(node))) {
          problem = `an epoch was ended by force, and ${node} has not caught up since then: if ${node} still has its old store, stop ${node}, give it an empty database and journal folder, and start it again`
          continue
        }
        return { ...former, ...place, node, incarnation: learner.incarnation }
      } catch (error) {
        if (error instanceof LogError && error.code === 'refused') throw new LogError('refused', `${node} says: ${error.message}`)
        if (!(error instanceof LogError && error.code === 'unavailable')) throw error
        problem = `${node} does not answer: is it running with an empty store and the id of this cluster, and is its address right? If it has exited, its log says why`
      }
    }
  }

  /**
   * Whether `node` has caught up past the last forced end, with the same history as this node. True if no epoch was
   * ever ended by force. A node that still has the slots that a forced end discarded may seem to have caught up, but
   * can never vote. Adding such a node could cost the cluster its quorum.
   */
  async #hasPassedForcedEnd(node: NodeId): Promise<boolean> {
    const { epochs, exchange, agreesOnHistory } = this.#options
    const epoch = epochs.chain.lastForced - 1
    const [ended, next] = [epochs.chain.of(epoch), epochs.chain.of(epoch + 1)]
    // @fault discarded-history-gets-a-vote
    if (ended === undefined || next === undefined) return true
    // Probe the node by asking for an entry past the end of the epoch. It answers `ended` only if it has the same seal.
    const from = next.base - ended.base + 1
    const question = encodeEntriesQuestion({ epoch, epochHash: ended.hash, nextEpochHash: next.hash }, from)
    // Return false if there is no answer, instead of reporting that the node is down. A node that has diverged answers
    // `join`, but not this question.
    const answer = await exchange.ask(node, 'entries', question, answerMs).catch(() => undefined)
    return answer !== undefined && unlessMalformed(() => entriesAnswerCodec.decode(answer)) === 'ended' && agreesOnHistory(node)
  }
}

/** Decodes a peer's answer. An answer that this build cannot read counts as lost. */
function readAnswer<T>(shape: Shape<T>, answer: Bytes): T {
  const decoded = unlessMalformed(() => decode(shape, answer))
  if (decoded === undefined) throw incompleteChangeError()
  return decoded
}

function isSame(one: Voter, other: Voter | undefined): boolean {
  return one.node === other?.node && one.incarnation === other.incarnation && one.address === other.address && one.url === other.url
}

/**
 * Returns the configuration with the change applied, but with the epoch number unchanged. Returns undefined if there is
 * nothing to change.
 */
function wanted(
  current: Configuration,
  change: Exclude<Change, { kind: 'force' | 'raiseFormats' }>,
  admitted: Voter | undefined,
): Configuration | undefined {
  const { voters } = current
  if (change.kind === 'switch') {
    const next = withProtocol(current, change)
    return next.protocol === current.protocol && next.protocolOptions === current.protocolOptions ? undefined : next
  }
  if (change.kind === 'remove') {
    const left = voters.filter(({ node }) => node !== change.node)
    if (left.length === 0) throw new LogError('refused', `${change.node} is the only member, so it cannot be removed`)
    return left.length === voters.length ? undefined : { ...current, voters: left }
  }
  const voter = admitted!
  if (voters.some((there) => isSame(there, voter))) return undefined
  const now = [...voters.filter(({ node }) => node !== voter.node), voter].toSorted((a, b) => (a.node < b.node ? -1 : 1))
  if (now.length > votersMax) throw new LogError('refused', `a cluster has at most ${votersMax} members: remove one first`)
  return { ...current, voters: now }
}

function removed(self: NodeId): LogError {
  return new LogError('unavailable', `${self} was removed: send the request to a member`)
}

function incompleteChangeError(): LogError {
  return new LogError('unavailable', 'the change is not complete yet, and may still happen: request it again')
}

interface Joined {
  readonly incarnation: string
  readonly applied: Slot
  /** The formats that the node knows. */
  readonly formats: Formats
}

const joinedShape = record<Joined>({ incarnation: hex(16), applied: u53, formats: formatsShape })

/** Encodes the answer to a `join` request. */
export function encodeJoined(joined: Joined): Bytes {
  return encode(joinedShape, joined)
}

/** Answers requests for this node to join a cluster. Refuses a request if this node belongs to a different cluster. */
export function answerJoin(exchange: LogExchange, { incarnation, configuration }: Genesis, formats: Formats, applied: () => Slot): void {
  const founding = encode(configurationShape, configuration)
  exchange.answer('join', (_, question) => {
    if (!bytesEqual(question, founding)) throw new LogError('refused', 'its store is not empty, and belongs to another cluster')
    return encodeJoined({ incarnation, applied: applied(), formats })
  })
}

/**
 * Answers requests to confirm that this node can load the protocol of a configuration. If the node cannot load it, the
 * request is refused. If the configuration lists a different incarnation of this node, no answer is sent: the node has
 * lost its vote, and must not count towards the majority that confirms a switch of protocol. A node with an empty store
 * has no `incarnation`.
 */
export function answerPrepare(
  exchange: LogExchange,
  loadLoglet: ReconfigurationOptions['loadLoglet'],
  self: NodeId,
  incarnation?: string,
): void {
  exchange.answer('prepare', async (_, body) => {
    const { protocol, protocolOptions, voters } = decode(configurationShape, body)
    if (voters.some((voter) => voter.node === self && voter.incarnation !== incarnation)) return undefined
    await loadLoglet(protocol, protocolOptions)
    return new Uint8Array(0)
  })
}
