/** Disk faults. If a fault destroys data that was already synced, it does so on only one machine at a time. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Disk } from '../machines/disk.ts'
import { copyData, damageJournal, damageWal, setBack } from '../machines/disk-damage.ts'
import { recovered, type Cluster } from '../machines/cluster.ts'
import type { Machine } from '../machines/machine.ts'
import type { Fault } from './fault.ts'

export const diskFaults: readonly Fault[] = [
  {
    name: 'power-cut',
    does: 'the leader loses power, and with it everything that it had not synced',
    needsIsolation: true,
    async run({ cluster, markStart }) {
      const leader = await cluster.leader()
      markStart()
      await cutPower(leader)
    },
  },
  {
    name: 'power-cut-all',
    does: 'all machines lose power at once',
    needsIsolation: true,
    async run({ cluster, markStart }) {
      markStart()
      await Promise.all(cluster.machines.map(cutPower))
    },
  },
  {
    name: 'damaged-wal',
    does: 'the end of the write-ahead log of one Postgres is overwritten while it is down',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(cluster.machines)
      const [end] = await machine.query(
        'select file_name as file, file_offset as offset from pg_walfile_name_offset(pg_current_wal_insert_lsn())',
      )
      markStart()
      await machine.holdDown()
      damageWal(machine.data, { file: String(end?.['file']), offset: Number(end?.['offset']) })
      machine.keep()
    },
  },
  {
    name: 'damaged-journal',
    does: 'some bytes of the journal of one node are overwritten while it is down',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(cluster.machines)
      markStart()
      await machine.holdDown()
      damageJournal(machine.data, random.unit())
      machine.keep()
    },
  },
  {
    name: 'set-back',
    does: 'one machine is restored from a copy that is 5 to 15 s old',
    async run({ cluster, random, markStart }) {
      const machine = random.pick(cluster.machines)
      await machine.holdDown()
      await copyData(machine.data)
      machine.keep()
      await serving(cluster, machine)
      await sleep(random.between(5_000, 15_000))
      markStart()
      await machine.holdDown()
      await setBack(machine.data)
      machine.keep()
    },
  },
  {
    name: 'full-disk',
    does: 'the disk of the leader is full for 15 s',
    needsIsolation: true,
    async run({ cluster, markStart }) {
      const leader = await cluster.leader()
      markStart()
      // If Postgres cannot write its write-ahead log, it crashes and recovers, and may lose flushes. `Machine` does not
      // notice such a crash, because the main process of Postgres keeps running. So set the flag here.
      leader.mayHaveLostFlushes = true
      await leader.disk.fill()
      await sleep(15_000)
      leader.disk.empty()
    },
  },
  {
    name: 'slow-disk',
    does: 'the disk of the leader does 4 to 40 writes per second for 10 s',
    needsIsolation: true,
    isPossible: () => Disk.canBeSlow,
    async run({ cluster, random, markStart }) {
      const { disk, processes } = await cluster.leader()
      markStart()
      disk.slow(Math.round(random.logUniform(4, 40)), processes)
      await sleep(10_000)
      disk.restoreSpeed()
    },
  },
]

async function cutPower(machine: Machine): Promise<void> {
  await machine.holdDown()
  await machine.disk.cutPower()
  // Remove the lock file of Postgres' data folder. The power cut may have undone the file's deletion. After a real
  // power cut, the owner of the lock would be dead, and the lock would be ignored. Here, the owner is this process,
  // which is still running, so the lock would prevent Postgres from starting.
  rmSync(join(machine.data, 'postgres.lock'), { force: true })
  machine.keep()
}

function serving(cluster: Cluster, machine: Machine): Promise<void> {
  return recovered(async () => {
    const described = await cluster.describe(machine.url)
    return described?.nodes.find(({ id }) => id === machine.id)?.state === 'serving' ? undefined : `${machine.id} is not serving`
  })
}
