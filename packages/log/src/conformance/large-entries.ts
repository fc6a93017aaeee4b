/**
 * Cases with large entries on slow disks and slow links. These make a cluster slow, but must not stop it. In the first
 * two cases, all nodes are equally slow, so the leader must not change. In the other cases, one node fails, and the
 * cluster must continue without it.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { afterEach, describe, expect, it } from 'vitest'
import type { Capabilities } from '../loglet.ts'
import { LogletCluster, type CreateLoglet } from './loglet-cluster.ts'

const bytesPerSecond = 5_000_000
const largeBytes = 8 * 1024 * 1024
const largeCount = 2
/** This timeout is in real time, not virtual time. It is long because all nodes copy and hash the large entries. */
const timeout = 180_000

export function largeEntries(create: CreateLoglet, declared: Capabilities): void {
  describe('with disks and links of 5 MB/s', () => {
    let cluster: LogletCluster
    afterEach(async () => {
      cluster.diskRate = () => Number.POSITIVE_INFINITY
      cluster.network.faults.heal()
      const failures = [...cluster.nodes.values()].flatMap((node) => node.failures)
      await cluster.close()
      expect(failures).toEqual([])
    })

    const open = async (): Promise<void> => {
      cluster = new LogletCluster(create, 3, 1)
      await cluster.start()
      await cluster.ready()
      cluster.diskRate = () => bytesPerSecond
      cluster.network.faults.set({}, { bytesPerSecond })
    }

    const leader = (): NodeId | undefined => cluster.node('n1').loglet.status().leader
    const elections = (): number => [...cluster.nodes.values()].reduce((sum, { loglet }) => sum + (loglet.counters()['elections'] ?? 0), 0)

    /**
     * Keeps offering the entry until it is delivered or the node is down. Resolves with how long that took, in
     * milliseconds.
     */
    const append = async (id: NodeId, entry: Bytes): Promise<number> => {
      const began = cluster.scheduler.now()
      const isOpen = (): boolean => cluster.nodes.get(id)?.delivered.some((decided) => bytesEqual(decided.entry, entry)) === false
      while (isOpen()) {
        await cluster.node(id).loglet.offer(entry)
        if (isOpen()) await pause(cluster.scheduler, 25)
      }
      return cluster.scheduler.now() - began
    }

    it('decides entries of 8 MiB one after the other, together with small ones', { timeout }, async () => {
      await open()
      const [first, before] = [leader(), elections()]
      const small: Promise<number>[] = []
      let isOver = false
      const inARow = async (): Promise<void> => {
        for (let at = 0; at < largeCount; at++) await append(`n${(at % 3) + 1}`, large(at))
        isOver = true
      }
      const beside = async (): Promise<void> => {
        for (; !isOver; await pause(cluster.scheduler, 200))
          small.push(append(`n${(small.length % 3) + 1}`, Uint8Array.of(1, small.length)))
      }
      await cluster.wait(Promise.all([inARow(), beside()]), 60_000)
      const waits = await cluster.wait(Promise.all(small))
      expect(Math.max(...waits)).toBeLessThan(10_000)
      expect(cluster.node('n1').delivered.filter(({ entry }) => entry.length === largeBytes).length).toBe(largeCount)
      expect([leader(), elections()]).toEqual([first, before])
    })

    it('keeps its leader while all disks are busy', { timeout }, async () => {
      await open()
      const [first, before] = [leader(), elections()]
      cluster.diskRate = () => 0
      const waits = cluster.members.map((id, at) => append(id, Uint8Array.of(2, at)))
      await cluster.scheduler.run(5000)
      // The disks recover one after another, as real ones do.
      for (const id of cluster.members) {
        const stillBusy = cluster.members.slice(cluster.members.indexOf(id) + 1)
        cluster.diskRate = (node) => (stillBusy.includes(node) ? 0 : bytesPerSecond)
        await cluster.scheduler.run(300)
      }
      await cluster.wait(Promise.all(waits), 10_000)
      expect([leader(), elections()]).toEqual([first, before])
    })

    it('continues if a node crashes while large entries are under way', { timeout }, async () => {
      await open()
      const dies = declared.fixedLeader ? 'n2' : (leader() ?? 'n1')
      const [other = 'n3'] = cluster.members.filter((id) => id !== dies)
      void append(dies, large(0))
      const late = append(other, large(1))
      await cluster.scheduler.run(2500)
      await cluster.crash(dies)
      await cluster.wait(late, 60_000)
      await cluster.wait(append(other, Uint8Array.of(1)), 10_000)
    })

    const leaderCases = (): void => {
      it('a leader whose disk is stuck with a large entry is replaced', { timeout }, async () => {
        await open()
        const stuck = leader() ?? 'n1'
        const [other = 'n2'] = cluster.members.filter((id) => id !== stuck)
        cluster.diskRate = (id) => (id === stuck ? 0 : bytesPerSecond)
        const late = append(other, large(0))
        await cluster.until(() => [undefined, stuck].includes(cluster.node(other).loglet.status().leader) === false, 30_000)
        await cluster.wait(late, 30_000)
      })

      it('a leader whose disk is stuck is replaced on slow links too, while entries are offered', { timeout }, async () => {
        await open()
        cluster.network.faults.set({}, { bytesPerSecond, delayMsMin: 150, delayMsMax: 150 })
        const stuck = leader() ?? 'n1'
        const [other = 'n2'] = cluster.members.filter((id) => id !== stuck)
        cluster.diskRate = (id) => (id === stuck ? 0 : bytesPerSecond)
        const hasNewLeader = (): boolean => ![undefined, stuck].includes(cluster.node(other).loglet.status().leader)
        let isOver = false
        const appending = (async () => {
          for (let at = 0; !isOver; at++) await append(other, Uint8Array.of(3, at >> 8, at))
        })()
        await cluster.until(hasNewLeader, 30_000).finally(() => (isOver = true))
        await cluster.wait(appending, 30_000)
      })
    }
    if (declared.leader && declared.fixedLeader !== true) leaderCases()
  })
}

function large(at: number): Bytes {
  return new Uint8Array(largeBytes).fill(at + 1)
}
