/**
 * The streams outside the cluster that the `jetstream` loglet reads, one for each epoch. They lose, duplicate and delay
 * messages, and are sometimes unreachable.
 */
import type { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import type { Epoch } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import type { Random } from './random.ts'
import type { World } from './world.ts'

const calm = { lossRate: 0, duplicateRate: 0, delayMsMax: 2 }

export class Streams {
  readonly #world: World
  readonly #random: Random
  readonly #members: readonly NodeId[]
  readonly #streams = new Map<Epoch, SimulatedStream>()
  #isCalm = false

  constructor(world: World, random: Random, members: readonly NodeId[]) {
    this.#world = world
    this.#random = random
    this.#members = members
  }

  /** Returns the stream of an epoch. The first call creates it. */
  of(epoch: Epoch, make: (scheduler: Scheduler, seed: string) => SimulatedStream): SimulatedStream {
    const found = this.#streams.get(epoch)
    if (found !== undefined) return found
    const random = this.#random.named(`stream ${epoch}`)
    const world = this.#world
    const scheduler = {
      now: () => world.now,
      at: (time: number, run: () => void) => world.at(time, run),
      defer: (run: () => void) => world.defer(run),
    }
    const stream = make(scheduler, `${random.integer(0, 2 ** 32)}`)
    this.#streams.set(epoch, stream)
    if (this.#isCalm) return stream
    const rate = (probability: number, high: number): number => (random.chance(probability) ? random.logUniform(0.001, high) : 0)
    stream.faults = { lossRate: rate(0.4, 0.2), duplicateRate: rate(0.4, 0.3), delayMsMax: random.logUniform(0.2, 60) }
    if (epoch > 0) this.#disturb(stream, random, random.logUniform(500, 60_000))
    return stream
  }

  /** Ends all faults of the streams permanently. */
  heal(): void {
    this.#isCalm = true
    for (const stream of this.#streams.values()) {
      stream.faults = calm
      stream.start()
      stream.heal()
    }
  }

  #disturb(stream: SimulatedStream, random: Random, everyMsMean: number): void {
    this.#world.after(random.exponential(everyMsMean), () => {
      if (this.#isCalm) return
      if (random.chance(0.3)) stream.stop()
      else stream.cut(random.pick(this.#members))
      this.#world.after(random.exponential(1_000), () => {
        stream.start()
        stream.heal()
      })
      this.#disturb(stream, random, everyMsMean)
    })
  }
}
