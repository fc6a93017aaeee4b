/**
 * Changes the cluster while it runs, like an operator who sends a request to any node, loses patience and tries another
 * node. The reconfigurer changes the protocol, announces a member's new address, gives a vote to a node that lost its
 * disk, or removes such a node and adds it again. It asks to remove only members that lost their disks, so the nodes
 * with intact disks normally remain a quorum. If they do not, `isBeyondRepair` in `liveness.ts` detects that.
 *
 * In some seeds, the operator also mistypes addresses. Such a request must fail, and the nodes must then reconnect.
 */
import type { NodeId } from '@synod/codec'
import type { Change } from '@synod/log'
import { cores } from '../cores/index.ts'
import type { Random } from './random.ts'
import type { SimNode } from './sim-node.ts'
import type { NodeEnvironment } from './node-environment.ts'

export function changeText(change: Change): string {
  if (change.kind === 'switch') return `${change.protocol} ${change.protocolOptions}`
  if (change.kind === 'add') return `add ${change.node} at ${change.address}`
  if (change.kind === 'force') return `force without ${change.without?.join(' ')}`
  return change.kind === 'raiseFormats' ? change.kind : `${change.kind} ${change.node}`
}

/** Draws a switch to a random protocol with random options. */
export function drawSwitch(random: Random): Change {
  const core = random.pick(cores)
  return { kind: 'switch', protocol: core.package, protocolOptions: JSON.stringify(core.drawOptions(random)) }
}

export interface ReconfigurerOptions extends Pick<
  NodeEnvironment,
  'world' | 'network' | 'latest' | 'plan' | 'trace' | 'tally' | 'onViolation'
> {
  readonly random: Random
  readonly nodes: readonly SimNode[]
}

/** The errors with which a node may answer a request to reconfigure. Any other error is a violation. */
const expected = ['unavailable', 'refused', 'aborted', 'closed', 'busy']
const mistypedAddress = 'nowhere'

function isMistyped(change: Change): boolean {
  return change.kind === 'add' && change.address === mistypedAddress
}

export class Reconfigurer {
  /** The nodes whose removal has been requested, whether or not the request has succeeded. */
  readonly removalsRequested = new Set<NodeId>()
  readonly #options: ReconfigurerOptions
  #isOver = false
  /** The requests that are waiting for an answer. Aborting the controller ends the request. */
  readonly #requests = new Map<AbortController, Change>()
  readonly #typos: Random

  constructor(options: ReconfigurerOptions) {
    this.#options = options
    this.#typos = options.random.named('typos')
  }

  begin(): void {
    const { world, random, plan } = this.#options
    if (plan.changeRate === 0) return
    world.after(random.exponential(1000 / plan.changeRate), () => {
      if (this.#isOver) return
      const [asked, ...others] = random.shuffled(this.#options.nodes.filter(({ serving }) => serving?.events !== undefined))
      const change = this.#draw()
      if (asked !== undefined) void this.ask(asked, change, random.logUniform(50, 10_000))
      if (asked !== undefined && plan.mistypesAddresses) void this.#mistype(asked)
      for (const other of others.slice(0, plan.changesAtOnce - 1)) void this.ask(other, drawSwitch(random), 10_000)
      this.begin()
    })
  }

  /** Stops making requests. Also ends the mistyped ones, because each of them cuts two nodes off from each other. */
  end(): void {
    this.#isOver = true
    for (const [timeout, change] of this.#requests) if (isMistyped(change)) timeout.abort()
  }

  /** Stops waiting for the changes that were requested. */
  giveUp(): void {
    for (const timeout of this.#requests.keys()) timeout.abort()
  }

  /**
   * Asks the node to make the change. Returns true if the change was made, and false if the node died, refused, or took
   * too long.
   */
  async ask({ id, serving }: SimNode, change: Change, forMs: number): Promise<boolean> {
    const { world, trace, tally, onViolation } = this.#options
    if (serving === undefined) return false
    const timeout = new AbortController()
    this.#requests.set(timeout, change)
    world.after(forMs, () => timeout.abort())
    const text = changeText(change)
    trace.add('world', 'change', `${text}, asked at ${id}`)
    tally.add(isMistyped(change) ? 'mistypedAddresses' : `change: ${change.kind}`)
    if (change.kind === 'remove') this.removalsRequested.add(change.node)
    try {
      const died = new Promise<undefined>((resolve) => void serving.simProcess.onDeath(() => resolve(undefined)))
      const configuration = await Promise.race([died, serving.log.reconfigure(change, { signal: timeout.signal })])
      if (configuration === undefined) return false
      trace.add('world', 'changed', `${text}: epoch ${configuration.epoch}`)
      tally.add(`changed: ${change.kind}`)
      return true
    } catch (error) {
      const { code } = error as { code?: string }
      if (!expected.includes(code ?? '')) onViolation({ kind: 'node', message: `a change at ${id} failed: ${String(error)}` })
      return false
    } finally {
      this.#requests.delete(timeout)
    }
  }

  /** Returns the change that adds the node at its current address. */
  addition(node: NodeId): Change {
    return { kind: 'add', node, address: this.#options.network.addresses.get(node)!, url: `http://${node}` }
  }

  /** Asks the node to add a random node at an address where nobody listens. */
  async #mistype(asked: SimNode): Promise<void> {
    const { nodes, onViolation } = this.#options
    const node = this.#typos.pick(nodes).id
    const change: Change = { kind: 'add', node, address: mistypedAddress, url: `http://${node}` }
    if (await this.ask(asked, change, this.#typos.logUniform(50, 5_000)))
      onViolation({ kind: 'node', message: `${asked.id} has added ${node} at a mistyped address` })
  }

  #draw(): Change {
    const { random, nodes, network, latest } = this.#options
    const moved = latest.configuration.voters.find(({ node, address = node }) => address !== network.addresses.get(node))
    if (moved !== undefined && random.chance(0.5)) return this.addition(moved.node)
    const [wiped] = random.shuffled(nodes.filter(({ isWiped }) => isWiped))
    if (wiped === undefined || random.chance(0.3)) return drawSwitch(random)
    if (random.chance(0.3)) return { kind: 'remove', node: wiped.id }
    return random.chance(0.5) ? { kind: 'replace', node: wiped.id } : this.addition(wiped.id)
  }
}
