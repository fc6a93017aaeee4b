/** Faults of the network between the nodes. The clients can still reach all nodes. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../machines/cluster.ts'
import type { Machine } from '../machines/machine.ts'
import type { Fault } from './fault.ts'

type Direction = 'to' | 'from'

const faults: readonly Fault[] = [
  {
    name: 'isolate-leader',
    does: 'the leader and the other nodes cannot reach each other for 2 to 20 s',
    async run({ cluster, random, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await cut(cluster, leader, ['to', 'from'])
      await sleep(random.logUniform(2_000, 20_000))
      await cluster.network.heal()
    },
  },
  {
    name: 'one-way-partition',
    does: 'packets between the leader and the other nodes are lost in one direction',
    async run({ cluster, random, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await cut(cluster, leader, [random.pick(['to', 'from'])])
      await sleep(random.logUniform(2_000, 20_000))
      await cluster.network.heal()
    },
  },
  {
    name: 'flapping-partition',
    does: 'for 10 s, one node after another is cut off briefly',
    async run({ cluster, random, markStart }) {
      markStart()
      for (const end = performance.now() + 10_000; performance.now() < end;) {
        await cut(cluster, random.pick(cluster.machines), random.pick([['to'], ['from'], ['to', 'from']]))
        await sleep(random.logUniform(50, 2_000))
        await cluster.network.heal()
        await sleep(random.logUniform(50, 2_000))
      }
    },
  },
  {
    name: 'slow-network',
    does: 'the leader can only send 64 to 512 kbit/s for 10 s: packets are late, and some are lost',
    async run({ cluster, random, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await cluster.network.slow(leader.id, random.integer(64, 512))
      await sleep(10_000)
      await cluster.network.heal()
    },
  },
]

export const networkFaults: readonly Fault[] = faults.map((fault) => ({ ...fault, needsIsolation: true }))

async function cut({ machines, network }: Cluster, machine: Machine, directions: readonly Direction[]): Promise<void> {
  const others = machines.filter((other) => other !== machine)
  await Promise.all(
    others.flatMap((other) =>
      directions.map((direction) => (direction === 'to' ? network.cut(machine.id, other.id) : network.cut(other.id, machine.id))),
    ),
  )
}
