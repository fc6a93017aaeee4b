/**
 * Changes the members and the protocol while the log is running: a seal ends the current epoch and names the next
 * configuration. The node that carries out a change may die at any time. For that reason, a change is expressed as the
 * desired end result, and the request can be repeated at any node. The node that receives it completes the change, or
 * does nothing if the change is already complete.
 *
 * Before a node becomes a voter, it catches up as a learner (admission.ts), so that it does not hold up the next epoch.
 */
import { unlessMalformed, type NodeId, decode, encode } from '@synod/codec'
import { pollUntil } from '@synod/scheduler'
import { admit, type AdmissionOptions } from './admission.ts'
import { incompleteChangeError, readAnswer, removedError, withProtocol, type Change, type WantedProtocol } from './change.ts'
import { configurationShape, votersMax, type Configuration, type Voter } from './configuration.ts'
import { encodeEntry } from '../entries/entry-codec.ts'
import { commonFormats, firstFormats, formatsShape, isKnown } from '../formats.ts'
import { ForcedEnd, type ForcedEndOptions } from '../forced-end/forced-end.ts'
import { answerMs, SlowPeerError } from '../peers/log-exchange.ts'
import type { LogletFactory } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'

/** The highest epoch number that changes may reach. This is enough for a change every minute for almost a year. */
const epochsMax = 524_288

type ReconfigurationOptions = Omit<ForcedEndOptions, 'prepareEpoch'> & AdmissionOptions

const pauseMs = 50
/**
 * How long a switch waits for a member that has not answered its first request. A node is blocked while it loads a
 * consensus package, and on a busy machine, loading takes longer than `answerMs`.
 */
const loadingMs = 3000

export class Reconfiguration {
  readonly #options: ReconfigurationOptions
  readonly #forcedEnd: ForcedEnd

  constructor(options: ReconfigurationOptions) {
    this.#options = options
    this.#forcedEnd = new ForcedEnd({ ...options, prepareEpoch: (next, to, signal) => this.#prepareEpoch(next, to, signal) })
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

  /** Makes the change. After an `add`, the transport uses the known addresses again. */
  async #attempt(change: Exclude<Change, { kind: 'force' }>, signal: AbortSignal | undefined): Promise<Configuration> {
    // @fault wrong-address-kept
    if (change.kind !== 'add') return this.#change(change, signal)
    const { addressBook } = this.#options
    try {
      return await this.#change(change, signal)
    } catch (error) {
      addressBook.restore(change.node)
      throw error
    } finally {
      // This comes after `restore`, because the node may have taken over the address of a member.
      addressBook.reconnectMembers()
    }
  }

