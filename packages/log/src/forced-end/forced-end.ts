/**
 * Ends an epoch by force if it cannot continue. That happens if a majority of its voters is lost, or if an external
 * sequencer has lost applied entries. If an entry may have been acknowledged and a remaining voter has it, the entry is
 * kept. One node collects these entries from all voters, and the next epoch begins after the last of them. Every voter
 * must answer, and the request fails if any of them could still continue the epoch. An operator can declare voters
 * lost, so that they need not answer. Entries that only those voters have are then lost too.
 */
import { type NodeId, unlessMalformed, decode, encode } from '@synod/codec'
import { pollUntil } from '@synod/scheduler'
import { withProtocol, type Change, type WantedProtocol } from '../members/change.ts'
import type { Configuration, Voter } from '../members/configuration.ts'
import { answerMs, SlowPeerError } from '../peers/log-exchange.ts'
import { LogError } from '../ordered-log.ts'
import { answerHeld, readSurvivingLog, slotsFromShape } from './surviving-log.ts'
import { storedHeaders, voterStateShape, type VoterState } from './voter-state.ts'
import type { LogParts } from '../log-parts.ts'

export interface ForcedEndOptions extends LogParts {
  /** Whether the epoch has had no quorum for longer than an election takes. */
  readonly isUnavailable: () => boolean
  /** Whether the log has been closed or has failed. If so, waiting for the next epoch is pointless. */
  readonly hasEnded: () => boolean
  /** Ensures that an epoch with this configuration can be opened. `to` is present if the protocol changes. */
  readonly prepareEpoch: (next: Configuration, to: WantedProtocol | undefined, signal: AbortSignal | undefined) => Promise<void>
}

type ForceChange = Extract<Change, { kind: 'force' }>

const electionMs = 3000

export class ForcedEnd {
  readonly #options: ForcedEndOptions
  /**
   * True while this node is ending the epoch by force. It is set before the node asks the other voters for their state.
   * Until the epoch has ended, the node refuses requests from other nodes that also want to end the epoch. Without
   * this, two nodes could begin two different epochs.
   */
  #isForcing = false

