import { drawRandom, hexToBytes, messageOf, type NodeId, type RandomState } from '@synod/codec'
import type { ProtocolDefinition } from '../protocol.ts'
import type { Quorums } from '../quorums.ts'
import type { LabNode } from './lab-node.ts'
import type { Oracle } from './oracle.ts'
import { calm, World } from './world.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

export interface RandomRunsOptions<M> {
  readonly definition: ProtocolDefinition<M>
  /** The same protocol, configured with very small window sizes. Some seeds use it instead of `definition`. */
  readonly tiny: ProtocolDefinition<M>
  readonly oracle: (quorums: Quorums) => Oracle<M>
}

/**
 * Runs `count` seeds, and returns how many entries were decided and how many reads were answered in total. Only the
 * reads of each node's last boot are counted. If a run fails, the error names its seed.
 */
export function randomRuns<M>(first: number, count: number, options: RandomRunsOptions<M>): { decided: number; reads: number } {
  const sum = { decided: 0, reads: 0 }
  for (let seed = first; seed < first + count; seed++) {
    try {
      const { decided, reads } = randomRun(seed, options)
      sum.decided += decided
      sum.reads += reads
    } catch (error) {
      throw new Error(`seed ${seed}: ${messageOf(error)}`, { cause: error })
    }
  }
  return sum
}

/** For each kind of fault, the probability that it begins in any 100 ms interval. */
interface Rates {
  readonly crash: number
  readonly stall: number
  /** The chance that one direction of a link is cut. */
  readonly cut: number
  /** The chance that the leader (or the first node, if there is no leader) is cut off from all other nodes. */
  readonly isolate: number
}

/**
 * Runs one seed, with faults in the first few seconds. Throws if the nodes disagree, or if the cluster makes no
 * progress after the faults.
 */
function randomRun<M>(seed: number, { definition, tiny, oracle }: RandomRunsOptions<M>): { decided: number; reads: number } {
  const random: RandomState = { state: (seed + 77) * 2_654_435_761 }
  const draw = (): number => drawRandom(random)
  const isTiny = draw() < 0.3
  const members = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, draw() < 0.75 ? 3 : draw() < 0.5 ? 5 : 4)
  const world = new World({ definition: isTiny ? tiny : definition, members, seed, oracle })
  // Each seed draws its own fault rates, because some bugs only show up if a rate is high.
  const often = draw()
  world.conditions = {
    ...calm,
    loss: draw() < 0.3 ? 0 : draw() * 0.2,
    duplicate: draw() < 0.3 ? 0 : draw() * 0.6,
    messageMs: [0.2, draw() < 0.5 ? 5 : draw() * 200],
  }
  const rates: Rates = {
    crash: often < 0.3 ? 0 : often < 0.7 ? draw() * 0.02 : 0.03 + draw() * 0.07,
    stall: draw() < 0.7 ? 0 : draw() * 0.05,
    cut: draw() < 0.4 ? 0 : draw() * 0.06,
    isolate: draw() < 0.6 ? 0 : 0.1,
  }
  let isolated: NodeId | undefined
  /** Each offer, with the outcomes of the boot in which it was made. */
  const offers: { readonly name: string; readonly id: number; readonly outcomes: LabNode<M>['offers'] }[] = []
  const offer = (): void => {
    const { up } = world
    const node = up[Math.floor(world.random() * up.length)]
    if (node === undefined) return
    if (world.random() < 0.3) node.barrier()
    if (world.random() < 0.5) for (const each of up) if (each.role?.role === 'leader') each.barrier()
    const name = `v${offers.length + 1}`
    offers.push({ name, id: node.offer(encoder.encode(name)), outcomes: node.offers })
  }
  world.run(1_200)
  for (let round = 0; round < 30; round++) {
    isolated = isolate(world, rates, isolated)
    drawFaults(world, rates, isolated !== undefined)
    for (let burst = Math.floor(world.random() * 4); burst > 0; burst--) offer()
    if (world.random() < 0.03) world.leader?.step({ kind: 'stepDown' })
    world.run(100)
  }
  world.heal()
  if (draw() < 0.4) {
    // One node stays down for a while, and the others must make progress without it.
    const fixed = definition.capabilities.fixedLeader ? world.leader?.id : undefined
    const others = world.members.filter((id) => id !== fixed)
    const away = others[Math.floor(draw() * others.length)]!
    world.crash(away)
    checkProgress(world)
    world.start(away)
  }
  checkProgress(world)
  const values = [...world.oracle.decided.values()].map((hex) => decoder.decode(hexToBytes(hex)))
  for (const { name, id, outcomes } of offers)
    if (outcomes.get(id) === 'offered' && !values.includes(name)) throw new Error(`${name} was offered and is not decided`)
  const reads = [...world.nodes.values()].reduce(
    (sum, node) => sum + [...node.reads.values()].filter(({ index }) => index !== undefined).length,
    0,
  )
  return { decided: values.length, reads }
}