  async #change(change: Exclude<Change, { kind: 'force' }>, signal: AbortSignal | undefined): Promise<Configuration> {
    const { self, epochs } = this.#options
    const isCancelled = (): boolean => signal?.aborted === true || this.#options.hasEnded()
    let admitted: Voter | undefined
    let hasCaughtUp = false
    for (;;) {
      if (isCancelled()) throw incompleteChangeError()
      const { configuration } = epochs.running.record
      if (
        (change.kind === 'add' || change.kind === 'replace') &&
        !configuration.voters.some((voter) => /* @fault vote-of-an-earlier-incarnation-admitted */ isSame(voter, admitted))
      ) {
        admitted = await admit(this.#options, change, isCancelled)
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
      if (configuration.voters.every(({ node }) => node !== self)) throw removedError(self)
      // The majority that decides the seal is usually enough for the next epoch. Check in the two cases where it may
      // not be: a removal, and external durability, where a single node can decide the seal. `#checkSwitch` checks
      // protocol switches.
      if (change.kind === 'remove' || (change.kind !== 'switch' && epochs.running.hasExternalDurability === true))
        await this.#requireQuorum(next, change, admitted)
      await this.#seal({ /* @fault two-members-changed-at-once */ ...next, epoch: configuration.epoch + 1 }, change, signal)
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
   * Resolves as soon as a majority of the next epoch's voters is known to be ready. Without that majority, the next
   * epoch would be stuck, and could not even undo the change.
   */
  async #requireQuorum(next: Configuration, change: Change, admitted: Voter | undefined): Promise<void> {
    const { self, exchange, epochs } = this.#options
    const { voters } = next
    const silent = new Set(voters.map(({ node }) => node))
    const answers = [...silent].map(async (node) => {
      // Only a node that is serving answers this question, so a node that has lost its vote does not count.
      if (node !== self && node !== admitted?.node) await exchange.ask(node, 'formats', new Uint8Array(0), answerMs)
      silent.delete(node)
      if (silent.size * 2 >= voters.length) throw incompleteChangeError()
    })
    await Promise.any(answers).catch(() => {
      const others = epochs.running.record.configuration.voters.flatMap(({ node }) => (node === self ? [] : node))
      const canForce = epochs.running.hasExternalDurability === true && voters.some(({ node }) => node === self)
      const when = change.kind === 'remove' ? `without ${change.node}` : 'after this change'
      const advice = `first start, replace or remove the members that are not serving (${[...silent].join(', ')})`
      // Advise a restart: a serving node refuses a forced end, but a restarted node serves only once a peer answers.
      const force = `. If all other members are lost for good, restart ${self}, and run synod members force ${self} --without ${others.join(' ')}`
      throw new LogError('unavailable', `${when}, the cluster would have no quorum: ${advice}${canForce ? force : ''}`)
    })
  }

  async #seal(next: Configuration, change: Change, signal: AbortSignal | undefined): Promise<void> {
    const { epochs, scheduler } = this.#options
    const { loglet } = epochs.running
    if (next.epoch > epochsMax)
      throw new LogError('refused', `this cluster has reached the limit of ${epochsMax} epochs: copy its events to a new cluster`)
    await this.#prepareEpoch(next, change.kind === 'switch' ? change : undefined, signal)
    const leader = loglet.status().leader ?? this.#options.self
    const firstLeader = next.voters.some(({ node }) => node === leader) ? leader : next.voters[0]!.node
    const outcome = await loglet.offer(encodeEntry({ kind: 'seal', next: { ...next, firstLeader } }))
    // The offer may have been refused because there is no leader. Or it may have been abandoned, in which case the seal
    // may still be decided. In both cases, the seal can be offered again, because only the first seal of an epoch
    // counts.
    await pollUntil(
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
  async #prepareEpoch(next: Configuration, to: WantedProtocol | undefined, signal: AbortSignal | undefined): Promise<void> {
    // Check that the configuration can be decoded. Every node would halt at a seal that it cannot decode, and would
    // halt there again after each restart.
    if (unlessMalformed(() => decode(configurationShape, encode(configurationShape, next))) === undefined)
      throw new LogError('refused', 'a name, an address or the options of the new configuration are too long')
    const factory = await this.#load(next)
    if (to !== undefined && factory.capabilities.durability === 'external' && to.acceptDurability !== 'external')
      throw new LogError(
        'refused',
        `${next.protocol} acknowledges an entry before a quorum of the nodes have it on disk: if that is acceptable, add --accept-durability external (over HTTP: "acceptDurability": "external")`,
      )
    try {
      await factory.prepare?.(next, signal)
    } catch (cause) {
      const code = signal?.aborted === true ? 'unavailable' : 'refused'
      throw new LogError(
        code,
        `${this.#options.self} cannot begin epoch ${next.epoch} with ${next.protocol}: ${(cause as Error).message}`,
        { cause },
      )
    }
    if (to !== undefined) await this.#checkSwitch(next)
  }

  #load({ protocol, protocolOptions }: Configuration): Promise<LogletFactory> {
    const { self, loadLoglet } = this.#options
    return loadLoglet(protocol, protocolOptions).catch((cause: unknown) => {
      throw new LogError('refused', `${self} cannot load ${protocol}: ${(cause as Error).message}`, { cause })
    })
  }

  /** Ensures that a majority of the members can run the new protocol, and that no member has refused it. */
  async #checkSwitch(next: Configuration): Promise<void> {
    const others = next.voters.flatMap(({ node }) => (node === this.#options.self ? [] : node))
    const silent = await this.#askToPrepare(others, next, answerMs)
    // Members that are silent again count as down, and the switch goes ahead without them.
    if (silent.length > 0) await this.#askToPrepare(silent, next, loadingMs)
  }

  /**
   * Asks the nodes whether they can run the new protocol, and returns those that did not answer. Throws if a node
   * refuses or is still checking, or if the members that remain are not a majority.
   */
  async #askToPrepare(nodes: readonly NodeId[], next: Configuration, timeoutMs: number): Promise<NodeId[]> {
    const { exchange } = this.#options
    const question = encode(configurationShape, next)
    const failures = new Map<NodeId, LogError>()
    await Promise.all(
      nodes.map((node) => exchange.ask(node, 'prepare', question, timeoutMs).catch((error: LogError) => failures.set(node, error))),
    )
    for (const [node, { code, message }] of failures)
      if (code === 'refused') throw new LogError('refused', `${node} cannot run ${next.protocol}: ${message}`)
    if (failures.size * 2 >= next.voters.length)
      throw new LogError(
        'unavailable',
        `a majority of the nodes must confirm that they can run ${next.protocol}, and too few have answered`,
      )
    // Wait for the nodes that are still checking. They may yet refuse, because it can take several seconds to find out
    // that a service is unreachable.
    for (const [node, error] of failures)
      if (error instanceof SlowPeerError) throw new LogError('unavailable', `${node} is still checking whether it can run ${next.protocol}`)
    return [...failures.keys()]
  }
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
