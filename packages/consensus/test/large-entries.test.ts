/**
 * Tests how large entries are sent. The tests use a protocol core that sends every offer to the peers, and sends a
 * heartbeat at every tick.
 */
import { hash } from 'node:crypto'
import { bytes, ByteWriter, messages, u53, type Bytes } from '@synod/codec'
import { hostProtocol, majority, type Effect, type Protocol } from '@synod/consensus'
import { Outbox, recoverWindow, SlotWindow, startOutbox } from '@synod/consensus/core-parts'
import { logIdentity, longestStore, type Configuration, type Loglet } from '@synod/log'
import { PeerNetwork } from '@synod/log/loglet-parts'
import { memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { describe, expect, it, vi } from 'vitest'

type Message = { readonly kind: 'beat'; readonly at: number } | { readonly kind: 'entry'; readonly entry: Bytes }

const members = ['n1', 'n2', 'n3']
const codec = messages<Message>('test', { beat: { at: u53 }, entry: { entry: bytes } })
const wantChannel = 4
const partChannel = 5
const takeChannel = 6
const large = new Uint8Array(8 * 1024 * 1024).map((_, at) => at % 251)

class Rig {
  readonly scheduler = new VirtualScheduler()
  readonly network = memoryNetwork({ scheduler: this.scheduler })
  readonly beatsLateMs: number[] = []
  readonly entries: Bytes[] = []
  readonly peers = new Map<string, PeerNetwork>()

  open(self: string, times = 1): Loglet {
    const configuration: Configuration = {
      cluster: '11'.repeat(16),
      epoch: 1,
      protocol: 'test',
      protocolOptions: '{}',
      voters: members.map((node) => ({ node, incarnation: '00'.repeat(16) })),
    }
    const common = {
      transport: this.network.transport(self, members),
      self,
      incarnation: '00'.repeat(16),
      boot: 1,
      nonce: 1,
      configuration,
    }
    const identity = logIdentity(configuration)
    const network = new PeerNetwork({ ...common, identity, assemblyBytesMax: 64 * 2 ** 20 })
    this.peers.set(self, network)
    const send = (message: Message): Effect<Message> => ({ kind: 'send', to: ['n2'], message, reveals: 'nothing' })
    const core: Protocol<Message> = {
      step: (input) => {
        if (input.kind === 'message') this.#onMessage(input.message)
        if (self !== 'n1') return []
        if (input.kind === 'tick') return [send({ kind: 'beat', at: Math.round(input.now) })]
        return input.kind === 'offer' ? Array.from({ length: times }, () => send({ kind: 'entry', entry: input.entry })) : []
      },
      fork: () => core,
      digest: () => '',
      decidedHigh: 0,
      codec,
    }
    const capabilities = { leader: false, durability: 'quorumDisk' } as const
    return hostProtocol({ name: 'test', mode: 'test', capabilities, quorums: majority, survivors: longestStore, open: () => core }).open({
      self,
      configuration,
      store: memoryLogStore(),
      boot: 1,
      recovered: { epoch: 1, meta: new Map(), decidedThrough: 0, window: [] },
      network,
      scheduler: this.scheduler,
      seed: 1,
      onFailure: (error) => {
        throw error
      },
    })
  }

  #onMessage(message: Message): void {
    if (message.kind === 'beat') this.beatsLateMs.push(this.scheduler.now() - message.at)
    else this.entries.push(message.entry)
  }
}

const isLarge = (entry: Bytes | undefined): boolean => entry !== undefined && Buffer.compare(entry, large) === 0

