/**
 * The Paxos core. It passes each input to the parts that implement the configured mode. Messages from the node to
 * itself are handled within the same step, except for promises and votes, which wait until they are durable.
 */
import type { NodeId, RandomState } from '@synod/codec'
import type { Effect, Input, Protocol, ProtocolOptions } from '@synod/consensus'
import {
  type Clock,
  copyOf,
  digestOf,
  Learner,
  type LearnerState,
  Outbox,
  type OutboxState,
  ReadRounds,
  type ReadState,
  recoverWindow,
  SlotWindow,
  startLearner,
  startOutbox,
  startReads,
  type WindowState,
} from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import { Acceptor } from './acceptor.ts'
import { BasicPaxos, startBasic, type BasicState } from './basic-paxos.ts'
import type { Core, Mode } from './core.ts'
import { messageCodec } from './message-codec.ts'
import type { PaxosMessage } from './messages.ts'
import { MultiPaxos, startMulti, type MultiState } from './multi-paxos.ts'
import type { Settings } from './settings.ts'

/** The whole state of a core, as plain data (core-parts/plain-data.ts). */
interface PaxosState {
  clock: Clock & { isRunning: boolean }
  random: RandomState
  outbox: OutboxState<PaxosMessage>
  window: WindowState
  learner: LearnerState
  reads: ReadState
  mode: { name: 'Multi'; state: MultiState } | { name: 'Basic'; state: BasicState }
}

export class Paxos implements Protocol<PaxosMessage> {
  readonly codec: Protocol<PaxosMessage>['codec']
  readonly #state: PaxosState
  readonly #core: Core
  readonly #mode: Mode

  private constructor(options: ProtocolOptions, settings: Settings, state: PaxosState, codec = messageCodec(options.members)) {
    const { clock, random } = state
    const outbox = new Outbox(options, state.outbox, clock)
    const window = new SlotWindow(options, settings, state.window, outbox)
    const learner = new Learner(state.learner, settings, window, outbox, clock)
    const acceptor = new Acceptor(window, outbox)
    const reads = new ReadRounds(state.reads, settings.waitingMax)
    const core = { options, settings, clock, random, outbox, window, acceptor, learner, reads }
    const mode = state.mode.name === 'Multi' ? new MultiPaxos(core, state.mode.state) : new BasicPaxos(core, state.mode.state)
    learner.onLearned = (index, entry) => mode.onLearned(index, entry)
    this.codec = codec
    this.#state = state
    this.#core = core
    this.#mode = mode
  }

  /** Continues from the state in the store. Throws a MalformedError if that state cannot be decoded. */
  static open(options: ProtocolOptions, settings: Settings): Paxos {
    const window = recoverWindow(options)
    const highestRound = Math.max(window.promised.round, ...[...window.slots.values()].map((slot) => slot.promised.round))
    const paxos = new Paxos(options, settings, {
      clock: { now: 0, isRunning: false },
      random: { state: options.seed | 0 },
      outbox: startOutbox(options),
      window,
      learner: startLearner(window.decidedThrough),
      reads: startReads(),
      mode:
        settings.mode === 'multi' ? { name: 'Multi', state: startMulti(highestRound) } : { name: 'Basic', state: startBasic(highestRound) },
    })
    paxos.#core.window.reportRecovered()
    return paxos
  }

  step(input: Input<PaxosMessage>): readonly Effect<PaxosMessage>[] {
    const { options, outbox, settings } = this.#core
    this.#handle(input)
    this.#mode.afterInput()
    for (let message = outbox.local.shift(); message !== undefined; message = outbox.local.shift()) {
      this.#mode.onMessage(options.self, message)
      this.#mode.afterInput()
    }
    return outbox.take(this.#mode.role(), settings.electionTimeoutMs * 2)
  }

  fork(): Protocol<PaxosMessage> {
    return new Paxos(this.#core.options, this.#core.settings, copyOf(this.#state), this.codec)
  }

  digest(rename?: (node: NodeId) => NodeId): string {
    return digestOf(this.#state, this.#core.options.members, rename)
  }

  get decidedHigh(): Index {
    return Math.max(this.#core.window.decidedHigh, this.#core.learner.knownThrough)
  }

  #handle(input: Input<PaxosMessage>): void {
    const { learner, outbox } = this.#core
    switch (input.kind) {
      case 'tick':
        return this.#onTick(input.now)
      case 'message':
        if (outbox.others.includes(input.from)) this.#mode.onMessage(input.from, input.message)
        return
      case 'offer':
        return this.#mode.onOffer(input.id, input.entry)
      case 'barrier':
        return this.#mode.onBarrier(input.id)
      case 'durable':
        return outbox.onDurable(input.token)
      case 'learn':
        return learner.onFetched(input.index, input.entry)
      case 'stepDown':
        return this.#mode.onStepDown()
    }
  }

  #onTick(now: number): void {
    const { clock } = this.#state
    const { learner, outbox, window } = this.#core
    clock.now = Math.max(clock.now, now)
    if (!clock.isRunning) {
      clock.isRunning = true
      this.#mode.onFirstTick()
    }
    learner.onTick()
    this.#mode.onTick()
    outbox.onTick(window.decidedThrough)
  }
}