/** Randomly starts or ends the isolation of the leader (see `Rates.isolate`). Returns the isolated node, if any. */
function isolate<M>(world: World<M>, rates: Rates, before: NodeId | undefined): NodeId | undefined {
  const isolated = before !== undefined && world.random() < 0.08 ? undefined : before
  if (isolated !== undefined || world.random() >= rates.isolate) return isolated
  const next = world.leader?.id ?? 'n1'
  for (const id of world.members) world.cut(next, id)
  return next
}

/** Randomly starts and ends all faults other than isolation. */
function drawFaults<M>(world: World<M>, rates: Rates, isIsolated: boolean): void {
  for (const { id, core, writes } of world.nodes.values()) {
    if (core !== undefined && world.random() < rates.crash) world.crash(id, Math.floor(world.random() * (writes.length + 1)))
    else if (core === undefined && world.random() < 0.3) world.start(id)
    if (world.random() < 0.2) world.unstall(id)
    if (world.random() < rates.stall) world.stalled.add(id)
    for (const other of world.members) {
      if (world.random() < (isIsolated ? 0.02 : 0.2)) world.cuts.delete(`${id}>${other}`)
      if (world.random() < rates.cut) world.cuts.add(`${id}>${other}`)
    }
  }
}

/**
 * Checks that every running node can get an offered entry decided and a read answered, and that these nodes reach the
 * same index (bugs 1 and 21 in packages/consensus-paxos/test/known-bugs.test.ts).
 */
function checkProgress<M>(world: World<M>): void {
  for (const node of world.up) {
    const where = (): string => [...world.nodes.values()].map((each) => `${each.id} ${each.role?.role} ${each.delivered}`).join(', ')
    let offer = 0
    const isOffered = (): boolean => {
      const outcome = node.offers.get(offer)
      if (outcome === undefined || outcome === 'refused' || outcome === 'abandoned')
        offer = node.offer(encoder.encode(`last of ${node.id} ${world.now}`))
      return node.offers.get(offer) === 'offered'
    }
    if (!world.run(12_000, isOffered)) throw new Error(`no offer of ${node.id} is decided: ${where()}`)
    let read = 0
    const isRead = (): boolean => {
      if (!node.reads.has(read)) read = node.barrier()
      return (node.reads.get(read)?.index ?? Number.POSITIVE_INFINITY) <= node.delivered
    }
    if (!world.run(8_000, isRead)) throw new Error(`no read of ${node.id} is answered: ${where()}`)
  }
  const nodes = world.up
  const same = (): boolean => nodes.every((node) => node.delivered === world.oracle.deliveredHigh)
  if (!world.run(8_000, same))
    throw new Error(`the nodes do not reach the same index: ${nodes.map((node) => `${node.id} ${node.delivered}`).join(', ')}`)
}
