/** Faults in which an operator changes the cluster under load, and faults that change the clocks. */
import { setTimeout as sleep } from 'node:timers/promises'
import { wipe } from '../machines/disk-damage.ts'
import { ownProgram } from '../machines/machine.ts'
import type { Fault } from './fault.ts'

const day = 86_400_000

export const operationFaults: readonly Fault[] = [
  {
    name: 'clock-jump',
    does: 'the wall clock of one node is wrong by up to a day for 10 s',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(cluster.machines)
      markStart()
      machine.setClock(Math.round(random.between(-day, day)))
      await sleep(10_000)
      machine.setClock(0)
    },
  },
  {
    name: 'rolling-upgrade',
    does: 'the nodes are stopped one after another and started with this build',
    async run({ cluster, markStart }) {
      const leader = await cluster.leader()
      markStart()
      for (const machine of [...cluster.machines.filter((other) => other !== leader), leader]) {
        machine.program = ownProgram
        await machine.killNode('SIGTERM')
        await cluster.healthy()
      }
    },
  },
  {
    name: 'switch-protocol',
    does: 'the cluster is switched to another consensus protocol, and back',
    async run({ cluster, random, markStart }) {
      const { consensus } = cluster
      const other = random.pick(['@synod/consensus-paxos', '@synod/consensus-raft'].filter((name) => name !== consensus.package))
      markStart()
      await cluster.synod('switch', '--consensus', other)
      await sleep(3_000)
      await cluster.synod('switch', '--consensus', consensus.package, '--options', JSON.stringify(consensus.options))
    },
  },
  {
    name: 'replace-member',
    does: 'one node loses everything, and "synod members replace" gives it a new store',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(await cluster.followers())
      markStart()
      await machine.holdDown()
      wipe(machine.data)
      machine.keep()
      await cluster.synod('members', 'replace', machine.id)
    },
  },
]
