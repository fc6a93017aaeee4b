import { encodeEntry, type Configuration } from '@synod/log'
import { expect, it, vi } from 'vitest'
import { emptyDisks, genesis, openNode } from './support/open-node.ts'
import { WrittenEpochs } from './support/written-epochs.ts'

const seal = (epoch: number, protocolOptions: string): Uint8Array => {
  const next: Configuration = { ...genesis.configuration, epoch, protocolOptions }
  return encodeEntry({ kind: 'seal', next })
}

const command = (number: number, text: string): Uint8Array => {
  const body = new TextEncoder().encode(text)
  const id = { node: 'n1', boot: 0, nonce: 0, number }
  return encodeEntry({ kind: 'commands', id, commands: [{ version: 1, principal: '', body, blobs: [] }] })
}

const written = (): WrittenEpochs =>
  new WrittenEpochs([
    [command(1, 'a'), command(1, 'a'), seal(2, 'first'), command(2, 'void'), seal(2, 'second'), command(3, 'void')],
    // Seals of earlier and later epochs have no effect.
    [seal(2, 'late'), command(2, 'b'), seal(4, 'early'), command(2, 'b'), seal(3, 'third'), command(3, 'void')],
    [command(3, 'c')],
  ])

it('the first seal ends an epoch: later entries of it are void, even another seal, and earlier ones are executed once', async () => {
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

it('a barrier above the seal says nothing: the read waits for a barrier of the next epoch', async () => {
  expect(await readAcross(written())).toBe(9)
})

it('a barrier exactly at the seal says nothing, either', async () => {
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
