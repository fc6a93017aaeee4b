import type { Bytes } from '@synod/codec'
import { EpochChain, encodeEntry, type Configuration } from '@synod/log'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it, vi } from 'vitest'
import { OtherEpochs } from '../src/epochs/other-epochs.ts'
import { emptyDisks, genesis, openNode } from './support/open-node.ts'
import { WrittenEpochs } from './support/written-epochs.ts'

const seal = (epoch: number, protocolOptions: string): Uint8Array => {
  const next: Configuration = { ...genesis.configuration, epoch, protocolOptions }
  return encodeEntry({ kind: 'seal', next })
}

const command = (number: number, text: string, blobs: readonly Bytes[] = []): Uint8Array => {
  const body = new TextEncoder().encode(text)
  const id = { node: 'n1', boot: 0, nonce: 0, number }
  return encodeEntry({ kind: 'commands', id, commands: [{ version: 1, principal: '', body, blobs }] })
}

const written = (): WrittenEpochs =>
  new WrittenEpochs([
    [command(1, 'a'), command(1, 'a'), seal(2, 'first'), command(2, 'void'), seal(2, 'second'), command(3, 'void')],
    // Seals of earlier and later epochs have no effect.
    [seal(2, 'late'), command(2, 'b'), seal(4, 'early'), command(2, 'b'), seal(3, 'third'), command(3, 'void')],
    [command(3, 'c')],
  ])

it('the first seal ends an epoch: later entries are void, even another seal, and earlier ones are executed once', async () => {
  const epochs = written()
  const disks = emptyDisks()
  for (let start = 0; start < 3; start++) {
    const { log, machine, failures } = await openNode(epochs, disks)
    try {
      expect(await log.read()).toBe(9)
      expect(machine.list).toEqual(['a', 'b', 'c'])
      expect(log.status()).toMatchObject({ epoch: 3, applied: 9 })
      expect(log.configuration()).toMatchObject({ protocolOptions: 'third' })
      expect(failures).toEqual([])
    } finally {
      // The first run ends with a crash. The store is then dead and rejects the final save, so ignore errors from
      // `close`.
      if (start === 0) disks.log.crash()
      await log.close().catch(() => undefined)
    }
  }
})

/**
 * Returns the result of a read whose barrier is answered after the seal was decided, but before this node has applied
 * the seal.
 */
async function readAcross(epochs: WrittenEpochs): Promise<number> {
  const { promise, resolve } = Promise.withResolvers<void>()
  epochs.delivery = promise
  const { log } = await openNode(epochs, emptyDisks())
  const reading = log.read()
  while (log.counters()['barriers'] !== 1) await new Promise((run) => setImmediate(run))
  resolve()
  const slot = await reading
  await log.close()
  return slot
}

it('a barrier above the seal is ignored: the read waits for a barrier of the next epoch', async () => {
  expect(await readAcross(written())).toBe(9)
})

it('a barrier exactly at the seal is ignored too', async () => {
  const sealedLast = [command(1, 'a'), command(2, 'b'), seal(2, '{}')]
  expect(await readAcross(new WrittenEpochs([sealedLast, [command(3, 'c')]]))).toBe(4)
})

it('a read requests no barriers from a sealed epoch while a slow machine is still applying its last slots', async () => {
  const epochs = new WrittenEpochs([[command(1, 'a'), seal(2, '{}')], [command(2, 'b')]])
  const [delivery, slowDisk] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  epochs.delivery = delivery.promise
  const { log, machine } = await openNode(epochs, emptyDisks())
  const prefetch = vi.spyOn(machine, 'prefetch').mockReturnValueOnce(slowDisk.promise)
  delivery.resolve()
  await expect.poll(() => prefetch.mock.calls.length).toBe(1)
  const reading = log.read()
  await expect.poll(() => log.counters()['barriers']).toBeGreaterThan(1)
  slowDisk.resolve()
  expect(await reading).toBe(3)
  expect(epochs.barriers.filter((epoch) => epoch === 1).length).toBe(0)
  await log.close()
})

it('two members stop reporting a split once they are in the same epoch and branch', async () => {
  type QuestionHandler = (from: string, question: Bytes) => Bytes
  const scheduler = new VirtualScheduler()
  const handlers = new Map<string, QuestionHandler>()
  const sealedAt = (slot: number) => EpochChain.begin(genesis.configuration).sealed(slot, { ...genesis.configuration, epoch: 2 })
  const chains = { n1: sealedAt(1), n2: sealedAt(2) }
  const member = (self: 'n1' | 'n2', peer: string) => {
    const router = { onOtherEpoch(_from: string, _epoch: number) {} }
    const exchange = {
      answer: (_topic: string, handler: QuestionHandler) => handlers.set(self, handler),
      ask: async (to: string, _topic: string, question: Bytes) => handlers.get(to)!(self, question),
    }
    const part = () => ({ hasVote: true, isAvailable: true })
    const network = { latestStart() {} }
    const options = { router, network, exchange, scheduler, part, peers: () => [peer], chain: () => chains[self], onSplit() {} }
    return { router, others: new OtherEpochs(options as never) }
  }
  const [n1, n2] = [member('n1', 'n2'), member('n2', 'n1')]
  n1.router.onOtherEpoch('n2', 2)
  await scheduler.run(2000)
  expect([n1.others.split?.members, n2.others.split?.members]).toEqual([['n2'], ['n1']])
  // Neither node may keep believing that the log is split just because the other node does.
  chains.n2 = chains.n1
  await scheduler.run(10_000)
  expect([n1.others.split, n2.others.split]).toEqual([undefined, undefined])
})

it('slots that arrive together are applied over several turns if they have many blobs and take long', async () => {
  const blobs = Array.from({ length: 1000 }, () => Uint8Array.of(1))
  const epochs = new WrittenEpochs([[command(1, 'a', blobs), command(2, 'b', blobs), command(3, 'c', blobs)]])
  const delivery = Promise.withResolvers<void>()
  epochs.delivery = delivery.promise
  const { log, machine } = await openNode(epochs, emptyDisks())
  const appliedAtNextTurn: number[] = []
  const apply = machine.apply.bind(machine)
  machine.apply = (...args) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50)
    setImmediate(() => appliedAtNextTurn.push(machine.list.length))
    return apply(...args)
  }
  delivery.resolve()
  await expect.poll(() => appliedAtNextTurn).toHaveLength(3)
  await log.close()
  expect(appliedAtNextTurn).toEqual([1, 2, 3])
})
