import type { Consistency } from '@synod/event-record'
import type { Violation } from '../checkers/violation.ts'
import type { Random } from '../world/random.ts'
import type { NodeEnvironment } from '../world/node-environment.ts'
import type { SimNode } from '../world/sim-node.ts'
import { request, type Reply, type Work } from './request.ts'
import type { WorkloadPlan } from './workload-plan.ts'

export interface ClientOptions extends Pick<NodeEnvironment, 'world' | 'trace' | 'tally' | 'onViolation'> {
  readonly name: string
  /** The number of the client among those of its kind. */
  readonly number: number
  readonly random: Random
  readonly plan: WorkloadPlan
  /**
   * The nodes that the client can use now. In the liveness phase, these are the nodes that must serve requests. Before
   * that phase, the client can use every node.
   */
  readonly nodes: () => readonly SimNode[]
}

/** A client that performs one operation after another, with a pause before each, and records them in a history. */
export abstract class WorkloadClient<History> {
  protected readonly options: ClientOptions & { readonly history: History }
  protected isOver = false
  readonly done: Promise<void>

  constructor(options: ClientOptions, history: History) {
    this.options = { ...options, history }
    this.done = this.#live()
  }

  /**
   * Makes the client stop after the current operation. After this call, no more messages are lost between the client
   * and the nodes.
   */
  end(): void {
    this.isOver = true
  }

  /** Draws an operation and performs it. */
  protected abstract operate(): Promise<void>

  protected send<T>(node: SimNode, work: Work<T>, withinMs = this.#drawTimeoutMs()): Promise<Reply<T>> {
    const { world, random, plan } = this.options
    return request({ world, random, node, withinMs, lossRate: this.isOver ? 0 : plan.lossRate }, work)
  }

  /** Draws a timeout and then a node. The seeds in regression tests depend on this order. */
  protected sendToAnyNode<T>(work: Work<T>): Promise<Reply<T>> {
    const withinMs = this.#drawTimeoutMs()
    return this.send(this.drawNode(), work, withinMs)
  }

  protected drawNode(): SimNode {
    return this.options.random.pick(this.options.nodes())
  }

  protected drawConsistency(): Consistency {
    return this.options.random.chance(this.options.plan.localShare) ? 'local' : 'linearizable'
  }

  protected addViolation(kind: Violation['kind'], message: string): void {
    this.options.onViolation({ kind, message: `${this.options.name}: ${message}` })
  }

  #drawTimeoutMs(): number {
    const { random, plan } = this.options
    return random.between(Math.min(100, plan.callMsMax), plan.callMsMax)
  }

  async #live(): Promise<void> {
    const { world, random, plan } = this.options
    while (!this.isOver) {
      await world.sleep(random.exponential(plan.thinkMsMean))
      if (!this.isOver) await this.operate()
    }
  }
}