  constructor(options: ForcedEndOptions) {
    this.#options = options
    const { self, exchange, store, epochs } = options
    exchange.answer('voterState', async (_, question) => {
      const { epoch, from } = decode(slotsFromShape, question)
      const current = epochs.chain.current.configuration.epoch
      if (epoch !== current)
        throw new LogError('refused', `${self} is in epoch ${current}, not in ${epoch}: try again when both nodes are in the same epoch`)
      if (this.#isForcing) throw new LogError('refused', `${self} is ending the epoch by force itself: wait for the result, and try again`)
      return encode(voterStateShape, await this.#state(from))
    })
    exchange.answer('held', (_, question) => (epochs.running.loglet.status().available ? undefined : answerHeld(store, question)))
  }

  /**
   * Ends the epoch by force if necessary. Resolves with the configuration of the running epoch once that epoch has a
   * working quorum. Rejects with a LogError. If the error's code is `refused`, the message says what prevents the
   * change.
   */
  async apply({ without = [], to }: ForceChange, signal: AbortSignal | undefined): Promise<Configuration> {
    const { self, epochs, scheduler, read, isUnavailable } = this.#options
    if (without.includes(self))
      throw new LogError('refused', `${self} cannot remove itself by force: send this request to a member that will remain`)
    // If an election is under way, wait for its result. It may make a forced end unnecessary, because a new leader
    // recovers every acknowledged entry from the voters' stores.
    await pollUntil(scheduler, () => epochs.running.loglet.status().available || isUnavailable(), electionMs)
    if (this.#isForcing) throw new LogError('unavailable', 'the epoch is already being ended by force: try again')
    const isNeeded = isUnavailable()
    if (isNeeded) {
      this.#isForcing = true
      try {
        await this.#endByForce(without, to, signal)
      } finally {
        this.#isForcing = false
      }
      await pollUntil(scheduler, () => epochs.running.loglet.status().available, electionMs)
    }
    await read(signal)
    // Fail if the running epoch does not match the request. Reporting success would lead the operator to empty the
    // stores of nodes that still vote. Check this even if a forced end was needed, because another change may have
    // ended the epoch first.
    const difference = this.#differenceFrom(without, to, isNeeded)
    if (difference !== undefined) throw new LogError('refused', `the cluster has a quorum, so nothing was forced, and ${difference}`)
    return epochs.running.record.configuration
  }

  /** Says how the running epoch differs from the requested one. Undefined if the requested result is in place. */
  #differenceFrom(without: readonly NodeId[], to: WantedProtocol | undefined, wasNeeded: boolean): string | undefined {
    const { chain, running } = this.#options.epochs
    const { configuration, taken } = running.record
    const isNamed = ({ node }: Voter): boolean => without.includes(node)
    const kept = configuration.voters.find(isNamed)
    if (kept !== undefined) return `${kept.node} is still a member: use "synod members replace" or "synod members remove"`
    // A name in `without` may be unknown only because this node missed the change that added that member. So accept an
    // unknown name if the epoch was ended by force, whether by this request or by an earlier attempt at it.
    const isRepeated = chain.of(configuration.epoch - 1)?.configuration.voters.some(isNamed) === true
    const wasForced = taken !== undefined && (wasNeeded || isRepeated)
    const stranger = without.find((node) => !chain.hasEverHad(node))
    if (stranger !== undefined && !wasForced) return `${stranger} has never been a member`
    const { protocol, protocolOptions } = configuration
    const wanted = withProtocol(configuration, to ?? configuration)
    if (wanted.protocol !== protocol || wanted.protocolOptions !== protocolOptions)
      return `it still runs ${protocol} ${protocolOptions}: use "synod switch"`
    return undefined
  }

  async #endByForce(without: readonly NodeId[], to: WantedProtocol | undefined, signal: AbortSignal | undefined): Promise<void> {
    const { self, store, exchange, epochs, scheduler, hasEnded, prepareEpoch } = this.#options
    const { record, loglet, survivors: rules } = epochs.running
    const { configuration, base } = record
    if (rules === undefined) throw new LogError('refused', `${self} has no vote: send this to a member that has one`)
    const left = configuration.voters.filter(({ node }) => !without.includes(node))
    const next = { ...withProtocol(configuration, to ?? configuration), epoch: configuration.epoch + 1, voters: left, firstLeader: self }
    await prepareEpoch(next, to, signal)
    const from = this.#options.state.slot - base
    if (from < 0) throw new LogError('unavailable', `${self} is still applying entries from before epoch ${configuration.epoch}: try again`)
    const states = new Map(
      await Promise.all(
        left.map(
          async (voter) =>
            [voter.node, voter.node === self ? await this.#state(from) : await this.#ask(voter, configuration, from)] as const,
        ),
      ),
    )
    const log = await readSurvivingLog({ self, store, exchange, record, rules, states })
    if (loglet.status().available || epochs.running.record !== record)
      throw new LogError('refused', `${self} has a quorum again, or has moved on to another epoch: there is no need to force anything`)
    await epochs.force(next, log)
    // Wait without a timeout, no matter how slow the disk is. With a timeout, `#isForcing` could be reset too early,
    // and another node could end the epoch too.
    await pollUntil(scheduler, () => epochs.running.record.configuration.epoch >= next.epoch || hasEnded(), Infinity)
  }

  /** Returns the state of this node, including its stored slots from the index `from` onwards. */
  async #state(from: number): Promise<VoterState> {
    const { incarnation, store, epochs, state } = this.#options
    const { epoch } = epochs.chain.current.configuration
    // Note the last applied slot before the store is read, so that the store is certain to contain that slot.
    const known = { incarnation, applied: state.slot, hash: state.hash }
    const stored = await storedHeaders(store, epoch, from)
    return { ...known, stored, isAvailable: epochs.running.loglet.status().available }
  }

  async #ask({ node, incarnation }: Voter, { epoch }: Configuration, from: number): Promise<VoterState> {
    const { self, exchange } = this.#options
    const question = encode(slotsFromShape, { epoch, from })
    const answer = await exchange.ask(node, 'voterState', question, answerMs).catch((error: unknown) => {
      // A voter that is merely slow gets its own error, because the error below advises the operator to abandon the
      // voter.
      if (error instanceof SlowPeerError)
        throw new LogError('unavailable', `${node} is still reading its log: try again. If its disk is stuck for good, stop ${node} first`)
      if (error instanceof LogError && error.code === 'refused') throw error
      return undefined
    })
    const state = answer && unlessMalformed(() => decode(voterStateShape, answer))
    if (state?.incarnation !== incarnation)
      throw new LogError(
        'refused',
        `${node} ${state === undefined ? 'does not answer' : 'has lost its store'}: start it with its old store, or abandon it (add ${node} to --without) and lose any events that only it has`,
      )
    if (state.isAvailable)
      throw new LogError(
        'refused',
        `${node} accepts appends: the epoch is still running there, so the appends that it acknowledges would be lost. Find out why ${self} is not taking part in that epoch. Abandon ${node} (add ${node} to --without) only if its history is the damaged one`,
      )
    return state
  }
}
