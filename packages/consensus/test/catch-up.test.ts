import { logIdentity, longestStore, type Configuration, type LogStore } from '@synod/log'
import { entriesAnswerCodec, PeerNetwork } from '@synod/log/loglet-parts'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { ByteReader, ByteWriter, type Bytes } from '@synod/codec'
import { hostProtocol, majority, type Input, type Protocol } from '@synod/consensus'
import { describe, expect, it } from 'vitest'

/** The test encodes and decodes `LogExchange` frames by hand, so that it can delay and repeat answers. */
const requestChannel = 8
const replyChannel = 9
const entriesTopic = 1
const text = (body: string): Bytes => new TextEncoder().encode(body)

interface Request {
  readonly peer: string
  readonly id: number
  readonly isProbe: boolean
}

/** A node whose core only fetches and learns entries, and two peers whose messages the test sends. */
class Rig {
  readonly scheduler = new VirtualScheduler()
  readonly learned: { index: number; entry: string }[] = []
  /** The requests and probes that this node has sent. */
  readonly sent: Request[] = []
  /** The answers that this node has sent: the indexes of the entries, or the reason why it has sent none. */
  readonly served: (readonly number[] | string)[] = []
  readonly failures: Error[] = []
  readonly peers = new Map<string, PeerNetwork>()
  reclaimedThrough = 0
  emit: (core: Input<Bytes>) => readonly { kind: 'fetch'; from: number; to: number; peer?: string }[] = () => []

  async open(decidedThrough: number, hole?: number, reclaimsOldest = false): Promise<void> {
    const network = memoryNetwork({ scheduler: this.scheduler })
    const members = ['n1', 'n2', 'n3']
    const configuration: Configuration = {
      cluster: '11'.repeat(16),
      epoch: 1,
      protocol: 'none',
      protocolOptions: '{}',
      voters: members.map((node) => ({ node, incarnation: '00'.repeat(16) })),
    }
    const open = (self: string): PeerNetwork =>
      new PeerNetwork({
        transport: network.transport(self, members),
        self,
        incarnation: '00'.repeat(16),
        boot: 1,
        nonce: 1,
        identity: logIdentity(configuration),
        configuration,
        assemblyBytesMax: 1_000_000,
      })
    for (const peer of ['n2', 'n3']) {
      const link = open(peer)
      this.peers.set(peer, link)
      link.on(requestChannel, (_, body) => this.sent.push(readRequest(peer, new ByteReader(body))))
      link.on(replyChannel, (_, body) => this.served.push(readAnswer(new ByteReader(body))))
    }
    const store: LogStore = memoryLogStore(new MemoryDisk({ pieceBytes: 5 }), {
      defer: (run) => void this.scheduler.at(this.scheduler.now() + 1, run),
    })
    await store.open('n1')
    for (let index = 1; index <= decidedThrough; index++) {
      if (index === hole) continue
      const written = store.write([{ op: 'slot', epoch: 1, index, header: text('h'), entry: text(`e${index}`) }])
      await this.scheduler.run(5)
      await written
    }
    if (reclaimsOldest) {
      const decided = store.write([{ op: 'decidedThrough', epoch: 1, index: decidedThrough }])
      await this.scheduler.run(5)
      await decided
      const [oldest] = store.pieces(1, decidedThrough)
      await store.reclaim(1, oldest!, (async function* () {})())
      this.reclaimedThrough = oldest!.to
    }
    const core: Protocol<Bytes> = {
      step: (input) => {
        if (input.kind === 'learn') this.learned.push({ index: input.index, entry: new TextDecoder().decode(input.entry) })
        return this.emit(input)
      },
      fork: () => core,
      digest: () => '',
      decidedHigh: 0,
      codec: { encode: (message) => message, decode: (bytes) => bytes },
    }
    hostProtocol({
      name: 'none',
      mode: 'test',
      capabilities: { leader: false, durability: 'quorumDisk' },
      quorums: majority,
      survivors: longestStore,
      open: () => core,
    }).open({
      self: 'n1',
      configuration,
      store,
      boot: 1,
      recovered: { epoch: 1, meta: new Map(), decidedThrough, window: [] },
      network: open('n1'),
      scheduler: this.scheduler,
      seed: 1,
      onFailure: (error) => this.failures.push(error),
    })
  }

