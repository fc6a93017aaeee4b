import { LogError, type MachinePeers, type MachineSnapshots } from '@synod/log'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import type { Bytes } from '@synod/codec'
import { memoryKeyStore, type KeyStore } from '@synod/events'
import { expect, test, vi } from 'vitest'
import { NodeKeys } from '../src/subjects/node-keys.ts'
import { snapshotsWithKeys } from '../src/subjects/tree-pages.ts'

interface Member {
  readonly keys: NodeKeys
  readonly forgotten: Map<string, { count: number }>
  isDown: boolean
}

/** A set of nodes that call each other directly, without a network. */
class Members {
  readonly #members = new Map<string, Member>()
  readonly #handlers = new Map<string, Parameters<MachinePeers['answer']>[0]>()
  /** The nodes that were removed from the cluster. The other nodes still know them. */
  readonly removed = new Set<string>()
  scheduler: Scheduler = systemScheduler
  onFailure = (error: Error): void => {
    throw error
  }

  /** A node whose `store` is null cannot store keys. */
  async open(name: string, store: KeyStore | null = memoryKeyStore(), used?: string): Promise<Member> {
    const forgotten = new Map<string, { count: number }>()
    const { scheduler, onFailure } = this
    const member = { keys: new NodeKeys({ store: store ?? undefined, forgotten, scheduler, onFailure }), forgotten, isDown: false }
    this.#members.set(name, member)
    member.keys.connect({
      nodes: () => [...this.#members.keys()].filter((other) => other !== name),
      isRemoved: (node) => this.removed.has(node),
      ask: async (node, question) => {
        const handler = this.#members.get(node)?.isDown === false ? this.#handlers.get(node) : undefined
        const answer = await Promise.resolve(handler?.(question)).catch((error: Error) => {
          throw new LogError('refused', error.message)
        })
        if (answer === undefined) throw new LogError('unavailable', `${node} did not answer`)
        return answer
      },
      answer: (handler) => this.#handlers.set(name, handler),
    })
    await member.keys.open(used)
    return member
  }
}

test('a majority has the keys on disk before they are used', async () => {
  const members = new Members()
  const disks = [new Map<string, Bytes>(), new Map<string, Bytes>(), new Map<string, Bytes>()]
  const [a, b, c] = [
    await members.open('a', memoryKeyStore(disks[0]!)),
    await members.open('b', memoryKeyStore(disks[1]!)),
    await members.open('c'),
  ]
  b.isDown = c.isDown = true
  await expect(a.keys.offer(['a', 'b', 'c'])).rejects.toThrow('only 1 of 3 nodes can store the keys')
  b.isDown = false
  const tree = await a.keys.offer(['a', 'b', 'c'])
  expect([...disks[0]!.keys()]).toEqual([`${tree}-0`])
  expect(disks[0]).toEqual(disks[1])
  // Another node offers its own keys at the same time. The log chooses the first offer.
  const other = await b.keys.offer(['a', 'b', 'c'])
  expect(other).not.toBe(tree)
  c.isDown = false
  await c.keys.fetch(tree)
  for (const { keys } of [a, b, c]) keys.use(tree)
  const key = a.keys.key('customer-7', 0)
  expect(key).toHaveLength(32)
  for (const { keys } of [b, c]) expect(keys.key('customer-7', 0)).toEqual(key)
  await expect(b.keys.offer(['a', 'b', 'c'])).rejects.toThrow('only 1 of 3')
})

test('a node that has lost its keys gets those of the others, without the forgotten ones', async () => {
  const members = new Members()
  const [a] = [await members.open('a')]
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  // Forget so many subjects that the tree does not fit into one page.
  for (let customer = 0; customer < 1500; customer++) a.keys.forget(`customer-${customer}`, 0)
  const disk = new Map<string, Bytes>()
  const b = await members.open('b', memoryKeyStore(disk), tree)
  expect(b.keys.isComplete).toBe(true)
  expect(b.keys.key('customer-7', 0)).toBeUndefined()
  expect(b.keys.key('customer-7', 1)).toEqual(a.keys.key('customer-7', 1))
  // After a restart, b finds the keys on its own disk, without asking a.
  a.isDown = true
  const again = await members.open('b', memoryKeyStore(disk), tree)
  expect(again.keys.key('customer-7000', 0)).toEqual(a.keys.key('customer-7000', 0))
})

test('a forgotten key leaves the disk if the node crashed after saving its part and before saving the trunk', async () => {
  const disk = new Map<string, Bytes>()
  const a = await new Members().open('a', memoryKeyStore(disk))
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  const oldTrunk = disk.get(`${tree}-0`)!
  a.keys.forget('customer-7', 0)
  await a.keys.close()
  const crashed = new Map([...disk, [`${tree}-0`, oldTrunk]])
  const again = await new Members().open('a', memoryKeyStore(crashed))
  again.forgotten.set('customer-7', { count: 1 })
  again.keys.use(tree)
  await again.keys.close()
  expect(crashed).toEqual(disk)
})

test('the keys in a snapshot replace the saved keys, even if the node has forgotten more keys in a discarded history', async () => {
  const disk = new Map<string, Bytes>()
  const a = await new Members().open('a', memoryKeyStore(disk))
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  const [pages, key] = [[...a.keys.pages()], a.keys.key('customer-7', 0)]
  a.keys.forget('customer-7', 0)
  await a.keys.close()
  // A snapshot is installed before the keys are opened.
  const keys = new NodeKeys({ store: memoryKeyStore(disk), forgotten: new Map(), scheduler: systemScheduler, onFailure: () => {} })
  for (const page of pages) await keys.addPage(page)
  await keys.open(tree)
  expect(keys.key('customer-7', 0)).toEqual(key)
})

test.for([false, true])('a key that was fetched again survives a restart (crash after saving it: %s)', async (crashes) => {
  const [members, disk] = [new Members(), new Map<string, Bytes>()]
  const [a, b] = [await members.open('a'), await members.open('b', memoryKeyStore(disk))]
  const tree = await a.keys.offer(['a', 'b'])
  for (const { keys } of [a, b]) keys.use(tree)
  b.keys.forget('customer-7', 0)
  await b.keys.close()
  // Without its trunk, the node fetches all keys at its next start.
  disk.delete(`${tree}-0`)
  const store = memoryKeyStore(disk)
  let left = disk
  const save: KeyStore['save'] = (name, content) => store.save(name, content).finally(() => (left = crashes ? new Map(disk) : disk))
  await (await members.open('b', { ...store, save }, tree)).keys.close()
  const { keys } = await members.open('b', memoryKeyStore(left), tree)
  expect(keys.key('customer-7', 0)).toEqual(a.keys.key('customer-7', 0))
})

test('an open node does not load its keys again, because loading destroys the files that are being saved', async () => {
  const [members, store] = [new Members(), memoryKeyStore()]
  const [a, b] = [await members.open('a'), await members.open('b', store)]
  const load = vi.spyOn(store, 'load')
  await b.keys.fetch(await a.keys.offer(['a']))
  await a.keys.offer(['a', 'b'])
  await b.keys.offer(['b'])
  expect(load).not.toHaveBeenCalled()
})

test('a snapshot reads its keys page by page, and keys may be forgotten in between', async () => {
  const a = await new Members().open('a')
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  // Forget so many subjects that the tree does not fit into one page.
  for (let customer = 0; customer < 600; customer++) a.keys.forget(`customer-${customer}`, 0)
  const late = Array.from({ length: 100 }, (_, customer) => `late-${customer}`)
  const keys = new NodeKeys({ store: memoryKeyStore(), forgotten: new Map(), scheduler: systemScheduler, onFailure: () => {} })
  const empty = { take: async () => ({}) } as unknown as MachineSnapshots
  await snapshotsWithKeys(empty, a.keys).take(async (page) => {
    for (const subject of late) a.keys.forget(subject, 0)
    await keys.addPage(page)
  })
  await keys.open(tree)
  // Some of the keys are missing. This shows that their page was read after the callback had received the first page.
  expect(late.filter((subject) => keys.key(subject, 0) === undefined)).not.toEqual([])
  for (const subject of late) expect(keys.key(subject, 1)).toEqual(a.keys.key(subject, 1))
})

test('a node keeps its keys if it is started with the read side of another cluster', async () => {
  const disk = new Map<string, Bytes>()
  const { keys } = await new Members().open('a', memoryKeyStore(disk))
  const tree = await keys.offer(['a'])
  keys.use('ab'.repeat(16))
  await keys.close()
  expect([...disk.keys()]).toEqual([`${tree}-0`])
})

test('a node that is started with the journal folder of another cluster leaves the keys of that cluster alone', async () => {
  const disk = new Map<string, Bytes>()
  const foreign = await (await new Members().open('a', memoryKeyStore(disk))).keys.offer(['a'])
  const members = new Members()
  const own = await (await members.open('b')).keys.offer(['b'])
  await (await members.open('c', memoryKeyStore(disk), own)).keys.close()
  expect([...disk.keys()]).toEqual([`${foreign}-0`, `${own}-0`])
})

test('forgotten keys stay forgotten when the tree is fetched from a node that lags behind', async () => {
  const members = new Members()
  const a = await members.open('a')
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  const b = await members.open('b')
  b.forgotten.set('customer-7', { count: 2 })
  await b.keys.fetch(tree)
  b.keys.use(tree)
  expect([0, 1, 2].map((keyVersion) => b.keys.key('customer-7', keyVersion) === undefined)).toEqual([true, true, false])
})

test('a node that stores no keys offers none, but uses those of the others', async () => {
  const members = new Members()
  const [a, b] = [await members.open('a'), await members.open('b')]
  const without = new NodeKeys({ store: undefined, forgotten: new Map(), scheduler: systemScheduler, onFailure: () => {} })
  await without.open(undefined)
  await expect(without.offer(['d'])).rejects.toThrow('give it a journal')
  const tree = await a.keys.offer(['a', 'b'])
  b.keys.use(tree)
  expect(b.keys.key('x', 0)).toHaveLength(32)
  const c = await members.open('c', null, tree)
  expect(c.keys.key('x', 0)).toEqual(b.keys.key('x', 0))
})

test('a node whose files are damaged fetches the keys from its peers, instead of treating them as forgotten', async () => {
  const members = new Members()
  const [a, disk] = [await members.open('a'), new Map<string, Bytes>()]
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  for (let customer = 0; customer < 20; customer++) a.keys.forget(`customer-${customer}`, 0)
  await members.open('b', memoryKeyStore(disk), tree)
  for (const name of disk.keys()) if (!name.endsWith('-0')) disk.delete(name)
  const b = await members.open('b', memoryKeyStore(disk), tree)
  const others = Array.from({ length: 500 }, (_, at) => `customer-${1000 + at}`)
  expect(others.filter((customer) => b.keys.key(customer, 0) === undefined)).toEqual([])
})

test('a node that cannot save the keys that it has fetched reports the error of its disk', async () => {
  const [members, time, onFailure] = [new Members(), new VirtualScheduler(), vi.fn<(error: Error) => void>()]
  Object.assign(members, { scheduler: time, onFailure })
  const full = new Error('the disk is full')
  const tree = await (await members.open('a')).keys.offer(['a'])
  const { keys } = await members.open('b', { ...memoryKeyStore(), save: () => Promise.reject(full) })
  keys.use(tree)
  await time.run(2000)
  expect(onFailure.mock.calls).toEqual([[full]])
  await keys.close()
})

/** Node a offers a tree to node b, whose first save does not end until `slow` is resolved. */
async function offerToSlowDisk() {
  const members = new Members()
  const disk = memoryKeyStore()
  const [begun, slow] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  let saves = 0
  const save: KeyStore['save'] = async (name, content) => {
    if (++saves === 1) {
      begun.resolve()
      await slow.promise
    }
    return disk.save(name, content)
  }
  const [a, b] = [await members.open('a'), await members.open('b', { ...disk, save })]
  const offered = a.keys.offer(['a', 'b'])
  await begun.promise
  return { a, b, offered, slow, saves: () => saves }
}

test('a node with a slow disk saves a tree only once, so that a forgotten key does not come back', async () => {
  const { a, b, offered, slow, saves } = await offerToSlowDisk()
  // The log decides on the tree while b is still saving it. So b also fetches it.
  const tree = await a.keys.offer(['a'])
  const applied = b.keys.fetch(tree)!.then(() => {
    b.keys.use(tree)
    b.keys.forget('customer-7', 0)
  })
  await new Promise((resolve) => setImmediate(resolve))
  const savesAtOnce = saves()
  slow.resolve()
  await Promise.all([offered, applied])
  expect([b.keys.key('customer-7', 0), savesAtOnce]).toEqual([undefined, 1])
})

test('a key that was forgotten while the tree was being saved is gone, even if no peer answers', async () => {
  const { a, b, offered, slow } = await offerToSlowDisk()
  const tree = await a.keys.offer(['a'])
  a.isDown = true
  // Node b has stopped waiting for the tree, and continues to apply the log.
  b.keys.use(tree)
  b.forgotten.set('customer-7', { count: 1 })
  b.keys.forget('customer-7', 0)
  slow.resolve()
  await offered
  await b.keys.close()
  expect([b.keys.key('customer-7', 0), b.keys.key('customer-8', 0)?.length]).toEqual([undefined, 32])
})

test('closing waits for a tree that is being saved, because the node may open its folder again at once', async () => {
  const { b, offered, slow } = await offerToSlowDisk()
  const closing = b.keys.close().then(() => 'closed')
  expect(await Promise.race([closing, new Promise((resolve) => setImmediate(resolve, 'waiting'))])).toBe('waiting')
  slow.resolve()
  await Promise.all([offered, closing])
})

test('closing waits until a tree that the log did not choose has been removed', async () => {
  const removal = Promise.withResolvers<void>()
  const members = new Members()
  const { keys } = await members.open('a', { ...memoryKeyStore(), remove: () => removal.promise })
  await keys.offer(['a'])
  keys.use(await (await members.open('b')).keys.offer(['a', 'b']))
  const closing = keys.close().then(() => 'closed')
  expect(await Promise.race([closing, new Promise((resolve) => setImmediate(resolve, 'waiting'))])).toBe('waiting')
  removal.resolve()
  await closing
})

test('a node that lacks the keys provides no pages for a snapshot, so that no backup silently lacks them', async () => {
  const [members, time] = [new Members(), new VirtualScheduler()]
  members.scheduler = time
  const [{ keys }, peer] = [await members.open('a'), await members.open('b')]
  expect([...keys.pages()]).toEqual([])
  peer.isDown = true
  keys.use('ab'.repeat(16))
  await time.run(5000)
  expect(() => [...keys.pages()]).toThrow('still fetching the keys')
  await keys.close()
})

test('if every node has lost the keys, the other data can still be backed up, and readers learn that the keys are lost', async () => {
  const members = new Members()
  const [{ keys }] = [await members.open('a'), await members.open('b')]
  keys.use('ab'.repeat(16))
  await expect.poll(() => [...keys.pages()]).toEqual([])
  expect(() => keys.key('customer-7', 0)).toThrow('no node has the keys')
  await keys.close()
})

test('a node without the keys still knows which keys are forgotten', async () => {
  const { keys, forgotten } = await new Members().open('a')
  forgotten.set('customer-7', { count: 1 })
  keys.use('ab'.repeat(16))
  expect(keys.key('customer-7', 0)).toBeUndefined()
  expect(() => keys.key('customer-7', 1)).toThrow('the keys for personal data')
  await keys.close()
})

test('a peer that cannot read its key files for a moment does not count as lacking the keys', async () => {
  const [members, time] = [new Members(), new VirtualScheduler()]
  members.scheduler = time
  let isReadable = false
  const read = (bytes: Bytes, from?: number, to?: number): Bytes => {
    if (!isReadable) throw new Error('too many open files')
    return bytes.subarray(from, to)
  }
  const save: KeyStore['save'] = async (_, bytes) => ({ length: bytes.length, subarray: (from, to) => read(bytes, from, to) })
  const [holder, { keys }] = [await members.open('a', { ...memoryKeyStore(), save }), await members.open('b')]
  const tree = await holder.keys.offer(['a'])
  holder.keys.use(tree)
  holder.keys.forget('customer-7', 0)
  await time.run(1000)
  keys.use(tree)
  await time.run(5000)
  expect(() => [...keys.pages()]).toThrow('still fetching the keys')
  isReadable = true
  await time.run(5000)
  expect(keys.isComplete).toBe(true)
})

test('if every node has lost the keys, a peer that is silent while it waits for a snapshot can still get one', async () => {
  const [members, time] = [new Members(), new VirtualScheduler()]
  members.scheduler = time
  const [{ keys }, peer] = [await members.open('a'), await members.open('b')]
  keys.use('ab'.repeat(16))
  await time.run(5000)
  peer.isDown = true
  await time.run(5000)
  expect([...keys.pages()]).toEqual([])
  await keys.close()
})

test('a dead node prevents backups without the keys only while it is a member', async () => {
  const [members, time, disk] = [new Members(), new VirtualScheduler(), new Map<string, Bytes>()]
  members.scheduler = time
  const tree = await (await new Members().open('c', memoryKeyStore(disk))).keys.offer(['c'])
  const [{ keys }, , holder] = [await members.open('a'), await members.open('b'), await members.open('c', memoryKeyStore(disk), tree)]
  holder.isDown = true
  keys.use(tree)
  await time.run(5000)
  expect(() => [...keys.pages()]).toThrow('still fetching the keys')
  members.removed.add('c')
  await time.run(5000)
  expect([...keys.pages()]).toEqual([])
  expect(() => keys.key('customer-7', 0)).toThrow('no node has the keys')
  // A node that is catching up may see a removal first, and learn only later that it was undone.
  members.removed.delete('c')
  expect(() => [...keys.pages()]).toThrow('still fetching the keys')
  // A removed node is still asked, because it may have the last copy.
  members.removed.add('c')
  holder.isDown = false
  await time.run(5000)
  expect(keys.key('customer-7', 0)).toEqual(holder.keys.key('customer-7', 0))
})

test('an old copy of the keys helps all nodes once its node has restarted, and does not bring back forgotten keys', async () => {
  const [members, time, copy] = [new Members(), new VirtualScheduler(), new Map<string, Bytes>()]
  members.scheduler = time
  const tree = await (await new Members().open('a', memoryKeyStore(copy))).keys.offer(['a'])
  const [a] = [await members.open('a'), await members.open('b')]
  a.forgotten.set('customer-7', { count: 1 })
  a.keys.use(tree)
  await time.run(5000)
  expect(() => a.keys.key('customer-8', 0)).toThrow('restart that node')
  await members.open('b', memoryKeyStore(copy), tree)
  await time.run(5000)
  expect([a.keys.key('customer-7', 0), a.keys.key('customer-8', 0)?.length]).toEqual([undefined, 32])
  expect([...a.keys.pages()]).toHaveLength(1)
})

test('forgotten subjects take no memory for their keys', async () => {
  const usedBytes = (): number => {
    gc!()
    return process.memoryUsage().arrayBuffers
  }
  // A fake disk. It holds the files as strings, so they do not count towards the measured memory (`arrayBuffers`).
  const files = new Map<string, string>()
  const fileOf = (name: string) => ({
    length: files.get(name)!.length,
    subarray: (from?: number, to?: number) => Buffer.from(files.get(name)!.slice(from, to), 'latin1'),
  })
  const store: KeyStore = {
    load: async () => new Map(Array.from(files.keys(), (name) => [name, fileOf(name)])),
    async save(name, content) {
      files.set(name, Buffer.from(content).toString('latin1'))
      return fileOf(name)
    },
    remove: async (name) => void files.delete(name),
  }
  const members = new Members()
  const a = await members.open('a', store)
  const tree = await a.keys.offer(['a'])
  a.keys.use(tree)
  const before = usedBytes()
  const expectLittle = () => vi.waitFor(() => expect(usedBytes() - before).toBeLessThan(1_000_000), 20_000)
  for (let customer = 0; customer < 2000; customer++) a.keys.forget(`customer-${customer}`, 0)
  await a.keys.close() // waits until the keys are saved
  expect(Array.from(files.values(), ({ length }) => length).reduce((sum, length) => sum + length)).toBeGreaterThan(3_500_000)
  await expectLittle()
  expect([a.keys.key('customer-1999', 0), a.keys.key('customer-2000', 0)?.length]).toEqual([undefined, 32])
  const again = await members.open('again', store, tree)
  await expectLittle()
  expect(again.keys.key('customer-5001', 0)).toEqual(a.keys.key('customer-5001', 0))
})
