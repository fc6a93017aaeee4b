/** Faults that kill or pause processes. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from './fault.ts'

export const processFaults: readonly Fault[] = [
  {
    name: 'kill-leader',
    does: 'kill -9 of the leader',
    async run({ cluster, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await leader.killNode()
    },
  },
  {
    name: 'kill-follower',
    does: 'kill -9 of another node',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(await cluster.followers())
      markStart()
      await machine.killNode()
    },
  },
  {
    name: 'kill-all',
    does: 'kill -9 of all nodes and databases at once',
    async run({ cluster, markStart }) {
      markStart()
      await Promise.all(cluster.machines.flatMap((machine) => [machine.killNode(), machine.killPostgres()]))
    },
  },
  {
    name: 'kill-postgres',
    does: "kill -9 of the leader's Postgres",
    async run({ cluster, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await leader.killPostgres()
    },
  },
  {
    name: 'pause-leader',
    does: 'the leader is paused for 0.1 to 20 s',
    async run({ cluster, random, markStart }) {
      const leader = await cluster.leader()
      markStart()
      leader.signal('SIGSTOP')
      await sleep(random.logUniform(100, 20_000))
      leader.signal('SIGCONT')
    },
  },
]