  ask(peer: string, from: number, to: number): void {
    this.peers.get(peer)?.send('n1', requestChannel, new ByteWriter().u53(1).u8(entriesTopic).u53(from).u53(to).finish())
  }

  /** Answers a request, by default the last one that `peer` has received. */
  answer(peer: string, from: number, entries: readonly string[], { id } = this.sent.findLast((sent) => sent.peer === peer)!): void {
    const answer = entriesAnswerCodec.encode(entries.map((entry, at) => ({ index: from + at, header: text('h'), entry: text(entry) })))
    // The last byte says that the answer refers to no large entries.
    this.peers.get(peer)?.send('n1', replyChannel, new ByteWriter().u53(id).u8(1).bytes(answer).u8(0).finish())
  }

  /** Makes the core ask for the entries at the first tick after `afterMs`. */
  fetch(from: number, to: number, peer: string | undefined, afterMs = 0): void {
    let told = false
    this.emit = (input) => {
      if (told || input.kind !== 'tick' || input.now < afterMs) return []
      told = true
      return [{ kind: 'fetch', from, to, ...(peer === undefined ? {} : { peer }) }]
    }
  }

  /** The peers that this node has sent requests and probes to. */
  get requests(): string[] {
    return this.sent.map(({ peer }) => peer)
  }
}

function readRequest(peer: string, reader: ByteReader): Request {
  const [id, , from, to] = [reader.u53(), reader.u8(), reader.u53(), reader.u53()]
  return { peer, id, isProbe: to < from }
}

function readAnswer(reader: ByteReader): readonly number[] | string {
  reader.u53()
  if (reader.u8() === 0) return 'refused'
  const answer = entriesAnswerCodec.decode(reader.bytes())
  return typeof answer === 'string' ? answer : answer.map(({ index }) => index)
}

