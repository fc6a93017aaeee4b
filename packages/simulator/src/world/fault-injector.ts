/**
 * Injects faults during the safety phase, at the rates that the seed's plan sets. Repairs the faults later, and
 * restarts nodes that are down.
 */
import type { Random } from './random.ts'
import type { FaultRates } from './seed-plan.ts'
import type { NodeEnvironment } from './node-environment.ts'
import type { SimNode } from './sim-node.ts'
import type { SimProcess } from './sim-process.ts'

export interface FaultInjectorOptions extends Pick<NodeEnvironment, 'world' | 'plan' | 'network' | 'tally' | 'trace'> {
  readonly random: Random
  readonly nodes: readonly SimNode[]
}

/** An isolated leader is reconnected after this time, because the others may be unable to elect a new one without it. */
const isolationMsMax = 5_000

export class FaultInjector {
  readonly #options: FaultInjectorOptions
  /** The processes that were already running when a node moved. */
  readonly #withOldConfig = new Set<SimProcess>()
  /** The leader that is currently isolated, and the nodes that it cannot reach. */
  #isolation: { readonly leader: SimNode; readonly others: readonly SimNode[] } | undefined
  #isOver = false

  constructor(options: FaultInjectorOptions) {
    this.#options = options
  }

  begin(): void {
    const { nodes } = this.#options
    for (const node of nodes) {
      this.#attemptAtRate('crash', () => this.#crash(node))
      this.#attemptAtRate('crashInTurn', () => this.#crashInTurn(node))
      this.#attemptAtRate('stop', () => node.stop())
      this.#attemptAtRate('pause', () => this.#pause(node))
      this.#scheduleAtRate('stall', () => this.#stall(node))
      this.#attemptAtRate('failSync', () => node.fail('sync'))
      this.#attemptAtRate('failFlush', () => node.fail('flush'))
      this.#attemptAtRate('wipe', () => this.#wipe(node))
      this.#attemptAtRate('setBack', () => this.#setBack(node))
      this.#attemptAtRate('damage', () => this.#damage(node))
    }
    this.#attemptAtRate('crashAll', () => this.#crashAll())
    if (nodes.length === 1) return
    this.#scheduleAtRate('cutLink', () => this.#breakLink('cut'))
    this.#scheduleAtRate('clogLink', () => this.#breakLink('clog'))
    this.#scheduleAtRate('partition', () => this.#partition())
    if (nodes.length > 2) this.#attemptAtRate('strike', () => this.#attackDurability())
    this.#scheduleAtRate('swizzle', () => this.#swizzle())
    this.#scheduleAtRate('lag', () => this.#lag())
    this.#scheduleAtRate('move', () => this.#move())
  }

