/** Tests the order in which the runtime carries out effects. The test decides which effects the core returns. */
import { ByteReader, type Bytes } from '@synod/codec'
import { logIdentity, longestStore, type Configuration, type Loglet, type LogStore, type StoreOperation } from '@synod/log'
import { PeerNetwork } from '@synod/log/loglet-parts'
import { memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { hostProtocol, majority, type Effect, type Input, type Protocol, type ProtocolDefinition } from '@synod/consensus'
import { describe, expect, it } from 'vitest'

type Script = (input: Input<Bytes>) => readonly Effect<Bytes>[]

function scripted(script: Script): ProtocolDefinition<Bytes> {
  const core: Protocol<Bytes> = {
    step: script,
    fork: () => core,
    digest: () => '',
    decidedHigh: 0,
    codec: {
      encode: (message) => message,
      decode: (bytes) => {
        // A zero stands for a message without an entry.
        return new ByteReader(bytes).u8() === 0 ? new Uint8Array(0) : bytes
      },
    },
  }
  return {
    name: 'scripted',
    mode: 'test',
    capabilities: { leader: false, durability: 'quorumDisk' },
    quorums: majority,
    survivors: longestStore,
    open: () => core,
  }
}

interface Held {
  readonly operations: readonly StoreOperation[]
  readonly finish: () => void
  readonly fail: (error: Error) => void
}

class Rig {
  readonly scheduler = new VirtualScheduler()
  readonly writes: Held[] = []
  readonly heard: string[] = []
  readonly failures: Error[] = []
  readonly inputs: Input<Bytes>[] = []
  loglet: Loglet | undefined
  n2: PeerNetwork | undefined

  async open(script: Script, voters = ['n1', 'n2']): Promise<Loglet> {
    const network = memoryNetwork({ scheduler: this.scheduler })
    const configuration: Configuration = {
      cluster: '11'.repeat(16),
      epoch: 1,
      protocol: 'scripted',
      protocolOptions: '{}',
      voters: voters.map((node) => ({ node, incarnation: '00'.repeat(16) })),
    }
    const peer = (self: string): PeerNetwork =>
      new PeerNetwork({
        transport: network.transport(self, ['n1', 'n2']),
        self,
        incarnation: '00'.repeat(16),
        boot: 1,
        nonce: 1,
        identity: logIdentity(configuration),
        configuration,
        assemblyBytesMax: 1000,
      })
    this.n2 = peer('n2')
    this.n2.on(1, (_, body) => this.heard.push(new TextDecoder().decode(new ByteReader(body).bytes())))
    const memory = memoryLogStore()
    await memory.open('n1')
    const store: LogStore = {
      open: (self) => memory.open(self),
      genesis: () => memory.genesis(),
      writeGenesis: (genesis) => memory.writeGenesis(genesis),
      read: (epoch, from, to) => memory.read(epoch, from, to),
      slices: (requests) => memory.slices(requests),
      pieces: (epoch, through) => memory.pieces(epoch, through),
      reclaim: (epoch, piece, keep) => memory.reclaim(epoch, piece, keep),
      meta: (epoch) => memory.meta(epoch),
      readKept: (epoch, from, to) => memory.readKept(epoch, from, to),
      writeKept: (epoch, range, entries) => memory.writeKept(epoch, range, entries),
      repair: (epoch, slots) => memory.repair(epoch, slots),
      counters: () => memory.counters(),
      close: () => memory.close(),
      write: (operations) => new Promise((resolve, reject) => this.writes.push({ operations, finish: resolve, fail: reject })),
    }
    this.loglet = hostProtocol(
      scripted((input) => {
        this.inputs.push(input)
        return input.kind === 'tick' ? [] : script(input)
      }),
    ).open({
      self: 'n1',
      configuration,
      store,
      boot: 1,
      recovered: { epoch: 1, meta: new Map(), decidedThrough: 0, window: [] },
      network: peer('n1'),
      scheduler: this.scheduler,
      seed: 1,
      onFailure: (error) => this.failures.push(error),
    })
    return this.loglet
  }
}

const text = (body: string): Bytes => new TextEncoder().encode(body)
const persist = (token: number, index: number): Effect<Bytes> => ({
  kind: 'persist',
  token,
  operations: [{ op: 'slot', epoch: 1, index, header: text('h'), entry: text(`e${index}`) }],
})
const decide = (index: number): Effect<Bytes> => ({ kind: 'decide', index, header: text('h'), entry: text(`e${index}`) })
const send = (message: string, reveals?: 'nothing'): Effect<Bytes> => ({
  kind: 'send',
  to: ['n2'],
  message: text(message),
  ...(reveals === undefined ? {} : { reveals }),
})

describe('the runtime', () => {
  it('bug 5: sends nothing that reveals data before it is durable, and does not delay other messages', async () => {
    const rig = new Rig()
    const loglet = await rig.open((input) => (input.kind === 'offer' ? [persist(1, 1), send('accepted'), send('hello', 'nothing')] : []))
    void loglet.offer(text('x'))
    await rig.scheduler.run(500)
    expect(rig.heard).toEqual(['hello'])
    expect(rig.writes).toHaveLength(1)
    rig.writes[0]?.finish()
    await rig.scheduler.run(500)
    expect(rig.heard).toEqual(['hello', 'accepted'])
    expect(rig.inputs.filter(({ kind }) => kind === 'durable')).toEqual([{ kind: 'durable', token: 1 }])
  })

  it('reports a persist without operations as durable, and sends the messages that wait for it', async () => {
    const rig = new Rig()
    const loglet = await rig.open((input) => (input.kind === 'offer' ? [{ kind: 'persist', token: 1, operations: [] }, send('hello')] : []))
    void loglet.offer(text('x'))
    await rig.scheduler.run(500)
    for (const write of rig.writes) write.finish()
    await rig.scheduler.run(500)
    expect(rig.heard).toEqual(['hello'])
    expect(rig.inputs.filter(({ kind }) => kind === 'durable')).toEqual([{ kind: 'durable', token: 1 }])
  })

  it('counts an election once, even if the candidate reports its role again', async () => {
    const rig = new Rig()
    const roles: readonly Effect<Bytes>[] = [
      { kind: 'role', role: 'candidate', leader: 'n2', available: true },
      { kind: 'role', role: 'candidate', leader: 'n2', available: false },
      { kind: 'role', role: 'follower', leader: 'n2', available: true },
      { kind: 'role', role: 'candidate', available: false },
    ]
    const loglet = await rig.open((input) => (input.kind === 'offer' ? roles : []))
    void loglet.offer(text('x'))
    await rig.scheduler.run(100)
    expect(loglet.counters()['elections']).toBe(2)
  })

  it('combines the writes of one turn', async () => {
    const rig = new Rig()
    let token = 0
    const loglet = await rig.open((input) => (input.kind === 'offer' ? [persist(++token, token)] : []))
    for (let at = 0; at < 5; at++) void loglet.offer(text('x'))
    await rig.scheduler.run(100)
    expect(rig.writes.map(({ operations }) => operations.length)).toEqual([5])
  })

  it('delivers each decision once and in order, when its own slot is durable', async () => {
    const rig = new Rig()
    const loglet = await rig.open((input) => {
      if (input.kind === 'offer') return [persist(1, 1), persist(2, 2)]
      if (input.kind === 'barrier') return [decide(2), decide(1), decide(2), persist(3, 3), decide(3)]
      return []
    })
    const delivered: number[] = []
    void (async () => {
      for await (const batch of loglet.decided(1)) delivered.push(...batch.map(({ index }) => index))
    })()
    void loglet.offer(text('x'))
    await rig.scheduler.run(100)
    const barrier = loglet.barrier()
    barrier.catch(() => undefined)
    await rig.scheduler.run(100)
    expect(delivered).toEqual([])
    rig.writes[0]?.finish()
    await rig.scheduler.run(100)
    expect(delivered).toEqual([1, 2])
    rig.writes[1]?.finish()
    await rig.scheduler.run(100)
    expect(delivered).toEqual([1, 2, 3])
  })

  it('sends a message that may wait together with the next one to the same peer, or alone soon afterwards', async () => {
    const rig = new Rig()
    const loglet = await rig.open((input) => {
      if (input.kind === 'offer') return [{ ...send('commit', 'nothing'), mayWait: true } as Effect<Bytes>]
      return input.kind === 'barrier' ? [send('accept', 'nothing')] : []
    })
    const sent = (): readonly (number | undefined)[] => [loglet.counters()['messagesOut'], loglet.counters()['framesOut']]
    void loglet.offer(text('x'))
    await rig.scheduler.run(1)
    expect(sent()).toEqual([0, 0])
    loglet.barrier().catch(() => undefined)
    await rig.scheduler.run(0)
    expect(sent()).toEqual([2, 1])
    void loglet.offer(text('y'))
    await rig.scheduler.run(5)
    expect(sent()).toEqual([3, 2])
    await rig.scheduler.run(100)
    expect(sent()).toEqual([3, 2])
    void loglet.offer(text('z'))
    await rig.scheduler.run(0)
    expect(sent()).toEqual([3, 2])
    await loglet.close()
    expect(sent()).toEqual([4, 3])
  })

  it('lets the only voter keep leading when it is asked to step down, because no other node could take over', async () => {
    const rig = new Rig()
    const loglet = await rig.open(() => [{ kind: 'role', role: 'leader', leader: 'n1', available: true }], ['n1'])
    void loglet.offer(text('x'))
    let isDone = false
    void loglet.stepDown().then(() => (isDone = true))
    expect(await rig.scheduler.runUntil(() => isDone, 100)).toBe(true)
    expect(rig.inputs.filter(({ kind }) => kind === 'stepDown')).toEqual([])
  })

  it('takes no more entries from peers while its disk is far behind, so that a slow disk does not make the store fail', async () => {
    const rig = new Rig()
    const entry = new Uint8Array(8 * 1024 * 1024)
    let token = 0
    await rig.open((input) =>
      input.kind === 'message' && input.message.length > 0
        ? [{ kind: 'persist', token: ++token, operations: [{ op: 'slot', epoch: 1, index: token, header: text('h'), entry }] }]
        : [],
    )
    const tell = async (byte: number): Promise<void> => {
      rig.n2!.send('n1', 1, Uint8Array.of(0, 0, 0, 1, byte, 0))
      await rig.scheduler.run(10)
    }
    for (let turn = 0; turn < 70; turn++) await tell(1)
    expect(rig.writes).toHaveLength(32)
    await tell(0)
    expect(rig.inputs.filter(({ kind }) => kind === 'message')).toHaveLength(33)
    rig.writes[0]!.finish()
    await tell(1)
    expect(rig.writes).toHaveLength(33)
  })

  it('bug 6: stops after a failed write, and sends nothing more', async () => {
    const rig = new Rig()
    const loglet = await rig.open((input) => (input.kind === 'offer' ? [persist(1, 1), send('accepted')] : []))
    const offer = loglet.offer(text('x'))
    await rig.scheduler.run(100)
    rig.writes[0]?.fail(new Error('EIO'))
    await rig.scheduler.run(1000)
    expect(rig.failures.map(({ message }) => message)).toEqual(['EIO'])
    expect(await offer).toBe('abandoned')
    expect(rig.heard).toEqual([])
    expect(await loglet.offer(text('y'))).toBe('refused')
  })

  it('stops at a broken invariant, and sends nothing from that turn', async () => {
    const rig = new Rig()
    let offers = 0
    const loglet = await rig.open((input) => {
      if (input.kind !== 'offer') return []
      if (++offers === 2) throw new Error('two values at one ballot')
      return [persist(1, 1), send('hello', 'nothing')]
    })
    void loglet.offer(text('x'))
    void loglet.offer(text('y'))
    await rig.scheduler.run(1000)
    expect(rig.failures.map(({ message }) => message)).toEqual(['two values at one ballot'])
    expect(rig.heard).toEqual([])
    expect(rig.writes).toEqual([])
  })
})
