/**
 * The conformance suite for every loglet, whether it is a protocol core in its runtime or an external sequencer. The
 * declared capabilities decide which cases apply.
 */
import { bytesEqual, seededIntegers, type Bytes } from '@synod/codec'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { afterEach, describe, expect, it } from 'vitest'
import { noopEntry } from '../entries/entry-codec.ts'
import type { Index } from '../slot.ts'
import { largeEntries } from './large-entries.ts'
import { LogletCluster, type CreateLoglet } from './loglet-cluster.ts'

export { LogletCluster, type ClusterNode, type CreateLoglet } from './loglet-cluster.ts'

export interface LogletConformanceOptions {
  /** Called for every cluster of the suite. */
  readonly create: CreateLoglet
  /** The sizes of the clusters. Default: 1, 3 and 5. */
  readonly sizes?: readonly number[]
}

export function logletConformance({ create, sizes = [1, 3, 5] }: LogletConformanceOptions): void {
  const declared = create(new VirtualScheduler())
  describe(`${declared.name} (${declared.mode}) as a loglet`, () => {
    let cluster: LogletCluster
    const open = async (size = 3, seed = 1): Promise<LogletCluster> => {
      cluster = new LogletCluster(create, size, seed)
      await cluster.start()
      await cluster.ready()
      return cluster
    }
    afterEach(async () => {
      const failures = [...cluster.nodes.values()].flatMap((node) => node.failures)
      await cluster.close()
      expect(failures).toEqual([])
    })

    it.each(sizes)('decides every offer once and in one order on %i nodes', async (size) => {
      await open(size)
      for (let at = 0; at < 20; at++) await cluster.decide(member(at % size), numberedEntry(at))
      await everywhere(20)
      for (const node of cluster.nodes.values()) expect(texts(node.delivered)).toEqual(firstTexts(20))
    })

    it('decides simultaneous offers at every node', async () => {
      await open()
      await Promise.all(firstTexts(60).map((at) => decideConcurrently(Number(at))))
      await everywhere(60)
      const first = cluster.node('n1').delivered
      expect(texts(first).toSorted()).toEqual(firstTexts(60).toSorted())
      expectOneOrder()
    })

    it('delivers indexes from 1 without gaps', async () => {
      await open()
      for (let at = 0; at < 10; at++) await cluster.decide('n2', numberedEntry(at))
      await everywhere(10)
      for (const { delivered } of cluster.nodes.values())
        expect(delivered.map(({ index }) => index)).toEqual(delivered.map((_, at) => at + 1))
    })

    it('has a leader if it declares one', async () => {
      await open()
      const leaders = new Set([...cluster.nodes.values()].map(({ loglet }) => loglet.status().leader))
      if (declared.capabilities.leader) {
        expect(leaders.size).toBe(1)
        expect(cluster.members).toContain([...leaders][0])
      } else {
        expect([...leaders]).toEqual([undefined])
      }
    })

    it('continues without a minority, which catches up when it is back', async () => {
      await open()
      await cluster.decide('n1', numberedEntry(0))
      const down = mostMissed()
      const up = cluster.members.filter((id) => id !== down)
      await cluster.crash(down)
      for (let at = 1; at < 40; at++) await cluster.decide(up[at % 2] ?? 'n1', numberedEntry(at))
      await cluster.startNode(down)
      await everywhere(40)
      expectOneOrder()
    })

    it('keeps decided entries through a crash of all nodes', async () => {
      await open()
      for (let at = 0; at < 20; at++) await cluster.decide(member(at % 3), numberedEntry(at))
      for (const id of cluster.members) await cluster.crash(id)
      await cluster.start()
      await cluster.ready()
      await cluster.decide('n1', numberedEntry(20))
      await everywhere(21)
      for (const { delivered } of cluster.nodes.values()) expect(texts(delivered)).toEqual(firstTexts(21))
    })

    it('keeps decided entries when the nodes crash one after the other', async () => {
      await open()
      for (let round = 0; round < 9; round++) {
        await cluster.decide(member(round % 3), numberedEntry(round))
        await cluster.crash(member(round % 3))
        await cluster.startNode(member(round % 3))
        await cluster.ready()
      }
      await everywhere(9)
      for (const { delivered } of cluster.nodes.values()) expect([...new Set(texts(delivered))]).toEqual(firstTexts(9))
    })

    it('a barrier at any node covers everything that was decided before it', async () => {
      await open()
      for (let at = 0; at < 12; at++) {
        await cluster.decide(member(at % 3), numberedEntry(at))
        await cluster.until(() => [...cluster.nodes.values()].some((node) => indexOf(node.delivered, `${at}`) > 0))
        const decided = Math.max(...[...cluster.nodes.values()].map((node) => indexOf(node.delivered, `${at}`)))
        expect(await barrier(member((at + 1) % 3))).toBeGreaterThanOrEqual(decided)
      }
    })

    it('agrees even if the network loses, duplicates, delays and reorders frames', async () => {
      await open(3, 7)
      cluster.network.faults.set({}, { lossRate: 0.15, duplicateRate: 0.3, delayMsMax: 40, stragglerRate: 0.02, stragglerMsMax: 3000 })
      await Promise.all(firstTexts(30).map((at) => decideConcurrently(Number(at))))
      cluster.network.faults.heal()
      await everywhere(30)
      expectOneOrder()
    })

    it('agrees despite one-way cuts', async () => {
      await open()
      const leader = leaderOr('n1')
      const [left, right] = cluster.members.filter((id) => id !== leader)
      if (left === undefined || right === undefined) throw new Error('this case needs three members')
      cluster.network.faults.cut(leader, left)
      await cluster.decide(right, numberedEntry(0))
      cluster.network.faults.heal()
      cluster.network.faults.cut(left, leader)
      await cluster.decide(leader, numberedEntry(1))
      cluster.network.faults.heal()
      await everywhere(2)
      expectOneOrder()
    })

    it('decides an entry that is larger than a frame of the transport', async () => {
      await open()
      const large = new Uint8Array(9 * 1024 * 1024).fill(7)
      await cluster.decide('n2', large)
      await cluster.until(() =>
        [...cluster.nodes.values()].every(({ delivered }) => delivered.some(({ entry }) => bytesEqual(entry, large))),
      )
    })

    it('survives malformed frames', async () => {
      await open()
      const attacker = cluster.node('n3').transport
      for (let at = 0; at < 2000; at++) attacker.send('n1', noise(at))
      await cluster.decide('n1', numberedEntry(0))
      await everywhere(1)
    })

    it('hands over the leadership', async () => {
      await open()
      if (!declared.capabilities.leader || declared.capabilities.fixedLeader) {
        await cluster.wait(cluster.node('n1').loglet.stepDown())
      } else {
        const leader = leaderOr('n1')
        await cluster.wait(cluster.node(leader).loglet.stepDown())
        await cluster.until(() =>
          [...cluster.nodes.values()].every(({ loglet }) => loglet.status().leader !== undefined && loglet.status().leader !== leader),
        )
      }
      await cluster.decide('n1', numberedEntry(0))
    })

    it('ends delivery at close, and refuses offers afterwards', async () => {
      await open()
      const { loglet, delivery } = cluster.node('n1')
      await cluster.wait(loglet.close())
      await cluster.wait(delivery)
      await cluster.wait(loglet.close())
      expect(await loglet.offer(numberedEntry(0))).toBe('refused')
      await expect(loglet.barrier()).rejects.toMatchObject({ code: 'closed' })
    })

    /**
     * Cases for loglets that need a quorum of the nodes. They do not apply to a loglet with `external` durability,
     * whose nodes may continue even if they cannot reach each other.
     */
    const quorumCases = (): void => {
      it('decides nothing without a quorum, and continues when there is one again', async () => {
        await open()
        await cluster.decide('n1', numberedEntry(0))
        await cluster.crash('n2')
        await cluster.crash('n3')
        const offer = cluster.node('n1').loglet.offer(numberedEntry(1))
        await cluster.scheduler.run(5000)
        expect(cluster.node('n1').loglet.status().available).toBe(false)
        expect(texts(cluster.node('n1').delivered)).toEqual(['0'])
        await cluster.startNode('n2')
        await cluster.ready()
        await cluster.wait(offer)
        await cluster.decide('n1', numberedEntry(2))
        await cluster.until(() => texts(cluster.node('n2').delivered).includes('2'))
        expectOneOrder()
      })

      it('refuses or abandons an offer that it cannot decide', async () => {
        await open()
        cluster.network.faults.isolate('n1')
        await cluster.scheduler.run(5000)
        expect(['refused', 'abandoned']).toContain(await cluster.wait(cluster.node('n1').loglet.offer(numberedEntry(1))))
        cluster.network.faults.heal()
        await cluster.ready()
        await cluster.decide('n1', numberedEntry(2))
      })

      it('finds a possibly chosen entry after losing a majority, even if a survivor was offered other entries', async () => {
        await open(5)
        await cluster.decide('n1', numberedEntry(0))
        const cut = mostMissed()
        cluster.network.faults.isolate(cut)
        for (const at of [1, 2, 3]) void cluster.node(cut).loglet.offer(numberedEntry(at))
        const others = cluster.members.filter((id) => id !== cut)
        await cluster.decide(others[0]!, numberedEntry(4))
        for (const id of cluster.members) await cluster.crash(id)
        const withIt: string[] = []
        for (const id of others) if (texts(await cluster.survivingLog([id])).includes('4')) withIt.push(id)
        expect(withIt.length).toBeGreaterThanOrEqual(2)
        for (const id of withIt) expect(texts(await cluster.survivingLog([cut, id]))).toContain('4')
      })

      it('a node that is cut off does not confirm a barrier', async () => {
        await open()
        await cluster.decide('n1', numberedEntry(0))
        const cut = mostMissed()
        cluster.network.faults.isolate(cut)
        const late = cluster.node(cut).loglet.barrier()
        let confirmed = false
        late.then(
          () => (confirmed = true),
          () => undefined,
        )
        const other = cluster.members.find((id) => id !== cut) ?? 'n2'
        await cluster.decide(other, numberedEntry(1))
        await cluster.scheduler.run(3000)
        expect(confirmed).toBe(false)
        cluster.network.faults.heal()
        await cluster.ready()
        expect(await barrier(cut)).toBeGreaterThanOrEqual(indexOf(cluster.node(other).delivered, '1'))
      })
    }
    if (declared.capabilities.durability === 'quorumDisk') quorumCases()

    /**
     * Cases for a protocol whose leader cannot be replaced. Such a protocol may stop while the leader is down, but must
     * not lose anything.
     */
    const fixedLeaderCases = (): void => {
      it('is unavailable while its leader is down, and continues without losing anything when it is back', async () => {
        await open()
        const leader = leaderOr('n1')
        const others = cluster.members.filter((id) => id !== leader)
        for (let at = 0; at < 20; at++) await cluster.decide(member(at % 3), numberedEntry(at))
        // These offers are in flight when the leader crashes. They may be decided before the crash, after the leader
        // restarts, or never.
        const late = others.map((id) => cluster.node(id).loglet.offer(numberedEntry(20)))
        await cluster.crash(leader)
        for (const offer of late) expect(await cluster.wait(offer)).toBe('abandoned')
        await cluster.until(() => others.every((id) => !cluster.node(id).loglet.status().available))
        for (const id of others) expect(await cluster.wait(cluster.node(id).loglet.offer(numberedEntry(21)))).not.toBe('offered')
        await cluster.startNode(leader)
        await cluster.ready()
        expect([...cluster.nodes.values()].map(({ loglet }) => loglet.status().leader)).toEqual(cluster.members.map(() => leader))
        await cluster.decide('n2', numberedEntry(22))
        await cluster.until(() => [...cluster.nodes.values()].every(({ delivered }) => texts(delivered).includes('22')))
        for (const { delivered } of cluster.nodes.values()) expect(texts(delivered).slice(0, 20)).toEqual(firstTexts(20))
        expectOneOrder()
      })
    }
    if (declared.capabilities.fixedLeader) fixedLeaderCases()
    largeEntries(create, declared.capabilities)

    const member = (at: number): string => `n${at + 1}`

    /**
     * Returns the leader, or the node `otherwise` if there is no leader. The leader is preferred because faults have
     * the greatest effect there.
     */
    const leaderOr = (otherwise: string): string => {
      for (const { loglet } of cluster.nodes.values()) {
        const { leader } = loglet.status()
        if (leader !== undefined) return leader
      }
      return otherwise
    }

    /**
     * Returns the node whose failure causes the most disruption that the cluster can still survive. This is the leader,
     * unless the leader cannot be replaced.
     */
    const mostMissed = (): string => {
      const leader = leaderOr('n1')
      if (!declared.capabilities.fixedLeader) return leader
      return cluster.members.find((id) => id !== leader) ?? leader
    }

    const barrier = async (id: string): Promise<Index> => {
      for (let tries = 0; tries < 100; tries++) {
        try {
          return await cluster.wait(cluster.node(id).loglet.barrier())
        } catch {
          // There was no quorum for a moment. A real caller would try again, too.
          await cluster.scheduler.run(50)
        }
      }
      throw new Error(`no barrier at ${id}`)
    }

    /** Keeps offering an entry until it is decided. Several calls may run at the same time. */
    const decideConcurrently = async (at: number): Promise<void> => {
      for (;;) {
        const outcome = await cluster.wait(cluster.node(member(at % 3)).loglet.offer(numberedEntry(at)))
        if (outcome === 'offered') return
        if ([...cluster.nodes.values()].some(({ delivered }) => texts(delivered).includes(`${at}`))) return
        await cluster.scheduler.run(60)
      }
    }

    /**
     * Waits until every live node has delivered entries 0 to count - 1. Duplicates are ignored, because an entry whose
     * offer was abandoned is offered again, and both offers may be decided.
     */
    const everywhere = (count: number): Promise<void> =>
      cluster.until(() => [...cluster.nodes.values()].every(({ delivered }) => new Set(texts(delivered)).size >= count))

    const expectOneOrder = (): void => {
      const logs = [...cluster.nodes.values()].map(({ delivered }) => delivered)
      const longest = logs.toSorted((left, right) => right.length - left.length)[0] ?? []
      for (const log of logs)
        for (const [at, { entry }] of log.entries()) expect(bytesEqual(entry, longest[at]?.entry ?? new Uint8Array())).toBe(true)
    }
  })
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

function numberedEntry(at: number): Bytes {
  return encoder.encode(`${at}`)
}

function texts(delivered: readonly { readonly entry: Bytes }[]): string[] {
  return delivered.filter(({ entry }) => !bytesEqual(entry, noopEntry)).map(({ entry }) => decoder.decode(entry))
}

function indexOf(delivered: readonly { readonly index: Index; readonly entry: Bytes }[], text: string): Index {
  return delivered.find(({ entry }) => decoder.decode(entry) === text)?.index ?? 0
}

function firstTexts(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at}`)
}

/** Returns bytes that look random but depend only on the seed. */
function noise(seed: number): Bytes {
  const random = seededIntegers(seed)
  return Uint8Array.from({ length: (seed * 37) % 300 }, () => random(256))
}
