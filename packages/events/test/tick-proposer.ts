import { commandVersion } from '../src/machine/command-kinds.ts'
import { encodeTick, type Tick } from '../src/retention/tick-command.ts'
import type { TestNode } from './node.ts'

/** Fields that a test leaves out have defaults: the node has applied everything, and its wall clock is at 0. */
export type TestTick = Pick<Tick, 'node' | 'clock' | 'voters'> & Partial<Tick>

/** Proposes ticks of any node, with any clock. */
export class TickProposer {
  readonly #log: TestNode['log']
  readonly #machine: TestNode['machine']

  constructor({ log, machine }: Pick<TestNode, 'log' | 'machine'>) {
    this.#log = log
    this.#machine = machine
  }

  async tick(told: TestTick): Promise<void> {
    const applied = { time: this.#machine.ticks.time, position: this.#machine.position(), flushed: this.#machine.flushed() }
    const body = encodeTick({ nonce: 1, wall: 0, ...applied, ...told })
    const outcome = await this.#log.propose({ version: commandVersion, principal: '', body, blobs: [] })
    if (outcome.kind !== 'answered' || outcome.output.kind !== 'retention')
      throw new Error(`the tick was not taken: ${JSON.stringify(outcome)}`)
  }
}