  end(): void {
    this.#isOver = true
    this.#reloadConfigs()
    // Repair damaged slots here. A node would normally fetch an intact copy from a peer, but in the liveness phase, all
    // peers with an intact copy may be paused.
    for (const { disk } of this.#options.nodes) disk.content.clearDamage()
  }

  /** Called when a node goes down. Restarts it later, as a supervisor would. */
  onDown(node: SimNode): void {
    const { random, plan } = this.#options
    if (this.#isOver) return
    this.#after(random.exponential(plan.downMsMean), () => node.start())
  }

  /** Called when a node becomes a leader. Some seeds then isolate it, usually in its first two rounds of voting. */
  onElected(node: SimNode): void {
    const { random, plan, nodes } = this.#options
    if (!plan.isolatesLeaders || nodes.length === 1) return
    const { network, disk } = plan
    const roundMs = 2 * (network.delayMsMin + network.delayMsMean) + disk.syncMsMin + disk.syncMsMean
    this.#after(random.chance(0.7) ? random.between(0, 2 * roundMs) : random.exponential(500), () => this.#isolateLeader(node, roundMs))
  }

  /** Schedules a fault that always takes effect, and counts it. */
  #scheduleAtRate(name: keyof FaultRates, run: () => void): void {
    this.#attemptAtRate(name, () => {
      this.#count(name)
      run()
    })
  }

  /** Schedules a fault that may have no effect. `run` has to count the fault if it does take effect. */
  #attemptAtRate(name: keyof FaultRates, run: () => void): void {
    const { random, plan } = this.#options
    const rate = plan.faults[name]
    if (rate === 0) return
    const next = (): void => {
      this.#after(random.exponential(1000 / rate), () => {
        run()
        next()
      })
    }
    next()
  }

  #count(name: keyof FaultRates): void {
    this.#options.tally.add(name)
  }

  #crash(node: SimNode): void {
    if (node.isUp) this.#count('crash')
    node.crash('crash')
  }

  /** Crashes all nodes together, either immediately or just after a randomly chosen node has written something. */
  #crashAll(): void {
    const { random, nodes } = this.#options
    const crash = (): void => {
      if (nodes.some(({ isUp }) => isUp)) this.#count('crashAll')
      for (const node of nodes) node.crash('all at once')
    }
    const { simProcess } = random.pick(nodes)
    if (simProcess === undefined || random.chance(0.3)) crash()
    else simProcess.dieAfterWrite(random.integer(1, 6), crash)
  }

  #crashInTurn(node: SimNode): void {
    node.simProcess?.dieAfterCalls(this.#options.random.integer(1, 12), () => {
      this.#count('crashInTurn')
      node.crash('in the middle of a turn')
    })
  }

  #pause(node: SimNode): void {
    const { random, plan } = this.#options
    const { simProcess } = node
    if (simProcess?.isPaused === false) this.#count('pause')
    node.pause()
    this.#after(random.exponential(plan.pauseMsMean), () => {
      if (node.simProcess === simProcess) node.resume()
    })
  }

  #stall(node: SimNode): void {
    const { world, random, plan } = this.#options
    node.disk.stalledUntil = world.now + random.exponential(plan.pauseMsMean)
  }

  #wipe(node: SimNode): void {
    if (!this.#mayLoseVote()) return
    this.#count('wipe')
    node.wipe()
  }

  /**
   * Replaces the disk with an older copy. Sometimes the copy is up to date and nothing is missing, but the node cannot
   * know that.
   */
  #setBack(node: SimNode): void {
    const { random, plan } = this.#options
    if (node.disk.incarnation === undefined) return
    const copy = node.disk.copy()
    this.#after(random.chance(0.3) ? 0 : random.exponential(plan.partitionMsMean), () => {
      if (!this.#mayLoseVote()) return
      this.#count('setBack')
      node.setBack(copy, 'the simulator took an older copy')
    })
  }

  /**
   * Damages the node's disk, but only if the nodes with intact disks would still be a quorum. These nodes do not have
   * to be running.
   */
  #damage(node: SimNode): void {
    if (node.disk.isDamaged || !this.#mayLoseVote()) return
    node.disk.damage(this.#options.random)
    if (node.disk.isDamaged) this.#count('damage')
  }

  /** True if the remaining nodes would still be a quorum after one more node lost its vote or some of its slots. */
  #mayLoseVote(): boolean {
    const { nodes } = this.#options
    return nodes.filter(({ hasLostVote, disk }) => hasLostVote || disk.isDamaged).length < Math.floor((nodes.length - 1) / 2)
  }

  #breakLink(how: 'cut' | 'clog'): void {
    const { random, network, nodes } = this.#options
    const [from, to] = random.shuffled(nodes)
    if (from === undefined || to === undefined) return
    const isBothWays = random.chance(0.5)
    this.#trace(how, `${from.id} ${isBothWays ? 'and' : 'to'} ${to.id}`)
    network[how](from.id, to.id)
    if (isBothWays) network[how](to.id, from.id)
    this.#reconnectLater(() => this.#setLinks([from], [to], 'reconnect'))
  }

  /**
   * Clogs the links of a node one after another, and later reconnects them in a different order, which releases the
   * delayed messages. As a result, a deposed leader may get old answers before it learns that it was replaced.
   */
  #swizzle(): void {
    const { random, network, nodes } = this.#options
    const [victim, ...others] = random.shuffled(nodes)
    if (victim === undefined) return
    this.#trace('swizzle', victim.id)
    const forMs = 300 + random.exponential(1_500)
    const links = others.flatMap(({ id }) => [[victim.id, id] as const, [id, victim.id] as const])
    for (const [from, to] of links) {
      this.#after(random.exponential(50), () => network.clog(from, to))
      this.#after(forMs + random.exponential(100), () => network.reconnect(from, to))
    }
  }

  /**
   * Delays all messages to a node, and sometimes also those from it. The node keeps serving readers, although the other
   * nodes already have newer events.
   */
  #lag(): void {
    const { random, network, nodes } = this.#options
    const [victim, ...others] = random.shuffled(nodes)
    if (victim === undefined) return
    const ms = random.logUniform(50, 1_500)
    const isBothWays = random.chance(0.3)
    this.#trace('lag', `${victim.id} by ${Math.round(ms)} ms${isBothWays ? ' both ways' : ''}`)
    for (const { id } of others) {
      network.lag(id, victim.id, ms)
      if (isBothWays) network.lag(victim.id, id, ms)
    }
    this.#reconnectLater(() => this.#setLinks(others, [victim], 'reconnect'))
  }

  /**
   * Moves one node, or all nodes, to new addresses, and restarts the moved nodes. The new addresses are in every
   * config, but a node reads its config only when it starts. So the other nodes cannot reach a moved node until they
   * are restarted too, or until the new address is in the log.
   */
  #move(): void {
    const { random, network, nodes } = this.#options
    const moved = random.chance(0.5) ? nodes : [random.pick(nodes)]
    for (const { id } of moved) network.move(id)
    for (const node of moved) node.crash('moved')
    for (const { simProcess } of nodes) if (simProcess !== undefined) this.#withOldConfig.add(simProcess)
    this.#reconnectLater(() => this.#reloadConfigs())
  }

  /** Restarts the nodes whose process began before the last move. */
  #reloadConfigs(): void {
    for (const node of this.#options.nodes)
      if (node.simProcess !== undefined && this.#withOldConfig.has(node.simProcess)) node.crash('to read its new config')
  }

  /**
   * Cuts the links between two groups of nodes, or from each node to the next one in a ring. The links are cut in one
   * direction or both.
   */
  #partition(): void {
    const { random, network, nodes } = this.#options
    const order = random.shuffled(nodes)
    const size = random.integer(1, nodes.length - 1)
    const isRing = random.chance(0.2)
    const isBothWays = random.chance(0.7)
    const pairs = isRing
      ? order.map((node, at) => [node, order[(at + 1) % order.length]!] as const)
      : order.slice(0, size).flatMap((left) => order.slice(size).map((right) => [left, right] as const))
    this.#trace('partition', pairs.map(([left, right]) => `${left.id}${isBothWays ? '-' : '>'}${right.id}`).join(' '))
    for (const [left, right] of pairs) {
      network.cut(left.id, right.id)
      if (isBothWays) network.cut(right.id, left.id)
    }
    this.#reconnectLater(() => {
      for (const [left, right] of pairs) this.#setLinks([left], [right], 'reconnect')
    })
  }

  /**
   * Tries to make the cluster lose data that was acknowledged before it was durable. A minority is disconnected while
   * the other nodes continue. Then one node of the majority, the victim, loses power just after it has written and sent
   * something. The victim comes back together with the minority, while the remaining nodes are disconnected.
   */
  #attackDurability(): void {
    const { world, random, plan, nodes } = this.#options
    const [victim, ...rest] = random.shuffled(nodes)
    if (victim === undefined) return
    const absent = rest.slice(0, Math.floor((nodes.length - 1) / 2))
    const others = nodes.filter((node) => !absent.includes(node))
    const witnesses = others.filter((node) => node !== victim)
    this.#trace('strike', `${victim.id}, first without ${absent.map(({ id }) => id).join(' ')}, then with them`)
    this.#setLinks(absent, others, 'cut')
    world.after(random.exponential(300), () => {
      victim.simProcess?.dieAfterWrite(random.integer(2, 4), () => {
        if (this.#isOver) return
        this.#count('strike')
        victim.crash('struck')
        // Wait for the victim's last messages to arrive before changing the links.
        this.#after(plan.network.delayMsMin + 3 * plan.network.delayMsMean, () => {
          this.#setLinks(absent, others, 'reconnect')
          this.#setLinks(witnesses, [victim, ...absent], 'cut')
          victim.start()
        })
        this.#after(1_000 + random.exponential(plan.partitionMsMean), () => this.#setLinks(witnesses, [victim, ...absent], 'reconnect'))
      })
    })
    this.#after(600 + random.exponential(plan.partitionMsMean), () => this.#setLinks(absent, others, 'reconnect'))
  }

  /**
   * Isolates a leader, and reconnects the previous one. The next election may then find different values for the same
   * slot, as in figure 8 of the Raft paper (extended version). The leader still receives votes for `roundMs`, so it can
   * decide entries without being able to tell anyone.
   */
  #isolateLeader(leader: SimNode, roundMs: number): void {
    const { network, nodes, tally } = this.#options
    if (leader.serving?.log.status().role !== 'leader') return
    this.#endIsolation()
    tally.add('leadersIsolated')
    this.#trace('isolate', leader.id)
    const isolation = { leader, others: nodes.filter((node) => node !== leader) }
    this.#isolation = isolation
    for (const { id } of isolation.others) network.cut(leader.id, id)
    this.#after(roundMs, () => {
      if (this.#isolation === isolation) this.#setLinks([leader], isolation.others, 'cut')
    })
    this.#after(isolationMsMax, () => {
      if (this.#isolation === isolation) this.#endIsolation()
    })
  }

  #endIsolation(): void {
    if (this.#isolation === undefined) return
    this.#trace('reconnect', '')
    this.#setLinks([this.#isolation.leader], this.#isolation.others, 'reconnect')
    this.#isolation = undefined
  }

  /** Cuts or reconnects all links between two groups of nodes, in both directions. */
  #setLinks(left: readonly SimNode[], right: readonly SimNode[], how: 'cut' | 'reconnect'): void {
    const { network } = this.#options
    for (const one of left) {
      for (const other of right) {
        network[how](one.id, other.id)
        network[how](other.id, one.id)
      }
    }
  }

  #reconnectLater(reconnect: () => void): void {
    const { random, plan } = this.#options
    this.#after(random.exponential(plan.partitionMsMean), () => {
      this.#trace('reconnect', '')
      reconnect()
    })
  }

  /** Runs the task after this time, unless the safety phase has ended by then. */
  #after(ms: number, run: () => void): void {
    this.#options.world.after(ms, () => {
      if (!this.#isOver) run()
    })
  }

  #trace(event: string, detail: string): void {
    this.#options.trace.add('world', event, detail)
  }
}