describe('catch-up', () => {
  it('returns decided entries that are durable here', async () => {
    const rig = new Rig()
    await rig.open(5)
    rig.ask('n2', 2, 9)
    await rig.scheduler.run(100)
    expect(rig.served).toEqual([[2, 3, 4, 5]])
  })

  it('says that entries are reclaimed, and still returns the others', async () => {
    const rig = new Rig()
    await rig.open(8, undefined, true)
    expect(rig.reclaimedThrough).toBeGreaterThan(0)
    expect(rig.reclaimedThrough).toBeLessThan(8)
    rig.ask('n2', 1, 8)
    await rig.scheduler.run(100)
    expect(rig.served).toEqual(['reclaimed'])
    expect(rig.failures).toEqual([])
    rig.ask('n2', rig.reclaimedThrough + 1, 8)
    await rig.scheduler.run(100)
    expect(rig.served).toEqual(['reclaimed', [1, 2, 3, 4, 5, 6, 7, 8].slice(rig.reclaimedThrough)])
  })

  it('returns nothing after a gap in its own store, because the indexes would be wrong', async () => {
    const rig = new Rig()
    await rig.open(5, 3)
    rig.ask('n2', 1, 5)
    await rig.scheduler.run(100)
    expect(rig.served).toEqual(['refused'])
    expect(rig.failures).toEqual([])
  })

  it('refuses a request for index 0', async () => {
    const rig = new Rig()
    await rig.open(5)
    rig.ask('n2', 0, 5)
    await rig.scheduler.run(100)
    expect(rig.served).toEqual(['refused'])
    expect(rig.failures).toEqual([])
  })

  it('survives requests and answers that are cut short, and asks the next peer', async () => {
    const rig = new Rig()
    rig.fetch(1, 1, 'n2')
    await rig.open(0)
    await rig.scheduler.run(10)
    const request = new ByteWriter().u53(1).u8(entriesTopic).u53(1).u53(1).finish()
    for (let length = 0; length < request.length; length++) rig.peers.get('n2')?.send('n1', requestChannel, request.subarray(0, length))
    rig.peers.get('n2')?.send('n1', replyChannel, new ByteWriter().u53(rig.sent[0]!.id).u8(1).bytes(Uint8Array.of(0)).u8(0).finish())
    await rig.scheduler.run(10)
    expect(new Set(rig.served)).toEqual(new Set(['refused']))
    expect(rig.requests).toEqual(['n2', 'n3'])
    rig.answer('n3', 1, ['a'])
    await rig.scheduler.run(10)
    expect(rig.learned).toEqual([{ index: 1, entry: 'a' }])
    expect(rig.failures).toEqual([])
  })

  it('accepts a late answer after it has asked another peer', async () => {
    const rig = new Rig()
    rig.fetch(1, 2, 'n2')
    await rig.open(0)
    await rig.scheduler.run(1500)
    expect(rig.requests).toEqual(['n2', 'n3'])
    rig.answer('n2', 1, ['a', 'b'])
    await rig.scheduler.run(100)
    expect(rig.learned).toEqual([
      { index: 1, entry: 'a' },
      { index: 2, entry: 'b' },
    ])
  })

  it('first asks the peer that was heard from last, because each dead peer costs a timeout', async () => {
    const rig = new Rig()
    rig.fetch(1, 2, undefined, 200)
    await rig.open(0)
    await rig.scheduler.run(100)
    rig.ask('n3', 1, 1)
    await rig.scheduler.run(1000)
    expect(rig.requests).toEqual(['n3'])
    await rig.scheduler.run(500)
    expect(rig.requests).toEqual(['n3', 'n2'])
  })

  it('waits less for a peer that has been silent for long, and still accepts its late answer', async () => {
    const rig = new Rig()
    rig.fetch(1, 2, undefined)
    await rig.open(0)
    await rig.scheduler.run(800)
    expect(rig.requests).toEqual(['n2', 'n3'])
    // A chunk takes this long on a link of 10 KB/s.
    await rig.scheduler.run(100_000)
    rig.answer('n3', 1, ['a', 'b'])
    await rig.scheduler.run(100)
    expect(rig.learned).toHaveLength(2)
  })

  it('continues with the peer that answers, not with the one that was asked last', async () => {
    const rig = new Rig()
    rig.fetch(1, 3, 'n2')
    await rig.open(0)
    await rig.scheduler.run(1500)
    expect(rig.requests).toEqual(['n2', 'n3'])
    rig.answer('n2', 1, ['a'])
    await rig.scheduler.run(100)
    expect(rig.requests).toEqual(['n2', 'n3', 'n2'])
  })

  it('asks a peer again only when a probe shows that its answer is no longer in flight', async () => {
    const rig = new Rig()
    const sentToN2 = (): Request[] => rig.sent.filter(({ peer }) => peer === 'n2')
    const askAgain = async (): Promise<Request> => {
      await rig.scheduler.run(3000)
      const { length } = sentToN2()
      rig.fetch(1, 2, 'n2')
      await rig.scheduler.runUntil(() => sentToN2().length > length, 1000)
      return sentToN2().at(-1)!
    }
    const requestsAfterAnswerTo = async (probe: Request): Promise<number> => {
      rig.answer('n2', 1, [], probe)
      await rig.scheduler.run(1)
      return sentToN2().filter(({ isProbe }) => !isProbe).length
    }
    rig.fetch(1, 2, 'n2')
    await rig.open(0)
    const [early, first] = [await askAgain(), await askAgain()]
    expect([early.isProbe, first.isProbe]).toEqual([true, true])
    expect(await requestsAfterAnswerTo(first)).toBe(2)
    // A late answer to an earlier probe says nothing about the second request.
    const second = await askAgain()
    expect(await requestsAfterAnswerTo(early)).toBe(2)
    expect(await requestsAfterAnswerTo(second)).toBe(3)
    rig.ask('n3', 1, 0)
    await rig.scheduler.run(10)
    expect(rig.served).toEqual([[]])
  })

  it('ignores answers that begin at another index, and repeated ones', async () => {
    const rig = new Rig()
    rig.fetch(1, 4, 'n2')
    await rig.open(0)
    await rig.scheduler.run(100)
    rig.answer('n2', 3, ['c'])
    await rig.scheduler.run(10)
    expect(rig.requests).toEqual(['n2', 'n3'])
    rig.answer('n3', 1, ['a'])
    rig.answer('n3', 1, ['a'])
    await rig.scheduler.run(10)
    rig.answer('n3', 1, ['a'])
    await rig.scheduler.run(100)
    expect(rig.learned).toEqual([{ index: 1, entry: 'a' }])
  })
})