describe('a large entry', () => {
  it('crosses a link only once, however often messages refer to it, and does not block heartbeats', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1', 3), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({}, { bytesPerSecond: 5_000_000 })
    // The same entry is offered twice. Both offers reach the core when all peers have the entry.
    for (let times = 0; times < 2; times++) void n1.offer(large)
    expect(await rig.scheduler.runUntil(() => rig.entries.length === 6, 10_000)).toBe(true)
    expect(rig.entries.every(isLarge)).toBe(true)
    expect(rig.beatsLateMs.length).toBeGreaterThan(40)
    expect(Math.max(...rig.beatsLateMs)).toBeLessThan(300)
    // Each part of the entry was sent once to each of the two peers.
    expect(n1.counters()['entryPartsSent']).toBe((2 * large.length) / (128 * 1024))
  })

  it('shares a slow link with other large entries, so that no part is sent twice and heartbeats get through', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2')]
    rig.network.faults.set({}, { bytesPerSecond: 1_400_000 })
    const length = 1.25 * 1024 * 1024
    for (let at = 0; at < 4; at++) void n1.offer(large.subarray(at, at + length))
    expect(await rig.scheduler.runUntil(() => rig.entries.length === 4, 5_000)).toBe(true)
    expect(rig.beatsLateMs.length).toBeGreaterThan(40)
    expect(Math.max(...rig.beatsLateMs)).toBeLessThan(800)
    expect(n1.counters()['entryPartsSent']).toBe((4 * length) / (128 * 1024))
  })

  it('waits for a slower peer, so that the peer does not fall further behind with each entry', async () => {
    const rig = new Rig()
    const [n1, , n3] = [rig.open('n1'), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({ to: 'n3' }, { bytesPerSecond: 4_000_000 })
    void n1.offer(large)
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 5_000)).toBe(true)
    expect(n3.counters()['entriesFetchedApart']).toBe(1)
  })

  it('waits for a slower peer even if the last part is short', async () => {
    const rig = new Rig()
    const [n1, , n3] = [rig.open('n1'), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({ to: 'n3' }, { bytesPerSecond: 2_200_000 })
    void n1.offer(large.subarray(0, 16 * 128 * 1024 + 100))
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 5_000)).toBe(true)
    expect(n3.counters()['entriesFetchedApart']).toBe(1)
  })

  it('does not wait for a peer that keeps requesting a few bytes, once a majority has the entry', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({ to: 'n3' }, { cut: true })
    const want = new ByteWriter()
      .raw(hash('sha256', large, 'buffer'))
      .u32(0)
      .u32(2048)
      .finish()
    void n1.offer(large)
    for (let times = 0; times < 10; times++) {
      await rig.scheduler.run(100)
      rig.peers.get('n3')!.send('n1', wantChannel, want)
    }
    expect(rig.entries.length).toBe(1)
  })

  it('crosses a link only once, even if a single part takes seconds', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2')]
    rig.network.faults.set({}, { bytesPerSecond: 50_000 })
    void n1.offer(large.subarray(0, 9 * 128 * 1024))
    // The link needs 24 s for one copy.
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 30_000)).toBe(true)
    expect(n1.counters()['entryPartsSent']).toBe(9)
  })

  it('is soon requested again if all requested parts are lost', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2')]
    const network = rig.peers.get('n1')!
    const send = network.send.bind(network)
    let lost = 0
    vi.spyOn(network, 'send').mockImplementation((...frame) => (frame[1] === partChannel && lost++ < 4 ? undefined : send(...frame)))
    void n1.offer(large.subarray(0, 9 * 128 * 1024))
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 700)).toBe(true)
    expect(n1.counters()['entryPartsSent']).toBe(9 + 4)
  })

  it('arrives over a network that loses and duplicates frames', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({}, { lossRate: 0.1, duplicateRate: 0.3, delayMsMax: 20 })
    rig.network.faults.set({ to: 'n3' }, { cut: true })
    // The message that refers to the entry may be lost, so a protocol sends it again.
    for (let times = 0; times < 20 && rig.entries.length === 0; times++) {
      void n1.offer(large)
      await rig.scheduler.runUntil(() => rig.entries.length > 0, 30_000)
    }
    expect(isLarge(rig.entries[0])).toBe(true)
  })

  it('is not slowed down for long by lost parts, even while other parts keep arriving', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2')]
    rig.network.faults.set({}, { delayMsMin: 50, delayMsMax: 50 })
    const network = rig.peers.get('n1')!
    const send = network.send.bind(network)
    let lost = 0
    vi.spyOn(network, 'send').mockImplementation((...frame) => (frame[1] === partChannel && lost++ < 3 ? undefined : send(...frame)))
    void n1.offer(large)
    // Four parts are requested at a time. If the three lost parts still counted towards that limit, the remaining parts
    // would be fetched one by one, which would take 6 s.
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 4_000)).toBe(true)
    expect(n1.counters()['entryPartsSent']).toBe(large.length / (128 * 1024) + 3)
  })

  it('is only accepted if it is the entry that was announced', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2'), rig.open('n3')]
    rig.network.faults.set({ from: 'n1' }, { bytesPerSecond: 5_000_000 })
    void n1.offer(large)
    await rig.scheduler.run(10)
    const forged = new ByteWriter()
      .raw(hash('sha256', large, 'buffer'))
      .u32(0)
      .raw(new Uint8Array(128 * 1024))
    rig.peers.get('n3')?.send('n2', partChannel, forged.finish())
    void n1.offer(large)
    expect(await rig.scheduler.runUntil(() => rig.entries.length > 0, 20_000)).toBe(true)
    expect(rig.entries.every(isLarge)).toBe(true)
  })

  it('is ignored if its announcement says that it is empty', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1'), rig.open('n2')]
    rig.peers.get('n2')!.send('n1', takeChannel, new ByteWriter().raw(new Uint8Array(32)).u32(0).finish())
    await rig.scheduler.run(1_000)
    expect(n1.counters()['entriesOnTheirWay']).toBe(0)
    expect(rig.beatsLateMs.length).toBeGreaterThan(40)
  })
})

