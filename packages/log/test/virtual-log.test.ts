import { encodeEntry, firstFormats, openVirtualLog, type EntryId, type Envelope, type MachinePeers, type OrderedLog } from '@synod/log'
import { PeerNetwork } from '@synod/log/loglet-parts'
import { memoryLogStore } from '@synod/log/memory'
import { systemScheduler } from '@synod/scheduler'
import { memoryNetwork } from '@synod/transport/memory'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ListMachine } from './support/list-machine.ts'
import { emptyDisks, genesis, openNode, type NodeDisks, type TestNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

const encoder = new TextEncoder()
const open: OrderedLog<number>[] = []

afterEach(async () => {
  for (const log of open.splice(0)) await log.close()
})

async function start(sequencer: Sequencer, disks: NodeDisks, options: Parameters<typeof openNode>[2] = {}): Promise<TestNode> {
  const node = await openNode(sequencer, disks, options)
  open.push(node.log)
  return node
}

function command(text: string): Envelope {
  return { version: 1, principal: '', body: encoder.encode(text), blobs: [] }
}

/** Returns an encoded entry, as if `node` had proposed it. */
function entry(node: string, boot: number, number: number, nonce = 0): Uint8Array {
  const id: EntryId = { node, boot, nonce, number }
  return encodeEntry({ kind: 'commands', id, commands: [command(`${node} ${boot}/${number}`)] })
}

describe('the log', () => {
  it('answers a command once it is applied, in order', async () => {
    const { log, machine } = await start(new Sequencer(), emptyDisks())
    const outcomes = await Promise.all(['a', 'b', 'c'].map((text) => log.propose(command(text))))
    expect(outcomes.map((outcome) => outcome.kind === 'answered' && outcome.output)).toEqual([1, 2, 3])
    expect(machine.list).toEqual(['a', 'b', 'c'])
  })

  it('combines all commands of one turn of the event loop in one slot', async () => {
    const sequencer = new Sequencer()
    const { log } = await start(sequencer, emptyDisks())
    await Promise.all(Array.from({ length: 100 }, (_, at) => log.propose(command(`${at}`))))
    expect(sequencer.entries).toHaveLength(1)
  })

  it('begins a new slot before 1,024 blobs are exceeded, and gives a larger command its own slot', async () => {
    const { log } = await start(new Sequencer(), emptyDisks())
    const propose = (length: number) => log.propose({ ...command('a'), blobs: Array.from({ length }, () => Uint8Array.of(1)) })
    expect(await Promise.all([512, 512, 1, 4096, 1].map(propose))).toMatchObject([1, 1, 2, 3, 4].map((slot) => ({ slot })))
  })

  it.each(['refused', 'abandoned', 'abandonedButDecided', 'abandonedAndDecidedLate'] as const)(
    'offers an entry again after the outcome %s, and executes it once',
    async (outcome) => {
      const sequencer = new Sequencer()
      const { log, machine } = await start(sequencer, emptyDisks())
      sequencer.outcomes.push(outcome, outcome)
      expect(await log.propose(command('a'))).toMatchObject({ kind: 'answered', output: 1 })
      await log.propose(command('b'))
      expect(machine.list).toEqual(['a', 'b'])
    },
  )

  it('answers `never` only if the command has not left the node, and `unknown` once it has', async () => {
    const sequencer = new Sequencer()
    const { log, machine } = await start(sequencer, emptyDisks())
    sequencer.outcomes.push(...Array.from({ length: 1000 }, () => 'refused' as const))
    const stays = log.propose(command('stays'))
    expect(await log.propose(command('leaves'), { signal: AbortSignal.timeout(100) })).toEqual({ kind: 'never', why: 'notServing' })
    sequencer.outcomes.length = 0
    // The two commands shared an entry at first. The aborted command has been removed from that entry.
    expect(await stays).toMatchObject({ kind: 'answered', output: 1 })
    expect(machine.list).toEqual(['stays'])
    sequencer.outcomes.push(...Array.from({ length: 1000 }, () => 'abandoned' as const))
    expect(await log.propose(command('unsure'), { signal: AbortSignal.timeout(100) })).toEqual({ kind: 'unknown', why: 'timeout' })
    sequencer.outcomes.length = 0
    expect(await log.propose(command('goes on'))).toMatchObject({ kind: 'answered', output: 2 })
  })

  it('answers `never` if its entry was not executed because a later process of the node has proposed', async () => {
    const sequencer = new Sequencer()
    const { log, machine } = await start(sequencer, emptyDisks())
    await log.propose(command('a'))
    sequencer.decide(entry('n1', 99, 1))
    expect(await log.propose(command('b'))).toEqual({ kind: 'never', why: 'notServing' })
    expect(machine.list).toEqual(['a', 'n1 99/1'])
  })

  it('does not confuse its entries with those of an earlier process with the same boot number', async () => {
    const sequencer = new Sequencer()
    const { log, machine } = await start(sequencer, emptyDisks())
    sequencer.outcomes.push('abandoned')
    const proposed = log.propose(command('mine'))
    while (sequencer.outcomes.length > 0) await new Promise((run) => setImmediate(run))
    sequencer.decide(entry('n1', 1, 1))
    expect(await proposed).toEqual({ kind: 'never', why: 'notServing' })
    expect(machine.list).toEqual(['n1 1/1'])
  })

  it('refuses commands as busy if too many are waiting or the machine says so, and as too large if they do not fit into a slot', async () => {
    const sequencer = new Sequencer()
    const { log, machine } = await start(sequencer, emptyDisks(), { limits: { pendingCommandsMax: 10, batchBytesMax: 1000 } })
    const outcomes = await Promise.all(Array.from({ length: 20 }, (_, at) => log.propose(command(`${at}`))))
    expect(outcomes.filter((outcome) => outcome.kind === 'never' && outcome.why === 'busy')).toHaveLength(10)
    machine.isAccepting = false
    expect(await log.propose(command('refused'))).toEqual({ kind: 'never', why: 'busy' })
    machine.isAccepting = true
    expect(await log.propose(command('x'.repeat(2000)))).toEqual({ kind: 'never', why: 'tooLarge' })
    expect(await log.propose(command('b'))).toMatchObject({ kind: 'answered' })
  })

  it('makes a read wait for a barrier that was requested after the read arrived, not for one in progress', async () => {
    const sequencer = new Sequencer()
    const { log } = await start(sequencer, emptyDisks())
    const { promise, resolve } = Promise.withResolvers<void>()
    sequencer.barriersAnswered = promise
    const early = log.read()
    while (log.counters()['barriers'] !== 1) await new Promise((run) => setImmediate(run))
    expect(await log.propose(command('a'))).toMatchObject({ slot: 1 })
    const late = log.read()
    resolve()
    expect(await Promise.all([early, late])).toEqual([0, 1])
  })

  it('keeps its own counters if the loglet has counters with the same names', async () => {
    const sequencer = new Sequencer()
    const { log } = await start(sequencer, emptyDisks())
    const own = log.counters()
    sequencer.counters = Object.fromEntries([...Object.keys(own), 'other'].map((name) => [name, -1]))
    expect(log.counters()).toEqual({ ...own, other: -1 })
  })

  it('reports at once that it is not serving if there is no quorum', async () => {
    const sequencer = new Sequencer()
    sequencer.available = false
    const { log } = await start(sequencer, emptyDisks())
    expect(await log.propose(command('a'))).toEqual({ kind: 'never', why: 'notServing' })
    await expect(log.read()).rejects.toMatchObject({ code: 'unavailable' })
    expect(log.status().state).toBe('unavailable')
  })

  it('has the same state after a crash, whatever was flushed and saved before', async () => {
    const sequencer = new Sequencer()
    const disks = emptyDisks()
    let hash = ''
    let proposed = 0
    for (let life = 0; life < 12; life++) {
      const { log, machine } = await openNode(sequencer, disks, { limits: { saveSlotsMax: 5 } })
      await log.read()
      if (life > 0) expect(log.status().hash).toBe(hash)
      for (let count = 0; count < 7; count++) {
        proposed++
        expect(await log.propose(command(`${proposed}`))).toMatchObject({ kind: 'answered', output: proposed })
        // The entry is decided again, now or after the crash.
        if (count % 3 === 0) sequencer.late.push(sequencer.entries.at(-1)!)
        if ((life + count) % 4 === 0) machine.flush()
      }
      await log.read()
      expect(machine.list).toEqual(Array.from({ length: proposed }, (_, at) => `${at + 1}`))
      hash = log.status().hash
      // The node is killed, and loses what was not flushed or not durable.
      disks.log.crash()
      const list = { ...disks.list, list: [...disks.list.list] }
      await log.close().catch(() => undefined)
      Object.assign(disks.list, list)
    }
    expect(proposed).toBe(84)
  })

  it('continues where it was after a clean shutdown', async () => {
    const sequencer = new Sequencer()
    const disks = emptyDisks()
    const first = await openNode(sequencer, disks)
    await first.log.propose(command('a'))
    const { hash } = first.log.status()
    await first.log.close()
    const second = await start(sequencer, disks)
    expect(second.log.status()).toMatchObject({ hash, applied: 1 })
    expect(await second.log.propose(command('b'))).toMatchObject({ kind: 'answered', output: 2 })
  })

  it('closes its store, even if it cannot save its state', async () => {
    const { log, store } = await openNode(new Sequencer(), emptyDisks())
    await log.propose(command('a'))
    vi.spyOn(store, 'write').mockRejectedValue(new Error('the disk is full'))
    const close = vi.spyOn(store, 'close')
    await expect(log.close()).rejects.toThrow('the disk is full')
    expect(close).toHaveBeenCalled()
  })

  it('leaves no timer behind if it refuses to start', async () => {
    const store = memoryLogStore()
    await store.writeGenesis({ ...genesis, configuration: { ...genesis.configuration, formats: { ...firstFormats, commands: 99 } } })
    const timers = new Set<() => void>()
    const at = (_: number, run: () => void): (() => void) => {
      timers.add(run)
      return () => void timers.delete(run)
    }
    const opening = openVirtualLog({
      self: 'n1',
      store,
      machine: new ListMachine(emptyDisks().list),
      transport: memoryNetwork().transport('n1', ['n1']),
      scheduler: { ...systemScheduler, at },
      scrubBytesPerSecond: 1024,
      keptSlotsMin: 10,
      loadLoglet: async () => new Sequencer().factory(),
      onFailure: () => {},
    })
    await expect(opening).rejects.toMatchObject({ code: 'unknown_version' })
    expect(timers.size).toBe(0)
  })

  it('starts with more epochs in its store than a function can take as arguments', async () => {
    const store = memoryLogStore()
    await store.writeGenesis(genesis)
    const openStore = store.open.bind(store)
    const empty = { epoch: 2, decidedThrough: 0, meta: new Map(), window: [] }
    const epochs = Array.from({ length: 200_000 }, () => empty)
    store.open = async (...names) => ({ ...(await openStore(...names)), epochs })
    const log = await openVirtualLog({
      self: 'n1',
      store,
      machine: new ListMachine(emptyDisks().list),
      transport: memoryNetwork().transport('n1', ['n1']),
      scheduler: systemScheduler,
      loadLoglet: async () => new Sequencer().factory(),
      onFailure: () => {},
    })
    await log.close()
  })

  it('refuses a saved state with another version', async () => {
    const disks = emptyDisks()
    const { log } = await openNode(new Sequencer(), disks)
    await log.close()
    const store = memoryLogStore(disks.log)
    await store.open('n1')
    await store.write([{ op: 'meta', epoch: 0, key: 'log', value: new Uint8Array([99, 0xff, 0xff]) }])
    await store.close()
    await expect(openNode(new Sequencer(), disks)).rejects.toMatchObject({ code: 'unknown_version' })
  })

  it('halts if it does not know the version of a command', async () => {
    const sequencer = new Sequencer()
    const { log, failures } = await start(sequencer, emptyDisks())
    expect(await log.propose({ ...command('a'), version: 2 })).toEqual({ kind: 'never', why: 'newFormat' })
    const id = { node: 'n2', boot: 1, nonce: 1, number: 1 }
    sequencer.decide(encodeEntry({ kind: 'commands', id, commands: [{ ...command('a'), version: 2 }] }))
    await expect.poll(() => failures).toHaveLength(1)
    expect(log.status()).toMatchObject({ state: 'stopped', why: 'unknown command version 2' })
    expect(await log.propose(command('b'))).toEqual({ kind: 'never', why: 'notServing' })
  })

  it('refuses a principal that cannot be encoded, and answers the other commands of the same turn', async () => {
    const { log } = await start(new Sequencer(), emptyDisks())
    const other = log.propose(command('a'))
    expect(() => log.propose({ ...command('b'), principal: 'cut 😀'.slice(0, -1) })).toThrow(RangeError)
    expect(await other).toMatchObject({ kind: 'answered', output: 1 })
  })

  it('refuses a configuration that no node could read from the seal', async () => {
    const sequencer = new Sequencer()
    const { log, failures } = await start(sequencer, emptyDisks())
    const changing = log.reconfigure({
      kind: 'switch',
      protocol: 'another',
      protocolOptions: JSON.stringify({ note: 'x'.repeat(65_536) }),
      acceptDurability: 'external',
    })
    await expect(changing).rejects.toMatchObject({ code: 'refused', message: expect.stringContaining('too long') as string })
    expect(failures).toEqual([])
    expect(sequencer.entries).toEqual([])
  })

  it('sends the reason for a refusal to a peer, even if shortening it splits a character', async () => {
    const network = memoryNetwork()
    const peers = ['n1', 'n2']
    const machines: MachinePeers[] = []
    for (const self of peers) {
      const store = memoryLogStore()
      await store.writeGenesis({ ...genesis, node: self })
      const machine = Object.assign(new ListMachine(emptyDisks().list), { connect: (own: MachinePeers) => void machines.push(own) })
      const transport = network.transport(self, peers)
      const loadLoglet = async () => new Sequencer().factory()
      open.push(await openVirtualLog({ self, peers, store, machine, transport, loadLoglet, onFailure: () => {} }))
    }
    machines[0]!.answer(() => Promise.reject(new Error(`x${'😀'.repeat(1000)}`)))
    await expect(machines[1]!.ask('n1', new Uint8Array(0), 3000)).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringContaining('x😀😀') as string,
    })
  })

  it('asks again if it cannot read the answer of another founder', async () => {
    const network = memoryNetwork()
    const peers = ['n1', 'n2']
    const other = new PeerNetwork({
      transport: network.transport('n2', peers),
      self: 'n2',
      incarnation: 'ee'.repeat(16),
      boot: 1,
      nonce: 1,
      identity: undefined,
      configuration: { epoch: 0, voters: [] },
    })
    other.admit('n1')
    let questions = 0
    // The answer has the id of the question and is not a refusal, but its body is empty.
    other.on(1, (from, question) => {
      questions++
      other.send(from, 2, [question.subarray(0, 8), Uint8Array.of(1)])
    })
    const failures: Error[] = []
    const log = await openVirtualLog({
      self: 'n1',
      peers,
      cluster: genesis.configuration.cluster,
      founding: { protocol: 'sequencer', protocolOptions: '{}' },
      store: memoryLogStore(),
      machine: new ListMachine(emptyDisks().list),
      transport: network.transport('n1', peers),
      loadLoglet: async () => new Sequencer().factory(),
      onFailure: (error) => failures.push(error),
    })
    open.push(log)
    await expect.poll(() => questions + failures.length).toBeGreaterThan(1)
    expect(failures).toEqual([])
  })

  it('stays out of consensus if its store is empty, and reports the state `wiped`', async () => {
    const { log } = await start(new Sequencer(), emptyDisks(), { founded: false })
    expect(log.status().state).toBe('wiped')
    expect(await log.propose(command('a'))).toEqual({ kind: 'never', why: 'notServing' })
    await expect(log.read()).rejects.toMatchObject({ code: 'unavailable' })
  })

  it('stays out of consensus if its store belongs to another cluster, and does not change the store', async () => {
    const disks = emptyDisks()
    const { log } = await start(new Sequencer(), disks, { cluster: '00'.repeat(16) })
    expect(log.status()).toMatchObject({ state: 'foreign', why: expect.stringMatching(/belongs to cluster cdcd/) as string })
    await expect(log.read()).rejects.toMatchObject({ code: 'unavailable' })
    // This is the first boot, so the node has not even opened the store.
    expect(await memoryLogStore(disks.log).open('n1')).toEqual({ boot: 1, genesis, epochs: [] })
  })

  it('returns entries and parts of them', async () => {
    const { log } = await start(new Sequencer(), emptyDisks())
    const blobs = ['alpha', 'beta', 'gamma'].map((text) => encoder.encode(text))
    await log.propose({ ...command('a'), blobs })
    const slots = []
    for await (const { slot, entry, bytes } of log.entries(1)) {
      slots.push(slot)
      if (entry.kind !== 'commands') continue
      const [, beta] = entry.commands[0]?.blobs ?? []
      if (beta === undefined) throw new Error('the blobs are gone')
      const [slice] = await log.slices([{ slot, offset: beta.byteOffset - bytes.byteOffset, length: beta.length }])
      expect(new TextDecoder().decode(slice)).toBe('beta')
    }
    expect(slots).toEqual([1])
  })
})