describe('a medium entry', () => {
  it('stays in its message, except for a while after an entry had to be sent again', async () => {
    const rig = new Rig()
    const [n1] = [rig.open('n1', 2), rig.open('n2')]
    const [first, second, third] = [0, 1, 2].map((at) => large.subarray(at, at + 100_000))
    const partsAfter = async (entry: Bytes, ms: number): Promise<number | undefined> => {
      void n1.offer(entry)
      await rig.scheduler.run(ms)
      return n1.counters()['entryPartsSent']
    }
    // The core sends each entry twice at once, which says nothing about the link.
    expect(await partsAfter(first!, 400)).toBe(0)
    expect(await partsAfter(first!, 400)).toBe(1)
    expect(await partsAfter(second!, 10_000)).toBe(2)
    expect(await partsAfter(third!, 400)).toBe(2)
    expect(rig.entries.map((entry) => entry[0])).toEqual([0, 0, 0, 0, 1, 1, 2, 2])
  })
})

describe('an entry that the core sends many times at once', () => {
  it.each([
    { length: 1_000, named: 0 },
    { length: 50_000, named: 7 },
    { length: 100_000, named: 8 },
  ])('is replaced by its hash in $named of 10 messages if it has $length bytes', async ({ length, named }) => {
    const rig = new Rig()
    const [n1] = [rig.open('n1', 10), rig.open('n2')]
    void n1.offer(large.subarray(0, length))
    await rig.scheduler.run(100)
    expect(rig.entries.map((entry) => entry.length)).toEqual(Array.from({ length: 10 }, () => length))
    expect(n1.counters()).toMatchObject({ entriesNamed: named, entryPartsSent: Math.min(named, 1) })
  })
})

const recovered = { epoch: 1, meta: new Map<string, Bytes>(), decidedThrough: 0, window: [] }
const options = { self: 'n1', epoch: 1, boot: 1, members, quorums: majority(members), recovered, seed: 1, noop: new Uint8Array(1) }

describe('a disk', () => {
  it.each([
    { bytes: 100, stalledAfterMs: 1_000 },
    { bytes: large.length, stalledAfterMs: 9_000 },
  ])('that writes $bytes bytes counts as stuck after $stalledAfterMs ms', ({ bytes: length, stalledAfterMs }) => {
    const clock = { now: 0 }
    const outbox = new Outbox<never>(options, startOutbox(options), clock)
    outbox.persist([{ op: 'slot', epoch: 1, index: 1, header: new Uint8Array(1), entry: new Uint8Array(length) }], 0)
    clock.now = stalledAfterMs
    expect(outbox.isStalled(1_000)).toBe(false)
    clock.now++
    expect(outbox.isStalled(1_000)).toBe(true)
  })

  it('does not write a large entry again if only its ballot has changed', () => {
    const outbox = new Outbox<never>(options, startOutbox(options), { now: 0 })
    const window = new SlotWindow(options, { heldMax: 9, heldBytesMax: 2 ** 30 }, recoverWindow(options), outbox)
    const isThere = (round: number, entry: Bytes): boolean => {
      const ballot = { round, node: 'n2', boot: 1 }
      const operation = window.put(1, { promised: ballot, accepted: ballot, decided: false, entry })
      return operation.op === 'slot' && operation.isEntryThere === true
    }
    const other = large.map((byte) => byte + 1)
    expect([isThere(1, large), isThere(2, large), isThere(3, other), isThere(4, large)]).toEqual([false, true, false, false])
  })
})
